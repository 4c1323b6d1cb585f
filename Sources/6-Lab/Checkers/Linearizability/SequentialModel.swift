/// Specifies how one record behaves if one client at a time uses it. Histories of many clients are
/// checked against this model. It is deliberately small and slow, and written independently of the
/// state machine.
public protocol SequentialModel: Sendable {
  associatedtype State: Hashable & Sendable
  associatedtype Input: Hashable & Sendable
  associatedtype Output: Hashable & Sendable

  var initial: State { get }

  /// Returns the state after `input` was answered with `output`, or nil if `state` does not allow
  /// that response. A nil `output` means that the response is unknown, so any response is allowed.
  func step(_ state: State, _ input: Input, _ output: Output?) -> State?
}

/// One request, as its caller knows it.
public struct Request<Input: Hashable & Sendable, Output: Hashable & Sendable>: Hashable, Sendable {
  public var input: Input
  /// Nil if the outcome is unknown: the request took effect once at any time after `began`, or not
  /// at all.
  public var output: Output?
  /// Positions in the recording. A request precedes another if it ended at a lower position than
  /// the other began.
  public var began: UInt64
  public var ended: UInt64

  public init(input: Input, output: Output?, began: UInt64, ended: UInt64) {
    self.input = input
    self.output = output
    self.began = began
    self.ended = ended
  }
}

/// The result of a checker for a history that may be too hard for it.
public enum Verdict: Hashable, Sendable {
  case holds
  /// The history is not linearizable. The value is the index of a request that fits nowhere.
  case broken(at: Int)
  /// The step limit was reached, so the history is neither proved nor refuted.
  case undecided(steps: Int)
}
