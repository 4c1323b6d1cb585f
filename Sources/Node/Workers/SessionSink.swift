public import StateMachine
public import Units

/// Delivers leases and other events to a worker's session, at the leader. Created by the service
/// that handles the worker's stream or poll; called on the loop, until `ended` or `Node.detach`.
public struct SessionSink {
  /// An encoded `carillon.v1.Lease` and the number of its grant in this session.
  public var lease: (_ lease: Bytes, _ grant: UInt64) -> Void
  /// Asks the worker to end an attempt within `grace`.
  public var cancel:
    (_ execution: RecordID, _ token: RecordID, _ reason: CancelReason, _ grace: TimeSpan) -> Void
  /// A lease ended without a report of its worker (a timeout, or a cancel before the attempt
  /// began).
  public var leaseEnded: (_ execution: RecordID, _ token: RecordID) -> Void
  /// The worker takes no new work. Attempts that still run at `deadline`, if there is one, are
  /// interrupted.
  public var drain: (_ deadline: Instant?) -> Void
  /// The drain was cancelled.
  public var resume: () -> Void
  /// The session is over (closed or lost), or this node no longer leads: the worker opens a new
  /// stream. Called once, as the last event.
  public var ended: (_ why: SessionEnd) -> Void

  public init(
    lease: @escaping (Bytes, UInt64) -> Void,
    cancel: @escaping (RecordID, RecordID, CancelReason, TimeSpan) -> Void,
    leaseEnded: @escaping (RecordID, RecordID) -> Void = { _, _ in },
    drain: @escaping (Instant?) -> Void, resume: @escaping () -> Void = {},
    ended: @escaping (SessionEnd) -> Void
  ) {
    self.lease = lease
    self.cancel = cancel
    self.leaseEnded = leaseEnded
    self.drain = drain
    self.resume = resume
    self.ended = ended
  }
}

/// Why a session's sink receives no more events.
public enum SessionEnd: Hashable, Sendable {
  /// The session was closed or expired, so the worker needs a new one.
  case closed
  /// This node no longer leads. The session can continue at the leader, if one is known.
  case leaderChanged(NodeID?)
  /// Another stream or poll of the same session took over.
  case replaced
}
