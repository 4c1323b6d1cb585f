package import Messages
import Units

/// An execution's position in a flow, and its request's options for its own children.
struct FlowOptions: Sendable, Hashable {
  var parent = RecordID.none
  /// The execution's index among the members of its parent's flow, or nil until it has joined that
  /// flow.
  var memberIndex: Int?
  var depth = 0
  var step = ""
  var host = ""
  var policy = Execution.ChildPolicy.unspecified
  var target: Target?

  // The remaining fields are moved into the flow table when the execution is created.

  /// The children in the execution's request, or the members of the flow that it repeats.
  var plan: [FlowMember] = []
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
    memberIndex = record.flag() ? record.count() : nil
    (depth, step, host) = (record.count(), record.text(), record.text())
    (policy, target) = (record.childPolicy(), record.target())
    (plan, store, request) = (record.members(), record.id(), record.blob())
  }

  func write(to record: inout RecordWriter) {
    record.id(parent)
    record.flag(memberIndex != nil)
    if let memberIndex { record.number(memberIndex) }
    record.number(depth)
    record.text(step)
    record.text(host)
    record.childPolicy(policy)
    record.target(target)
    record.members(plan)
    record.id(store)
    record.blob(request)
  }

  func fill(_ execution: inout Execution) {
    execution.parent = Rendering.text(parent)
    (execution.flowDepth, execution.step, execution.host) = (UInt32(clamping: depth), step, host)
    (execution.childPolicy, execution.target) = (policy, target)
  }
}

extension ExecutionOptions {
  var isChild: Bool { !isEmpty && flow?.parent ?? .none != .none }

  /// Whether the execution is the run on one host of a fleet run. Its parent represents it in
  /// approvals and notifications.
  var isHostRun: Bool { !isEmpty && flow?.host.isEmpty == false }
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
