package import Definitions
package import Messages
package import Units

/// Decides what the jobs of a module may use, whoever defines or starts them (decision 0088).
///
/// A team's jobs use what the team owns or was given. The jobs of any other module with its own operators
/// use nothing that a team owns. All other jobs are the cluster's own, and may use everything.
extension StateMachine {
  @inline(__always)
  package var hasTeams: Bool { !access.teams.isEmpty }

  func permits(_ effect: JobEffect, in module: String) -> Bool {
    guard hasTeams else { return true }
    switch effect.kind {
    case .host:
      return permits(host: access.teams.hosts[effect.name], worker: nil, in: module)
        || workers(onHost: effect.name).contains { permits(hostOf: $0, in: module) }
    case .owner:
      let team = TeamName.team(ofOwner: effect.name)
      return team == nil || team == access.teams.owner(of: module)
    case .channel:
      let owners = notificationState.channel(named: effect.name).map(teams(of:)) ?? []
      return owners.isEmpty || isClustersOwn(module) || owners.contains(TeamName.owning(module))
    case .job:
      // The name of a missing job is checked again when a run needs the job.
      guard let slot = jobs.slot(nameOrID: effect.name) else { return true }
      let job = jobs.directory.target(of: jobs[job: slot].id)
      return permits(JobEffect(.job, job.name), of: access.teams.owner(of: job.module), in: module)
    // A team must not get a secret that is open to the cluster's jobs just because of its name.
    case .secret: return permits(effect, of: nil, in: module)
    case .queue, .pool, .listening, .emitting:
      return permits(effect, of: access.teams.owner(of: effect.name), in: module)
    }
  }

  package func check(_ effects: [JobEffect], in module: String) throws(Refusal) {
    guard let effect = effects.first(where: { !permits($0, in: module) }) else { return }
    let team = access.teams.owner(of: module)
    throw .team(TeamRefusal(team == nil ? .ownedByTeam : .notGiven, team ?? module, effect))
  }

  /// - Parameter owner: the team that owns the thing, or nil if it is the cluster's.
  private func permits(_ effect: JobEffect, of owner: String?, in module: String) -> Bool {
    guard let team = access.teams.owner(of: module) else {
      return owner == nil || !access.isDelegated(module)
    }
    guard owner != team else { return true }
    let given = effect.kind.grants.flatMap { access.teams.all[team]?[keyPath: $0] } ?? []
    let isEvent = effect.kind == .listening || effect.kind == .emitting
    return given.contains { isEvent ? EventPattern.matches($0, effect.name) : $0 == effect.name }
      || effect.kind == .queue && mutations.contains(.entersForeignQueues)
  }

  /// A channel belongs to teams if it is subscribed to their modules, and to nothing else.
  package func teams(of channel: NoticeChannel) -> [String] {
    let owners = channel.modules.compactMap(access.teams.owner(of:))
    return owners.count == channel.modules.count && !channel.allJobs ? owners : []
  }

  /// Whether only the cluster's operators decide what the module's jobs do.
  package func isClustersOwn(_ module: String) -> Bool {
    access.teams.owner(of: module) == nil && !access.isDelegated(module)
  }

  package func module(ofJob slot: Int32) -> String {
    jobs[version: jobs[job: slot].current].definition.module
  }

  /// Returns the module of an unfinished execution, if it belongs to a team.
  package func teamModule(ofLive id: RecordID) -> String? {
    let module = job(ofLive: id).map { jobs.directory.target(of: $0).module }
    return module.flatMap { access.teams.owner(of: $0) == nil ? nil : $0 }
  }

  // MARK: Hosts

  /// - Parameter worker: the rights of the host's worker, or nil if they are unlimited. A worker whose
  ///   role names a team serves it on any host that has not been given to others.
  package func permits(host owners: HostOwners?, worker: AccessRights?, in module: String) -> Bool {
    guard !mutations.contains(.sharesEveryHost) else { return true }
    let given = owners?.teams ?? []
    guard let team = access.teams.owner(of: module) else {
      return given.isEmpty || !access.isDelegated(module)
    }
    guard given.isEmpty else { return given.contains(team) }
    return owners?.shared == true
      || worker?.grants.contains {
        $0.role == .worker && ($0.team == team || $0.modules.contains(module))
      } == true
  }

  @inline(__always)
  package func permits(hostOf session: borrowing SessionState, in module: String) -> Bool {
    !hasTeams
      || permits(
        host: access.teams.hosts[session.hostLabel],
        worker: session.isStandIn ? nil : access.rights(of: session.principal), in: module)
        && mayHaveHandlers(session.handlers, of: module)
  }

  /// A worker that offers to run every bundle does not have the handlers of a team's own programs.
  package func mayHaveHandlers(_ handlers: [String], of module: String) -> Bool {
    access.teams.owner(of: module).map(TeamName.library) != module || !handlers.contains("*")
      || handlers.contains { $0.utf8.starts(with: "\(module)/".utf8) }
  }

  /// Rejects a team's worker that claims to be a host that others use. It would replace their SSH
  /// connection, and its boots would end their reboot steps and make their boot jobs run again.
  func checkHost(of session: SessionState) throws(Refusal) {
    guard hasTeams, let teams = access.rights(of: session.principal).onlyTeams(as: [.worker]) else {
      return
    }
    let (name, owners) = (session.hostLabel, access.teams.hosts[session.hostLabel] ?? HostOwners())
    if teams.contains(where: owners.teams.contains) { return }
    // The process of a library may run on any machine that no other team owns.
    let isMachine =
      !session.capabilities.bootId.isEmpty || session.hasNamedHost || hosts.added[name] != nil
    let isUsed =
      owners.shared
      || workers(onHost: name).contains {
        (!$0.capabilities.bootId.isEmpty || $0.hasNamedHost)
          && access.rights(of: $0.principal).onlyTeams(as: [.worker]) != teams
          && access.rights(of: $0.principal) != .nothing
      } || hosts.added[name] != nil
    guard !owners.teams.isEmpty || isMachine && isUsed else { return }
    throw .team(TeamRefusal(.foreignHost, teams[0], JobEffect(.host, session.hostLabel)))
  }

  // MARK: Events

  /// Whether a listener may receive an event. A system event belongs to the team of what it describes.
  func hears(_ listener: Listener, _ event: EventRecord) -> Bool {
    guard hasTeams, !mutations.contains(.hearsEveryEvent) else { return true }
    let subject =
      event.isSystem ? jobs.directory.subject(ofSystemEvent: event.name, event.key, event.id) : nil
    let owner =
      event.isSystem
      ? subject.map { TeamName.owning(module: $0.module, queue: $0.queue, name: $0.name) } ?? ""
      : event.name
    return permits(
      JobEffect(.listening, event.name), of: access.teams.owner(of: owner),
      in: jobs.directory.target(of: listener.job).module)
  }

  // MARK: Holds

  /// Whether a handler may stop every job that uses a queue or a pool. Being allowed to use it is not
  /// enough, because the handler's operators could not release the hold.
  func permits(holding effect: JobEffect, in module: String) -> Bool {
    guard version.follows(settled: .teams), confinesRoles, !isClustersOwn(module),
      !mutations.contains(.holdsSharedQueues)
    else { return true }
    if let team = access.teams.owner(of: module) {
      return access.teams.owner(of: effect.name) == team
    }
    return effect.kind == .queue
      && (effect.name == module
        || access.bindings.contains {
          $0.grant.role.covers(.operator) && $0.grant.modules.contains(module)
            && access.rights(of: $0.principal).has(
              .operator, over: AccessTarget(queue: effect.name))
        })
  }
}
