import Glibc

/// Whether the files of a data directory belong to the user that runs this process. The check
/// changes nothing.
public enum DirectoryOwnership: Hashable, Sendable {
  case fine
  /// A node can run here, but it would create or encounter files that belong to a different user.
  case doubtful(String)
  /// A node cannot read or write files that it needs. `isCertain` is true if it would fail at its
  /// very first step.
  case unusable(String, isCertain: Bool)

  /// A file or directory, and whether this process has the access to it that a node needs.
  struct Entry {
    var path: String
    var owner: UInt32
    var isUsable: Bool
  }

  /// The maximum number of files to inspect.
  private static let limit = 100_000

  public init(of path: String) {
    guard let top = DirectoryOwnership.entry(path, isWritten: true) else {
      self = DirectoryOwnership.ofMissing(path)
      return
    }
    var entries = [top]
    DirectoryOwnership.walk(path, below: "", into: &entries)
    self.init(entries, user: geteuid(), name: DirectoryOwnership.name)
  }

  /// - Parameter entries: The data directory itself, followed by its contents.
  init(_ entries: [Entry], user: UInt32, name: (UInt32) -> String) {
    let (top, me) = (entries[0], name(user))
    // With a trailing colon, chown also sets the user's login group. A numeric uid has no such
    // group.
    func chown(_ name: String) -> String {
      "chown -R \(name)\(UInt32(name) == nil ? ":" : "") \(top.path)"
    }
    if let entry = entries.first(where: { !$0.isUsable }) {
      let isCertain = entries.contains {
        !$0.isUsable && [top.path, top.path + "/LOCK"].contains($0.path)
      }
      let other = entry.path == top.path ? "start the node as \(name(entry.owner)), or " : ""
      self = .unusable(
        entry.owner == user || user == 0
          ? """
          \(entry.path) must be readable and writable by \(me): run 'chmod -R u+rwX \
          \(top.path)', and make sure that the file system is not read-only (under systemd, \
          see ReadWritePaths=)
          """
          : """
          \(entry.path) belongs to \(name(entry.owner)), but this node runs as \(me): \
          \(other)run '\(chown(me))' as root
          """, isCertain: isCertain)
    } else if user == 0, top.owner != 0 {
      let owner = name(top.owner)
      self = .doubtful(
        """
        \(top.path) belongs to \(owner), but this node runs as root, so \(owner) cannot use the \
        files that the node creates: start the node as \(owner), and run '\(chown(owner))' if \
        the node has already run as root
        """)
    } else if let entry = entries.dropFirst().first(where: { $0.owner != user }) {
      self = .doubtful(
        """
        \(entry.path) belongs to \(name(entry.owner)), but this node runs as \(me): run \
        '\(chown(me))' as root
        """)
    } else {
      self = .fine
    }
  }

  /// Checks a directory that does not exist yet. The node creates it at startup, inside its nearest
  /// existing ancestor.
  private static func ofMissing(_ path: String) -> DirectoryOwnership {
    var above = System.parent(path)
    while !System.exists(above), above != System.parent(above) {
      above = System.parent(above)
    }
    if unsafe access(above, W_OK | X_OK) == 0 { return .fine }
    let me = name(geteuid())
    return .unusable(
      """
      \(me) cannot create or access \(path), because it lacks permissions on \(above): run \
      'install -d -m 750 -o \(me) \(path)' as root, and make sure that \(me) can enter the \
      parent directories
      """, isCertain: false)
  }

  /// Collects the files that a node opens. Skips data that was set aside and files that handlers
  /// have created.
  private static func walk(_ top: String, below: String, into entries: inout [Entry]) {
    let opened = ["LOCK", "identity", "members", "reserve", "out", "log", "state", "snapshots"]
    let names = below.isEmpty ? opened + ["staged", "worker"] : try? System.list(top + below)
    for name in names ?? [] where entries.count < limit {
      let path = below + "/" + name
      // All other files are replaced as a whole and never modified.
      let isWritten = below == "/log" || ["LOCK", "reserve"].contains(name)
      guard let entry = entry(top + path, isWritten: isWritten) else { continue }
      entries.append(entry)
      let depth = path.count { $0 == "/" }
      if depth < (path.hasPrefix("/worker") ? 2 : 4) { walk(top, below: path, into: &entries) }
    }
  }

  private static func entry(_ path: String, isWritten: Bool) -> Entry? {
    var file = stat()
    guard unsafe stat(path, &file) == 0 else { return nil }
    let isDirectory = file.st_mode & S_IFMT == S_IFDIR
    let rights = isDirectory ? R_OK | W_OK | X_OK : isWritten ? R_OK | W_OK : R_OK
    // A running node may have deleted the file in the meantime.
    let isUsable = unsafe faccessat(AT_FDCWD, path, rights, AT_EACCESS) == 0 || errno == ENOENT
    return Entry(path: path, owner: file.st_uid, isUsable: isUsable)
  }

  /// Returns a user name, or else the uid, in a form that chown(1) accepts.
  private static func name(_ user: UInt32) -> String {
    let text = String(decoding: (try? System.contents("/etc/passwd")) ?? [], as: UTF8.self)
    for line in text.split(separator: "\n") {
      let fields = line.split(separator: ":", omittingEmptySubsequences: false)
      if fields.count > 2, UInt32(fields[2]) == user { return String(fields[0]) }
    }
    return String(user)
  }
}
