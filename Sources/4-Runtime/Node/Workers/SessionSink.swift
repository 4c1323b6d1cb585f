public import StateMachine
public import Units

/// Delivers leases and other events to a worker's session on the leader. The service that handles
/// the worker's stream or poll creates it. Its callbacks run on the event loop until `ended` or
/// `Node.detach`.
public struct SessionSink {
  /// An encoded `carillon.v1.Lease` and the number of its grant in this session.
  public var lease: (_ lease: Bytes, _ grant: UInt64) -> Void
  /// Asks the worker to end an attempt within `grace`.
  public var cancel:
    (_ execution: RecordID, _ token: RecordID, _ reason: CancelReason, _ grace: TimeSpan) -> Void
  /// A lease ended without a report from its worker, because it timed out or was cancelled before
  /// the attempt began.
  public var leaseEnded: (_ execution: RecordID, _ token: RecordID) -> Void
  /// Tells the worker to accept no new work. Attempts that are still running at `deadline`, if one
  /// is given, are interrupted.
  public var drain: (_ deadline: Instant?) -> Void
  /// The drain was cancelled.
  public var resume: () -> Void
  /// The session was closed or lost, or this node is no longer the leader, so the worker must open
  /// a new stream. Called once, as the last event.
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
  /// This node is no longer the leader. The session can continue on the new leader, if one is
  /// known.
  case leaderChanged(NodeID?)
  /// Another stream or poll of the same session took over.
  case replaced
}
