/// The reason why a node stopped or could not start. It has a message that says what is wrong,
/// where, and how to fix it, and the matching exit status (sysexits.h).
public struct NodeEnd: Error, Hashable, Sendable, CustomStringConvertible {
  /// The exit statuses of sysexits.h that a node uses.
  public enum Code: Int32, Hashable, Sendable {
    case ok = 0
    /// The data is damaged or belongs to another cluster.
    case data = 65
    /// The node was removed from its cluster.
    case removed = 67
    /// The address cannot be used.
    case unavailable = 69
    /// This node's state differs from the others'.
    case software = 70
    /// The disk failed.
    case io = 74
    /// Another process has locked the data directory.
    case temporary = 75
    case configuration = 78
  }

  public var code: Code
  public var description: String

  public init(_ code: Code, _ description: String) {
    self.code = code
    self.description = description
  }
}

extension NodeEnd {
  /// Parses the marker that `SynchronizedDirectory.markRemoved` wrote.
  init(removalReason: String) {
    let parts = removalReason.split(separator: "\n", maxSplits: 1)
    let code = parts.first.flatMap { Int32($0) }.flatMap { Code(rawValue: $0) } ?? .data
    self.init(code, parts.last?.split(separator: "\n").joined(separator: " ") ?? removalReason)
  }
}
