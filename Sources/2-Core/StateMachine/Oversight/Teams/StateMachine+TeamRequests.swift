import Definitions
import Messages
import Units

extension FieldTable<Team> {
  private static let maxItems = 256

  static let team = FieldTable([
    DefinitionField(
      "description", \.description,
      check: { text, field throws(Refusal) in try Bounds.check(text: text, field) }),
    DefinitionField(
      "labels", \.labels,
      check: { labels, field throws(Refusal) in try Bounds.check(labels: labels, field) }),
    list("operators", \.operators), list("approvers", \.approvers), list("viewers", \.viewers),
    list("syncers", \.syncers), list("hosts", \.hosts, maximum: HostTable.maxHosts),
    list("queues", \.queues) { Names.refuse($0, $1) },
    list("pools", \.pools) { Names.refuse($0, $1) },
    list("listens", \.listens) { Names.refuse(pattern: $0, $1) },
    list("emits", \.emits) { Names.refuse(pattern: $0, $1) },
    list("secrets", \.secrets) { Names.refuse(secret: $0, $1) },
    list("jobs", \.jobs) { Names.refuse(job: $0, $1) },
  ])

  private static func list(
    _ path: String, _ member: any WritableKeyPath<Team, [String]> & Sendable,
    maximum: Int = maxItems,
    _ refuse: @escaping @Sendable (String, String) -> Refusal? = { _, _ in nil }
  ) -> DefinitionField<Team> {
    DefinitionField(
      path, member,
      check: { names, field throws(Refusal) in
        guard names.count <= maximum else {
          throw .tooMany(field, count: names.count, maximum: maximum)
        }
        for name in names { if let refusal = refuse(name, field) { throw refusal } }
      })
  }
}

/// The commands that change teams and the owners of hosts.
extension StateMachine {
  /// Besides the first parts of system events, these names have a meaning in every cluster.
  private static let reservedTeamNames = [JobDefinition().queue, "host-tests", systemSource]

