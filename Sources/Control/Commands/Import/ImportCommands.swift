internal import ArgumentParser
internal import JobImport
internal import Sandbox

struct ImportCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import", abstract: "Make jobs of crontabs and systemd timers.",
    subcommands: [ImportCrontab.self, ImportSystemd.self, ImportEnable.self, ImportDisable.self])
}

struct ImportCrontab: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "crontab", abstract: "Make a job of each line of crontabs.",
    discussion: """
      New jobs are disabled until 'import enable', so that nothing runs both here and under cron.
      A line that is not imported is named with its reason.

      Examples:
        crontab -l | clusterctl import crontab - --format user --on host=db1 --dry-run
        clusterctl import crontab /etc/crontab /etc/cron.d --format system --on host=db1
      """)

  enum Format: String, ExpressibleByArgument, CaseIterable { case user, system }

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Files, folders of them, or - for standard input.", completion: .file())
  var files: [String]
  @Option(help: "Whether a user follows the times (system), or the command does (user).")
  var format: Format
  @Option(help: "Whose crontab it is (default: in cron's spool the file's name, else you).")
  var user: String?
  @OptionGroup var flags: ImportFlags

  func validate() throws {
    if user != nil, format == .system {
      throw ValidationError("with --format system each line names its user: leave --user out")
    }
    if user == "" { throw ValidationError("--user needs a name") }
  }

  func run() async throws {
    var result = try flags.begin()
    var seen: Set<String> = []
    for path in try files.flatMap({ try crontabs(at: $0, &result) })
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
      let kind: CrontabFormat =
        format == .system ? .system : .user(owner: try owner(of: name, &result))
      result.read(crontab: bytes, path: name, format: kind)
    }
    if flags.overlap == nil, !result.jobs.isEmpty {
      result.warn("unlike in cron, a run is skipped while the one before it goes on; see --overlap")
    }
    if flags.catchUp == nil, !result.jobs.isEmpty {
      result.warn(
        "unlike in cron, what is missed in an outage is made up by one run; see --catch-up")
    }
    try await flags.finish(result, global, switchOff: "take these lines out of cron")
  }

  private func crontabs(at path: String, _ result: inout Import) throws -> [String] {
    guard path != "-", HostFiles.isDirectory(HostFiles.resolved(path) ?? path) else {
      return [path]
    }
    return try Folder.names(in: path).filter { !$0.hasPrefix(".") }.compactMap { name in
      let file = path.hasSuffix("/") ? path + name : "\(path)/\(name)"
      let marks = format == .system ? "_-" : "_-.@"
      let isRead = name.allSatisfy { $0.isLetter || $0.isNumber || marks.contains($0) }
      if isRead, HostFiles.isFile(HostFiles.resolved(file) ?? file) { return file }
      result.warn("\(file) is left out, as by Debian's cron; to import it, name it")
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

struct ImportSystemd: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "systemd", abstract: "Make a job of each systemd timer and its service.",
    discussion: """
      Services and drop-ins are looked for beside the timer, and for an installed timer wherever systemd
      looks. Settings that the job lacks are named. New jobs are disabled until 'import enable'.

      Examples:
        clusterctl import systemd logrotate.timer --on host=db1 --dry-run
        clusterctl import systemd /etc/systemd/system/timers.target.wants --on host=db1
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Files, folders of them, or names of installed timers.", completion: .file())
  var timers: [String]
  @Option(help: "Whose units they are, for those of 'systemctl --user'.") var user: String?
  @Option(
    help: ArgumentHelp("A further folder with units; may be repeated.", valueName: "dir"),
    completion: .directory)
  var unitPath: [String] = []
  @OptionGroup var flags: ImportFlags

  func run() async throws {
    var result = try flags.begin()
    var names: [String] = []
    for path in try timers.flatMap(files) {
      let name = String(path.split(separator: "/").last ?? "")
      guard !names.contains(name) else { continue }
      names.append(name)
      var folder = path == name ? "." : String(path.dropLast(name.count + 1))
      folder = HostFiles.resolved(folder.hasSuffix(".wants") ? folder + "/.." : folder) ?? folder
      let owner = try user ?? (folder.hasSuffix("/systemd/user") ? ImportHost.user() : nil)
      if user == nil, let owner {
        result.warn("\(name): it runs as \(owner); --user names another owner")
      }
      let installed = ImportHost.unitFolders(ofUser: owner != nil)
      let isName = path == name && HostFiles.resolved(path) == nil
      let paths = installed.contains(folder) ? installed : isName ? installed + [folder] : [folder]
      let folders = UnitFolders(
        paths + unitPath, names: { HostFiles.resolved($0) == nil ? [] : try Folder.names(in: $0) },
        contents: ImportHost.contents)
      try result.read(timer: name, in: folders, owner: owner)
    }
    let imported = result.jobs.map { JoinLine.quoted($0.place) }.joined(separator: " ")
    try await flags.finish(result, global, switchOff: "stop and disable \(imported) on the host")
  }

  private func files(at path: String) throws -> [String] {
    guard let folder = HostFiles.resolved(path), HostFiles.isDirectory(folder) else {
      if path.hasSuffix(".timer") { return [path] }
      // As in `backup.*`: the timer finds its service.
      if path.hasSuffix(".service"), timers.contains(where: { $0.hasSuffix(".timer") }) {
        return []
      }
      throw Problem("\(path) is no timer and no folder", hint: "name a .timer file", status: .usage)
    }
    let names = try Folder.names(in: folder).filter { $0.hasSuffix(".timer") }
    guard !names.isEmpty || path.hasSuffix(".d") else {
      throw Problem("\(path) has no .timer file", status: .missing)
    }
    return names.map { "\(folder)/\($0)" }
  }
}
