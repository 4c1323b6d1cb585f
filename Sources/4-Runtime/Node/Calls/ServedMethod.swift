import GRPC
import Messages
import StateMachine
import Units

/// The lookup step: a method's handler and settings. The router finds this object by the call's
/// path, and all calls of the method share it.
final class ServedMethod {
  let definition: Messages.Method
  let permission: Permission
  private let isAlwaysLong: Bool
  private let isExecuteJob: Bool
  /// Calls that renew a session are exempt from the byte quota. Otherwise the session could expire
  /// and its work would run twice.
  let renewsSession: Bool
  /// Weak, because a handler may end its call after the node has been released. Nothing refers weakly
  /// to the pipeline, because every retain of such an object takes the slow path.
  private weak var node: Node?
  var pipeline: CallPipeline? { node?.pipeline }
  var callers = RecentCallers()
  let kind: MethodKind
  /// Handles some calls on the receiving node regardless of `kind`, and returns whether it handled
  /// the call.
  let answersLocally: ((NodeCall) -> Bool)?
  let handler: (NodeCall) -> Void
  /// Whether the handler enforces the field limits of a large request itself.
  var checksLargeRequests = false
  /// Whether an impaired follower forwards this read to the leader.
  var isForwardable = false
  var responseFilter: ResponseFilter?
  private(set) var counts: MethodCounts
  private let metrics: MethodMetrics?
  let turn: Turn
  private var lastPosition = LogPosition.zero
  private var lastTrailers = Metadata()
  let isNewWork: Bool
  /// Whether calls are traced and count against quotas. This excludes `GetEndpoints`, which libraries
  /// call in the background.
  let isAccounted: Bool
  private let isTimed: Bool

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
    isNewWork = definition.isNewWork
    let isBackground = definition.path == Methods.ClusterService.getEndpoints.path
    isAccounted = definition.role != .unspecified && !isBackground
    isTimed = definition.isUnary && !isBackground
    isAlwaysLong =
      definition.role != .unspecified
      && (!definition.isUnary || polls.contains { $0.path == definition.path })
    node = pipeline.node
    self.kind = kind
    turn = pipeline.node.turn
    self.answersLocally = answersLocally
    self.handler = handler
    counts = MethodCounts(definition)
    metrics = pipeline.node.metrics.map { MethodMetrics(definition, $0.factory) }
  }

  var path: String { definition.path }

  /// Whether a call may stay open, which is true for the streams and long polls of the public API.
  func isLong(_ request: Bytes) -> Bool {
    isExecuteJob ? ExecuteJobRequest.mayWait(request) : isAlwaysLong
  }

  /// Returns the hash under which a principal's idempotency key for this method is stored.
  func scope(ofKey key: String, principal: String) -> Hash128 {
    CommandHeader.Idempotency(principal: principal, method: path, key: key, hash: .zero).scope
  }

  /// Returns the reason why a request or stream message must not be decoded, or nil if it is within
  /// the limits.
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

  /// Whether the method is part of the public API and therefore requires credentials.
  var isAPI: Bool { permission.role != .unspecified }

  /// Whether the client sends a stream of messages.
  var isStream: Bool { definition.isClientStreaming }

  /// Returns the trailers for a position. They are cached, because all writes in one entry share
  /// them.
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
    // Reads the real clock, because by the turn's clock a call that finishes in the turn of its
    // arrival takes no time.
    let isTimed = !call.isLong && self.isTimed
    metrics.count(seen, duration: isTimed ? Clock.monotonic - call.call.start : nil)
  }
}

/// Which node handles a method.
public enum MethodKind: Hashable, Sendable {
  /// The leader handles the call through the log, and other nodes forward it. If the outcome is
  /// unknown, the call is retried only if it has an idempotency key.
  case write
  /// The leader handles the call, because it needs state that exists only there, such as sessions.
  /// The call changes nothing by itself, so it can always be retried. A stream of this kind ends
  /// with UNAVAILABLE when the leader changes.
  case leader
  /// The leader handles the call and gives up leadership. A call that may have taken effect is
  /// never retried, even with an idempotency key, because the next leader would step down too.
  case handover
  /// The receiving node handles the call. The handler chooses the consistency level through
  /// `query`.
  case read
  /// The receiving node handles the call, even before it has joined a cluster and while it shuts
  /// down.
  case local
}
