/// Calls `body` with each entry of a bundle. `piece` returns the next bytes of a file, none at its end.
///
/// A worker gets it as a value, so that programs whose handlers are closures need no libarchive.
public typealias BundleUnpacker =
  @Sendable (
    _ bundle: Bytes, _ body: (BundleEntry, _ piece: () throws -> Bytes) throws -> Void
  ) throws -> Void

public struct BundleEntry: Hashable, Sendable {
  /// Relative, without `.` and `..`.
  public var path: String
  public var isDirectory: Bool
  public var isExecutable: Bool
  /// Whether an earlier entry had this path. The last one counts, as in tar.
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
