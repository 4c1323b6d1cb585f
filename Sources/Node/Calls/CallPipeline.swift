public import GRPC
public import Messages
import Units

/// The way of every call from `GRPC` to its handler: `receive` takes the steps in order, and each
/// step has a file of its own. Calls that are not answered yet are kept here, too.
final class CallPipeline {
  unowned let node: Node
  private(set) var methods: [ServedMethod] = []
  /// Nil if traces are off.
  let traces: NodeTraces?

  // MARK: Who may call what

  let directory = AccessDirectory()
  /// Refused calls that wait for this node to catch up.
  var rechecks = (calls: 0, bytes: 0)

  // MARK: Calls under way

  /// Calls that the replica has not answered yet.
  var unanswered: CallTable
  /// Calls that wait for a leader.
  var waiting: WaitingCalls
  var isWaitingCheckScheduled = false
  /// Calls that were forwarded to a leader and not answered yet.
  var forwardedCalls: [ObjectIdentifier: ForwardedCall] = [:]
  /// Streams that are passed through to the leader.
  var passedStreams: Set<PassedStream> = []

  /// Set to nil when the leader or an address has changed; see `commonTrailers`.
  var cachedTrailers: Metadata?
  private var maxRequest: (method: String, bytes: Int) = ("", 0)

  init(_ node: Node) {
    self.node = node
    traces = node.options.tracer.map { NodeTraces($0) }
    unanswered = CallTable(limit: node.options.limits.openCalls)
    waiting = WaitingCalls(limits: node.options.limits)
  }

  func serve(
    _ definition: Messages.Method, _ kind: MethodKind, into router: inout Router,
    checksLargeRequests: Bool = false, answersLocally: ((NodeCall) -> Bool)? = nil,
    _ handler: @escaping (NodeCall) -> Void
  ) {
    let method = ServedMethod(
      definition, kind, in: self, answersLocally: answersLocally, handler)
    method.checksLargeRequests = checksLargeRequests
    methods.append(method)
    guard method.isStream else {
      router.unary(method.path) { [unowned self] request, call in receive(call, request, method) }
      return
    }
    precondition(
      kind != .write && kind != .handover, "\(method.path): a stream is no single write")
    router.stream(method.path) { [unowned self] call in receive(call, [], method) }
  }

  /// Routes a call again that certainly changed nothing or may be repeated.
  func route(_ call: NodeCall) {
    if call.isEnded { return call.release() }
    if let refusal = call.refusal { return call.fail(refusal) }
    route(call, as: .leader)
  }

  func route(_ call: NodeCall, as kind: MethodKind) {
    let node = node
    let route = CallRoute(
      kind, isForwarded: call.requester.isForwarded, at: node.id, hasJoined: node.hasJoined,
      node.leadership
    ) { node.peers.link($0)?.isReachable == true }
    switch route {
    case .here: handle(call)
    case .leader(let leader): forward(call, to: leader)
    case .wait: wait(call)
    case .notJoined: call.fail(withoutEffect: .notJoined)
    case .misdirected:
      let what = call.method.isStream ? "the stream was passed" : "the call was forwarded"
      call.fail(withoutEffect: .noLeader("\(node.options.name) does not lead: \(what) to it"))
    }
  }

  private func handle(_ call: NodeCall) {
    recordSize(call.request.count, of: call.method)
    call.method.handler(call)
  }

  /// Notes the size of a request, or of a message of a stream.
  func recordSize(_ bytes: Int, of method: ServedMethod) {
    if bytes > maxRequest.bytes, method.kind != .local { maxRequest = (method.path, bytes) }
  }

  /// The method with the largest request since the last call of this function, after which a slow
  /// turn is named. Empty if there was none.
  func popLargestMethod() -> String {
    defer { maxRequest = ("", 0) }
    return maxRequest.method
  }
}

extension Node {
  /// Registers the handler of a method. It is called once for each call that passes the steps of
  /// `CallPipeline`, on the loop, with the complete request or at the beginning of a stream.
  ///
  /// - Parameter kind: for a method whose client sends a stream, not `.write` or `.handover`. On a
  ///   node that does not lead, a `.leader` stream is passed through to the leader, both ways, and
  ///   ends with UNAVAILABLE, naming the new leader, when another one is elected.
  /// - Parameter checksLargeRequests: whether the handler bounds the fields of a request itself. Else
  ///   it gets no request, and no message of a stream, above `FieldCount` or `TextBound`.
  public func serve(
    into router: inout Router, _ method: Messages.Method, _ kind: MethodKind,
    checksLargeRequests: Bool = false, _ handler: @escaping (NodeCall) -> Void
  ) {
    pipeline.serve(method, kind, into: &router, checksLargeRequests: checksLargeRequests, handler)
  }

  /// What was called at this node since its start, in the order of registration. The streams between
  /// nodes are listed and not counted.
  public var methodCounts: [MethodCounts] { pipeline.methods.map(\.counts) }
}
