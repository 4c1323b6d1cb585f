import Definitions
import Messages
import Units

/// Places work on added hosts. A stand-in is a copy of a worker's session with the name, labels and
/// capabilities of a host that the worker serves, so every rule about workers also applies to that host.
/// Stand-ins are never stored: the lease belongs to the worker's own session.
extension StateMachine {
  /// Returns the sessions and stand-ins that meet the kind's requirements, and possibly others.
  package func workers(for kind: ReadyIndex.KindName) -> some Sequence<SessionState> {
    let own = sessions.candidates(for: kind.requirements).lazy.map { sessions[$0] }
      .filter { permits(hostOf: $0, in: kind.module) }
    return [AnySequence(own), AnySequence(standIns(for: kind))].joined()
  }

  /// Each host also has a silent stand-in, so that it counts as away if no worker can reach it.
  package func standIns(for kind: ReadyIndex.KindName) -> some Sequence<SessionState> {
    addedHosts(for: kind).lazy.flatMap { host -> [SessionState] in
      var absent = host.identity
      absent.silentSince = host.status.awaySince ?? time
      return [absent] + sessions.sessions.compactMap { standIn($0, on: host, for: kind) }
    }
  }

  /// Returns the kind of a run on many hosts. With `ssh_hosts`, it also selects the unnamed added hosts.
  package func onManyHosts(_ kind: ReadyIndex.KindName, of version: Int32) -> ReadyIndex.KindName {
    guard !hosts.added.all.isEmpty, jobs[version: version].definition.policy.reachesSSHHosts
    else { return kind }
    return kind.onEveryHost
  }

  /// Returns the added hosts that the selectors choose.
  package func addedHosts(selectedBy kind: ReadyIndex.KindName, named name: String? = nil)
    -> [AddedHost]
  {
    guard !hosts.added.all.isEmpty, kind.requirements?.selectsAddedHosts == true,
      let selectors = kind.requirements?.selectors
    else { return [] }
    let named = (name ?? selectors.compactMap(\.onlyHost).last).map {
      hosts.added[$0].map { [$0] } ?? []
    }
    func isAskedFor() -> Bool {
      selectors.contains { $0.text != ReadyIndex.KindName.anyHost && !$0.matches(SessionState()) }
    }
    return (named ?? hosts.added.all).filter { host in
      selectors.allSatisfy { $0.matches(host.identity) }
        && !hasLeftGroups(host, of: selectors)
        && (kind.isHostTest || !hasOwnWorker(host: host.name))
        && (!isFormerName(host) || isAskedFor())
    }
  }

  /// A `clusterd` worker replaces its host's connection, even while it is away. Otherwise a run that
  /// had started on that worker could continue through the launcher, as another user.
  package func hasOwnWorker(host name: String) -> Bool { hosts[name]?.listing != nil }

  package func connectedHost(_ name: String) -> AddedHost? {
    hasOwnWorker(host: name) ? nil : hosts.added[name]
  }

  /// Returns the selected hosts that the kind's module may use, together with their keys.
  package func addedHosts(for kind: ReadyIndex.KindName, named name: String? = nil) -> [AddedHost] {
    addedHosts(selectedBy: kind, named: name).filter {
      permits(hostOf: $0.identity, in: kind.module)
        && (kind.isHostTest || $0.connection.secret.isEmpty
          || secrets[$0.connection.secret].map { admits($0.definition, kind.module) } == true)
    }
  }

  /// Whether a worker may connect to a host. It receives the host's key, so a role that is limited to
  /// one team's work is not enough. Workers without `outputs` are too old to report launcher outcomes.
  package func serves(_ session: SessionState, _ host: AddedHost) -> Bool {
    let needed = [
      LauncherName.feature(of: host.connection.launcher), WorkerFeature.outputs.rawValue,
    ]
    return needed.allSatisfy(session.capabilities.features.hasBytes(of:))
      && host.workerSelector?.matches(session) != false
      && access.rights(of: session.principal).hasEverywhere(.worker)
  }

