import Definitions
import StateMachine
import Units

/// A range of keys that end in execution ids, and the part of the range that a search has read.
struct SearchSource: Sendable {
  enum Index: Sendable, Hashable {
    /// The records of all ended executions.
    case ended
    case deadLetters
    /// The creation records of a job's executions, including live ones.
    case job(RecordID)
    case state(ExecutionState)
    case label(UInt64)

    fileprivate func key(_ id: UInt64) -> Bytes {
      switch self {
      case .ended: Keys.key(.finished, id)
      case .deadLetters: Keys.key(.deadLetter, id)
      case .job(let job): Keys.key(.creation, job.rawValue, id)
      case .state(let state): ExecutionIndex.key(state, RecordID(id))
      case .label(let hash): ExecutionIndex.key(label: hash, RecordID(id))
      }
    }
  }

  private let index: Index
  /// The ids that remain to be read.
  private var ids: Range<UInt64>
  /// The candidates that have been read but not yet examined, in search order.
  var candidates: ArraySlice<Candidate> = []

  private static let maxBytes = 1 << 20

  init(_ index: Index, ids: Range<UInt64>) {
    self.index = index
    self.ids = ids
  }

  var needsRead: Bool { candidates.isEmpty && !ids.isEmpty }
  var isExhausted: Bool { candidates.isEmpty && ids.isEmpty }

  func read(limit: Int, isDescending: Bool) -> StoreRead {
    .scan(
      Keys.Range(lower: index.key(ids.lowerBound), upper: index.key(ids.upperBound)),
      reversed: isDescending, limit: limit, bytes: SearchSource.maxBytes)
  }

  /// Adds the result of `read`.
  mutating func add(_ records: [StoreRecord], limit: Int, isDescending: Bool, at time: Instant) {
    candidates = records.compactMap { candidate($0, at: time) }[...]
    let bytes = records.reduce(0) { $0 + $1.key.count + $1.value.count }
    guard records.count >= limit || bytes >= SearchSource.maxBytes / 2,
      let last = records.last.flatMap({ SearchSource.id($0.key) })?.rawValue
    else {
      ids = 0..<0
      return
    }
    ids = ids.clamped(to: isDescending ? 0..<last : last + 1..<UInt64.max)
  }

  private static func id(_ key: Bytes) -> RecordID? { Keys.secondID(key) ?? Keys.id(key) }

  private func candidate(_ record: StoreRecord, at time: Instant) -> Candidate? {
    guard let id = SearchSource.id(record.key) else { return nil }
    var candidate: Candidate?
    switch index {
    case .ended:
      guard let ended = FinishedExecution(record.value) else { return nil }
      candidate = Candidate(id, job: ended.job)
      candidate?.set(ended)
    case .deadLetters:
      candidate = DeadLetterRecord(id, record.value).map { Candidate(id, job: $0.job) }
      candidate?.add([record], for: .deadLetter, at: time)
    case .job(let job):
      candidate = Candidate(id, job: job)
      candidate?.add([record], for: .creation, at: time)
    case .state, .label:
      candidate = ExecutionIndex.entry(record.value).map {
        Candidate(id, job: $0.job, state: $0.state)
      }
    }
    return candidate
  }
}
