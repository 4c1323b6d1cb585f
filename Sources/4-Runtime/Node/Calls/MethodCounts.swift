import GRPC
public import Messages
public import Units

/// The accounting step: how often a method was called on this node, including by other nodes, and
/// how long the calls took.
public struct MethodCounts: Sendable {
  public let method: Messages.Method
  /// The number of finished calls, indexed by gRPC status code.
  public private(set) var byStatus: [UInt64]
  /// The total duration of these calls, each measured from its headers to its end. The clock is
  /// read once per turn of the event loop, so a call that finishes within one turn adds nothing.
  public private(set) var time = TimeSpan.zero

  init(_ method: Messages.Method) {
    self.method = method
    byStatus = Array(repeating: 0, count: Status.Code.allCases.count)
  }

  /// Counts a call that its handler ends now with `code`. Returns the code that the client saw.
  mutating func add(_ call: ServerCall, _ code: Status.Code, now: Monotonic) -> Status.Code {
    var seen = code
    // If the call was already cancelled or had timed out, the client never saw `code`.
    if call.isEnded { seen = call.deadline <= now ? .deadlineExceeded : .cancelled }
    byStatus[Int(seen.rawValue)] += 1
    time = time + (now - call.start)
    return seen
  }
}
