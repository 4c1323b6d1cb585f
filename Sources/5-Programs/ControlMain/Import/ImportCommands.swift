internal import ArgumentParser
internal import Control
internal import JobImport
internal import Messages
internal import Sandbox

struct ImportCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import", abstract: "Import crontabs and systemd timers as jobs.",
    subcommands: [
      ImportCrontab.self, ImportSystemd.self, ImportEnable.self, ImportDisable.self,
      ImportMove.self,
    ])
}

struct ImportSystemd: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "systemd", abstract: "Import systemd timers as jobs.",
    discussion: """
      Creates one job from each timer and its service. Services and drop-ins are looked up next \
      to the timer file or, for an installed timer, in systemd's unit directories. Settings \
      that the job cannot reproduce are reported. --on names the host that runs the jobs. If a timer \
      cannot be imported, the command imports nothing, unless you use --partial.

      New jobs are paused until you run 'clusterctl import enable', so that nothing runs both \
      here and under systemd.

      Examples:
        clusterctl import systemd logrotate.timer --on db1 --dry-run
        clusterctl import systemd /etc/systemd/system/timers.target.wants --on db1
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "Timer files, directories of timer files, or names of installed timers.",
    completion: .file())
  var timers: [String]
  @Option(help: "The owner of the units, if they are user units ('systemctl --user').")
  var user: String?
  @Option(
    help: ArgumentHelp(
      "An additional directory to search for units. Can be repeated.", valueName: "directory"),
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
        result.warn("\(name): the job will run as \(owner); use --user to choose another user")
      }
      let installed = ImportHost.unitFolders(ofUser: owner != nil)
      let isName = path == name && HostFiles.resolved(path) == nil
      let paths = installed.contains(folder) ? installed : isName ? installed + [folder] : [folder]
      let folders = UnitFolders(
        paths + unitPath, names: { HostFiles.resolved($0) == nil ? [] : try Folder.names(in: $0) },
        contents: ImportHost.contents)
      let count = result.jobs.count
      try result.read(timer: name, in: folders, owner: owner)
      result.notifyByDefault(owner ?? "root", from: count)
    }
    let imported = result.jobs.map { JoinLine.quoted($0.place) }.joined(separator: " ")
    try await ImportRun(flags: flags, global: global)
      .finish(result, switchOff: "stop and disable \(imported) on the host")
  }

  private func files(at path: String) throws -> [String] {
    guard let folder = HostFiles.resolved(path), HostFiles.isDirectory(folder) else {
      if path.hasSuffix(".timer") { return [path] }
      // A pattern such as `backup.*` also matches the service, which is read through its timer.
      if path.hasSuffix(".service"), timers.contains(where: { $0.hasSuffix(".timer") }) {
        return []
      }
      throw Problem(
        "\(path) is neither a timer nor a directory",
        hint: "specify a .timer file or a directory that contains some", status: .usage)
    }
    let names = try Folder.names(in: folder).filter { $0.hasSuffix(".timer") }
    guard !names.isEmpty || path.hasSuffix(".d") else {
      throw Problem("\(path) contains no .timer files", status: .missing)
    }
    return names.map { "\(folder)/\($0)" }
  }
}