  mutating func createTeam(
    _ request: CreateTeamRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.team else { throw .required("team") }
    let name = given.name
    guard access.isOn else { throw .team(TeamRefusal(.accessOff)) }
    guard Names.refuse(name, "") == nil, TeamName.owning(name) == name,
      name.utf8.count <= TeamTable.maxNameBytes, !Self.reservedTeamNames.contains(name),
      !RuntimeEvents.names.contains(where: { TeamName.owning($0) == name })
    else { throw .team(TeamRefusal(.badName, name)) }
    if let known = access.teams.all[name] {
      throw .exists(.team, name: name, id: RecordID(text: known.id) ?? .none)
    }
    guard access.teams.all.count < TeamTable.maxTeams else {
      throw .quota(.team, count: access.teams.all.count)
    }
    var blank = Team(name: name, id: entry.nextID().text, version: 1)
    (blank.createTime, blank.updateTime, blank.creator) = (time, time, command.principal)
    var team = try merge(given, into: blank, mask: [])
    let adopted = effectsToKeep(in: team)
    for effect in adopted { effect.kind.grants.map { team[keyPath: $0].append(effect.name) } }
    let change = try change(to: team, command)
    if let loss = losses(after: change).first {
      throw .team(TeamRefusal(.inUse, loss.job, loss.effect))
    }

    let missing = [name, TeamName.library(of: name)].filter { modules.index(ofName: $0) == nil }
    func creation(of name: String, validateOnly: Bool) -> ApplyModuleRequest {
      var module = ApplyModuleRequest(manifest: Bytes(#"{"name":"\#(name)"}"#.utf8))
      (module.enable, module.validateOnly) = (true, validateOnly)
      return module
    }
    for name in missing {
      _ = try applyModule(creation(of: name, validateOnly: true), command, &output)
    }
    guard modules.modules.count + missing.count <= StateMachine.maxModules else {
      throw .quota(.module, count: modules.modules.count)
    }
    try checkLimits(queues: [name])
    let warnings = warnings(.newTeam(name, keeping: adopted), output)
    if !request.validateOnly {
      try commit(change, &output)
      _ = queue(named: name, &output)
      for name in missing {
        _ = try applyModule(creation(of: name, validateOnly: false), command, &output)
      }
    }
    return answer(.createdTeam(name, change, warnings: warnings), &output)
  }

  mutating func updateTeam(
    _ request: UpdateTeamRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.team else { throw .required("team") }
    let old = try access.completed(
      access.teams.find(given.name, field: "team.name", expecting: request.expectedVersion))
    var team = try merge(given, into: old, mask: request.updateMask)
    if request.updateMask.contains("approvers") || team.approvers != old.approvers {
      team.lostApprover = false
    }
    guard team != old else { return answer(output) { old.encoded() } }
    (team.version, team.updateTime) = (old.version + 1, time)
    let change = try change(to: team, command)
    let losses = losses(after: change)
    // Every other effect is checked again while a job runs, so taking it away takes effect at once.
    if let loss = losses.first(where: { [.queue, .pool].contains($0.effect.kind) }) {
      throw .team(TeamRefusal(.inUse, loss.job, loss.effect))
    }
    if !request.validateOnly { try commit(change, &output) }
    return answer(.updatedTeam(team, old: old, change, losses: losses), &output)
  }

  /// A team's jobs would otherwise become the cluster's own, which may use everything.
  mutating func deleteTeam(_ request: DeleteTeamRequest, _ output: inout ApplyOutput)
    throws(Refusal) -> CommandOutcome
  {
    let name = try access.teams.find(
      request.team, field: "team", expecting: request.expectedVersion
    )
    .name
    // A job that has moved to another team may still have runs of this one.
    let own = jobs.order.filter { job in
      TeamName.owning(module(ofJob: job)) == name && !jobs[job: job].isHidden
        || jobs[job: job].versions.contains {
          jobs[version: $0].live > 0 && TeamName.owning(jobs[version: $0].definition.module) == name
        }
    }
    let declared = modules.modules.filter { TeamName.owning($0.name) == name }.flatMap(
      \.definitions)
    if let job = own.first.map({ jobs[job: $0].name }) ?? declared.first?.name {
      throw .team(TeamRefusal(.hasJobs, job))
    }
    // A later team of the same name would get them.
    if let secret = secrets.resources.all.first(where: {
      $0.definition.modules.contains { TeamName.owning($0) == name }
    }) {
      throw .team(TeamRefusal(.hasSecrets, secret.name))
    }
    var change = AccessChange(access)
    for binding in access.bindings where binding.grant.team == name { change.remove(binding) }
    change.give([], to: name)
    change.set(nil, named: name)
    if !request.validateOnly { try commit(change, &output) }
    return .success([])
  }

  mutating func recordSync(_ request: RecordSyncRequest, _ output: inout ApplyOutput)
    throws(Refusal) -> CommandOutcome
  {
    var team = try access.teams.find(request.team, field: "team")
    guard var sync = request.sync else { throw .required("sync") }
    try Bounds.check(text: sync.commit, "sync.commit", 128)
    try Bounds.check(text: sync.error, "sync.error", 4_096)
    sync.time = time
    team.lastSync = sync
    // No right changes, so the nodes need not read the access table again.
    output.changes.append(access.teams.set(team, named: team.name))
    return .success([])
  }

  mutating func assignHost(_ request: AssignHostRequest, _ output: inout ApplyOutput)
    throws(Refusal) -> CommandOutcome
  {
    let (change, warnings) = try assignment(of: request.host, to: request.owners.orEmpty, output)
    if !request.validateOnly { try commit(change, &output) }
    return answer(.assignedHost(request.host, warnings: warnings), &output)
  }

  func assignment(of host: String, to owners: HostOwners, _ output: borrowing ApplyOutput)
    throws(Refusal)
    -> (change: AccessChange, warnings: [Warning])
  {
    guard !owners.shared || owners.teams.isEmpty else {
      throw .exclusive("owners.shared", other: "teams")
    }
    for name in owners.teams where access.teams.all[name] == nil {
      throw .unknownReference("owners.teams", kind: .team, name: name)
    }
    var change = AccessChange(access)
    change.set(HostOwners(teams: Set(owners.teams).sorted(), shared: owners.shared), ofHost: host)
    try checkOwners(of: [host], "host", after: change)
    return (change, warnings(.assignment(host: host, owners, change), output))
  }

  private func checkOwners(of hosts: [String], _ field: String, after change: AccessChange)
    throws(Refusal)
  {
    let table = change.table.teams.hosts
    guard table.count <= HostTable.maxHosts else { throw .quota(.host, count: table.count) }
    for host in hosts {
      if let refusal = Names.refuse(job: host, field) { throw refusal }
      if let count = table[host]?.teams.count, count > Bounds.maxAccessItems {
        throw .tooMany("owners.teams", count: count, maximum: Bounds.maxAccessItems)
      }
    }
  }

  private func merge(_ given: Team, into base: Team, mask: [String]) throws(Refusal) -> Team {
    let table = FieldTable.team
    var team = try table.merge(
      base, given, mask.isEmpty ? table.fields.map(\.path) : mask, keys: ["name"], of: .team,
      at: version)
    try table.check(team, "team", at: version)
    for list in Team.memberLists.map(\.list) + [\.hosts]
      + JobEffect.Kind.allCases.compactMap(\.grants)
    {
      team[keyPath: list] = Set(team[keyPath: list].map { Bytes(access.withIssuer($0).utf8) })
        .sorted { $0.lexicographicallyPrecedes($1) }.map { String(decoding: $0, as: UTF8.self) }
    }
    return team
  }

  /// Returns the change that stores a team, with its members as bindings and its hosts as their owners.
  private mutating func change(to team: Team, _ command: Invocation) throws(Refusal) -> AccessChange
  {
    var (change, stored) = (AccessChange(access), team)
    for (_, _, list) in Team.memberLists { stored[keyPath: list] = [] }
    stored.hosts = []
    change.set(stored, named: team.name)
    change.give(team.hosts, to: team.name)
    try checkOwners(of: team.hosts, "team.hosts", after: change)
    for (path, role, list) in Team.memberLists {
      let old = access.members(of: team.name, as: role)
      for binding in old where !team[keyPath: list].hasBytes(of: binding.principal) {
        change.remove(binding)
      }
      for who in team[keyPath: list] where !old.map(\.principal).hasBytes(of: who) {
        guard ExternalPrincipal(who) != nil || Names.refuse(who, "") == nil else {
          throw .badName("team.\(path)", kind: .externalPrincipal, name: who)
        }
        guard entry.room > StateMachine.margin else { throw .entryFull }
        var binding = Binding(principal: who, role: role)
        binding.team = team.name
        _ = try add(binding, command, to: &change)
      }
    }
    // All of this is one new version.
    change.set(stored, named: team.name)
    return change
  }
}

extension AccessChange {
  /// Makes `hosts` the team's only hosts. A shared host is then no longer shared.
  fileprivate mutating func give(_ hosts: [String], to team: String) {
    let (old, new) = (Set(table.teams.hostNames { $0.teams.contains(team) }), Set(hosts))
    for host in old.symmetricDifference(new).sorted() {
      let others = table.teams.hosts[host]?.teams.filter { $0 != team } ?? []
      set(HostOwners(teams: (others + (new.contains(host) ? [team] : [])).sorted()), ofHost: host)
    }
  }
}
