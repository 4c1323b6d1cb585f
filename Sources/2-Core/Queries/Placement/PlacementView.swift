import Definitions
import Messages
import StateMachine
import Units

extension Rendering {
  /// Explains why no worker meets the requirements of a kind of work. Returns nil if some worker
  /// does, or if there are no requirements.
  static func unmet(_ kind: ReadyIndex.KindName, in machine: StateMachine) -> String? {
    if let problem = machine.boundaryProblem(of: kind) { return problem }
    if let problem = unselected(kind, in: machine) { return problem }
    guard let requirements = kind.requirements, !requirements.isEmpty(at: machine.version) else {
      return nil
    }
    let queue = machine.queues[kind.queue].name
    var unable: (session: SessionState, gap: Requirements.Gap)?
    var hasUninterested = false
    for session in machine.workers(for: kind) {
      let gap = requirements.gap(of: session, at: machine.version)
      guard gap != .labels, session.silentSince == nil else { continue }
      if !session.runs(kind.onEveryWorker, from: queue, at: machine.version),
        !session.isStandIn || gap == nil
      {
        hasUninterested = true
      } else if let gap {
        // A worker that is meant for other jobs explains the least.
        if unable == nil || unable?.gap == .feature(.commands) { unable = (session, gap) }
      } else {
        return nil
      }
    }
    let selectors = requirements.selectors.map { "'\($0.text)'" }.joined(separator: " and ")
    let nobody = selectors.isEmpty ? "no worker" : "no worker matching \(selectors)"
    if let problem = problem(ofHostsFor: kind, in: machine) { return problem }
    if let (session, gap) = unable {
      if session.isStandIn { return "host '\(session.host)' \(words(forAddedHost: gap))" }
      return "\(nobody) can run this job: worker '\(session.name)' \(words(for: gap, of: session))"
    }
    if hasUninterested {
      let what = requirements.isCommand ? kind.module : kind.handler
      return "\(nobody) serves queue '\(queue)'" + (what.isEmpty ? "" : " and runs '\(what)'")
    }
    if let host = requirements.selectors.compactMap(\.onlyHost).last, !machine.hasTeams,
      machine.hosts[host] != nil,
      machine.hosts.added[host] == nil || machine.hasOwnWorker(host: host),
      machine.sessions(onHost: host).allSatisfy({ machine.sessions[$0].silentSince != nil })
    {
      return "host '\(host)' is away, or its worker has stopped"
    }
    return "\(nobody) is connected" + hosts(in: machine)
  }

  /// Returns the warning for a job whose executions would find no worker.
  static func placementWarning(
    ofJob job: Int32, queue: Int32? = nil, _ rule: PlacementRule? = nil, in machine: StateMachine
  ) -> String? {
    let version = machine.jobs[job: job].current
    let queue = queue ?? machine.jobs[version: version].queue
    if let cause = unselected(version: version, queue: queue, rule, in: machine) {
      return "executions will wait, because \(cause)"
    }
    guard
      rule != nil
        || machine.jobs[version: version].requirements?.isEmpty(at: machine.version) == false
    else { return nil }
    let kind = machine.jobs.kindName(version, queue, rule).onEveryWorker
    let unknown = unknownHosts(in: kind, machine).first
    // Steps that run other jobs need only a matching host, whatever its workers serve.
    if let flow = machine.flowDefinition(of: job), !flow.steps.isEmpty, !flow.hasCommands,
      machine.workers(for: kind).contains(where: { session in
        kind.requirements?.selectors.allSatisfy { $0.matches(session) } ?? true
      })
    {
      return unknown
    }
    return unmet(kind, in: machine).map { "executions will wait, because \($0)" } ?? unknown
  }

  /// Warns about unknown hosts in a list of hosts. A run would otherwise leave them out unnoticed.
  static func unknownHosts(in kind: ReadyIndex.KindName, _ machine: StateMachine) -> [String] {
    let lists = kind.requirements?.selectors.map(\.namedHosts).filter { $0.count > 1 } ?? []
    let names = lists.joined().filter { !machine.knows(host: $0) }.map { "'\($0)'" }
    guard !names.isEmpty else { return [] }
    let list = names.joined(separator: " or ")
    return ["no host is named \(list), so nothing runs there: see 'clusterctl host list'"]
  }

  static func unknownHosts(of id: RecordID, _ machine: StateMachine) -> [String] {
    machine.executions.slot(of: id).map {
      unknownNames(in: Admission.kind(of: $0, in: machine), machine)
    } ?? []
  }

  /// Warns about the hosts and groups that a selector names, but that do not exist.
  static func unknownNames(in kind: ReadyIndex.KindName, _ machine: StateMachine) -> [String] {
    unknownHosts(in: kind, machine) + machine.groupWarnings([kind]).map(\.message)
  }

