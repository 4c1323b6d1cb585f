import Definitions
public import Messages
import Units

/// The rights to apply a set of jobs without being an operator or an admin (decision 0073). A syncer
/// changes the jobs of one owner, and a viewer of the whole cluster may validate any set.
extension StateMachine {
  /// Returns whether the command is an apply that changes nothing and needs only the viewer role. A
  /// narrowed viewer does not qualify, because validation would reveal hidden jobs and modules.
  func isReadOnlyCheck(_ command: Invocation, _ rights: AccessRights) throws(Refusal) -> Bool {
    guard rights.hasEverywhere(.viewer) else { return false }
    let request: ApplyJobsRequest = try command.request()
    // The dry run of a principal that may apply jobs must fail if its apply would.
    return request.validateOnly && (request.compareOnly || !rights.mayApplyJobs)
  }

  /// Makes the check of a pull request fail if none of the owner's syncers could apply it.
  func checkAsSyncers(_ command: Invocation) throws(Refusal) {
    let request: ApplyJobsRequest = try command.request()
    guard version.follows(settled: .teams), !request.compareOnly else { return }
    var first: Refusal?
    for binding in access.bindings
    where binding.grant.role == .syncer && binding.grant.owner == request.owner {
      var sync = command
      sync.item = command.item.replacing(principal: binding.principal)
      // A locked-out syncer has no rights, and so says nothing about the files.
      guard access.rights(of: binding.principal).isSyncer else { continue }
      do {
        _ = try authorize(sync)
        return
      } catch {
        first = first ?? error
      }
    }
    if let first { throw first }
    if let team = TeamName.team(ofOwner: request.owner), access.teams.all[team] != nil {
      throw .team(TeamRefusal(.noSyncer, team))
    }
  }

  /// Returns whether the syncer role permits an apply. If not, the principal's other roles decide, and
  /// `scope` becomes what they must cover.
  func permitsSyncer(_ command: Invocation, in scope: inout CommandScope) throws(Refusal) -> Bool {
    let request: ApplyJobsRequest = try command.request()
    let rights = access.rights(of: command.principal)
    if rights.isSyncer {
      guard let denial = try denial(ofSync: request, command, scope) else { return true }
      guard rights.has(.operator),
        scope.items.allSatisfy({ rights.has(.operator, over: $0.target) })
      else { throw .denied(denial) }
    }
    if request.validateOnly, request.compareOnly {
      for index in scope.items.indices where scope.items[index].role == .admin {
        scope.items[index].role = .viewer
      }
    } else {
      scope.items += ownerChanges(of: request)
    }
    return false
  }

  /// Returns the job with its owner and labels, or nil if it does not exist.
  public func ownership(ofJob name: String) -> Job? {
    jobs.slot(named: name).map { snapshot(ofJob: $0).effective }
  }

  /// Returns whether an existing job is in a set that these rights may sync.
  func syncs(_ rights: AccessRights, job name: String) -> Bool {
    guard let job = jobs.slot(named: name).map({ jobs[job: $0] }), !job.isDeclared(by: job.module)
    else { return false }
    // A team needs no admin to move one of its jobs into its directory.
    return rights.grants.contains {
      ($0.owner == job.owner || !$0.team.isEmpty) && $0.syncs(target(ofJob: name))
    }
  }

  private func denial(
    ofSync request: ApplyJobsRequest, _ command: Invocation, _ scope: CommandScope
  ) throws(Refusal) -> Denial? {
    let rights = access.rights(of: command.principal)
    let own = AccessRights(
      grants: rights.grants.filter { $0.role == .syncer && $0.owner == request.owner })
    // One principal syncs the directories of many teams, which must not borrow each other's rights.
    let usable = own.onlyTeams(as: [.syncer]) != nil ? own : rights
    func deny(_ rule: Denial.Rule?, _ kind: Refusal.ResourceKind, _ name: String) -> Denial {
      Denial(
        command.principal, usable, method: "ApplyJobs", needs: .syncer, for: kind, named: name,
        rule: rule)
    }
    guard own.isSyncer else { return deny(.otherOwner, .settings, request.owner) }
    for job in request.jobs.prefix(StateMachine.maxJobs)
    where jobs.slot(named: job.name) != nil && !syncs(own, job: job.name) {
      return deny(.jobOutsideSet, .job, job.name)
    }
    if let job = prunedJobs(request).first(where: { !syncs(own, job: jobs[job: $0].name) }) {
      let isShown = rights.has(.viewer, over: target(ofJob: jobs[job: job].name))
      return isShown ? deny(.moduleNotGranted, .job, jobs[job: job].name) : deny(nil, .job, "")
    }
    let confined =
      confinesRoles ? try confinement(of: command, within: scope, as: .syncer).items : []
    for item in scope.items + confined where !own.grants.contains(where: { $0.syncs(item.target) })
    {
      let lacksModule = item.kind == .job && own.has(.syncer, over: item.target)
      return deny(lacksModule ? .moduleNotGranted : nil, item.kind, item.name)
    }
    let step = try flowScope(of: command, beside: scope).items.first {
      !syncs(usable, job: $0.name) && !usable.has(.operator, over: $0.target)
    }
    return step.map { deny(.stepOutsideSet, .job, $0.name) }
  }

  /// Only an admin may move a job into or out of a syncer's set. Otherwise an operator could have the
  /// next sync delete any job, or could take a job away from its files.
  private func ownerChanges(of request: ApplyJobsRequest) -> [CommandScope.Item] {
    guard !request.owner.isEmpty else { return [] }
    let synced = Set(access.bindings.filter { $0.grant.role == .syncer }.map(\.grant.owner))
    return request.jobs.prefix(StateMachine.maxJobs).compactMap { job in
      let known = jobs.slot(named: job.name).map { jobs[job: $0].owner }
      guard let owner = known ?? (version.follows(settled: .teams) ? "" : nil),
        owner != request.owner, !synced.isDisjoint(with: [owner, request.owner])
      else { return nil }
      return CommandScope.Item(
        kind: .job, name: job.name,
        target: known == nil ? defining(job)[0].target : target(ofJob: job.name),
        isLookedUp: known != nil, role: .admin, rule: .ownerChange)
    }
  }
}

extension AccessGrant {
  /// A job in a module can read the module's secrets, so the grant has to name that module.
  fileprivate func syncs(_ target: AccessTarget) -> Bool {
    role == .syncer && covers(target)
      && (target.module.isEmpty || !modules.isEmpty || !team.isEmpty)
  }
}
