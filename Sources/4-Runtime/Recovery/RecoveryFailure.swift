internal import Storage

/// The reason why an offline operation failed. Nothing was changed unless the message says
/// otherwise.
public struct RecoveryFailure: Error, Hashable, Sendable, CustomStringConvertible {
  public enum Kind: Hashable, Sendable {
    /// The arguments are invalid, or do not fit the data.
    case usage
    /// The file or the directory is damaged or of the wrong kind.
    case data
    case missing
    /// Another process is using the directory.
    case inUse
    /// The disk, or its file system, failed or is full.
    case disk
  }

  public var kind: Kind
  /// One sentence that says what went wrong, and where.
  public var message: String
  /// Additional lines, one for each piece of damage that was found.
  public var details: [String]
  /// Advice on what to do. May be empty.
  public var advice: String

  public init(_ kind: Kind, _ message: String, details: [String] = [], advice: String = "") {
    self.kind = kind
    self.message = message
    self.details = details
    self.advice = advice
  }

  init(_ error: StorageError) {
    let kind: Kind =
      switch error.code {
      case .locked: .inUse
      case .foreign, .foreignFormat, .damaged, .unreadable: .data
      case .missing: .missing
      case .io, .full, .tooLarge, .failed: .disk
      }
    var plain = error
    plain.advice = ""
    self.init(kind, plain.description, advice: error.advice)
  }

  public var description: String {
    ([message] + details).joined(separator: "; ") + (advice.isEmpty ? "" : "; " + advice)
  }
}

/// Runs a disk operation and converts its error to a `RecoveryFailure`.
func onDisk<Value: ~Copyable>(
  _ body: () throws(StorageError) -> Value
) throws(RecoveryFailure) -> Value {
  do throws(StorageError) { return try body() } catch { throw RecoveryFailure(error) }
}
