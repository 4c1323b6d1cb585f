public import Units

extension History {
  /// A worker learned that it holds a lease.
  public struct Grant: Hashable, Sendable {
    public var order: UInt64
    public var execution: RecordID
    /// The fencing token: the grant's position in the log.
    public var token: RecordID
    public var worker: String
    /// The attempt number in the lease, starting at 1, or 0 if it is unknown.
    public var attempt: UInt32

    public init(
      order: UInt64, execution: RecordID, token: RecordID, worker: String, attempt: UInt32 = 0
    ) {
      self.order = order
      self.execution = execution
      self.token = token
      self.worker = worker
      self.attempt = attempt
    }
  }

  /// A worker's report that an attempt has ended, and the cluster's response.
  public struct Report: Hashable, Sendable {
    /// The positions at which the call began and at which its response arrived.
    public var began: UInt64
    public var ended: UInt64
    public var execution: RecordID
    public var token: RecordID
    public var isSuccess: Bool
    /// The cluster's response: the execution's state after the report.
    public var outcome: Outcome<State>

    public init(
      began: UInt64, ended: UInt64, execution: RecordID, token: RecordID, isSuccess: Bool,
      outcome: Outcome<State>
    ) {
      self.began = began
      self.ended = ended
      self.execution = execution
      self.token = token
      self.isSuccess = isSuccess
      self.outcome = outcome
    }
  }

  /// A handler's effect on a resource that checks fencing tokens.
  public struct Effect: Hashable, Sendable {
    public var execution: RecordID
    public var token: RecordID
    /// Whether the resource accepted the effect. It rejects tokens older than the newest it has
    /// seen.
    public var isAccepted: Bool
    public var worker: String

    public init(execution: RecordID, token: RecordID, isAccepted: Bool, worker: String = "") {
      self.execution = execution
      self.token = token
      self.isAccepted = isAccepted
      self.worker = worker
    }
  }
}
