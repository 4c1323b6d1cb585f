import Definitions
package import Messages
package import Units

/// The summary of a flow in the record of its ended parent.
package struct FlowEnd: Sendable, Hashable {
  static let maxNames = 10

  package var kind = Flow.Kind.children
  package var began = Instant.epoch
  package var members = 0
  package var failures = 0
  /// The names of the first members that failed, and of the first hosts that stayed away.
  package var failed: [String] = []
  package var away: [String] = []
  /// The approximate size of the flow's archive, and of the parts that are retained with the run.
  var bytes = 0
  /// The part that made the flow fail.
  package var failedPart: FailedPart?
  package var site = RunSite()
  /// Whether this is a whole run on many hosts, of which all but one have completed.
  package var lacksOneHost = false
  package var omitted: [OmittedHosts] = []

  func write(to record: inout RecordWriter) {
    let marks: UInt8 = (failedPart == nil ? 0 : 0x80) | (site == RunSite() ? 0 : 0x40)
    record.byte(kind.rawValue | marks | (lacksOneHost ? 0x20 : 0) | (omitted.isEmpty ? 0 : 0x10))
    record.time(began)
    for number in [members, failures, bytes] { record.number(number) }
    record.texts(failed)
    record.texts(away)
    if let failedPart { record.blob(failedPart.encoded()) }
    if site != RunSite() { site.write(to: &record) }
    if !omitted.isEmpty { omitted.write(to: &record) }
  }

  init(from record: inout RecordReader) {
    let mask = record.byte()
    if let known = Flow.Kind(rawValue: mask & 0x0F) { kind = known } else { record.fail() }
    (began, lacksOneHost) = (record.time(), mask & 0x20 != 0)
    (members, failures, bytes) = (record.count(), record.count(), record.count())
    (failed, away) = (record.texts(), record.texts())
    if mask & 0x80 != 0 { failedPart = try? FailedPart(decoding: record.blob()) }
    if mask & 0x40 != 0 { site = RunSite(from: &record) }
    if mask & 0x10 != 0 { omitted = .init(from: &record) }
  }

  package init(_ flow: Flow) {
    (kind, began, members) = (flow.source.kind, flow.progress.began, flow.members.count)
    let all = flow.members.causesOfFailure
    (failures, site, omitted) = (all.count, flow.progress.site, flow.progress.omitted)
    failed = all.filter { $0.reason != FlowReason.hostAway }.prefix(Self.maxNames).map(\.label)
    away = all.filter { $0.reason == FlowReason.hostAway }.prefix(Self.maxNames).map(\.label)
    let size = flow.members.size
    bytes = size.bytes + 48 * size.members + flow.progress.partBytes
  }
}

extension Flow {
  /// Returns the part that caused the parent to end with this reason, if a part did.
  func failedPart(endingWith reason: String) -> FailedPart? {
    progress.obstacle ?? (FlowReason.isCausedByPart(reason) ? members.firstFailedPart : nil)
  }
}

extension [FlowMember] {
  /// The failed members. Those that were cancelled count only if no other member has failed, because
  /// they were usually cancelled as a consequence.
  fileprivate var causesOfFailure: [FlowMember] {
    let causes = filter {
      $0.hasFailedCleanup
        || $0.isFailure
          && ($0.state != .cancelled || $0.isRejected && $0.reason != FlowReason.flowEnded)
    }
    return causes.isEmpty ? filter(\.isFailure) : causes
  }

  /// The innermost part of the first member that failed.
  var firstFailedPart: FailedPart? {
    guard let member = causesOfFailure.first else { return nil }
    if FlowReason.isCausedByPart(member.reason), var inner = member.inner.firstFailedPart {
      inner.path = "\(member.label)/\(inner.path)"
      return inner
    }
    return FailedPart(
      path: member.label, execution: Rendering.text(member.execution), job: member.job,
      state: Rendering.state(member.state), endReason: member.reason, error: member.error)
  }
}

/// The values of `end_reason` that flows use.
package enum FlowReason {
  package static let childFailed = "CHILD_FAILED"
  package static let stopped = "STOPPED"
  static let conditionNotMet = "CONDITION_NOT_MET"
  /// Conditions have skipped all the steps that a step needs, or the step that has its list.
  static let branchSkipped = "BRANCH_SKIPPED"
  /// None of the steps in a cleanup step's `undoes` has started.
  static let nothingToUndo = "NOTHING_TO_UNDO"
  /// The step needs an output or a result that an earlier step did not supply.
  package static let outputMissing = "OUTPUT_MISSING"
  package static let outputDenied = "OUTPUT_DENIED"
  /// The step's command uses a name with capital letters, which it receives only with a prefix.
  package static let outputRenamed = "OUTPUT_RENAMED"
  /// The step would receive different values of one output from steps that are not ordered.
  package static let outputAmbiguous = "OUTPUT_AMBIGUOUS"
  /// The step's command needs the run's workspace, but the step leaves the run's host.
  package static let noWorkspace = "NO_WORKSPACE"
  /// The member failed, and a requeue counts it as completed.
  package static let treatedAsDone = "TREATED_AS_DONE"
  /// A run was cancelled, but one of its cleanup steps did not complete.
  package static let cleanupFailed = "CLEANUP_FAILED"
  static let moduleDeleted = "MODULE_DELETED"
  package static let noHosts = "NO_HOSTS"
  package static let tooLarge = "FLOW_TOO_LARGE"
  package static let hostAway = "HOST_AWAY"
  package static let hostUnsuitable = "HOST_UNSUITABLE"
  /// A member's job did not exist when the run was fixed, or has been deleted with its module.
  package static let jobUnavailable = "JOB_UNAVAILABLE"
  package static let stepNotPermitted = "STEP_NOT_PERMITTED"
  /// A child that had not started was cancelled with its parent, or after a sibling failed.
  static let flowEnded = "FLOW_ENDED"
  /// A step's `for_each` does not point to a list.
  package static let notAList = "NOT_A_LIST"
  package static let listTooLong = "LIST_TOO_LONG"

  static func isCausedByPart(_ reason: String) -> Bool {
    reason == childFailed || reason == stopped || reason == cleanupFailed
  }
}
