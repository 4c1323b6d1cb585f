import DequeModule
import Queries
import Raft
import StateMachine
import Units

/// A query that waits to be run.
struct PendingQuery: Sendable {
  var call: CallID
  var query: Query
  /// The time at which the query fails if it has not run yet.
  var deadline: Monotonic
}

/// The purpose of a round of heartbeats.
enum RoundPurpose: Sendable {
  case queries([PendingQuery])
  case renewals([(RenewalID, session: RecordID)])
  /// A leader confirms its term with a quorum before it expires a session.
  case sessionExpiry
}

/// The purpose of a store read.
enum ReadPurpose: Sendable {
  /// A query, with the last entry that was applied when it began, and the number of records that
  /// its earlier rounds found.
  case query(CallID, QueryRun, at: LogPosition, records: Int)
  /// A deferred response, with the position of the entry that contains its command.
  case deferred(CallID, DeferredOutcome, at: LogPosition)
  /// A lease to send, with its number in the term's push queue. The numbering restarts in each
  /// term.
  case lease(term: Term, UInt64)
  /// The first record of each of several leases to send. Usually that is the only record that a
  /// lease needs.
  case leases(term: Term, [UInt64])
  case retention(term: Term, QueryRun)
  /// The next step of an operation.
  case operation(term: Term, QueryRun)
  case consumers(term: Term, CommandKind, QueryRun)
}

/// A set of reads from the overlay and the store that serve one purpose.
struct StoreRun: Sendable {
  enum Slot: Sendable {
    case done([StoreRecord])
    case get(Bytes)
    case scan(ScanMerge)

    var isScan: Bool {
      if case .scan = self { true } else { false }
    }
  }

  var purpose: ReadPurpose
  var slots: [Slot]

  /// Whether the run may find many records, because it scans or gets more than a few keys. Such
  /// runs may use only half of the store's read capacity, so that single records are always read
  /// promptly.
  let isLarge: Bool

  static let smallReadLimit = 16
  private static let smallReadBytes = 64 << 10
  private static let pageRecords = 1_024

  init(purpose: ReadPurpose, slots: [Slot]) {
    self.purpose = purpose
    self.slots = slots
    isLarge = slots.count > StoreRun.smallReadLimit || slots.contains(where: \.isScan)
  }

  /// The number of records that were found.
  var count: Int {
    slots.reduce(0) { count, slot in
      switch slot {
      case .done(let records): count + records.count
      case .get: count
      case .scan(let merge): count + merge.found.count
      }
    }
  }

  private var bytes: Int { results.joined().reduce(0) { $0 + $1.value.count } }

  /// Whether this continues a client's query that has read more than an ordinary page needs.
  var isSearch: Bool {
    guard case .query(_, _, _, let records) = purpose else { return false }
    return records >= StoreRun.pageRecords
  }

  /// The query to continue on another thread, or nil if the results are small enough to process
  /// inline.
  var evaluation: QueryRun? {
    switch purpose {
    // Even after a small read, a step of retention may go on to process all that it has read before.
    case .retention(_, let query): query
    case .query(_, let query, _, _), .operation(_, let query), .consumers(_, _, let query):
      isLarge && (count > StoreRun.smallReadLimit || bytes > StoreRun.smallReadBytes) ? query : nil
    case .deferred, .lease, .leases: nil
    }
  }

  /// The reads that still need a result from the store.
  var open: [StoreRead] {
    slots.compactMap { slot in
      switch slot {
      case .done: nil
      case .get(let key): .get(key)
      case .scan(let merge): merge.read
      }
    }
  }

  var results: [[StoreRecord]] {
    slots.map { slot in
      switch slot {
      case .done(let records): records
      case .get: []
      case .scan(let merge): merge.found
      }
    }
  }

  /// Applies the results of the reads in `open`.
  mutating func apply(_ results: [StoreReadResult]) {
    var next = 0
    for index in slots.indices {
      switch slots[index] {
      case .done: continue
      case .get:
        slots[index] = .done(results[next].records)
      case .scan(var merge):
        slots[index] = merge.add(results[next]) ? .done(merge.found) : .scan(merge)
      }
      next += 1
    }
  }
}

/// The queries that have not been answered yet.
struct Reads: Sendable {
  /// The queries of this turn that need a round of the leader's heartbeats.
  var fresh: [PendingQuery] = []
  /// The queries that are waiting for a leader to be elected.
  var retry: [PendingQuery] = []
  var renewals: [(RenewalID, session: RecordID)] = []
  var rounds: [(id: ReadID, purpose: RoundPurpose)] = []
  /// The queries that are waiting for an index to be applied.
  var waiting: [(index: LogIndex, query: PendingQuery)] = []
  /// The list queries whose index is applied. One of them runs in each turn.
  var lists: Deque<PendingQuery> = []
  /// The kind of the list query that ran last, until `popList` returns it.
  var lastList: QueryKind?
  var store = StoreReads()
  /// The number of queries and deferred responses that are still pending.
  var calls = 0
  /// The number of the last round.
  var lastRound: UInt64 = 0

  /// The time at which the next waiting query may time out.
  var deadline: Monotonic {
    var soonest = Monotonic.distantFuture
    // Both lists are in order of arrival, and all queries have the same timeout, so the first one
    // fails first. A few that were put back may be out of order; they are checked at the first
    // one's deadline.
    if let first = retry.first { soonest = min(soonest, first.deadline) }
    if let first = waiting.first { soonest = min(soonest, first.query.deadline) }
    return soonest
  }
}
