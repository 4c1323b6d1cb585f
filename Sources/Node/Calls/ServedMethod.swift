import GRPC
import Messages
import Units

/// The step "find the method": what was registered for a method. The router finds it with the call,
/// and all calls share it.
final class ServedMethod {
  let definition: Messages.Method
  let permission: Permission
  private let isAlwaysLong: Bool
  private let isExecuteJob: Bool
  /// A quota of bytes does not hold such calls back: the session would expire, and its work run twice.
  let renewsSession: Bool
  /// Weak, because a handler may end its call after the node has gone.
  private(set) weak var pipeline: CallPipeline?
  var callers = RecentCallers()
  let kind: MethodKind
  /// Answers some calls at the node that received them, whatever the kind, and returns whether it
  /// did.
  let answersLocally: ((NodeCall) -> Bool)?
  let handler: (NodeCall) -> Void
  /// Whether the handler bounds the fields of a large request itself.
  var checksLargeRequests = false
  private(set) var counts: MethodCounts
  private let metrics: MethodMetrics?
  private let turn: Turn
  private var lastPosition = LogPosition.zero
  private var lastTrailers = Metadata()

  init(
    _ definition: Messages.Method, _ kind: MethodKind, in pipeline: CallPipeline,
    answersLocally: ((NodeCall) -> Bool)?, _ handler: @escaping (NodeCall) -> Void
  ) {
    self.definition = definition
    permission = Permission(definition)
    let polls = [
      Methods.WorkerService.leaseExecutions, Methods.ExecutionService.awaitExecution,
      Methods.ConsumerService.fetch,
    ]
    isExecuteJob = definition.path == Methods.JobService.executeJob.path
    renewsSession = [Methods.WorkerService.work, Methods.WorkerService.keepAlive]
      .contains { $0.path == definition.path }
    isAlwaysLong =
      definition.role != .unspecified
      && (!definition.isUnary || polls.contains { $0.path == definition.path })
    self.pipeline = pipeline
    self.kind = kind
    turn = pipeline.node.turn
    self.answersLocally = answersLocally
    self.handler = handler
    counts = MethodCounts(definition)
    metrics = pipeline.node.metrics.map { MethodMetrics(definition, $0.factory) }
  }

  var path: String { definition.path }

  /// Whether a call may stay open: a stream or a long poll of the public API.
  func isLong(_ request: Bytes) -> Bool {
    guard isExecuteJob else { return isAlwaysLong }
    // A large request is not decoded on the loop just for this.
    return request.count > 64 << 10 || (try? ExecuteJobRequest(decoding: request))?.wait == true
  }

  /// Why a request, or a message of a stream, must not be decoded; nil if it may.
  func refusal(ofFieldsIn message: Bytes) -> Failure? {
    guard !checksLargeRequests else { return nil }
    do {
      try definition.requestRules.checkFieldCount(message)
      try TextBound.check(message, of: definition)
    } catch {
      return error
    }
    return nil
  }

  /// Whether it is part of the public API, and so needs credentials.
  var isAPI: Bool { permission.role != .unspecified }

  /// Whether the client sends a stream of messages.
  var isStream: Bool { definition.isClientStreaming }

  /// Cached, because answers to writes of the same entry have the same trailers.
  func trailers(of position: LogPosition) -> Metadata {
    if position != lastPosition {
      lastPosition = position
      lastTrailers = Trailers.of(position)
    }
    return lastTrailers
  }

  func count(_ code: Status.Code, of call: NodeCall) {
    let seen = counts.add(call.call, code, now: turn.now)
    // A forwarded call is counted by the node that its client called.
    guard let metrics, !call.requester.isForwarded else { return }
    // By the turn's clock, a call that is answered in the turn of its arrival would take no time.
    let isTimed = !call.isLong && definition.isUnary
    metrics.count(seen, duration: isTimed ? Clock.monotonic - call.call.start : nil)
  }
}

/// Which node handles a method.
public enum MethodKind: Hashable, Sendable {
  /// The leader, through the log. Other nodes forward the call. If its outcome is unknown, it is
  /// repeated only if it has an idempotency key.
  case write
  /// The leader, because the method needs state that exists only there (sessions). It changes
  /// nothing by itself, so it can always be repeated. A stream of this kind ends with UNAVAILABLE
  /// at a leader change.
  case leader
  /// The leader, which gives up its leadership. Never repeated if it may have taken effect, not
  /// even with an idempotency key, because the next leader would hand over too.
  case handover
  /// The node that received the call. The handler chooses the consistency through `query`.
  case read
  /// The node that received the call, also before it has joined a cluster and while it shuts down.
  case local
}
