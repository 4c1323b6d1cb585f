public import Units

/// One call, from its start until its caller knows the outcome.
public struct Call: Hashable, Sendable {
  /// The caller. Most processes make one call at a time.
  public var process: UInt32
  /// The idempotency key, or empty. Calls of one process with the same key are one request, which
  /// takes effect at most once.
  public var key: String
  public var operation: ClientOperation
  /// The position in the recording at which the call began. This is not a time.
  public var began: UInt64
  /// The position at which the call ended, or `UInt64.max` while there is no response.
  public var ended: UInt64
  public var outcome: History.Outcome<Answer>
  /// The log index at which the response was decided, as reported by the cluster, or zero if it
  /// reported none.
  public var index: LogIndex
  /// How many times the call was sent and may have arrived, including retries under its key. With
  /// more than one try, the first may have been decided, so `index` is only an upper bound.
  public var tries: UInt32

  public init(
    process: UInt32, key: String = "", operation: ClientOperation, began: UInt64,
    ended: UInt64 = .max,
    outcome: History.Outcome<Answer> = .unknown, index: LogIndex = .zero, tries: UInt32 = 1
  ) {
    self.process = process
    self.key = key
    self.operation = operation
    self.began = began
    self.ended = ended
    self.outcome = outcome
    self.index = index
    self.tries = tries
  }

  public var answer: Answer? {
    if case .acknowledged(let answer) = outcome { return answer }
    return nil
  }
}

/// All calls, responses and observations of one run, in order. The checkers read the recording, and
/// it is stored as JSON lines.
///
/// Positions in a recording represent real time: if a response has a lower position than the start
/// of a call, it arrived before that call began. A run therefore needs a single recording for all
/// its processes.
public struct Recording: Sendable {
  public private(set) var calls: [Call] = []
  public private(set) var observations: [RecordedObservation] = []
  /// All calls and observations, in order.
  public private(set) var lines: [Line] = []

  public struct RecordedObservation: Hashable, Sendable {
    public var process: UInt32
    public var order: UInt64
    public var observation: Observation
  }

  public struct Line: Hashable, Sendable {
    public enum Content: Hashable, Sendable {
      /// The start of the call at this index in `calls`.
      case began(Int)
      case ended(Int)
      /// The observation at this index in `observations`.
      case observed(Int)
    }
    /// Microseconds since the run began, for people who read the recording.
    public var time: Int64
    public var content: Content
  }

  public init() {}

  private var next: UInt64 { UInt64(lines.count) + 1 }

  /// Records the start of a call. Returns the call's number, to be passed to `end`.
  public mutating func begin(
    _ operation: ClientOperation, key: String = "", process: UInt32, at time: Int64
  ) -> Int {
    calls.append(Call(process: process, key: key, operation: operation, began: next))
    lines.append(Line(time: time, content: .began(calls.count - 1)))
    return calls.count - 1
  }

  /// Records the end of a call. A call ends at most once. If it never ends, its outcome stays
  /// unknown.
  public mutating func end(
    _ call: Int, _ outcome: History.Outcome<Answer>, index: LogIndex = .zero, tries: UInt32 = 1,
    at time: Int64
  ) {
    precondition(calls[call].ended == .max, "call \(call) has already ended")
    calls[call].ended = next
    calls[call].outcome = outcome
    calls[call].index = index
    calls[call].tries = tries
    lines.append(Line(time: time, content: .ended(call)))
  }

  public mutating func record(_ observation: Observation, process: UInt32, at time: Int64) {
    observations.append(
      RecordedObservation(process: process, order: next, observation: observation))
    lines.append(Line(time: time, content: .observed(observations.count - 1)))
  }
}
