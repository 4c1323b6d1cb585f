import Messages
import Units

extension Rendering {
  /// Why no worker meets the requirements of a kind of work; nil if one does, or if it has none.
  static func unmet(_ kind: ReadyIndex.KindName, in machine: StateMachine) -> String? {
    guard let requirements = kind.requirements, machine.version >= .v9 else { return nil }
    let queue = machine.queues[kind.queue].name
    var unable: (place: Int, gap: Requirements.Gap)?
    var uninterested: Int?
    for index in machine.sessions.candidates(for: requirements) {
      let gap = requirements.gap(of: machine.sessions[index], at: machine.version)
      guard gap != .labels, machine.sessions[index].silentSince == nil else { continue }
      if !machine.sessions[index].runs(kind, from: queue) {
        uninterested = uninterested ?? index
      } else if let gap {
        unable = unable ?? (index, gap)
      } else {
        return nil
      }
    }
    let selectors = requirements.selectors.map { "'\($0.text)'" }.joined(separator: " and ")
    let nobody = selectors.isEmpty ? "no worker" : "no worker with \(selectors)"
    if let (index, gap) = unable {
      let session = machine.sessions[index]
      return "\(nobody) can run it: '\(session.name)' \(words(for: gap, of: session))"
    }
    if uninterested != nil {
      let what = requirements.isCommand ? kind.module : kind.handler
      return "\(nobody) serves the queue '\(queue)'" + (what.isEmpty ? "" : " and runs '\(what)'")
    }
    return "\(nobody) is connected" + hosts(in: machine)
  }

  /// The warning for a job whose executions would find no worker.
  static func placementWarning(
    ofJob job: Int32, queue: Int32? = nil, _ rule: PlacementRule? = nil, in machine: StateMachine
  ) -> String? {
    let version = machine.jobs[job: job].current
    guard rule != nil || machine.jobs[version: version].requirements != nil else { return nil }
    let kind = machine.jobs.kindName(version, queue ?? machine.jobs[version: version].queue, rule)
    return unmet(kind, in: machine).map { "it will wait, because \($0)" }
  }

  private static func words(for gap: Requirements.Gap, of session: SessionState) -> String {
    switch gap {
    case .labels: return "has other labels"
    case .user(let user):
      let users = session.capabilities.userNames.prefix(5).joined(separator: ", ")
      return "may not become the user '\(user)'" + (users.isEmpty ? "" : ", only \(users)")
    case .feature(.keepBackground):
      return "cannot keep background processes, which needs a clusterd of release 0.4.0 or later "
        + "that does not have --worker-isolation sandbox"
    case .feature(.successExitCodes):
      return "does not support success exit codes, which need a clusterd of release 0.4.0 or later"
    case .feature(let feature) where session.capabilities.features.isEmpty:
      return
        "does not declare the feature '\(feature.rawValue)', as a clusterd of release 0.3.0 does"
    case .feature(.commands): return "refuses commands"
    case .feature(.launch): return "sets no environment, directory or user"
    case .feature(.secrets): return "takes no secrets"
    case .feature(.masking): return "does not mask logs"
    case .feature(.sandbox): return "cannot make a sandbox on its host; its log says why"
    case .feature(let limit):
      return "cannot enforce the limit on \(limit.rawValue), and the job is strict"
    }
  }

  /// A few names, which show a misspelt one and whether hosts have their domains.
  private static func hosts(in machine: StateMachine) -> String {
    let names = Set(
      machine.sessions.sessions.prefix(16).filter { $0.silentSince == nil }.map(\.hostLabel)
    ).sorted()
    let join = "; 'clusterctl worker join-command' adds a host"
    guard !names.isEmpty else { return join }
    let isCut = names.count > 5 || machine.sessions.sessions.count > 16
    return " (hosts: \(names.prefix(5).joined(separator: ", "))\(isCut ? " …" : ""))" + join
  }
}
