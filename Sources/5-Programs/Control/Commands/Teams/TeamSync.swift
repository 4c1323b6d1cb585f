internal import ArgumentParser
internal import Messages
internal import Sandbox
internal import Units

struct TeamSync: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "sync", abstract: "Make each team's jobs match its directory of job files.",
    discussion: """
      Applies DIRECTORY/NAME for each team as 'clusterctl job apply --owner team/NAME --prune --yes' \
      does, and records the result, which 'clusterctl team get' shows. One team's failure does not stop \
      the others, but the command then fails.

      A directory without a team is an error. A team without job files is skipped, unless it has synced \
      jobs: that is an error too, and the jobs are kept. To delete them, leave a file that contains [].

      Examples:
        clusterctl team sync teams --dry-run
        clusterctl team sync teams --team billing --max-prune 50%
      """)

  /// The limits of RecordSync, in bytes.
  private static let (maxCommit, maxError) = (128, 4_096)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The directory that has a subdirectory for each team.", completion: .directory)
  var directory: String
  @Option(
    help: ArgumentHelp("Sync only this team. Can be repeated.", valueName: "name"),
    completion: Team.completion)
  var team: [String] = []
  @Option(
    help: ArgumentHelp(
      "Change nothing for a team that would lose more than this number or percentage of its jobs.",
      valueName: "limit"))
  var maxPrune: PruneLimit?
  @Flag(help: "Also delete a job whose waiting executions need an application's handler.")
  var orphan = false
  @Option(
    help: ArgumentHelp(
      "Record this commit with the result, and in the history of each changed job.",
      valueName: "hash"))
  var commit = ""
  @Flag(help: "Show the differences without changing or recording anything.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let entries = try Folder.names(in: directory).filter { !$0.hasPrefix(".") }
    let folders = entries.filter { HostFiles.isDirectory(path(of: $0)) }
    for name in entries where !folders.contains(name) && FileFormat(ofName: name) != nil {
      Terminal.warn(["\(path(of: name)) is skipped, because it is not in a team's directory"])
    }
    let teams = try await cluster.allTeams()
    let names: [String] = team.isEmpty ? teams.map(\.name) + folders : team
    var stored: StoredJobs?
    var failures: [(team: String, problem: Problem)] = []
    for name in Set(names).sorted() {
      do {
        guard let known = teams.first(where: { $0.name == name }) else {
          throw Problem(
            "\(path(of: name)): team '\(name)' does not exist, or you may not see it",
            hint: "create it with 'clusterctl team create', or choose other teams with --team",
            status: .missing)
        }
        try await sync(known, over: &stored, on: cluster)
      } catch let problem as Problem {
        Terminal.printError(problem.text)
        failures.append((name, problem))
      }
    }
    guard let first = failures.first?.problem else { return }
    // This is the last line, and so becomes the error of a job that runs the command.
    let list = JobFolder.list(failures.map { $0.team })
    throw Problem("\(first.message) (teams that failed: \(list))", status: first.status)
  }

  /// Returns the result to record. Its first line begins with the file and the line, if they are known.
  static func result(_ problem: Problem?, commit: String) -> Team.Sync {
    let text = String(problem?.text.dropFirst("error: ".count) ?? "")
    return Team.Sync(commit: commit.prefix(bytes: maxCommit), error: text.prefix(bytes: maxError))
  }

  private func path(of name: String) -> String {
    directory + (directory.hasSuffix("/") ? "" : "/") + name
  }

  private func sync(_ team: Team, over stored: inout StoredJobs?, on cluster: Cluster) async throws
  {
    var failure: Problem?
    do {
      let hasFiles = try await apply(team.name, over: &stored, on: cluster)
      // An earlier error has to be cleared, even if the broken files are simply gone.
      if !hasFiles, (team.lastSync?.error ?? "").isEmpty { return }
    } catch let problem as Problem {
      failure = problem
    }
    if !dryRun {
      do {
        let _: Empty = try await cluster.write(
          Methods.AccessService.recordSync,
          RecordSyncRequest(team: team.name, sync: Self.result(failure, commit: commit)))
      } catch let problem as Problem {
        Terminal.warn(["cannot record the result for team '\(team.name)': \(problem.message)"])
      }
    }
    if let failure { throw failure }
  }

  /// Returns false if the team has neither files nor synced jobs.
  ///
  /// - Parameter stored: The cluster's jobs, which are read again only after a change.
  private func apply(_ name: String, over stored: inout StoredJobs?, on cluster: Cluster)
    async throws -> Bool
  {
    let (folder, owner) = (path(of: name), TeamName.owner(ofFilesOf: name))
    if stored == nil { stored = try await StoredJobs.read(nil, on: cluster) }
    let known = stored ?? StoredJobs()
    guard HostFiles.isDirectory(folder), try !JobFolder(folder).files.isEmpty else {
      let jobs = known.surplus(of: owner, besides: []).map(\.name)
      if jobs.isEmpty { return false }
      throw Problem(
        "\(folder) is missing or has no job files, but team '\(name)' has synced jobs",
        excerpt: [JobFolder.list(jobs)],
        hint: "nothing was deleted; restore the files, or leave a file that contains []",
        status: .missing)
    }
    if cluster.output == .table || cluster.output == .wide { Terminal.print("team \(name):") }
    let wanted = try JobFile.read([folder])
    var command = try await JobApply.asyncParse([
      "--file=\(folder)", "--owner=\(owner)", "--prune", "--yes",
    ])
    command.commit = commit
    (command.maxPrune, command.orphan) = (maxPrune, orphan)
    command.dryRun = dryRun
    // A failed apply may have made some of its changes.
    stored = nil
    let isChanged = try await command.apply(wanted, over: known, on: cluster)
    if !isChanged { stored = known }
    return true
  }
}
