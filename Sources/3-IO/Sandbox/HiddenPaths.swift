import Glibc
import Units

/// The files and directories to hide from handlers: those of their own worker and node, and those
/// of neighboring workers and nodes. Handlers run as the same user, so file permissions hide
/// nothing.
struct HiddenPaths {
  /// Many programs need files in these directories, so they stay visible.
  private static let common = [
    "/", "/dev", "/etc", "/etc/pki", "/etc/pki/tls", "/etc/ssl", "/home", "/proc", "/run", "/sys",
    "/tmp", "/usr", "/var", "/var/lib",
  ]

  /// The file in a worker's directory that tells neighboring workers which paths it hides.
  private static let list = "/.private-paths"
  /// The maximum number of directory entries that are searched for neighbors.
  private static let maxEntries = 256
  private static let maxNeighbourPaths = 64
  private static let maxSharedMounts = 64
  private static let refreshInterval = TimeSpan.seconds(1)

  /// The worker's directory.
  let worker: String
  /// A directory that should be hidden, but stays visible because handlers need it.
  let needed: String?
  /// The worker's own hidden paths, including every alias. Symbolic links are resolved, because a
  /// handler could replace a link.
  private let own: [String]
  /// The hidden files as they were given, because a file may appear later or its link may be
  /// changed to a new target.
  private let files: [String]
  private var neighbours: [String] = []
  private var refreshAt = Monotonic.zero
  private let mountWatch = MountTable.Watch()
  /// Whether no hidden path led to one of the `foreignMounts` at the last refresh.
  private(set) var areLocal = false
  /// For a root worker, the mounts that propagate a handler's mounts to the host.
  private(set) var sharedMounts: [String] = []
  /// The mounts that may hang, except those that contain the worker's own directory. Code that runs
  /// for every attempt must not access them.
  private(set) var foreignMounts: [String] = []
  /// The directories at or below which an automounter mounts file systems on demand.
  private(set) var automounts: [String] = []

  init(_ paths: [String], worker directory: String) {
    let worker = directory.withoutLinks
    self.worker = worker
    // These may be symbolic links to other disks, and the handlers may be stored right next to
    // them.
    let parts = ["/bundles", "/scratch", "/workspaces"].map { worker + $0 }
    let common = HiddenPaths.common.map(\.withoutLinks)
    let all = (paths + parts + [worker]).map(\.withoutLinks)
    needed = all.first(where: common.contains)
    let hidden = all.filter { !common.contains($0) }
    own = hidden + HiddenPaths.aliases(of: hidden)
    files = paths.filter { !HostFiles.isDirectory($0) }
    let list = worker + HiddenPaths.list
    _ = Kernel.removeFile(list)
    _ = Kernel.makeFile(list, Bytes(own.joined(separator: "\0").utf8), mode: 0o600)
    readMounts()
  }

  var paths: Set<String> {
    Set(own + neighbours + files.map(\.withoutLinks).filter(HostFiles.isFile))
  }

  /// Returns the directories above the hidden `paths` that a handler could rename, which would
  /// expose their contents to the next handler.
  static func movable(above paths: Set<String>) -> [String] {
    Set(paths.flatMap(\.ancestors)).sorted().filter { folder in
      // An owner can grant itself write permission.
      let parent = folder.parentPath
      return Kernel.isWritable(parent) || Kernel.status(parent)?.st_uid == geteuid()
    }.filter { !paths.contains(where: $0.isWithin) && HostFiles.isDirectory($0) }
  }

  /// Rereads the host's mounts and neighbors, unless that was done recently and no mount has changed.
  mutating func refresh(_ now: Monotonic) {
    guard mountWatch.takeChange() || now >= refreshAt else { return }
    refreshAt = now + HiddenPaths.refreshInterval
    readMounts()
    // Known neighbors stay hidden, however many entries a handler adds to their parent directory.
    neighbours.removeAll { Kernel.kind($0) == 0 }
    for path in listedByNeighbours() where neighbours.count < HiddenPaths.maxNeighbourPaths {
      if !(own + neighbours).contains(where: path.isWithin) { neighbours.append(path) }
    }
    areLocal = !(own + neighbours + files).contains { $0.leads(toOneOf: foreignMounts) }
  }

  private mutating func readMounts() {
    let table = MountTable.current
    let remote = table.remoteMounts
    foreignMounts = remote.filter { !worker.isWithin($0) }
    automounts = table.entries.filter { $0.type == "autofs" }.map(\.path)
    guard Kernel.isRoot else { return }
    // Reaching a mount point inside a network share would access that share.
    let shared = table.entries.filter(\.isShared).map(\.path).filter { path in
      !["/proc", "/sys", "/dev", "/snap"].contains(where: path.isWithin)
        && !remote.contains { path != $0 && path.isWithin($0) }
    }
    sharedMounts = Array(
      Set(shared).sorted { $0.utf8.count < $1.utf8.count }.prefix(HiddenPaths.maxSharedMounts))
  }

  private func listedByNeighbours() -> [String] {
    // A node's worker has its directory inside the node's directory.
    let folder = (own.contains(worker.parentPath) ? worker.parentPath : worker).parentPath
    return Kernel.names(in: folder, limit: HiddenPaths.maxEntries)
      .flatMap { name in ["", "/worker"].map { "\(folder)/\(name)\($0)\(HiddenPaths.list)" } }
      .filter { !$0.leads(toOneOf: foreignMounts) }
      .flatMap { Kernel.contents(ofOwnFile: $0).split(separator: 0) }
      .map { String(decoding: $0, as: UTF8.self) }
      .filter { !$0.leads(toOneOf: foreignMounts) }
      .compactMap(HostFiles.resolved)
      .filter { $0.isWithin(folder) && !worker.isWithin($0) && !HiddenPaths.common.contains($0) }
  }

  /// Returns the other paths at which these directories, or parts of them, are mounted.
  private static func aliases(of directories: [String]) -> [String] {
    let table = MountTable.current
    var found: [String] = []
    for directory in directories {
      guard let path = Kernel.resolved(RawPath(directory)) else { continue }
      for alias in table.aliases(of: path) {
        let aliasPath = String(decoding: alias.path, as: UTF8.self)
        // Something else may be mounted on top of the alias.
        guard let there = Kernel.status(aliasPath),
          let original = Kernel.status(String(decoding: alias.original, as: UTF8.self)),
          there.st_dev == original.st_dev, there.st_ino == original.st_ino
        else { continue }
        found.append(aliasPath)
      }
    }
    return found
  }
}
