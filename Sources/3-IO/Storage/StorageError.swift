internal import Glibc

/// A storage failure: what failed, where, and what an operator can do.
///
/// A failed write, sync or flush is fatal. The object that threw it throws `.failed` from then on,
/// nothing is retried on the same file, and the process must end. The reason is that a second sync
/// may report success for bytes that were lost ("fsyncgate").
public struct StorageError: Error, Hashable, Sendable, CustomStringConvertible {
  public enum Code: Hashable, Sendable {
    /// A system call or RocksDB returned an error.
    case io
    /// No space is left, or the quota is used up.
    case full
    /// Another process holds the data directory.
    case locked
    /// The data directory belongs to another cluster or node.
    case foreign
    /// The data is intact, but a release with another format wrote it.
    case foreignFormat
    /// Bytes read back do not match their checksum. They are never served: the node stops and
    /// reports where they are.
    case damaged
    /// Recovery found damage that no other node can repair, so the node counts as wiped.
    case unreadable
    /// The requested data does not exist, because it was compacted, invalidated or never written.
    case missing
    /// The data exceeds what a record, a file or a queue may hold.
    case tooLarge
    /// An earlier write or sync failed, or the owner was closed.
    case failed
  }

  public var code: Code
  /// The start of the message, which `path` completes, such as `cannot read the state in`.
  public var what: String
  /// The affected file or directory, or empty if there is none.
  public var path: String
  /// The error number of the system call, or 0 if no system call failed.
  public var errno: Int32
  /// Details of a failure that has no `errno`, such as RocksDB's message or the damage that was
  /// found. May be empty.
  public var cause: String
  /// Advice for the operator. May be empty.
  public var advice: String

  public init(
    code: Code, what: String, path: String, errno: Int32 = 0, cause: String = "",
    advice: String = ""
  ) {
    self.code = code
    self.what = what
    self.path = path
    self.errno = errno
    self.cause = cause
    self.advice = advice
  }

  /// The advice for every `unreadable` error.
  static let rejoinOrRestore = """
    let this node rejoin as a new member, which copies the data from the other nodes, or restore \
    a backup
    """

  /// Returns the error that every operation throws after this fatal one.
  func laterError(_ consequence: String) -> StorageError {
    var later = self
    later.code = .failed
    later.what = "\(consequence) because of an earlier failure: \(what)"
    later.advice = "restart the node"
    return later
  }

  /// Whether the cause is a possibly temporary shortage of disk space, file descriptors or memory.
  public var isShortage: Bool {
    // RocksDB reports system errors only as text.
    code == .full
      || [EDQUOT, EMFILE, ENFILE, ENOMEM].contains {
        errno == $0 || cause.contains(System.describe($0))
      }
  }

  /// The message without the advice, for callers that decide for themselves what to do.
  public var finding: String {
    var error = self
    error.advice = ""
    return error.description
  }

  /// The full message: what failed, where and why, and what to do.
  public var description: String {
    var text = what
    if !path.isEmpty { text += " \(path)" }
    if errno != 0 { text += ": \(System.describe(errno))" }
    if !cause.isEmpty { text += " (\(cause))" }
    if !advice.isEmpty { text += "; \(advice)" }
    return text
  }
}
