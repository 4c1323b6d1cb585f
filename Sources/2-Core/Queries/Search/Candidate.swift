import Definitions
import Messages
package import StateMachine
package import Units

/// An execution that a search is examining, with whatever is known about it so far.
package struct Candidate: Sendable {
  /// The records of an execution that a search can read.
  package struct Parts: OptionSet, Sendable {
    package let rawValue: UInt8

    /// `LiveExecution` or `FinishedExecution`.
    package static let state = Parts(rawValue: 1)
    package static let creation = Parts(rawValue: 2)
    package static let deadLetter = Parts(rawValue: 4)
    static let requeueLink = Parts(rawValue: 8)
    static let archive = Parts(rawValue: 16)

    package init(rawValue: UInt8) { self.rawValue = rawValue }
  }

  /// Keeps a candidate small until its records are read. Most candidates are ruled out before that.
  private final class Box<Value: Sendable>: Sendable {
    let value: Value

    init(_ value: Value) { self.value = value }
  }

  /// The worker and host of the running attempt, or of the last attempt.
  struct Runner: Sendable {
    var worker = ""
    var host = ""
  }

  package let id: RecordID
  let job: RecordID
  private(set) var state: ExecutionState?
  private(set) var created: Instant?
  private(set) var priority: UInt8?
  private(set) var queue: String?
  private(set) var approval: ApprovalState.Decision?
  package private(set) var isDeadLetter = false
  private(set) var requeuedAs: RecordID?
  private(set) var isDismissed = false
  /// The hosts on which a fleet run has failed. It is empty if the run stopped before it had reached
  /// every host, because such a rollout can only continue as a whole.
  private(set) var failedHosts: [String] = []
  /// Whether a required record is missing, which means that the execution was deleted during the
  /// search.
  private(set) var isGone = false
  /// Whether a purge or a cancellation leaves the execution alone, because its flow is in progress.
  var isSpared = false
  private(set) var parts: Parts = []
  private var liveBox: Box<LiveExecution.Decoded>?
  private var endedBox: Box<FinishedExecution>?
  private var creationBox: Box<NewExecutionRecord>?
  private var runnerBox: Box<Runner>?

  var live: LiveExecution.Decoded? { liveBox?.value }
  var ended: FinishedExecution? { endedBox?.value }
  package var creation: NewExecutionRecord? { creationBox?.value }

  /// Nil while the runner is unknown. For a running execution it is only available in memory, not
  /// in the `live` record.
  var runner: Runner? {
    if let ended { return Runner(worker: ended.last.worker, host: ended.last.details.host) }
    return runnerBox?.value ?? (parts.contains(.state) ? Runner() : nil)
  }

  mutating func set(_ runner: Runner) { runnerBox = Box(runner) }

  /// Creates a candidate from an index entry.
  init(_ id: RecordID, job: RecordID, state: ExecutionState? = nil) {
    self.id = id
    self.job = job
    self.state = state
  }

  /// Creates a candidate from a live execution in memory.
  init(_ execution: borrowing LiveExecution, job: RecordID, queue: String, at time: Instant) {
    self.init(execution.id, job: job, state: execution.state(at: time))
    created = execution.created
    priority = execution.priority
    approval = execution.options.approval?.decision ?? .unspecified
    self.queue = queue
  }

  // MARK: Reading

  /// Returns the reads for the parts in `wanted` that have not been read yet.
  func reads(for wanted: Parts) -> [StoreRead] {
    keys(for: wanted).map { .get($0) }
  }

  private func keys(for wanted: Parts) -> [Bytes] {
    let missing = wanted.subtracting(parts)
    var keys: [Bytes] = []
    if missing.contains(.state) {
      // Read `live` before `finished`, so that the second read finds an execution that ends in
      // between.
      if state?.isTerminal != true { keys.append(Keys.key(.live, id)) }
      keys.append(Keys.key(.finished, id))
    }
    if missing.contains(.creation) { keys.append(Keys.key(.creation, job.rawValue, id.rawValue)) }
    // A search needs at least one read for its next round.
    let mayHaveFailed = state.map { !$0.isTerminal || $0.isFailure } ?? true
    if missing.contains(.deadLetter), mayHaveFailed || missing == .deadLetter {
      keys.append(Keys.key(.deadLetter, id))
    }
    if missing.contains(.archive) { keys.append(Keys.key(.flowArchive, id)) }
    if missing.contains(.requeueLink) { keys.append(Keys.key(.requeued, id)) }
    return keys
  }

  /// Adds the results of `reads(for:)`, or a record that a scan has found.
  mutating func add(_ records: some Sequence<StoreRecord>, for wanted: Parts, at time: Instant) {
    for record in records {
      switch record.key.first.flatMap(Keys.Kind.init(rawValue:)) {
      case .live?: if let live = LiveExecution.decode(id, record.value) { set(live, at: time) }
      case .finished?: if let ended = FinishedExecution(record.value) { set(ended) }
      case .creation?: if let new = NewExecutionRecord(job: job, id: id, record.value) { set(new) }
      case .deadLetter?: isDeadLetter = true
      case .requeued?:
        requeuedAs = RequeueLink.decode(record.value)
        isDismissed = record.value == RequeueLink.dismissal
      case .flowArchive?:
        guard let members = FlowArchive.decode(record.value),
          members.allSatisfy({ $0.kind == .hosts && $0.status == .ended })
        else { break }
        failedHosts = members.filter(\.isFailure).map(\.name)
      default: break
      }
    }
    parts.formUnion(wanted)
    isGone =
      parts.contains(.state) && liveBox == nil && endedBox == nil
      || parts.contains(.creation) && creationBox == nil
  }

  private mutating func set(_ live: LiveExecution.Decoded, at time: Instant) {
    liveBox = Box(live)
    state = live.execution.state(at: time)
    created = live.execution.created
    priority = live.execution.priority
    queue = live.queue
    approval = live.execution.options.approval?.decision ?? .unspecified
  }

  mutating func set(_ ended: FinishedExecution) {
    (liveBox, endedBox) = (nil, Box(ended))
    parts.insert(.state)
    state = ended.state
    created = ended.created
    approval = ended.approval?.value.decision ?? .unspecified
    priority = ended.isIndexed ? ended.priority : creation?.priority
  }

  private mutating func set(_ creation: NewExecutionRecord) {
    creationBox = Box(creation)
    created = creation.created
    queue = creation.queue
    // An operation may have changed the priority, and the creation record does not show that. Use
    // its priority only if the other records have none.
    if ended?.isIndexed == false { priority = creation.priority }
  }
}
