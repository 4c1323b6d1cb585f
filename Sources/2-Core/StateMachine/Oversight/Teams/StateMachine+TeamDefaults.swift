package import Definitions
import Messages
import Units

/// Completes requests with what is obvious inside a team, before their permissions are checked: a job
/// belongs to the team's module and queue, a secret to its module, and a prune to its own jobs.
extension StateMachine {
  @inline(__always)
  package func withTeamDefaults(_ command: Invocation) throws(Refusal) -> Invocation {
    hasTeams && command.kind.hasTeamDefaults ? try addingTeamDefaults(to: command) : command
  }

  @inline(never)
  private func addingTeamDefaults(to command: Invocation) throws(Refusal) -> Invocation {
    var completed = command
    func edit<Request: WireMessage>(_ change: (inout Request) -> Void) throws(Refusal) {
      var request: Request = try command.request()
      change(&request)
      completed.item = command.item.replacing(body: request.encoded())
    }
    var own: [String]? { access.rights(of: command.principal).onlyTeams(as: [.operator, .syncer]) }
    var onlyTeam: String? { own.flatMap { $0.count == 1 ? $0[0] : nil } }
    /// A member of one team may have further roles, and then defines the jobs that they cover as before.
    func usualTeam(of job: Job) -> String? {
      let rights = access.rights(of: command.principal)
      let teams = Set(rights.grants.filter { $0.role == .operator }.map(\.team)).subtracting([""])
      let target = AccessTarget(
        queue: job.queue.isEmpty ? JobDefinition().queue : job.queue, name: job.name)
      let isOnlyWay = teams.count == 1 && !rights.isSyncer && !rights.has(.operator, over: target)
      return onlyTeam ?? (isOnlyWay ? teams.first : nil)
    }
    switch command.kind {
    case .createJob:
      try edit { (request: inout CreateJobRequest) in
        request.job = request.job.map { placed($0, in: usualTeam(of: $0)) }
      }
    case .updateJob:
      try edit { (request: inout UpdateJobRequest) in
        let mask = request.updateMask
        guard mask.isEmpty || mask.contains("module") || mask.contains("queue"),
          let job = merged(request), case let new = placed(job, in: usualTeam(of: job)), new != job
        else { return }
        (request.job.orEmpty.module, request.job.orEmpty.queue) = (new.module, new.queue)
        if !mask.isEmpty {
          request.updateMask += ["module", "queue"].filter { !mask.contains($0) }
        }
      }
    case .applyJobs:
      try edit { (request: inout ApplyJobsRequest) in
        let team = TeamName.team(ofOwner: request.owner).flatMap { access.teams.all[$0]?.name }
        request.jobs = request.jobs.map { placed($0, in: team ?? usualTeam(of: $0)) }
        // Two teams may choose the same owner, and neither may disturb the other's prune.
        guard let teams = team.map({ [$0] }) ?? own, request.prune else { return }
        request.pruneOnly = prunedJobs(request).filter {
          teams.contains(TeamName.owning(module(ofJob: $0)))
        }.map { jobs[job: $0].name }
        request.prune = !request.pruneOnly.isEmpty || request.owner.isEmpty
      }
    case .createSecret:
      try edit { (request: inout CreateSecretRequest) in
        guard let secret = request.secret, secret.modules.isEmpty,
          let team = team(managingSecret: secret.name)
        else { return }
        request.secret?.modules = [team]
      }
    case .openSession:
      guard let teams = access.rights(of: command.principal).onlyTeams(as: [.worker]),
        teams.count == 1
      else { break }
      try edit { (request: inout OpenSessionRequest) in
        request.hello = request.hello?.placingHandlers(in: teams[0])
      }
    default: break
    }
    return completed
  }

  private func placed(_ job: Job, in team: String?) -> Job {
    var job = job
    if job.module.isEmpty, let team {
      // A request that omits the module must not move a job out of another of the team's modules.
      let known = jobs.slot(named: job.name).map { module(ofJob: $0) } ?? ""
      let stays = TeamName.owning(known) == team && known != TeamName.library(of: team)
      job.module = stays ? known : TeamName.module(of: job, in: team)
    }
    if job.queue.isEmpty || job.queue == JobDefinition().queue,
      let owner = access.teams.owner(of: namingModule(job).module)
    {
      job.queue = owner
    }
    return job
  }

  /// Returns the team whose operators may manage a secret. The cluster's own secrets and the keys of
  /// hosts stay with the admins, whatever their names are.
  package func team(managingSecret name: String) -> String? {
    guard let team = access.teams.owner(of: name), name.utf8.starts(with: "\(team)/".utf8),
      secrets[name].map({ $0.definition.isLimited(to: team) }) != false,
      ownUsers(ofSecret: name).isEmpty,
      !hosts.added.all.contains(where: { $0.connection.secret == name })
    else { return nil }
    return team
  }

  /// - Parameter new: the fields that the command sets, with their update mask.
  func scope(secret name: String, _ new: Secret? = nil, mask: [String] = []) -> CommandScope {
    var scope = CommandScope.cluster(name)
    guard hasTeams else { return scope }
    (scope.items[0].kind, scope.items[0].name, scope.items[0].rule) = (.secret, name, .teamSecret)
    guard let team = team(managingSecret: name) else { return scope }
    if var new {
      if new.modules.isEmpty, !mask.contains("modules") { new.modules = [team] }
      guard new.isLimited(to: team) else { return scope }
    }
    (scope.items[0].target.team, scope.items[0].isOpenToTeam) = (team, true)
    return scope
  }
}

extension Secret {
  fileprivate func isLimited(to team: String) -> Bool {
    !adminOnly && !modules.isEmpty && modules.allSatisfy { TeamName.owning($0) == team }
  }
}

extension Manifest {
  mutating func useQueue(ofTeam team: String) {
    func move(_ definition: inout JobDefinition) {
      guard definition.queue == JobDefinition().queue else { return }
      var job = definition.message
      if !job.queue.isEmpty { job.queue = team }
      (definition.queue, definition.resource) = (team, job.encoded())
    }
    for index in handlers.indices { move(&handlers[index].definition) }
    for index in subscriptions.indices { move(&subscriptions[index].definition) }
  }
}

extension Hello {
  /// Returns the message with the handlers that name no module in the library of a team.
  func placingHandlers(in team: String) -> Hello {
    var hello = self
    for (index, handler) in handlers.enumerated()
    where handler.module.isEmpty && handler.name != "*" {
      hello.handlers[index].module = TeamName.library(of: team)
    }
    return hello
  }
}

extension CommandKind {
  var hasTeamDefaults: Bool {
    self == .createJob || self == .updateJob || self == .applyJobs || self == .createSecret
      || self == .openSession
  }
}
