import Definitions
public import Messages
public import StateMachine
public import Units

/// What `doctor` reports about the sharing of hosts.
public struct HostSharing: Sendable {
  public var hasTeams = false
  public var sharedHosts: [String] = []
  /// The teams that have jobs, but neither a host nor a worker.
  public var teamsWithoutHosts: [String] = []
  /// The modules that have their own operators, but belong to no team.
  public var unconfinedModules: [String] = []

  public init() {}
}

/// Queries for teams. A team's hosts, workers and pools are hidden from the members of other teams.
extension StateMachine {
  func getTeam(_ request: GetTeamRequest, _ visibility: Visibility) -> QueryStep {
    guard let stored = try? access.teams.find(request.team, field: "team"),
      visibility.shows(team: stored.name)
    else { return .refused(.notFound(.team, name: request.team)) }
    var team = access.completed(stored)
    team.reach = reach(of: team.name, visibility)
    if lacksHosts(team.name) {
      team.warnings = [
        "the team has no host: give it one with "
          + "'clusterctl worker join-command HOST --team \(team.name)' "
          + "or 'clusterctl host update HOST --team \(team.name)'"
      ]
    }
    return .answer(team.encoded())
  }

  func listTeams(_ request: ListTeamsRequest, _ visibility: Visibility) throws(Failure) -> QueryStep
  {
    let page = try Page(
      of: "teams", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["name", "labels."])
    let selected = page.select(
      access.teams.all.values.filter { visibility.shows(team: $0.name) }.sorted { $0.id < $1.id },
      key: { RecordID(text: $0.id)?.rawValue ?? 0 }, { access.completed($0) },
      { $1 == "name" ? .text($0.name) : label($1, $0.labels) })
    return .answer(
      ListTeamsResponse(teams: selected.messages, nextPageToken: selected.token).encoded())
  }

  private func reach(of team: String, _ visibility: Visibility) -> Team.Reach {
    func owns(_ name: String) -> Bool { TeamName.owning(name) == team }
    func listed(_ names: [String]) -> [String] { Array(Set(names).sorted().prefix(1_000)) }
    let own = jobs.order.filter { owns(module(ofJob: $0)) && isListed($0, in: "", visibility) }
    return Team.Reach(
      modules: listed(modules.modules.map(\.name).filter(owns)),
      queues: listed(queues.queues.map(\.name).filter(owns)),
      pools: listed(pools.all.map(\.name).filter(owns)),
      secrets: listed(
        secrets.resources.all.filter { $0.definition.modules.contains(where: owns) }.map(\.name)),
      sharedHosts: listed(access.teams.hostNames(where: \.shared)),
      workers: listed(workers(of: team).map(\.name)), jobs: listed(own.map { jobs[job: $0].name }))
  }

  private func workers(of team: String) -> [SessionState] {
    sessions.sessions.filter { session in
      access.rights(of: session.principal).grants.contains {
        $0.role == .worker && $0.names(team: team)
      }
    }
  }

  private func lacksHosts(_ team: String) -> Bool {
    !access.teams.hosts.values.contains { $0.shared || $0.teams.contains(team) }
      && workers(of: team).isEmpty
  }

  public var hostSharing: HostSharing {
    var sharing = HostSharing()
    guard access.isOn else { return sharing }
    (sharing.hasTeams, sharing.sharedHosts) = (hasTeams, access.teams.hostNames(where: \.shared))
    let busy = Set(jobs.order.compactMap { access.teams.owner(of: module(ofJob: $0)) })
    sharing.teamsWithoutHosts = busy.sorted().filter(lacksHosts)
    sharing.unconfinedModules = modules.modules.map(\.name).filter {
      access.isDelegated($0) && access.teams.owner(of: $0) == nil
    }
    return sharing
  }

  /// Returns a warning for each visible team whose last sync failed.
  public func syncFailures(_ visibility: Visibility?) -> [Warning] {
    access.teams.all.values.sorted { $0.name < $1.name }.compactMap { team in
      guard let error = team.lastSync?.error, !error.isEmpty,
        visibility?.shows(team: team.name) != false
      else { return nil }
      let line = error.prefix { $0 != "\n" }
      return Warning(
        .teamSyncFailed, about: team.name,
        message: "the job files of team '\(team.name)' were not synced: \(line)")
    }
  }

  /// Whether a worker may run the jobs of the team that owns a queue, if any team does.
  func mayServe(_ worker: SessionState, teamOf queue: String) -> Bool {
    guard let team = access.teams.owner(of: queue) else { return true }
    return permits(hostOf: worker, in: team)
      && access.rights(of: worker.principal).onlyTeams(as: [.worker])?.contains(team) != false
  }

  // MARK: Visibility

  public func shows(session id: RecordID, to visibility: Visibility?) -> Bool {
    guard let visibility, let index = sessions.index(of: id) else { return true }
    return shows(sessions[index], to: visibility)
  }

  func shows(host name: String, to visibility: Visibility) -> Bool {
    guard hasTeams, visibility.isLimited else { return true }
    if let owners = access.teams.hosts[name] { return visibility.shows(ownedBy: owners.teams) }
    let own = workers(onHost: name)
    return own.isEmpty || own.contains { shows($0, to: visibility) }
  }

  func shows(pool name: String, to visibility: Visibility) -> Bool {
    guard visibility.isLimited, let owner = access.teams.owner(of: name) else { return true }
    return visibility.shows(
      ownedBy: [owner] + access.teams.all.values.filter { $0.pools.contains(name) }.map(\.name))
  }

  /// Explains why none of the hosts that work may use can run it, or returns nil if it has no boundary
  /// or the cause lies elsewhere. The text is the same whether or not another team's host would match.
  func boundaryProblem(of kind: ReadyIndex.KindName) -> String? {
    let selectors = kind.requirements?.selectors ?? []
    func matches(_ worker: SessionState) -> Bool {
      worker.silentSince == nil && selectors.allSatisfy { $0.matches(worker) }
    }
    guard hasTeams, !isClustersOwn(kind.module) else { return nil }
    let candidates =
      sessions.sessions.filter(matches) + addedHosts(selectedBy: kind).map(\.identity)
    guard !candidates.contains(where: { permits(hostOf: $0, in: kind.module) }) else { return nil }
    guard let team = access.teams.owner(of: kind.module) else {
      return candidates.isEmpty
        ? nil
        : "the matching hosts belong to teams, and module '\(kind.module)' has its own operators"
    }
    let which = selectors.map { "'\($0.text)'" }.joined(separator: " and ")
    return
      "team '\(team)' has no connected host\(which.isEmpty ? "" : " that matches \(which)"): "
      + "an admin can "
      + "give it one with 'clusterctl host update HOST --team \(team)'"
  }
}
