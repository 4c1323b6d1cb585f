internal import ArgumentParser
internal import Messages
internal import Units

struct TeamCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "team",
    abstract: "Manage teams, which share the cluster without reaching each other.",
    subcommands: [
      ResourceList<Team>.self, ResourceGet<Team>.self, TeamCreate.self, TeamUpdate.self,
      ResourceDelete<Team>.self, TeamSync.self,
    ], defaultSubcommand: ResourceList<Team>.self, aliases: ["teams"])
}

enum TeamOptions: FlagTable {
  static let type = MessageType(Team.self)

  static let lists: [FlagRow] = [
    members("operators", "A person, program or group that manages the team's jobs."),
    members(
      "approvers",
      "A person or group that approves the team's runs, which its operators then cannot."),
    members("viewers", "A person, program or group that may view the team's jobs."),
    members("syncers", "A program that may apply the team's job files with 'team sync'."),
    given("hosts", "host", "A host to give to the team.", Completion.hosts),
    given("queues", "queue", "A queue outside the team that its jobs may use.", Completion.queues),
    given("pools", "pool", "A pool outside the team that its jobs may claim.", Pool.completion),
    given("listens", "listen", "Events outside the team that its jobs may listen to.", nil),
    given("emits", "emit", "Events outside the team that its jobs and hooks may emit.", nil),
    given(
      "secrets", "secret", "A secret without modules that the team's jobs may use.",
      Secret.completion),
    given("jobs", "job", "A job outside the team that its jobs may start.", Completion.jobs),
  ]

  static let rows: [FlagRow] =
    lists + [
      FlagRow("description", "description", "A description of the team."),
      FlagRow("labels", "label", "A label for the team. Can be repeated.", clearFlag: "no-labels"),
    ]

  /// The name of a group may contain commas, so the values are not split.
  private static func members(_ path: String, _ help: String) -> FlagRow {
    FlagRow(path, path, help + " Can be repeated.", valueName: "principal") { [path: .texts($0)] }
  }

  /// - Parameter completion: Nil for a pattern of events.
  private static func given(
    _ path: String, _ flag: String, _ help: String, _ completion: CompletionKind?
  ) -> FlagRow {
    FlagRow(
      path, flag, help + " Can be repeated.", valueName: completion == nil ? "pattern" : "name",
      completion: completion)
  }
}

/// The flags with which `team update` takes entries out of a team's lists.
enum TeamRemovals: FlagTable {
  static let type = TeamOptions.type

  static let rows: [FlagRow] = TeamOptions.lists.map(removing) + [labelRow]

  private static let labelRow = FlagRow(
    "labels", "remove-label", "Remove a label. Can be repeated.", valueName: "key"
  ) { keys in ["labels": .labels(keys.map { Label($0, "") })] }

  private static func removing(_ adding: FlagRow) -> FlagRow {
    var row = adding
    row.flag = "remove-\(adding.flag)"
    row.help = "Take away what --\(adding.flag) has added. Can be repeated."
    return row
  }
}

struct TeamCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Create a team with its module, its queue and its roles.",
    discussion: """
      The team owns the modules, queues, pools and events named NAME or NAME.*, the jobs of those \
      modules, and the secrets named NAME/*. Its jobs use nothing else, apart from shared hosts and \
      what the flags give to it. Teams require access control.

      If git-sync has the syncer role, it becomes the team's syncer, unless you give --syncers. Use \
      --syncers '' for none.

      Examples:
        clusterctl team create billing --operators group:billing-devs \\
          --approvers group:billing-leads
        clusterctl team create web --operators alice --host web1 --listen 'deploy.*'
      """)

  private static let usualSyncer = "git-sync"

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the team.") var name: String
  @OptionGroup var settings: FieldFlags<TeamOptions>
  @Flag(help: "Validate the team without creating it.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    var team: Team = try await settings.given.message(["name": .text(name)])
    if team.syncers.isEmpty {
      // If the caller is not an admin, the request below gives the better error.
      let roles = (try? await cluster.bindings(of: Self.usualSyncer)) ?? []
      if roles.contains(where: { $0.role == .syncer }) { team.syncers = [Self.usualSyncer] }
    }
    team.syncers.removeAll(where: \.isEmpty)
    let made: Team = try await cluster.write(
      Methods.AccessService.createTeam, CreateTeamRequest(team: team, validateOnly: dryRun))
    Printer(format: cluster.output).object(made, name: made.name) {
      ["team \(made.name) \(dryRun ? "would be created" : "created")"] + made.fieldLines
    }
    guard !dryRun, let stored = try? await Team.get(name, on: cluster) else { return }
    Terminal.warn(stored.warnings)
  }
}

