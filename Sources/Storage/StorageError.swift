internal import Glibc

/// A storage failure: what failed, where, and what an operator can do.
///
/// A failed write, sync or flush is final. The object that threw it throws `.failed` from then on,
/// nothing is retried on the same file, and the process must end (fsyncgate: a second sync may
/// report success for bytes that are lost).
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
    /// The data is whole, but another version of the program wrote it.
    case foreignFormat
    /// Bytes read back do not match their checksum. They are never served: the node stops and
    /// reports where they are.
    case damaged
    /// Recovery found damage that no other node can repair: the node counts as wiped.
    case unreadable
    /// The requested data does not exist (compacted, never written, or void).
    case missing
    /// The data exceeds what a record, a file or a queue may hold.
    case tooLarge
    /// An earlier write or sync failed, or the owner was closed.
    case failed
  }

  public var code: Code
  /// What was being done: `cannot sync the log`.
  public var what: String
  /// The file or directory; empty if there is none.
  public var path: String
  /// 0 if no system call failed.
  public var errno: Int32
  /// What RocksDB said, which has no `errno`; empty for other errors.
  public var cause = ""
  /// What an operator can do about it; may be empty.
  public var advice: String

  public init(code: Code, what: String, path: String, errno: Int32 = 0, advice: String = "") {
    self.code = code
    self.what = what
    self.path = path
    self.errno = errno
    self.advice = advice
  }

  /// The error of every operation after this one, which was final.
  func laterError(_ consequence: String) -> StorageError {
    var later = self
    later.code = .failed
    later.what = "\(consequence) after this failed: \(what)"
    later.advice = "the process must end and start again"
    return later
  }

  /// Whether the cause is a shortage that may pass: of space, descriptors or memory.
  public var isShortage: Bool {
    // RocksDB reports an error of the system only as text.
    code == .full
      || [EDQUOT, EMFILE, ENFILE, ENOMEM].contains {
        errno == $0 || cause.contains(System.describe($0))
      }
  }

  /// What failed, where and why, without the advice; for callers that decide themselves what to do.
  public var finding: String {
    var error = self
    error.advice = ""
    return error.description
  }

  /// What failed and where, why, and what to do.
  public var description: String {
    var text = what
    if !path.isEmpty { text += " \(path)" }
    if errno != 0 { text += ": \(System.describe(errno))" }
    if !cause.isEmpty { text += " (\(cause))" }
    if !advice.isEmpty { text += "; \(advice)" }
    return text
  }
}
