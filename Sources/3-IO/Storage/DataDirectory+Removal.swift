public import Units

/// The file `out` marks a node that was removed from the cluster or left it, and contains the
/// reason. At its next start, the node reports that reason instead of rejoining.
extension DataDirectory {
  /// Writes the file `out`.
  public func markRemoved(_ why: String) throws(StorageError) {
    try System.replace(
      path + "/out", with: Bytes(why.utf8), written: .identityWritten, renamed: .identityRenamed)
  }

  /// Returns the reason that `markRemoved` stored in the directory at `path`, or nil if there is
  /// none.
  public static func removalReason(path: String) throws(StorageError) -> String? {
    guard let bytes = try System.contents(path + "/out") else { return nil }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Sets everything aside, as `setAside(incarnation:)` does, and only then removes the file `out`.
  public mutating func prepareRejoin(incarnation: Incarnation) throws(StorageError) -> String {
    let target = try setAside(incarnation: incarnation)
    try System.remove(path + "/out")
    try System.syncDirectory(path)
    return target
  }
}
