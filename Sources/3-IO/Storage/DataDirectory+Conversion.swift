public import Units

/// The folders of a conversion.
extension DataDirectory {
  /// Returns the path at which the data directory at `path` converts its state. The next process removes
  /// that directory at startup.
  public static func conversionDirectory(in path: String) -> String {
    path + "/snapshots/outgoing-conversion"
  }

  /// Copies the node's data to a folder that an earlier release can use as its data directory, unless
  /// that copy exists, and returns its path. The copy shares the store's tables through hard links.
  ///
  /// - Parameters:
  ///   - index: The last entry that the store has applied.
  ///   - link: Creates a checkpoint of the store in the given directory.
  public func keepCopy(at index: LogIndex, link: (String) throws(StorageError) -> Void)
    throws(StorageError) -> String
  {
    let (target, partial) = (path + "/before-conversion-\(index)", path + "/before-conversion.part")
    guard !System.exists(target) else { return target }
    try System.removeDirectory(partial)
    for folder in ["log", "state"] { try System.makeDirectories("\(partial)/\(folder)") }
    try link("\(partial)/state/db-\(try currentNumber())")
    let log = try System.list(logDirectory).filter { $0.hasSuffix(".seg") || $0.hasSuffix(".ring") }
    for name in ["identity", "members", "state/current"] + log.map({ "log/" + $0 })
    where System.exists("\(path)/\(name)") {
      try DataDirectory.copy("\(path)/\(name)", to: "\(partial)/\(name)")
    }
    for folder in ["/log", "/state", ""] { try System.syncDirectory(partial + folder) }
    try Failpoint.hit(.keptCopied, path)
    try System.rename(partial, to: target)
    try System.syncDirectory(path)
    return target
  }

  /// Leaves holes for runs of zeros, which fill most of a log's newest segment.
  private static func copy(_ source: String, to target: String) throws(StorageError) {
    let (from, to) = (try OpenFile(source, .read), try OpenFile(target, .truncate))
    let (size, zeros) = (try from.size(), Bytes(repeating: 0, count: 1 << 20))
    for offset in stride(from: 0, to: size, by: zeros.count) {
      let piece = try from.read(count: min(zeros.count, size - offset), at: offset)
      if piece != zeros { try to.write(piece, at: offset) }
    }
    try to.resize(size)
    try to.sync()
  }
}
