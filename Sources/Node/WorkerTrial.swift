/// The result of the trial attempt of a node's own worker. A worker whose trial fails opens no session,
/// so only its node can report it.
public struct WorkerTrial: Sendable {
  /// Why the worker takes no jobs; nil if it does.
  public var failure: String?
  /// The protections that the worker does without because their trials timed out, each with the cause.
  public var timedOut: [String]

  public init(failure: String? = nil, timedOut: [String] = []) {
    (self.failure, self.timedOut) = (failure, timedOut)
  }
}
