import Definitions
package import Messages
package import Units

/// An execution's position in a flow, and its request's options for its own children.
package struct FlowOptions: Sendable, Hashable {
  package var parent = RecordID.none
  /// The execution's index among the members of its parent's flow, or nil until it has joined that
  /// flow.
  package var memberIndex: Int?
  var depth = 0
  package var step = ""
  var host = ""
  package var policy = Execution.ChildPolicy.unspecified
  package var target: Target?

  /// The request's own policy and target, if `policy` and `target` include values from the job.
  var requested: Requested?
  /// The host of the outermost fleet run above the execution's parent.
  var forHost = ""
  /// Whether the execution is placed on the host of an enclosing fleet run.
  package var staysOnHost = false
  /// Whether the execution runs the command of the step `step` of its own job.
  package var isCommandStep = false
  /// Set if the execution is a step with `for_each`: the maximum number of items that run at the same
  /// time, or 0 for no limit.
  var fanOut: Int?
  /// The item of the nearest enclosing step with `for_each`.
  package var item: Bytes = []
  /// The position of the execution in that step's list, counting from 1. It is 0 for the parts of
  /// an item.
  var itemNumber = 0

  // The following fields are stored only if `run` is set.

  /// The top-level execution, in that execution itself and in its parts at any depth.
  package var run = RecordID.none
  /// The host to which the run has bound this part, or empty if the part may start on any host.
  package var boundHost = ""
  /// The flow whose host and workspace this part shares, if any.
  var siteOwner = RecordID.none
  var share = RunShare()
  /// The enclosing execution that stores this part's payload, and the size of that payload.
  var payloadOwner = RecordID.none
  package var payloadBytes = 0

  /// Whether the run follows the rules of that version. See `FlowRules`.
  var followsSixRules = false
  /// Whether the part shares only the host of `siteOwner`, and not its workspace.
  var sharesOnlyHost = false
  /// Whether the sender of the run's event may choose only the values that the flow declares.
  var hasLimitedSender = false
  /// The jobs whose approval rules a requeued run has to satisfy, besides its own.
  var gates: [RecordID] = []

  private var hasVersion11Fields: Bool { flowRules != .upToVersion10 }

  struct Requested: Sendable, Hashable {
    var policy: Execution.ChildPolicy
    var target: Target?
  }

  /// The host on whose behalf the execution runs, or empty if it is not part of a fleet run.
  package var targetHost: String { forHost.isEmpty ? host : forHost }

  package var isOwnPart: Bool { !host.isEmpty || isCommandStep || itemNumber > 0 }

  /// The options without the values that came from the job.
  var asRequested: FlowOptions {
    guard let requested else { return self }
    var options = self
    (options.policy, options.target, options.requested) = (requested.policy, requested.target, nil)
    return options
  }

  private var isExtended: Bool {
    requested != nil || !forHost.isEmpty || staysOnHost || isCommandStep || fanOut != nil
      || !item.isEmpty || hasVersion11Fields
  }

  // The remaining fields are moved into the flow table when the execution is created.

  /// The children in the execution's request, or the members of the flow that it repeats.
  package var plan: [FlowMember] = []
  /// The result store that holds the results of the members in `plan`.
  var store = RecordID.none
  /// The execution's own encoded request, if that request names a parent.
  var request: Bytes = []

  init() {}

  /// Returns nil if the request sets no flow options.
  init?(_ request: EnqueueRequest, _ path: String) throws(Refusal) {
    guard
      !request.children.isEmpty || !request.parent.isEmpty || request.target != nil
        || request.childPolicy != .unspecified
    else { return nil }
    try FlowCheck.target(request.target, "\(path)target")
    (policy, target) = (request.childPolicy, request.target)
    plan = try FlowCheck.members(of: request, path)
    if !request.parent.isEmpty {
      parent = try Bounds.id(request.parent, "\(path)parent")
      self.request = try FlowCheck.stored(child: request, path)
    }
  }

  init(from record: inout RecordReader) {
    parent = record.id()
    let mask = record.byte()
    memberIndex = mask & 1 != 0 ? record.count() : nil
    (depth, step, host) = (record.count(), record.text(), record.text())
    (policy, target) = (record.childPolicy(), record.target())
    (plan, store, request) = (record.members(), record.id(), record.blob())
    (followsSixRules, sharesOnlyHost) = (mask & 8 != 0, mask & 16 != 0)
    hasLimitedSender = mask & 32 != 0
    if mask & 128 != 0 { gates = record.numbers().map { RecordID($0) } }
    guard mask & 2 != 0 else { return }
    if record.flag() {
      requested = Requested(policy: record.childPolicy(), target: record.target())
    }
    (forHost, staysOnHost, isCommandStep) = (record.text(), record.flag(), record.flag())
    fanOut = record.flag() ? record.count() : nil
    (item, itemNumber) = (record.blob(), record.count())
    guard mask & 4 != 0 else { return }
    (run, boundHost, siteOwner) = (record.id(), record.text(), record.id())
    share = RunShare(
      lender: record.id(), ignoresWindows: record.flag(), outlastsDrain: mask & 64 != 0)
    (payloadOwner, payloadBytes) = (record.id(), record.count())
  }

  func write(to record: inout RecordWriter) {
    record.id(parent)
    let marks = [
      memberIndex != nil, isExtended, hasVersion11Fields, followsSixRules, sharesOnlyHost,
      hasLimitedSender, share.outlastsDrain, !gates.isEmpty,
    ]
    record.byte(marks.reversed().reduce(0) { $0 << 1 | ($1 ? 1 : 0) })
    if let memberIndex { record.number(memberIndex) }
    record.number(depth)
    record.text(step)
    record.text(host)
    record.childPolicy(policy)
    record.target(target)
    record.members(plan)
    record.id(store)
    record.blob(request)
    if !gates.isEmpty { record.numbers(gates.map(\.rawValue)) }
    guard isExtended else { return }
    record.flag(requested != nil)
    if let requested {
      record.childPolicy(requested.policy)
      record.target(requested.target)
    }
    record.text(forHost)
    for flag in [staysOnHost, isCommandStep, fanOut != nil] { record.flag(flag) }
    if let fanOut { record.number(fanOut) }
    record.blob(item)
    record.number(itemNumber)
    guard hasVersion11Fields else { return }
    record.id(run)
    record.text(boundHost)
    record.id(siteOwner)
    record.id(share.lender)
    record.flag(share.ignoresWindows)
    record.id(payloadOwner)
    record.number(payloadBytes)
  }

  func fill(_ execution: inout Execution) {
    execution.parent = Rendering.text(parent)
    if parent != .none { execution.run = Rendering.text(run) }
    (execution.flowDepth, execution.step) = (UInt32(clamping: depth), step)
    (execution.host, execution.item) = (host.isEmpty ? forHost : host, item)
    (execution.childPolicy, execution.target) = (policy, target)
  }
}

extension ExecutionOptions {
  package var isChild: Bool { !isEmpty && flow?.parent ?? .none != .none }

  /// Whether the execution is a part of a run of the same job: a host, an item, or a step with its own
  /// command. Its parent represents it in approvals, notifications and statistics.
  package var isOwnPart: Bool { !isEmpty && flow?.isOwnPart == true }
}

extension EnqueueRequest {
  package var withDescendants: [EnqueueRequest] { [self] + children.flatMap(\.withDescendants) }
}

extension RecordWriter {
  mutating func childPolicy(_ policy: Execution.ChildPolicy) { signed(Int64(policy.rawValue)) }

  mutating func target(_ target: Target?) {
    flag(target != nil)
    if let target { blob(target.encoded()) }
  }
}

extension RecordReader {
  mutating func childPolicy() -> Execution.ChildPolicy {
    Execution.ChildPolicy(rawValue: Int32(truncatingIfNeeded: signed()))
  }

  mutating func target() -> Target? {
    guard flag() else { return nil }
    let target = try? Target(decoding: blob())
    if target == nil { fail() }
    return target
  }
}
