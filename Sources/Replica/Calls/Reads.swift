import DequeModule
import Messages
import Raft
import StateMachine
import Units

/// A query that waits to be run.
struct PendingQuery: Sendable {
  var call: CallID
  var query: Query
  /// When the query fails if it could not be run.
  var deadline: Monotonic
}

/// What a round of heartbeats confirms.
enum RoundPurpose: Sendable {
  case queries([PendingQuery])
  case renewals([(RenewalID, session: RecordID)])
  /// A leader confirms its term with a quorum before it expires a session.
  case sessionExpiry
}

/// What a read of the store is for.
enum ReadPurpose: Sendable {
  /// A query, with the last entry that was applied when it began, and the number of records that its
  /// earlier rounds found.
  case query(CallID, QueryRun, at: LogPosition, records: Int)
  /// A deferred answer, with the entry whose command it answers.
  case deferred(CallID, DeferredOutcome, at: LogPosition)
  /// A lease to send, with its number in the push queue of the term. Each term numbers its queue
  /// anew.
  case lease(term: Term, UInt64)
  /// The first record of several leases to send, which mostly is the only one that they need.
  case leases(term: Term, [UInt64])
  case retention(term: Term, QueryRun)
  /// The next step of an operation.
  case operation(term: Term, QueryRun)
  case consumers(term: Term, CommandKind, QueryRun)
}

/// Reads of overlay and store for one purpose.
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

  /// Whether this may find many records: it scans, or gets more than a few. Such reads may use only
  /// half of the places at the store, so that single records are always read soon.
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

  /// The query to continue on another thread; nil if what was found is quickly looked at.
  var evaluation: QueryRun? {
    guard isLarge, count > StoreRun.smallReadLimit || bytes > StoreRun.smallReadBytes else {
      return nil
    }
    return switch purpose {
    case .query(_, let query, _, _), .retention(_, let query), .operation(_, let query),
      .consumers(_, _, let query):
      query
    case .deferred, .lease, .leases: nil
    }
  }

  /// The reads that the store still has to answer.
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

/// Queries that are not answered yet.
struct Reads: Sendable {
  /// Queries of this turn, which wait for a round of the leader's heartbeats.
  var fresh: [PendingQuery] = []
  /// Queries that found no leader, and wait for one.
  var retry: [PendingQuery] = []
  var renewals: [(RenewalID, session: RecordID)] = []
  var rounds: [(id: ReadID, purpose: RoundPurpose)] = []
  /// Queries that wait until an index is applied.
  var waiting: [(index: LogIndex, query: PendingQuery)] = []
  /// Lists whose index is applied. One of them runs in each turn.
  var lists: Deque<PendingQuery> = []
  /// The list that ran last, until `popList` has returned it.
  var lastList: QueryKind?
  var store = StoreReads()
  /// Queries and deferred answers that are not answered yet.
  var calls = 0
  /// The number of the last round.
  var lastRound: UInt64 = 0

  /// When the next waiting query may fail for its age.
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
