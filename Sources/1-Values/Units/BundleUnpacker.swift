/// Calls `body` with each entry of a bundle. `piece` returns the next bytes of the entry's file,
/// and no bytes at its end.
///
/// The unpacker is passed to a worker as a value, so that programs whose handlers are closures do
/// not need libarchive.
public typealias BundleUnpacker =
  @Sendable (
    _ bundle: Bytes, _ body: (BundleEntry, _ piece: () throws -> Bytes) throws -> Void
  ) throws -> Void

public struct BundleEntry: Hashable, Sendable {
  /// The entry's relative path, which contains neither `.` nor `..`.
  public var path: String
  public var isDirectory: Bool
  public var isExecutable: Bool
  /// Whether an earlier entry had the same path. As in tar, the last entry wins.
  public var replacesOther: Bool

  public init(path: String, isDirectory: Bool, isExecutable: Bool, replacesOther: Bool = false) {
    self.path = path
    self.isDirectory = isDirectory
    self.isExecutable = isExecutable
    self.replacesOther = replacesOther
  }
}

/// One sentence that says what is wrong with a bundle, and where.
public struct BundleFailure: Error, Hashable, CustomStringConvertible {
  public let description: String

  public init(_ description: String) { self.description = description }
}