  private static func words(for gap: Requirements.Gap, of session: SessionState) -> String {
    switch gap {
    case .labels: return "does not have the required labels"
    case .user(let user):
      let users = session.capabilities.userNames.prefix(5).joined(separator: ", ")
      return "is not allowed to run jobs as user '\(user)'"
        + (users.isEmpty ? "" : " (allowed users: \(users))")
    case .launcher("kubernetes"):
      return """
        does not offer the launcher 'kubernetes', which needs a worker with kubectl and the label \
        only-via=kubernetes. If a flow also has other commands, give the steps that use the launcher \
        'on: only-via=kubernetes'
        """
    case .launcher(let name):
      let program = ["http": "curl", "ssh": "ssh", "podman": "podman", "docker": "docker"][name]
      let prefix = LauncherName.featurePrefix
      let others = session.capabilities.features.filter { $0.hasPrefix(prefix) }
        .map { $0.dropFirst(prefix.count) }.joined(separator: ", ")
      return """
        does not offer the launcher '\(name)' (it offers \(others.isEmpty ? "none" : others)): check \
        that \(program ?? "its program") is installed, and the worker's --worker-launchers and \
        --worker-unconfined settings. The worker's log shows whether the launcher failed its check
        """
    case .background(let name):
      return """
        has a launcher '\(name)' that does not support keep_background or wait_for_background: \
        remove that setting, or upgrade the worker and its launcher
        """
    case .limits:
      return """
        cannot enforce the job's resource limits: only clusterd's workers can, so start one, or remove \
        the limits
        """
    case .feature(.keepBackground):
      return """
        cannot keep background processes: only clusterd's workers can, and not with \
        --worker-isolation sandbox
        """
    case .feature(.reuse): return "cannot reuse processes: only clusterd's workers can"
    case .feature(.workspace): return "has no workspaces: only clusterd's workers do"
    case .feature(.parameters):
      return "does not support parameters: only clusterd's workers do"
    case .feature(.successExitCodes):
      return "does not support success exit codes: only clusterd's workers do"
    case .feature(let feature) where session.capabilities.features.isEmpty:
      return """
        does not declare the feature '\(feature.rawValue)': it is still starting, or is not one of \
        clusterd's workers
        """
    case .feature(.commands): return "does not accept command jobs"
    case .feature(.launch): return "cannot set environment variables, a working directory or a user"
    case .feature(.secrets): return "does not support secrets"
    case .feature(.outputs): return "does not support the outputs of steps"
    case .feature(.masking): return "does not support log masking"
    case .feature(.sandbox):
      return "cannot create a sandbox on its host; see the worker's log for the reason"
    case .feature(let limit):
      return "cannot enforce the job's \(limit.rawValue) limit, and the job's limits are strict"
    }
  }

  /// Lists a few host names, which helps users to spot a typo or a missing domain.
  private static func hosts(in machine: StateMachine) -> String {
    let added = machine.hosts.added.all.lazy.filter { $0.status.awaySince == nil }
    let names = Set(
      machine.sessions.sessions.prefix(16).filter { $0.silentSince == nil }.map(\.hostLabel)
    ).union(added.prefix(6).map(\.name)).sorted()
    guard !machine.hasTeams else { return "; 'clusterctl host list' shows the hosts" }
    let join = "; to add a host, run 'clusterctl worker join-command' or 'clusterctl host add'"
    guard !names.isEmpty else { return join }
    let isCut = names.count > 5 || machine.sessions.sessions.count > 16
    return " (connected hosts: \(names.prefix(5).joined(separator: ", "))\(isCut ? " …" : ""))"
      + join
  }

  /// Explains that the only workers that could run this work take only the jobs that select them.
  static func unselected(_ kind: ReadyIndex.KindName, in machine: StateMachine) -> String? {
    guard machine.sessions.hasOnlySelected else { return nil }
    var host: String?
    for session in machine.workers(for: kind)
    where session.silentSince == nil && machine.mayRun(kind.onEveryWorker, on: session) {
      guard session.ignores(kind, at: machine.version) else { return nil }
      host = host ?? session.hostLabel
    }
    return host.map {
      """
      host '\($0)' takes only the jobs that select it, and no other connected worker can run this job: \
      give the job '--on \($0)', or join the host with 'clusterctl worker join-command \($0) --general'
      """
    }
  }

  /// Returns the same explanation for the first such part of a job, which may be one of its steps.
  static func unselected(
    version: Int32, queue: Int32, _ rule: PlacementRule?, in machine: StateMachine
  ) -> String? {
    // Each boot creates an execution that names its host.
    guard machine.sessions.hasOnlySelected, !machine.jobs[version: version].runsAtBoot
    else { return nil }
    for demand in machine.demands(of: version, in: queue, rule) {
      if let text = unselected(demand.kind, in: machine) { return text }
    }
    return nil
  }
}
