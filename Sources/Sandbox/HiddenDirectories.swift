import Glibc

/// The directories that handlers may not see, such as those of the node's key and data.
///
/// Handlers run as the worker's user, so permissions hide nothing from them. Each one gets a mount
/// namespace of its own, in which these directories are covered (`carillon_hide`).
struct HiddenDirectories {
  /// Many programs need what is in these, so a key that lies directly in one of them stays visible.
  private static let common = [
    "/", "/dev", "/etc", "/etc/pki", "/etc/pki/tls", "/etc/ssl", "/home", "/proc", "/run", "/sys",
    "/tmp", "/usr", "/var", "/var/lib",
  ]

  /// Root's files seem to belong to nobody in the namespace. ssh ignores that in its main file, but
  /// refuses to run if there is one in this directory, as there is on many systems.
  private static let refusedBySSH = "/etc/ssh/ssh_config.d"

  /// The node's directories, by every path that leads there; empty if they cannot be hidden.
  private var directories: [String] = []
  /// The directories above them that a handler could rename, outer ones first. After that, their
  /// paths would lead elsewhere: for the next handler, and for the worker.
  private(set) var pinned: [String] = []
  /// The worker's own directory, which handlers see even within a hidden one.
  let kept: String
  /// Why handlers see the directories all the same; nil if they do not, or if there are none.
  private(set) var problem: String?

  /// Tries once whether the kernel allows it. Without directories it makes no system call.
  init(_ directories: [String], keeping kept: String) {
    self.kept = directories.isEmpty ? kept : HiddenDirectories.withoutLinks(kept)
    if directories.isEmpty { return }
    if Kernel.isRoot {
      // Root can undo it, and reach the node's memory.
      problem = "handlers run as root"
      return
    }
    let needed = (HiddenDirectories.common + [kept]).compactMap { Kernel.resolved(RawPath($0)) }
    for directory in directories {
      if let path = Kernel.resolved(RawPath(directory)), needed.contains(path) {
        problem = "handlers need other files in \(directory)"
        return
      }
    }
    let hidden = directories.map { HiddenDirectories.withoutLinks($0) }
    // At another path, the worker's directory would be writable.
    self.directories = hidden + HiddenDirectories.aliases(of: hidden + [self.kept])
    pinned = HiddenDirectories.movable(above: self.directories + [self.kept])
    problem = Kernel.failure(hiding: paths, pinning: pinned, keeping: self.kept)?.description
    if problem != nil { self.directories = [] }
  }

  /// What to hide from the next handler; empty if handlers see everything.
  var paths: [String] {
    // The kernel mounts nothing where this user has no access, and ssh finds nothing there.
    guard !directories.isEmpty,
      Kernel.resolved(RawPath(HiddenDirectories.refusedBySSH)) != nil
    else { return directories }
    return directories + [HiddenDirectories.refusedBySSH]
  }

  /// A handler could replace a link, but not what it led to.
  private static func withoutLinks(_ path: String) -> String {
    HostFiles.resolved(path) ?? path
  }

  private static func movable(above paths: [String]) -> [String] {
    var found: [String] = []
    for path in paths {
      var folder = ""
      for part in path.split(separator: "/").dropLast() {
        let parent = folder + "/"
        folder += "/" + part
        // An owner may give itself the right to write.
        let isMovable = Kernel.isWritable(parent) || Kernel.status(parent)?.st_uid == geteuid()
        if isMovable, !(found + paths).contains(folder) { found.append(folder) }
      }
    }
    return found
  }

  /// The other places at which these directories, or parts of them, are mounted.
  private static func aliases(of directories: [String]) -> [String] {
    let table = MountTable.current
    var found: [String] = []
    for directory in directories {
      guard let path = Kernel.resolved(RawPath(directory)) else { continue }
      for alias in table.aliases(of: path) {
        let place = String(decoding: alias.path, as: UTF8.self)
        // Something else may be mounted over that place.
        guard let there = Kernel.status(place),
          let original = Kernel.status(String(decoding: alias.original, as: UTF8.self)),
          there.st_dev == original.st_dev, there.st_ino == original.st_ino
        else { continue }
        found.append(place)
      }
    }
    return found
  }
}
