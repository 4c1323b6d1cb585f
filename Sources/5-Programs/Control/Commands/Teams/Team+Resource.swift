internal import Messages
internal import Units

extension Team: NamedResource {
  typealias Flags = TeamOptions

  static let help = ResourceHelp(
    noun: "team", details: "the members, the hosts, and the result of the last sync",
    deletion: "its members lose their roles, and its hosts no longer belong to it",
    exampleName: "billing", exampleFilter: "labels.site = berlin", exampleUpdates: [])

  var lines: [String] {
    ["\(name)   version \(version)   id \(id)"] + fieldLines + warnings.map { "warning: \($0)" }
  }

  /// The members, what the team owns, what it was given, and the last sync.
  var fieldLines: [String] {
    func list(_ names: [String]) -> String { names.map(People.name).joined(separator: ", ") }
    func section(_ title: String, _ fields: KeyValuePairs<String, String>) -> [String] {
      let lines = FieldLine.all(fields)
      return lines.isEmpty ? [] : [title] + lines
    }
    let own = reach ?? Reach()
    let pairs = labels.map { "\($0.key)=\($0.value)" }
    var lines = FieldLine.all([
      "description": description, "labels": list(pairs), "operators": list(operators),
      "approvers": approvers.isEmpty && lostApprover
        ? "none left, so only admins approve" : list(approvers),
      "viewers": list(viewers), "syncers": list(syncers),
    ])
    lines += section(
      "runs on:",
      ["hosts": list(hosts), "shared": list(own.sharedHosts), "workers": list(own.workers)])
    lines += section(
      "owns:",
      [
        "modules": list(own.modules), "jobs": list(own.jobs), "queues": list(own.queues),
        "pools": list(own.pools), "secrets": list(own.secrets),
        "events": reach == nil ? "" : "\(name), \(name).**",
      ])
    lines += section(
      "was given:",
      [
        "jobs": list(jobs), "queues": list(queues), "pools": list(pools), "secrets": list(secrets),
        "listens to": list(listens), "emits": list(emits),
      ])
    guard let sync = lastSync else { return lines }
    lines.append("last sync: \(syncText)" + (sync.commit.isEmpty ? "" : ", commit \(sync.commit)"))
    return lines + sync.error.split(separator: "\n").map { "  \($0)" }
  }

  private var syncText: String {
    guard let sync = lastSync else { return "–" }
    let time = TimeText.moment(sync.time ?? .epoch, now: TimeText.now())
    return "\(sync.error.isEmpty ? "succeeded" : "FAILED") at \(time)"
  }

  static func table(_ teams: [Team], wide: Bool) -> Table {
    var table = Table(
      ["TEAM", "OPERATORS", "HOSTS", "LAST SYNC", "DESCRIPTION"].map { Table.Column($0) },
      width: wide ? nil : Terminal.width)
    for team in teams {
      table.add([
        team.name, team.operators.map(People.name).joined(separator: ", "),
        JobFolder.list(team.hosts), team.syncText, team.description,
      ])
    }
    return table
  }

  static func get(_ name: String, on cluster: Cluster) async throws -> Team {
    try await cluster.read(Methods.AccessService.getTeam, GetTeamRequest(team: name))
  }

  static func page(_ size: UInt32, _ token: String, filter: String, on cluster: Cluster)
    async throws -> (items: [Team], next: String)
  {
    let page: ListTeamsResponse = try await cluster.read(
      Methods.AccessService.listTeams,
      ListTeamsRequest(pageSize: size, pageToken: token, filter: filter))
    return (page.teams, page.nextPageToken)
  }

  func update(_ mask: [String], version: UInt64, isDryRun: Bool, on cluster: Cluster) async throws
    -> Team
  {
    try await cluster.write(
      Methods.AccessService.updateTeam,
      UpdateTeamRequest(
        team: self, updateMask: mask, expectedVersion: version, validateOnly: isDryRun))
  }

  func delete(isDryRun: Bool, on cluster: Cluster) async throws {
    let _: Empty = try await cluster.write(
      Methods.AccessService.deleteTeam,
      DeleteTeamRequest(team: name, expectedVersion: version, validateOnly: isDryRun))
  }
}

extension Cluster {
  func allTeams() async throws -> [Team] {
    try await Listing<Team> { size, token in
      try await Team.page(size, token, filter: "", on: self)
    }.items
  }

  /// Sets the teams of a host. Returns the response, and a line that describes the change.
  func assign(_ host: String, to owners: HostOwners, isDryRun: Bool) async throws
    -> (answer: AssignHostResponse, line: String)
  {
    func text(_ owners: HostOwners) -> String {
      (owners.shared ? "" : "given to ") + owners.inWords
    }
    let old = try await self.owners(ofHost: host) ?? HostOwners()
    let answer: AssignHostResponse = try await write(
      Methods.HostService.assignHost,
      AssignHostRequest(host: host, owners: owners, validateOnly: isDryRun))
    let was = old.isEmpty || old == owners ? "" : " (was \(text(old)))"
    return (answer, "host \(host) \(isDryRun ? "would be" : "is") \(text(owners))\(was)")
  }

  /// Prints who can use a host. Without access control, everybody can do everything anyway.
  func reportUsers(ofHost host: String) async {
    do {
      let caller: WhoAmIResponse = try await read(Methods.AccessService.whoAmI, WhoAmIRequest())
      guard caller.accessEnabled else { return }
      let current = try await owners(ofHost: host)
      Terminal.printError("note: " + HostText.users(of: host, current))
    } catch {
      // The command has done its work, so it must not fail because of a note.
    }
  }

  /// Returns nil if the cluster has no teams. GetHost would not find a host that has not joined yet.
  private func owners(ofHost host: String) async throws -> HostOwners? {
    let teams = try await allTeams()
    guard let first = teams.first else { return nil }
    let shared = try await Team.get(first.name, on: self).reach?.sharedHosts ?? []
    let names = teams.filter { $0.hosts.contains(host) }.map(\.name)
    return HostOwners(teams: names.sorted(), shared: shared.contains(host))
  }
}
