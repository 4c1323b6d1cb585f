import Messages
import Units

/// A parent execution and its members. A flow exists until the parent and all its descendants have
/// ended.
struct Flow: Sendable {
  enum Kind: UInt8, Sendable, CaseIterable {
    /// The parent has a handler, which runs after the children. Parents of the other kinds never
    /// run on a worker.
    case children
    case steps
    case hosts
  }

  enum Stage: UInt8, Sendable, CaseIterable {
    /// The flow waits for the parent's start time, its approval, or the enclosing flow.
    case waiting
    /// The flow waits for its turn among the flows of its job.
    case queued
    case running
    /// The children have ended, and the parent may run.
    case released
  }

  /// The part of a flow that changes often.
  struct Progress: Sendable, Hashable {
    var stage = Stage.waiting
    /// When the flow is next advanced, or `distantFuture` if it waits for a member to end.
    var wake = Instant.distantFuture
    var began = Instant.epoch
    /// Whether the plan has been turned into members.
    var hasMembers = false
    /// The parent's final state, once it has ended.
    var parentState = ExecutionState.blocked
    /// Whether the parent's records were deleted before its children had ended.
    var isDeleted = false
    var wave = 0
    var waveStart = Instant.epoch
    var hostCheck = Instant.epoch
    /// The total size of the flow and all flows below it. Only the top-level flow tracks it.
    var size = FlowSize()
  }

  /// The values that are fixed when the parent is created, including those that its members
  /// inherit.
  struct Source: Sendable {
    var kind = Kind.children
    var job = RecordID.none
    var top = RecordID.none
    /// The parent's flow options.
    var options = FlowOptions()
    var payload: Bytes = []
    var contentType = ""
    var labels: [Label] = []
    var principal = ""
    var trace = ""
    var cause = ExecutionCause()
    /// Whether the payload and the plan exceeded the memory limit for flows, which makes the flow
    /// fail.
    var isTooLarge = false

    var policy: Execution.ChildPolicy {
      options.policy != .unspecified ? options.policy : kind == .hosts ? .continue : .failParent
    }
  }

  var source: Source
  var progress = Progress()
  var members: [FlowMember] = []
}

extension Flow.Progress {
  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 64)
    record.byte(1)
    record.byte(stage.rawValue)
    record.time(wake)
    record.time(began)
    record.flag(hasMembers)
    record.byte(parentState.rawValue)
    record.flag(isDeleted)
    record.number(wave)
    record.time(waveStart)
    record.time(hostCheck)
    record.number(size.members)
    record.number(size.bytes)
    return record.bytes
  }

  init(from record: inout RecordReader) {
    self.init(
      stage: record.value(), wake: record.time(), began: record.time(), hasMembers: record.flag(),
      parentState: record.value(), isDeleted: record.flag(), wave: record.count(),
      waveStart: record.time(), hostCheck: record.time(),
      size: FlowSize(members: record.count(), bytes: record.count()))
  }
}

extension Flow.Source {
  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 128 + payload.count)
    record.byte(1)
    record.byte(kind.rawValue)
    record.id(job)
    record.id(top)
    options.write(to: &record)
    record.blob(payload)
    record.text(contentType)
    record.labels(labels)
    record.text(principal)
    record.text(trace)
    cause.write(to: &record)
    record.flag(isTooLarge)
    return record.bytes
  }

  init(from record: inout RecordReader) {
    self.init(
      kind: record.value(), job: record.id(), top: record.id(), options: FlowOptions(from: &record),
      payload: record.blob(), contentType: record.text(), labels: Self.labels(from: &record),
      principal: record.text(), trace: record.text(), cause: ExecutionCause(from: &record),
      isTooLarge: record.flag())
  }

  static func labels(from record: inout RecordReader) -> [Label] {
    (0..<record.items()).map { _ in Label(record.text(), record.text()) }
  }
}

/// The summary of a flow in the record of its ended parent.
struct FlowEnd: Sendable, Hashable {
  static let maxNames = 10

  var kind = Flow.Kind.children
  var began = Instant.epoch
  var members = 0
  var failures = 0
  /// The names of the first members that failed, and of the first hosts that stayed away.
  var failed: [String] = []
  var away: [String] = []
  /// The approximate size of the flow's archive.
  var bytes = 0

  func write(to record: inout RecordWriter) {
    record.byte(kind.rawValue)
    record.time(began)
    for number in [members, failures, bytes] { record.number(number) }
    record.texts(failed)
    record.texts(away)
  }

  init(from record: inout RecordReader) {
    (kind, began) = (record.value(), record.time())
    (members, failures, bytes) = (record.count(), record.count(), record.count())
    (failed, away) = (record.texts(), record.texts())
  }

  init(_ flow: Flow) {
    (kind, began, members) = (flow.source.kind, flow.progress.began, flow.members.count)
    // Members that were cancelled because another one failed do not explain the failure.
    let causes = flow.members.filter { $0.hasFailed && $0.state != .cancelled }
    let all = causes.isEmpty ? flow.members.filter(\.hasFailed) : causes
    failures = all.count
    failed = all.filter { $0.reason != FlowReason.hostAway }.prefix(Self.maxNames).map(\.label)
    away = all.filter { $0.reason == FlowReason.hostAway }.prefix(Self.maxNames).map(\.label)
    let size = flow.members.size
    bytes = size.bytes + 48 * size.members
  }
}

/// The values of `end_reason` that flows use.
enum FlowReason {
  static let childFailed = "CHILD_FAILED"
  static let stopped = "STOPPED"
  static let noHosts = "NO_HOSTS"
  static let tooLarge = "FLOW_TOO_LARGE"
  static let hostAway = "HOST_AWAY"
  /// A member's job has been deleted, is out of service, or has changed so that the member cannot
  /// run.
  static let jobUnavailable = "JOB_UNAVAILABLE"
  /// A child that had not started was cancelled with its parent, or after a sibling failed.
  static let flowEnded = "FLOW_ENDED"
}
