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
  private static let refreshInterval = Timeout.seconds(1)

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
  /// The directories above hidden ones that a handler could rename. The next handler would then see
  /// what is in them.
  private(set) var movable: [String] = []
  /// For root: the mounts that pass on to the host what a handler mounts.
  private(set) var sharedMounts: [String] = []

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
  }

  var paths: Set<String> {
    Set(own + neighbours + files.map(\.withoutLinks).filter(HostFiles.isFile))
  }

  /// Looks at the host again, unless it has just done so.
  mutating func refresh(_ now: Monotonic) {
    guard now >= refreshAt else { return }
    refreshAt = now + HiddenPaths.refreshInterval
    // Those that are known stay, whatever a handler adds to their directory.
    neighbours.removeAll { Kernel.kind($0) == 0 }
    for path in listedByNeighbours() where neighbours.count < HiddenPaths.maxNeighbourPaths {
      if !(own + neighbours).contains(where: path.isWithin) { neighbours.append(path) }
    }
    let paths = paths
    movable = Set(paths.flatMap(\.ancestors)).sorted().filter { folder in
      // An owner may give itself the right to write.
      let parent = folder.parentPath
      return Kernel.isWritable(parent) || Kernel.status(parent)?.st_uid == geteuid()
    }.filter { !paths.contains(where: $0.isWithin) && HostFiles.isDirectory($0) }
    guard Kernel.isRoot else { return }
    let shared = MountTable.current.entries.filter(\.isShared)
      .map { $0.place.isEmpty ? "/" : String(decoding: $0.place, as: UTF8.self) }
      .filter { !["/proc", "/sys", "/dev", "/snap"].contains(where: $0.isWithin) }
    sharedMounts = Array(
      Set(shared).sorted { $0.utf8.count < $1.utf8.count }.prefix(HiddenPaths.maxSharedMounts))
  }

  private func listedByNeighbours() -> [String] {
    // A node's worker has a directory within the node's.
    let folder = (own.contains(worker.parentPath) ? worker.parentPath : worker).parentPath
    return Kernel.names(in: folder, limit: HiddenPaths.maxEntries)
      .flatMap { name in ["", "/worker"].map { "\(folder)/\(name)\($0)\(HiddenPaths.list)" } }
      .flatMap { Kernel.contents(ofOwnFile: $0).split(separator: 0) }
      .compactMap { HostFiles.resolved(String(decoding: $0, as: UTF8.self)) }
      .filter { $0.isWithin(folder) && !worker.isWithin($0) && !HiddenPaths.common.contains($0) }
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
