import GRPC
public import Messages
public import Units

/// The step "count and time": how often a method was called at this node, also by other nodes, and how
/// long that took.
public struct MethodCounts: Sendable {
  public let method: Messages.Method
  /// The calls that have ended, by the number of their gRPC status.
  public private(set) var byStatus: [UInt64]
  /// From the request's headers to the end of the call, summed up over these calls. The clock is
  /// read once in each turn of the loop, so a call that is answered in one turn adds nothing.
  public private(set) var time = TimeSpan.zero

  init(_ method: Messages.Method) {
    self.method = method
    byStatus = Array(repeating: 0, count: Status.Code.allCases.count)
  }

  /// Counts a call that its handler ends now with `code`. Returns the code that the client saw.
  mutating func add(_ call: ServerCall, _ code: Status.Code, now: Monotonic) -> Status.Code {
    var seen = code
    // If the client or its deadline has ended the call before, the client did not see `code`.
    if call.isEnded { seen = call.deadline <= now ? .deadlineExceeded : .cancelled }
    byStatus[Int(seen.rawValue)] += 1
    time = time + (now - call.start)
    return seen
  }
}
