public import Messages
public import Units

/// The result of a command or a query.
public struct NodeAnswer: Sendable {
  /// The encoded response, or the failure.
  public var result: Result<Bytes, Failure>
  /// The log position at which the command was applied or the query was read. Sent in the trailers
  /// `carillon-index` and `carillon-term`.
  public var position: LogPosition

  public init(_ result: Result<Bytes, Failure>, at position: LogPosition) {
    self.result = result
    self.position = position
  }

  public static func failure(_ failure: Failure, at position: LogPosition = .zero) -> NodeAnswer {
    NodeAnswer(.failure(failure), at: position)
  }
}

/// Called once on the event loop, and never before the function that received it has returned.
public typealias NodeCompletion = (NodeAnswer) -> Void

extension Failure {
  /// Whether the failure is transient and needs no intervention, like those during a cluster's
  /// first start. Nodes log such failures at level info.
  var passesByItself: Bool {
    // ABORTED means that another membership change is in progress.
    code == .aborted
      || [Reason.notReady, .noLeader, .leaderChanged, .shuttingDown].contains(reason)
  }

  static var notJoined: Failure {
    Failure(
      .unavailable, .notReady,
      """
      this node has not joined a cluster yet: it is waiting to be accepted by the nodes in \
      --join
      """,
      retryAfter: .milliseconds(500))
  }

  /// There is no leader, or this node cannot reach it.
  static func noLeader(_ why: String) -> Failure {
    Failure(.unavailable, .noLeader, why, retryAfter: .milliseconds(200))
  }

  /// Ends a stream when its leader is lost and no new leader is known.
  static var leaderLost: Failure {
    Failure(
      .unavailable, .leaderChanged, "the leader is no longer available: open the stream again",
      retryAfter: .milliseconds(20))
  }

  static var outcomeUnknown: Failure {
    Failure(
      .unavailable, .leaderChanged,
      """
      the leader changed during the write, which may or may not have taken effect: check the \
      current state before retrying, or send an idempotency key
      """,
      metadata: [Failure.Entry("outcome", "unknown")])
  }

  static var shuttingDown: Failure {
    Failure(
      .unavailable, .shuttingDown, "this node is shutting down: try another node",
      retryAfter: .milliseconds(50))
  }
}
