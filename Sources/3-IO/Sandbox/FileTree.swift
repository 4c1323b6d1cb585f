import Glibc
public import Units

/// A listing of a directory tree, used to detect changes since it was written. Calls block on disk
/// I/O.
public struct FileTree: Sendable {
  struct Item: Sendable {
    /// The path relative to the root directory.
    var path: String
    var isDirectory: Bool
    var isExecutable: Bool
  }

  private let root: String
  private let items: [Item]
  /// A hash of the names, sizes, permissions and times. If it is unchanged, nothing has been
  /// written, although a power failure may still have lost data. Computing it is O(entries).
  public let metadataHash: Hash128

  /// Returns nil if the directory contains an entry that is unreadable, or that is neither a
  /// regular file nor a directory.
  public init?(_ root: String) {
    self.root = root
    var items: [Item] = []
    var text = ""
    var open = [""]
    while let folder = open.popLast() {
      for name in Kernel.names(in: "\(root)/\(folder)").sorted() {
        let path = folder.isEmpty ? name : "\(folder)/\(name)"
        guard let status = Kernel.status("\(root)/\(path)") else { return nil }
        let kind = status.st_mode & S_IFMT
        guard kind == S_IFDIR || kind == S_IFREG else { return nil }
        text += "\(path)\0\(status.st_mode) \(status.st_size) \(status.st_ino) "
        text += "\(status.st_ctim.tv_sec).\(status.st_ctim.tv_nsec)\n"
        items.append(
          Item(
            path: path, isDirectory: kind == S_IFDIR,
            isExecutable: kind == S_IFREG && status.st_mode & S_IXUSR != 0))
        if kind == S_IFDIR { open.append(path) }
      }
    }
    self.items = items
    metadataHash = Hash128(of: Bytes(text.utf8))
  }

  /// Reads all files and returns a hash of their names, contents and execute permissions, which
  /// does not depend on the tree's location. Returns nil if a file cannot be read.
  public func hash() -> Hash128? {
    var text = ""
    for item in items {
      text += "\(item.path)\0\(item.isDirectory ? "d" : item.isExecutable ? "x" : "f")"
      if !item.isDirectory {
        guard let hash = Kernel.hash(ofFile: "\(root)/\(item.path)") else { return nil }
        text += " \(hash)"
      }
      text += "\n"
    }
    return Hash128(of: Bytes(text.utf8))
  }

  /// Makes the whole tree durable. The root directory is synced last.
  /// `progress` is called after each entry.
  public func sync(progress: () -> Void = {}) throws(HostFiles.Failure) {
    for item in items.reversed() {
      try HostFiles.sync("\(root)/\(item.path)")
      progress()
    }
    try HostFiles.sync(root)
  }
}
