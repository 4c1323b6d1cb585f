public import GRPC
public import Messages
import Raft
import Units

/// Takes every call from `GRPC` to its handler, and tracks the calls that are still pending.
/// `receive` runs the steps in order, and each step has its own file.
final class CallPipeline {
  unowned let node: Node
  private(set) var methods: [ServedMethod] = []
  /// Nil if tracing is off.
  let traces: NodeTraces?

  // MARK: Access control

  let directory = AccessDirectory()
  /// Rejected calls that wait to be checked again once this node has caught up.
  var rechecks = (calls: 0, bytes: 0)

  // MARK: Calls in progress

  /// Calls that the replica has not answered yet.
  var unanswered: CallTable
  /// Calls that wait for a leader.
  var waiting: WaitingCalls
  var isWaitingCheckScheduled = false
  /// Calls that were forwarded to a leader and not answered yet.
  var forwardedCalls: [ObjectIdentifier: ForwardedCall] = [:]
  /// Streams that are proxied to the leader.
  var passedStreams: Set<PassedStream> = []
  /// For each former leader that still has forwarded calls, its consecutive failed health checks.
  var failedProbes: [NodeID: Int] = [:]

  /// This node's impairment when it was last checked. Nil on the leader.
  var followerImpairment: Impairment?
  /// The impairment that keeps this node from serving reads, if any.
  var readObstacle: Impairment?

  var overload = OverloadEpisodes()

  /// Set to nil when the leader or an address has changed; see `commonTrailers`.
  var cachedTrailers: Metadata?
  private var maxRequest: (method: String, bytes: Int) = ("", 0)
  var intake = IntakeLimit()

  init(_ node: Node) {
    self.node = node
    traces = node.options.tracer.map { NodeTraces($0) }
    unanswered = CallTable(limit: node.options.limits.openCalls)
    waiting = WaitingCalls(limits: node.options.limits)
  }

  func serve(
    _ definition: Messages.Method, _ kind: MethodKind, into router: inout Router,
    checksLargeRequests: Bool = false, isForwardable: Bool = false,
    answersLocally: ((NodeCall) -> Bool)? = nil,
    _ handler: @escaping (NodeCall) -> Void
  ) {
    let method = ServedMethod(
      definition, kind, in: self, answersLocally: answersLocally, handler)
    method.checksLargeRequests = checksLargeRequests
    method.isForwardable = isForwardable
    methods.append(method)
    guard method.isStream else {
      router.unary(method.path) { [unowned self] request, call in receive(call, request, method) }
      return
    }
    precondition(
      kind != .write && kind != .handover,
      "\(method.path): a stream cannot be registered as a single write")
    router.stream(method.path) { [unowned self] call in receive(call, [], method) }
  }

  /// Routes a call again. The call must have had no effect or be safe to retry.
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
      let what = call.method.isStream ? "the stream" : "the call"
      call.fail(
        withoutEffect: .noLeader(
          "\(what) was forwarded to \(node.options.name), which is not the leader"))
    }
  }

  private func handle(_ call: NodeCall) {
    recordSize(call.request.count, of: call.method)
    if !readKnownKeys(of: call) { call.method.handler(call) }
  }

  /// Records the size of a request or stream message.
  func recordSize(_ bytes: Int, of method: ServedMethod) {
    if bytes > maxRequest.bytes, method.kind != .local { maxRequest = (method.path, bytes) }
  }

  /// Returns the method with the largest request since this function was last called, or an empty
  /// string if there was none. A slow turn is attributed to that method.
  func popLargestMethod() -> String {
    defer { maxRequest = ("", 0) }
    return maxRequest.method
  }
}

extension Node {
  /// Registers the handler of a method. The handler runs on the event loop, once for each call that
  /// passes `CallPipeline`, when the request is complete or the stream begins.
  ///
  /// - Parameter kind: must not be `.write` or `.handover` if the client sends a stream. A follower
  ///   proxies a `.leader` stream to the leader in both directions. When another leader is elected,
  ///   the stream ends with UNAVAILABLE and the name of the new leader.
  /// - Parameter checksLargeRequests: whether the handler enforces field limits itself. If false,
  ///   requests and stream messages that exceed `FieldCount` or `TextBound` never reach it.
  /// - Parameter isForwardable: whether an impaired follower may forward this unary `.read` to the
  ///   leader. The handler must give the same response on every node, and to forwarded calls.
  public func serve(
    into router: inout Router, _ method: Messages.Method, _ kind: MethodKind,
    checksLargeRequests: Bool = false, isForwardable: Bool = false,
    answersLocally: ((NodeCall) -> Bool)? = nil, _ handler: @escaping (NodeCall) -> Void
  ) {
    pipeline.serve(
      method, kind, into: &router, checksLargeRequests: checksLargeRequests,
      isForwardable: isForwardable, answersLocally: answersLocally, handler)
  }

  /// The call counts of each method since this node started, in order of registration. Streams
  /// between nodes are listed but not counted.
  public var methodCounts: [MethodCounts] { pipeline.methods.map(\.counts) }
}
