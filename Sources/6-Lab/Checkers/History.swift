public import Units

/// Everything that the clients, workers and subscribers of one cluster observed in one run. The
/// recorder appends to the history, and the checkers check it as a whole. It is plain data,
/// independent of where and how it was recorded.
///
/// `order` is the recorder's sequence number, with one sequence for the whole run: a response that
/// arrived before a call began has the lower number.
public struct History: Sendable {
  public var enqueues: [Enqueue] = []
  /// Linearizable reads of executions, in any order.
  public var executionReads: [ExecutionRead] = []
  /// The final sweep: every execution that exists after the run, for all jobs that a process in the
  /// history enqueued, scheduled or worked on.
  public var finals: [Final] = []
  /// Events that report the end of an execution.
  public var endings: [Ending] = []
  /// Whether a subscriber saw every event, so that a missing ending means that there was no event.
  public var hasAllEndings = false
  public var grants: [Grant] = []
  public var reports: [Report] = []
  /// The handlers' effects on a resource outside the cluster, in the order in which the resource
  /// saw them.
  public var effects: [Effect] = []
  public var schedules: [Schedule] = []
  /// Schedules that are missing from `schedules`, each with the reason.
  public var uncheckedSchedules: [UncheckedSchedule] = []
  public var decisions: [Decision] = []
  public var publishes: [Publish] = []
  public var subscribers: [Subscriber] = []

  public init() {}

  /// The result of a call, as far as its caller knows it.
  public enum Outcome<Answer: Hashable & Sendable>: Hashable, Sendable {
    case acknowledged(Answer)
    /// The cluster rejected the call, so it must have had no effect.
    case refused
    /// There was no response, or an inconclusive one. The call took effect once or not at all.
    case unknown
  }

  /// A client's call to enqueue one execution. Each retry under the same idempotency key is a
  /// separate call.
  public struct Enqueue: Hashable, Sendable {
    /// A number in the payload, unique for each requested execution.
    public var marker: UInt64
    public var outcome: Outcome<RecordID>

    public init(marker: UInt64, outcome: Outcome<RecordID>) {
      self.marker = marker
      self.outcome = outcome
    }
  }

  public enum State: String, Hashable, Sendable, CaseIterable {
    case blocked, delayed, pending, running
    case completed, failed, timeout, cancelled, expired

    public var isTerminal: Bool {
      switch self {
      case .blocked, .delayed, .pending, .running: false
      case .completed, .failed, .timeout, .cancelled, .expired: true
      }
    }
  }

  /// A read of an execution.
  public struct ExecutionRead: Hashable, Sendable {
    /// The positions at which the read began and at which its response arrived.
    public var began: UInt64
    public var order: UInt64
    public var execution: RecordID
    public var state: State

    public init(began: UInt64? = nil, order: UInt64, execution: RecordID, state: State) {
      self.began = began ?? order
      self.order = order
      self.execution = execution
      self.state = state
    }
  }

  /// One execution at the end of the run.
  public struct Final: Hashable, Sendable {
    public var execution: RecordID
    /// Nil if the execution was created by a schedule, a listener or a requeue, and not by a
    /// client's enqueue.
    public var marker: UInt64?
    public var state: State
    /// The attempts, in the order in which the cluster lists them.
    public var attempts: [Attempt]

    public init(execution: RecordID, marker: UInt64?, state: State, attempts: [Attempt]) {
      self.execution = execution
      self.marker = marker
      self.state = state
      self.attempts = attempts
    }
  }

  /// An event that reports how an execution ended.
  public struct Ending: Hashable, Sendable {
    public var execution: RecordID
    public var state: State
    /// The event's ID.
    public var event: RecordID

    public init(execution: RecordID, state: State, event: RecordID) {
      self.execution = execution
      self.state = state
      self.event = event
    }
  }

  public struct Attempt: Hashable, Sendable {
    /// The attempt number, starting at 1.
    public var number: UInt32
    public var isSuccess: Bool

    public init(number: UInt32, isSuccess: Bool) {
      self.number = number
      self.isSuccess = isSuccess
    }
  }
}
