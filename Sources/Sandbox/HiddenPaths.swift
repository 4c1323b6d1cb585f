import Glibc
import Units

/// The directories and files that handlers may not see: those of their worker and node, and those of
/// workers and nodes beside them. Handlers run as the same user, so permissions hide nothing.
struct HiddenPaths {
  /// Many programs need what is in these, so they stay visible.
  private static let common = [
    "/", "/dev", "/etc", "/etc/pki", "/etc/pki/tls", "/etc/ssl", "/home", "/proc", "/run", "/sys",
    "/tmp", "/usr", "/var", "/var/lib",
  ]

  /// The file in a worker's directory that tells its neighbours what it hides.
  private static let list = "/.private-paths"
  /// Neighbours are only looked for among this many entries of a directory.
  private static let maxEntries = 256
  private static let maxNeighbourPaths = 64
  private static let maxSharedMounts = 64
  private static let refreshInterval = TimeSpan.seconds(1)

  /// The worker's directory.
  let worker: String
  /// A directory that stays visible because handlers need it.
  let needed: String?
  /// By every path that leads there. A handler could replace a link, so these have none.
  private let own: [String]
  /// As they were given: a file may appear later, or its link may move on to a new one.
  private let files: [String]
  private var neighbours: [String] = []
  private var refreshAt = Monotonic.zero
  /// For root: the mounts that pass on to the host what a handler mounts.
  private(set) var sharedMounts: [String] = []
  /// The mounts that may hang, except those on the way to the worker's own directory. Nothing that
  /// every attempt needs may touch them.
  private(set) var foreignMounts: [String] = []
  /// The directories at or below which an automounter mounts file systems on demand.
  private(set) var automounts: [String] = []

  init(_ paths: [String], worker directory: String) {
    let worker = directory.withoutLinks
    self.worker = worker
    // These may be links to other disks, and the handlers may lie directly beside them.
    let parts = ["/bundles", "/scratch"].map { worker + $0 }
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

  /// The directories above the hidden `paths` that a handler could rename. The next handler would
  /// then see what is in them.
  static func movable(above paths: Set<String>) -> [String] {
    Set(paths.flatMap(\.ancestors)).sorted().filter { folder in
      // An owner may give itself the right to write.
      let parent = folder.parentPath
      return Kernel.isWritable(parent) || Kernel.status(parent)?.st_uid == geteuid()
    }.filter { !paths.contains(where: $0.isWithin) && HostFiles.isDirectory($0) }
  }

  /// Looks at the host again, unless it has just done so.
  mutating func refresh(_ now: Monotonic) {
    guard now >= refreshAt else { return }
    refreshAt = now + HiddenPaths.refreshInterval
    readMounts()
    // Those that are known stay, whatever a handler adds to their directory.
    neighbours.removeAll { Kernel.kind($0) == 0 }
    for path in listedByNeighbours() where neighbours.count < HiddenPaths.maxNeighbourPaths {
      if !(own + neighbours).contains(where: path.isWithin) { neighbours.append(path) }
    }
  }

  private mutating func readMounts() {
    let table = MountTable.current
    let remote = table.remoteMounts
    foreignMounts = remote.filter { !worker.isWithin($0) }
    automounts = table.entries.filter { $0.type == "autofs" }.map(\.path)
    guard Kernel.isRoot else { return }
    // The way to a mount point below a share leads through that share.
    let shared = table.entries.filter(\.isShared).map(\.path).filter { path in
      !["/proc", "/sys", "/dev", "/snap"].contains(where: path.isWithin)
        && !remote.contains { path != $0 && path.isWithin($0) }
    }
    sharedMounts = Array(
      Set(shared).sorted { $0.utf8.count < $1.utf8.count }.prefix(HiddenPaths.maxSharedMounts))
  }

  private func listedByNeighbours() -> [String] {
    // A node's worker has a directory within the node's.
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

  /// The other places at which these directories, or parts of them, are mounted.
  private static func aliases(of directories: [String]) -> [String] {
    let table = MountTable.current
    var found: [String] = []
    for directory in directories {
      guard let path = Kernel.resolved(RawPath(directory)) else { continue }
      for alias in table.aliases(of: path) {
        let index = String(decoding: alias.path, as: UTF8.self)
        // Something else may be mounted over that place.
        guard let there = Kernel.status(index),
          let original = Kernel.status(String(decoding: alias.original, as: UTF8.self)),
          there.st_dev == original.st_dev, there.st_ino == original.st_ino
        else { continue }
        found.append(index)
      }
    }
    return found
  }
}
