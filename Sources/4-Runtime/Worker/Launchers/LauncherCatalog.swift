import Sandbox
import Units

/// The launchers that a host's owner has installed. The functions block on disk I/O.
public struct LauncherCatalog: Sendable {
  /// The directories to search. The first file with a launcher's name counts, so a file that is not
  /// executable disables a launcher of a later directory.
  public var directories: [String] = []
  /// The launchers that run without a user namespace.
  public var unconfined: [String] = []

  /// A worker can declare 64 features in all.
  static let maxLaunchers = 40

  public init() {}

  /// Checks the value of the setting, and returns the directories that it stands for.
  public static func directories(_ paths: [String]) throws(WorkerOptions.Conflict) -> [String] {
    if paths == ["none"] { return [] }
    guard paths.isEmpty else { return try WorkerRules.roots(paths) }
    let program = (HostFiles.resolved("/proc/self/exe") ?? "").split(separator: "/")
    let prefix = program.dropLast(2).map { "/\($0)" }.joined()
    // Elsewhere, the directory above the program's might be one that anybody can write to.
    let shipped = program.dropLast().last == "bin" ? [prefix + "/share/carillon/launchers"] : []
    return ["/etc/carillon/launchers"] + shipped
  }

  public static func names(_ names: [String]) throws(WorkerOptions.Conflict) -> [String] {
    for name in names where !LauncherName.isValid(name) {
      throw .init(description: "invalid launcher name '\(name)': use a name such as podman")
    }
    return names
  }

  /// Returns the launcher's path with symbolic links resolved, or nil if the host does not have it.
  func program(named name: String) -> String? {
    guard LauncherName.isValid(name),
      let path = directories.lazy.compactMap({ HostFiles.resolved("\($0)/\(name)") }).first
    else { return nil }
    return HostFiles.isFile(path) && HostFiles.isExecutable(path) ? path : nil
  }

  func header(of name: String) -> LauncherHeader? {
    program(named: name).map {
      LauncherHeader(
        name: name, start: HostFiles.contents($0, limit: LauncherHeader.maxBytes) ?? [])
    }
  }

  /// Returns the launchers whose required programs are in `path`, sorted by name.
  ///
  /// - Parameter isPrivileged: whether all launchers run without a user namespace.
  func available(path: String, isPrivileged: Bool) -> [LauncherHeader] {
    let folders = path.split(separator: ":")
    func isInstalled(_ word: String, for name: String) -> Bool {
      if word.hasSuffix(":unconfined"), !isPrivileged, !unconfined.contains(name) { return false }
      let tool = word.prefix { $0 != ":" }
      return folders.contains { HostFiles.isExecutable("\($0)/\(tool)") }
    }
    let names = Set(directories.flatMap(HostFiles.names(in:))).sorted()
    // An owner who has disabled or replaced a launcher must not get its abilities under another name.
    func directory(of name: String) -> [Substring]? {
      program(named: name).map { Array($0.split(separator: "/").dropLast()) }
    }
    return names.compactMap(header(of:)).filter { header in
      header["requires"].allSatisfy { $0.contains { isInstalled($0, for: header.name) } }
        && header["variant-of"].joined().allSatisfy {
          directory(of: $0) == directory(of: header.name)
        }
    }
  }
}
