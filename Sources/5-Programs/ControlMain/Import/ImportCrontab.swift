internal import ArgumentParser
internal import Control
internal import JobImport
internal import Sandbox
internal import Units

struct ImportCrontab: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "crontab", abstract: "Import crontabs as jobs.",
    discussion: """
      Creates one job for each line of a crontab, or for each script in a directory such as \
      /etc/cron.daily. --on names the host that runs the jobs. If a line cannot be imported, the \
      command reports the reason and imports nothing, unless you use --partial.

      New jobs are paused until you run 'clusterctl import enable', so that nothing runs both \
      here and under cron.

      With --watch, cron keeps starting the jobs, and the cluster only records their runs and sends \
      alerts. The command prints the crontab with 'clusterctl watch' around each command.

      Examples:
        crontab -l | clusterctl import crontab - --format user --on db1 --dry-run
        clusterctl import crontab /etc/crontab /etc/cron.d --format system --on db1
        clusterctl import crontab /etc/cron.daily --on db1
        clusterctl import crontab ada.cron --format user --on db1 --watch > ada.watched
      """)

  enum Format: String, ExpressibleByArgument, CaseIterable { case user, system }
  enum Flavor: String, ExpressibleByArgument, CaseIterable { case debian, ubuntu, cronie }

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Crontab files, directories, or - for standard input.", completion: .file())
  var files: [String]
  @Option(
    help:
      """
      The crontab format: 'system' if each line has a user field, as in /etc/crontab, and otherwise \
      'user'. Required for crontab files.
      """
  )
  var format: Format?
  @Option(
    help: """
      The owner of a user crontab (default: the file name if the file is in cron's spool \
      directory, otherwise the current user).
      """)
  var user: String?
  @Option(
    help: ArgumentHelp(
      """
      The host's cron implementation, which determines the default PATH and how backslashes are \
      read (default: detected from the files or this machine).
      """, valueName: "flavor")
  )
  var cron: Flavor?
  @Flag(
    inversion: .prefixedNo,
    help:
      """
      Email the output of each run, as cron does (default: yes, unless --notify names a \
      channel).
      """
  )
  var mailOutput: Bool?
  @Flag(help: "Only watch the jobs, and print the wrapped crontab to install.") var watch = false
  @OptionGroup var flags: ImportFlags

  /// The scripts in a directory such as /etc/cron.daily.
  private struct Scripts {
    var folder: PeriodicFolder
    /// The absolute path of the directory.
    var path: String
    /// The name of a single script, or nil for the whole directory.
    var only: String?
  }

  func validate() throws {
    if user != nil, format == .system {
      throw ValidationError(
        "--user cannot be used with --format system, where each line names its user")
    }
    if watch,
      flags.out != nil || files.count != 1
        || HostFiles.isDirectory(HostFiles.resolved(files[0]) ?? "")
        || Self.scripts(at: files[0]) != nil
    {
      throw ValidationError("--watch needs exactly one crontab file, and cannot be used with --out")
    }
    if user == "" { throw ValidationError("--user must not be empty") }
    if format == nil, files.contains(where: { Self.scripts(at: $0) == nil }) {
      throw ValidationError(
        """
        --format is required: use 'system' if each line has a user field, as in /etc/crontab, \
        or else 'user'
        """
      )
    }
  }

  func run() async throws {
    var warnings: [String] = []
    var (crontabs, seen) = ([(name: String, bytes: Bytes)](), Set<String>())
    let given = files.filter { seen.insert("given " + (HostFiles.resolved($0) ?? $0)).inserted }
    for path in try given.filter({ Self.scripts(at: $0) == nil }).flatMap({
      try paths(at: $0, &warnings)
    })
    where seen.insert(HostFiles.resolved(path) ?? path).inserted {
      guard let bytes = try ImportHost.contents(path) else {
        throw Problem("file not found: \(path)", status: .missing)
      }
      let name = path == "-" ? "stdin" : path
      // A failed `crontab -l` leaves an empty file, which must not delete every job.
      if bytes.isEmpty, flags.prune {
        throw Problem(
          "\(name) is empty, so --prune would delete all its jobs",
          hint:
            "if that is intended, add a comment line to the file, so that it is no longer empty",
          status: .data)
      }
      crontabs.append((name, bytes))
    }
    var result = try flags.begin { options in
      (options.mailsOutput, options.watches) = (mailOutput, watch)
      (options.flavor, options.flavorReason) = flavor(of: crontabs)
    }
    for warning in warnings { result.warn(warning) }
    for (name, bytes) in crontabs {
      let kind: CrontabFormat =
        format == .system ? .system : .user(owner: try owner(of: name, &result))
      result.read(crontab: bytes, path: name, format: kind)
    }
    let folders = given.compactMap(Self.scripts)
    for scripts in folders { try read(scripts, into: &result) }
    for path in ["/etc/environment", "/etc/default/locale"] {
      let bytes = HostFiles.contents(HostFiles.resolved(path) ?? path, limit: 16 << 10)
      result.check(hostVariables: bytes ?? [], path: path)
    }
    let later = watch ? "after the handover, " : ""
    if flags.overlap == nil, !result.jobs.isEmpty {
      result.warn(
        "\(later)unlike cron, a run is skipped if the previous run is still in progress; see --overlap"
      )
    }
    if flags.catchUp == nil, !result.jobs.isEmpty {
      result.warn(
        """
        \(later)unlike cron, a job that missed runs during an outage runs once afterwards; see \
        --catch-up
        """)
    }
    let names = Set(folders.map(\.folder.name)).sorted().joined(separator: ", ")
    let steps =
      (crontabs.isEmpty ? [] : ["remove these lines from cron"])
      + (folders.isEmpty ? [] : ["stop cron and anacron from running the scripts in \(names)"])
    try await ImportRun(flags: flags, global: global, crontab: watch ? crontabs[0].bytes : nil)
      .finish(result, switchOff: steps.joined(separator: " and "))
  }

  private func flavor(of crontabs: [(name: String, bytes: Bytes)]) -> (CronFlavor, reason: String?)
  {
    if let named = cron.flatMap({ CronFlavor(rawValue: $0.rawValue) }) { return (named, nil) }
    for (name, bytes) in crontabs {
      if let found = CronFlavor(crontab: bytes, path: HostFiles.resolved(name) ?? name) {
        return (found, "detected from \(name)")
      }
    }
    let release = HostFiles.contents(HostFiles.resolved("/etc/os-release") ?? "", limit: 16 << 10)
    return release.flatMap(CronFlavor.init(osRelease:)).map { ($0, "as on this machine") }
      ?? (.debian, "assumed")
  }

  /// Returns nil unless the path is a directory such as /etc/cron.daily, or a file in such a
  /// directory.
  private static func scripts(at path: String) -> Scripts? {
    let parts = path.split(separator: "/", omittingEmptySubsequences: false)
    let isFolder = HostFiles.resolved(path).map(HostFiles.isDirectory) ?? true
    let parent = parts.count == 1 ? "." : parts.dropLast().joined(separator: "/")
    let named = isFolder ? path : parent
    let absolute = HostFiles.resolved(named) ?? named
    guard path != "-", let folder = PeriodicFolder(path: absolute) ?? PeriodicFolder(path: named)
    else { return nil }
    return Scripts(
      folder: folder, path: absolute, only: isFolder ? nil : parts.last.map(String.init))
  }

  private func read(_ scripts: Scripts, into result: inout Import) throws {
    guard HostFiles.isDirectory(scripts.path) else {
      throw Problem("directory not found: \(scripts.path)", status: .missing)
    }
    var warnings: [String] = []
    let candidates =
      try scripts.only.map { ["\(scripts.path)/\($0)"] } ?? paths(at: scripts.path, &warnings)
    let runnable = candidates.filter(HostFiles.isExecutable)
    warnings += candidates.filter { !runnable.contains($0) }.map {
      "skipped \($0) because it is not executable"
    }
    if !scripts.path.hasPrefix("/etc/") {
      warnings.append(
        "the jobs run the scripts in \(scripts.path), so that directory must exist on their host")
    }
    for warning in warnings { result.warn(warning) }
    let crontabs = ["crontab", "cron.d/0hourly"].compactMap {
      (try? ImportHost.contents("\(scripts.path)/../\($0)")) ?? nil
    }
    result.read(
      scripts: runnable, in: scripts.folder,
      source: scripts.folder.name + (scripts.only.map { "." + $0 } ?? ""), user: user ?? "root",
      crontabs: crontabs)
  }

  /// Returns the files that cron would read in a directory, or the path itself if it is not a
  /// directory.
  private func paths(at path: String, _ warnings: inout [String]) throws -> [String] {
    guard path != "-", HostFiles.isDirectory(HostFiles.resolved(path) ?? path) else {
      return [path]
    }
    let marks = format == .user && Self.scripts(at: path) == nil ? "_-.@" : "_-"
    return try Folder.names(in: path).filter { !$0.hasPrefix(".") }.compactMap { name in
      let file = path.hasSuffix("/") ? path + name : "\(path)/\(name)"
      let isRead = name.allSatisfy { $0.isLetter || $0.isNumber || marks.contains($0) }
      if isRead, HostFiles.isFile(HostFiles.resolved(file) ?? file) { return file }
      warnings.append(
        """
        skipped \(file) because Debian's cron would ignore it; to import it anyway, pass it as \
        an argument
        """)
      return nil
    }
  }

  private func owner(of path: String, _ result: inout Import) throws -> String {
    if let user { return user }
    let parts = (HostFiles.resolved(path) ?? path).split(separator: "/")
    let isInSpool = parts.contains("spool") || parts.dropLast().last == "crontabs"
    let owner = isInSpool ? String(parts[parts.count - 1]) : try ImportHost.user()
    result.warn("\(path): the jobs will run as \(owner); use --user to choose another user")
    return owner
  }
}
