internal import Journal
public import Units

/// Verifies a backup that passes through a pipe, where nothing can be read twice.
public struct BackupStream {
  private let name: String
  private var checker = BackupChecker()

  /// - Parameter name: The name that reports show instead of a path.
  public init(name: String) { self.name = name }

  /// The number of bytes received so far.
  public var count: UInt64 { checker.count }

  /// The bytes that end the backup. Nil unless all files have passed without damage, so that a
  /// reader never mistakes a faulty stream for a complete backup.
  public var trailer: Bytes? { checker.damages.isEmpty ? checker.trailer?.encoded() : nil }

  public mutating func append(_ bytes: Bytes) { checker.update(bytes) }

  /// - Throws: A failure of kind `data` if even the header is unreadable.
  public mutating func finish() throws(RecoveryFailure) -> BackupReport {
    let damages = checker.finish()
    return try BackupReport(name, checker, damages)
  }
}
