package import Messages
import Units

/// An execution's place in a flow, and what its request says about its own children.
struct FlowOptions: Sendable, Hashable {
  var parent = RecordID.none
  /// Among the members of the parent's flow; nil until it has joined them.
  var place: Int?
  var depth = 0
  var step = ""
  var host = ""
  var policy = Execution.ChildPolicy.unspecified
  var target: Target?

  // The execution's creation moves the rest into the flows.

  /// The children of its request, or the members of the flow that it repeats.
  var plan: [FlowMember] = []
  /// Where the results of `plan` are.
  var store = RecordID.none
  /// Its own request, if that names a parent.
  var request: Bytes = []

  init() {}

  /// Nil if the request sets none of them.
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
    place = record.flag() ? record.count() : nil
    (depth, step, host) = (record.count(), record.text(), record.text())
    (policy, target) = (record.childPolicy(), record.target())
    (plan, store, request) = (record.members(), record.id(), record.blob())
  }

  func write(to record: inout RecordWriter) {
    record.id(parent)
    record.flag(place != nil)
    if let place { record.number(place) }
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

  /// Whether it is one host's part of a target. Its parent stands for it in approvals and notices.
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
