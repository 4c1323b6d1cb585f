internal import ArgumentParser
internal import JobImport
internal import Sandbox
internal import Units

struct ImportCrontab: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "crontab", abstract: "Make a job of each line of crontabs.",
    discussion: """
      New jobs are disabled until 'import enable', so that nothing runs both here and under cron.
      A line that is not imported is named with its reason. In a folder such as /etc/cron.daily, each
      script becomes a job.

      Examples:
        crontab -l | clusterctl import crontab - --format user --on host=db1 --dry-run
        clusterctl import crontab /etc/crontab /etc/cron.d --format system --on host=db1
        clusterctl import crontab /etc/cron.daily --on host=db1
      """)

  enum Format: String, ExpressibleByArgument, CaseIterable { case user, system }
  enum Flavor: String, ExpressibleByArgument, CaseIterable { case debian, ubuntu, cronie }

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Files, folders of them, or - for standard input.", completion: .file())
  var files: [String]
  @Option(
    help:
      "Whether a user follows the times (system), or the command does (user). Required for crontabs."
  )
  var format: Format?
  @Option(help: "Whose crontab it is (default: in cron's spool the file's name, else you).")
  var user: String?
  @Option(
    help:
      "The host's cron, for the default PATH and backslashes (default: from the files or this machine)."
  )
  var cron: Flavor?
  @Flag(
    inversion: .prefixedNo,
    help:
      "Whether recipients get each run's output, as under cron (default: yes, except for channels)."
  )
  var mailOutput: Bool?
  @OptionGroup var flags: ImportFlags

  /// Scripts of a folder such as /etc/cron.daily.
  private struct Scripts {
    var folder: PeriodicFolder
    /// The folder's absolute path.
    var path: String
    /// Nil for the whole folder.
    var only: String?
  }

  func validate() throws {
    if user != nil, format == .system {
      throw ValidationError("with --format system each line names its user: leave --user out")
    }
    if user == "" { throw ValidationError("--user needs a name") }
    if format == nil, files.contains(where: { Self.scripts(at: $0) == nil }) {
      throw ValidationError(
        "--format is required: 'system' if a user follows the times, as in /etc/crontab, or else 'user'"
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
        throw Problem("there is no file \(path)", status: .missing)
      }
      let name = path == "-" ? "stdin" : path
      // A `crontab -l` that failed leaves such a file.
      if bytes.isEmpty, flags.prune {
        throw Problem(
          "\(name) is empty, and --prune would delete all its jobs",
          hint: "if that is meant, give it a comment", status: .data)
      }
      crontabs.append((name, bytes))
    }
    var result = try flags.begin { options in
      options.mailsOutput = mailOutput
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
    if flags.overlap == nil, !result.jobs.isEmpty {
      result.warn("unlike in cron, a run is skipped while the one before it goes on; see --overlap")
    }
    if flags.catchUp == nil, !result.jobs.isEmpty {
      result.warn(
        "unlike in cron, what is missed in an outage is made up by one run; see --catch-up")
    }
    let names = Set(folders.map(\.folder.name)).sorted().joined(separator: ", ")
    let steps =
      (crontabs.isEmpty ? [] : ["take these lines out of cron"])
      + (folders.isEmpty ? [] : ["stop cron and anacron from running the scripts of \(names)"])
    try await ImportRun(flags: flags, global: global)
      .finish(result, switchOff: steps.joined(separator: " and "))
  }

  private func flavor(of crontabs: [(name: String, bytes: Bytes)]) -> (CronFlavor, reason: String?)
  {
    if let named = cron.flatMap({ CronFlavor(rawValue: $0.rawValue) }) { return (named, nil) }
    for (name, bytes) in crontabs {
      if let found = CronFlavor(crontab: bytes, path: HostFiles.resolved(name) ?? name) {
        return (found, "recognized from \(name)")
      }
    }
    let release = HostFiles.contents(HostFiles.resolved("/etc/os-release") ?? "", limit: 16 << 10)
    return release.flatMap(CronFlavor.init(osRelease:)).map { ($0, "as on this machine") }
      ?? (.debian, "assumed")
  }

  /// Nil unless the path is a folder such as /etc/cron.daily, or a file in one.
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
      throw Problem("there is no folder \(scripts.path)", status: .missing)
    }
    var warnings: [String] = []
    let candidates =
      try scripts.only.map { ["\(scripts.path)/\($0)"] } ?? paths(at: scripts.path, &warnings)
    let runnable = candidates.filter(HostFiles.isExecutable)
    warnings += candidates.filter { !runnable.contains($0) }.map {
      "\($0) is left out, because it is not executable"
    }
    if !scripts.path.hasPrefix("/etc/") {
      warnings.append(
        "the jobs run the scripts in \(scripts.path), which has to exist on their host")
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

  /// The files of a folder that cron would read, or the path itself.
  private func paths(at path: String, _ warnings: inout [String]) throws -> [String] {
    guard path != "-", HostFiles.isDirectory(HostFiles.resolved(path) ?? path) else {
      return [path]
    }
    let marks = format == .user && Self.scripts(at: path) == nil ? "_-.@" : "_-"
    return try Folder.names(in: path).filter { !$0.hasPrefix(".") }.compactMap { name in
      let file = path.hasSuffix("/") ? path + name : "\(path)/\(name)"
      let isRead = name.allSatisfy { $0.isLetter || $0.isNumber || marks.contains($0) }
      if isRead, HostFiles.isFile(HostFiles.resolved(file) ?? file) { return file }
      warnings.append("\(file) is left out, as by Debian's cron; to import it, name it")
      return nil
    }
  }

  private func owner(of path: String, _ result: inout Import) throws -> String {
    if let user { return user }
    let parts = (HostFiles.resolved(path) ?? path).split(separator: "/")
    let isInSpool = parts.contains("spool") || parts.dropLast().last == "crontabs"
    let owner = isInSpool ? String(parts[parts.count - 1]) : try ImportHost.user()
    result.warn("\(path): its jobs run as \(owner); --user names another owner")
    return owner
  }
}
