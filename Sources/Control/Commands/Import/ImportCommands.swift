internal import ArgumentParser
internal import JobImport
internal import Sandbox

struct ImportCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import", abstract: "Make jobs of crontabs and systemd timers.",
    subcommands: [
      ImportCrontab.self, ImportSystemd.self, ImportEnable.self, ImportDisable.self,
      ImportMove.self,
    ])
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