struct TeamUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update", abstract: "Change a team's members, or what it has been given.",
    discussion: """
      Each flag adds to its list, and the flag with the prefix --remove- takes an entry away.

      Examples:
        clusterctl team update billing --viewers group:auditors --pool database
        clusterctl team update billing --remove-host db1 --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the team.", completion: Team.completion) var name: String
  @OptionGroup var settings: FieldFlags<Updating<TeamOptions>>
  @OptionGroup var removals: FieldFlags<TeamRemovals>
  @Flag(help: "Validate the change without making it.") var dryRun = false

  var mask: [String] { Set(settings.given.paths + removals.given.paths).sorted() }

  func run(on cluster: Cluster) async throws {
    // An empty mask would replace the whole team.
    guard !mask.isEmpty else {
      throw Problem(
        "no settings to update",
        hint: "specify at least one flag; see 'clusterctl team update --help'", status: .usage)
    }
    let fields = mask.joined(separator: ", ")
    for attempt in 1...5 {
      let stored = try await Team.get(name, on: cluster)
      do {
        let changed = try await edited(stored)
          .update(mask, version: stored.version, isDryRun: dryRun, on: cluster)
        let change = dryRun ? "would be updated" : "updated to version \(changed.version)"
        return changed.report(
          changed.version == stored.version ? "unchanged" : "\(change): \(fields)", on: cluster)
      } catch let problem as Problem
        where attempt < 5 && problem.code.hasSuffix(Reason.versionMismatch.rawValue)
      {
        // Somebody else has changed the team, so the flags are applied to the new lists.
        continue
      }
    }
  }

  func edited(_ stored: Team) async throws -> Team {
    let added: Team = try await settings.given.message([:])
    let removed: Team = try await removals.given.message([:])
    func texts(_ team: Team, _ path: String) -> [String] {
      if case .texts(let names)? = FieldValues(of: team)[path] { names } else { [] }
    }
    var values: FieldValues = ["name": .text(stored.name)]
    for row in TeamOptions.lists where mask.contains(row.path) {
      let old = texts(stored, row.path)
      var names = old
      for text in texts(removed, row.path) {
        // A misspelled name must not look as if the access had been taken away.
        guard let entry = Self.entry(text, in: old) else {
          throw Problem(
            "--remove-\(row.flag): '\(text)' is not among the \(row.path) of team \(stored.name)",
            hint: old.isEmpty ? "the list is empty" : "use one of: \(JobFolder.list(old))",
            status: .missing)
        }
        names.removeAll { $0 == entry }
      }
      for text in texts(added, row.path) where !names.contains(text) { names.append(text) }
      values[row.path] = .texts(names)
    }
    var team: Team = try values.message()
    team.description = added.description
    let kept: [Label] = settings.given["labels"] == "" ? [] : stored.labels
    team.labels = kept.setting(removed.labels + added.labels)
    return team
  }

  /// Also finds a group without its issuer, and a person by the address that `team get` shows.
  private static func entry(_ text: String, in list: [String]) -> String? {
    if list.contains(text) { return text }
    let found = list.filter { entry in
      guard let known = ExternalPrincipal(entry) else { return false }
      return text == (known.kind == .group ? "group:\(known.name)" : People.name(entry))
    }
    return found.count == 1 ? found[0] : nil
  }
}
