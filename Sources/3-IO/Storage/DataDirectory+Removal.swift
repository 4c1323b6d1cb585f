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

  /// Sets everything aside, and only then removes the files that tie the directory to its cluster.
  public static func leave(path: String, incarnation: Incarnation) throws(StorageError) {
    try setAside(path: path, cluster: .none, incarnation: incarnation)
    for name in ["members", "origin", "out"] where System.exists("\(path)/\(name)") {
      try System.remove("\(path)/\(name)")
    }
    try System.syncDirectory(path)
  }
}