  func standIn(_ session: SessionState, on host: AddedHost, for kind: ReadyIndex.KindName)
    -> SessionState?
  {
    guard host.status.awaySince == nil || kind.isHostTest, serves(session, host),
      !isAboutToReboot(session), !isSpared(session, from: host, kind)
    else { return nil }
    var copy = session
    (copy.host, copy.labels, copy.isStandIn) = (host.name, host.identity.labels, true)
    copy.hostLabels = []
    copy.capabilities = host.identity.capabilities
    copy.capabilities.features.removeAll {
      let isTrait = $0 == WorkerFeature.keepBackground.rawValue
      return !session.capabilities.features.hasBytes(
        of: isTrait ? LauncherName.feature(of: host.connection.launcher, .background) : $0)
    }
    if kind.isHostTest { copy.queues = [] }
    let own = kind.isHostTest ? .open : hosts.maintenance.availability(of: host.name)
    if own.rawValue > copy.availability.rawValue { copy.availability = own }
    return copy
  }

  /// A worker on an added host, or one that takes only selected work, is there for its host's own work.
  /// It gets the keys and commands of others only if their `worker_selector` asks for that, or if no
  /// other worker can take them.
  private func isSpared(_ session: SessionState, from host: AddedHost, _ kind: ReadyIndex.KindName)
    -> Bool
  {
    (!session.hostLabels.isEmpty || session.takesOnlySelected(at: version))
      && host.workerSelector == nil
      && sessions.withoutHostLabels.contains {
        sessions[$0].requestsWork && !sessions[$0].takesOnlySelected(at: version)
          && standIn($0, running: kind, on: host) != nil
      }
  }

  /// Returns the stand-in of the session at `index`, if it can run the kind.
  package func standIn(_ index: Int, running kind: ReadyIndex.KindName, on host: AddedHost)
    -> SessionState?
  {
    guard let copy = standIn(sessions[index], on: host, for: kind), copy.isOpen(to: kind) else {
      return nil
    }
    return copy.canRun(kind, from: queues[kind.queue].name, at: version) ? copy : nil
  }

  /// Returns the added host on which a worker would run a waiting execution, or nil if it would use its
  /// own host or none. Preferred hosts come first, and the attempts are spread over equal ones.
  @inline(never)
  func addedHost(for slot: Int32, at index: Int) -> String? {
    let kind = Admission.kind(of: slot, in: self)
    var able = addedHosts(for: kind).compactMap { standIn(index, running: kind, on: $0) }
    guard !able.isEmpty else { return nil }
    if Admission.canRun(kind, at: index, in: self) { able.append(sessions[index]) }
    let preferred = able.filter { kind.requirements?.preferred?.matches($0) == true }
    let choices = preferred.isEmpty ? able : preferred
    let turn = HostTable.key(executions[slot].id.text) &+ UInt64(executions[slot].attempt)
    let chosen = choices[Int(turn % UInt64(choices.count))]
    return chosen.isStandIn ? chosen.host : nil
  }

  @inline(never)
  mutating func chooseHost(of slot: Int32, at index: Int) {
    let name = addedHost(for: slot, at: index)
    executions[slot].addedHost = name ?? ""
  }

  /// Returns the host on which an execution is running, or an empty string if it is waiting.
  package func hostLabel(of slot: Int32) -> String {
    let added = executions[slot].reboot?.host ?? executions[slot].addedHost
    return added.isEmpty ? host(ofSession: executions[slot].session) : added
  }

  /// Returns the slots of the attempts on an added host, without its tests. O(running attempts).
  package func attempts(onAddedHost name: String, remote: [Int32]? = nil) -> [Int32] {
    guard hosts.added[name] != nil else { return [] }
    return (remote ?? remoteAttempts).filter {
      executions[$0].addedHost == name && !isHostTest($0)
    }
  }

  /// Returns the added host of a running attempt, or the address of its job's own SSH host.
  package func remoteHost(of slot: Int32) -> String? {
    guard executions[slot].addedHost.isEmpty else { return executions[slot].addedHost }
    return executions[slot].launch.flatMap {
      $0.launcher == "ssh" ? $0.options.value(of: "host") : nil
    }
  }
}

extension ReadyIndex.KindName {
  fileprivate static let anyHost = "host:*"
  private static let everyHost = try? PlacementRule(Placement(required: anyHost))

  /// The same work with a further selector, which asks for every host.
  package var onEveryHost: Self {
    var kind = self
    kind.requirements = .of(requirements, Self.everyHost)
    return kind
  }
}
