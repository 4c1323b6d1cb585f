import Node

/// The reason why the process cannot start, with its exit status (sysexits.h). The message is one
/// sentence that says what is wrong, where, and how to fix it.
struct UsageFailure: Error, CustomStringConvertible {
  enum Code: Int32 {
    case usage = 64
    case noInput = 66
    case unavailable = 69
    case configuration = 78
  }

  var status: Int32
  var description: String

  init(_ code: Code, _ description: String) {
    status = code.rawValue
    self.description = description
  }

  init(_ end: NodeEnd) {
    status = end.code.rawValue
    description = end.description
  }
}
