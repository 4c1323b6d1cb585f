import Glibc

/// Whether the files of a data directory belong to the user of this process. Nothing is changed.
public enum DirectoryOwnership: Hashable, Sendable {
  case fine
  /// A node works here, and leaves or meets files of another user.
  case doubtful(String)
  /// A node cannot read or write what it needs. `isCertain` if it fails at its very first step.
  case unusable(String, isCertain: Bool)

  /// A file or directory, and whether this process may do with it what a node does.
  struct Entry {
    var path: String
    var owner: UInt32
    var isUsable: Bool
  }

  /// The most files that are looked at.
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

  /// - Parameter entries: the directory first.
  init(_ entries: [Entry], user: UInt32, name: (UInt32) -> String) {
    let (top, me) = (entries[0], name(user))
    // With the colon, chown also sets the user's group, which a mere number does not have.
    func chown(_ name: String) -> String {
      "chown -R \(name)\(UInt32(name) == nil ? ":" : "") \(top.path)"
    }
    if let entry = entries.first(where: { !$0.isUsable }) {
      let isCertain = entries.contains {
        !$0.isUsable && [top.path, top.path + "/LOCK"].contains($0.path)
      }
      let other = entry.path == top.path ? "start it as \(name(entry.owner)), or " : ""
      self = .unusable(
        entry.owner == user || user == 0
          ? "\(entry.path) must be readable and writable by \(me): run 'chmod -R u+rwX \(top.path)', "
            + "and see that the file system is not read-only (under systemd: ReadWritePaths=)"
          : "\(entry.path) belongs to \(name(entry.owner)), and this node runs as \(me): \(other)run "
            + "'\(chown(me))' as root", isCertain: isCertain)
    } else if user == 0, top.owner != 0 {
      let owner = name(top.owner)
      self = .doubtful(
        "\(top.path) belongs to \(owner), who cannot use the files that a node run by root makes "
          + "there: start it as \(owner); after a start as root, run '\(chown(owner))'")
    } else if let entry = entries.dropFirst().first(where: { $0.owner != user }) {
      self = .doubtful(
        "\(entry.path) belongs to \(name(entry.owner)), and this node runs as \(me): run '\(chown(me))' "
          + "as root")
    } else {
      self = .fine
    }
  }

  /// The directory is made at the start, in the nearest one above it that exists.
  private static func ofMissing(_ path: String) -> DirectoryOwnership {
    var above = System.folder(of: path)
    while !System.exists(above), above != System.folder(of: above) {
      above = System.folder(of: above)
    }
    if unsafe access(above, W_OK | X_OK) == 0 { return .fine }
    let me = name(geteuid())
    return .unusable(
      "\(me) cannot make or reach \(path), for lack of rights to \(above): run 'install -d -m 750 -o "
        + "\(me) \(path)' as root, and let \(me) enter the directories above it", isCertain: false)
  }

  /// Only what a node opens: not what was set aside, and not what handlers have made.
  private static func walk(_ top: String, below: String, into entries: inout [Entry]) {
    let opened = ["LOCK", "identity", "members", "reserve", "out", "log", "state", "snapshots"]
    let names = below.isEmpty ? opened + ["staged", "worker"] : try? System.list(top + below)
    for name in names ?? [] where entries.count < limit {
      let path = below + "/" + name
      // All other files are replaced, and never written again.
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
    // A running node may have deleted it by now.
    let isUsable = unsafe faccessat(AT_FDCWD, path, rights, AT_EACCESS) == 0 || errno == ENOENT
    return Entry(path: path, owner: file.st_uid, isUsable: isUsable)
  }

  /// A name that chown(1) accepts.
  private static func name(_ user: UInt32) -> String {
    let text = String(decoding: (try? System.contents("/etc/passwd")) ?? [], as: UTF8.self)
    for line in text.split(separator: "\n") {
      let fields = line.split(separator: ":", omittingEmptySubsequences: false)
      if fields.count > 2, UInt32(fields[2]) == user { return String(fields[0]) }
    }
    return String(user)
  }
}
