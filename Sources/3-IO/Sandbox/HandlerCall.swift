public import Units

/// A further attempt for a process that was started with `HandlerStart.maxIdleTime` and is now idle.
///
/// The supervisor reports `started` once the process has accepted the call. If `ended` arrives first, the
/// function was not called, and the attempt can safely start in another process.
public struct HandlerCall: Hashable, Sendable {
  /// The `HandlerStart.attempt` of the process. All commands and reports keep using this number.
  public var process: UInt64
  /// The changes to the environment since the previous attempt: `NAME=value`, or `NAME` to unset it.
  public var variables: [String]
  /// The new contents of standard input.
  public var payload: Bytes
  public var deadline: Monotonic
  /// See `HandlerStart.permit`.
  public var permit: UInt64 = 0

  public init(process: UInt64, variables: [String], payload: Bytes, deadline: Monotonic) {
    self.process = process
    self.variables = variables
    self.payload = payload
    self.deadline = deadline
  }

  init(_ reader: inout FrameReader) throws(FrameError) {
    process = try reader.integer(UInt64.self)
    variables = try reader.texts()
    payload = try reader.bytes()
    deadline = Monotonic(nanoseconds: try reader.integer(UInt64.self))
    permit = try reader.integer(UInt64.self)
  }

  func write(to writer: inout FrameWriter) {
    writer.integer(process)
    writer.texts(variables)
    writer.bytes(payload)
    writer.integer(deadline.nanoseconds)
    writer.integer(permit)
  }
}
