public import Definitions
import Messages
import StateMachine
import Units

extension JobEffect {
  /// The effect as a noun phrase, such as `queue 'reports'`.
  public var inWords: String {
    let noun =
      switch kind {
      case .host: "host"
      case .queue: "queue"
      case .pool: "pool"
      case .secret: "secret"
      case .job: "job"
      case .listening: "incoming event"
      case .emitting: "outgoing event"
      case .owner: "owner"
      case .channel: "channel"
      }
    return "\(noun) '\(name)'"
  }
}

extension Rendering {
  static func warnings(about losses: [StateMachine.Loss]) -> [String] {
    var seen: Set<String> = []
    let all = losses.filter { seen.insert($0.job).inserted }
    return all.prefix(10).map { "'\($0.job)' needs \($0.effect.inWords), and can no longer use it" }
      + (all.count > 10 ? ["\(all.count - 10) more jobs lose something that they need"] : [])
  }

  static func warnings(
    aboutCreating team: String, keeping kept: [JobEffect], in machine: StateMachine
  )
    -> [String]
  {
    var warnings: [String] = []
    if !kept.isEmpty {
      let list = kept.prefix(20).map(\.inWords).joined(separator: ", ")
      warnings.append(
        "so that its jobs keep running, the team is given \(list): "
          + "review this with 'clusterctl team get \(team)'"
      )
    }
    if machine.modules.modules.contains(where: {
      TeamName.owning($0.name) == team && $0.bundle != .zero
    }) {
      warnings.append(
        "if the team's handlers emit undeclared events or enqueue jobs outside the team, allow that with "
          + "--emit and --job")
    }
    let other = machine.jobs.order.map {
      machine.jobs[version: machine.jobs[job: $0].current].definition
    }
    .first { TeamName.owning($0.queue) == team && TeamName.owning($0.module) != team }
    if let other {
      warnings.append(
        "the team can pause queue '\(other.queue)', which job '\(other.name)' uses too")
    }
    return warnings
  }

  /// A host's owners do not change the role of its worker.
  static func warnings(
    aboutWorkersOn hosts: [String], after table: AccessTable, in machine: StateMachine
  )
    -> [String]
  {
    hosts.compactMap { host in
      let owners = table.teams.hosts[host] ?? HostOwners()
      for worker in machine.workers(onHost: host) {
        guard let teams = table.rights(of: worker.principal).onlyTeams(as: [.worker]),
          owners.shared || owners.teams != teams
        else { continue }
        let remedy =
          owners.isEmpty
          ? "still runs that team's jobs: to end that, run 'clusterctl access revoke \(worker.principal)'"
          : "runs no jobs of other teams: to change that, run "
            + "'clusterctl access grant \(worker.principal) "
            + "worker --team TEAM' for each"
        return "the worker on '\(host)' has a role for team '\(teams[0])', so it \(remedy)"
      }
      return nil
    }
  }

  static func warnings(aboutGiving host: String, to owners: HostOwners, in machine: StateMachine)
    -> [String]
  {
    let isGeneral = machine.sessions(onHost: host).contains {
      machine.access.rights(of: machine.sessions[$0].principal).hasEverywhere(.worker)
    }
    guard isGeneral, let team = owners.teams.first else { return [] }
    return [
      "the worker on '\(host)' has an unlimited role, "
        + "so it still receives the jobs, secrets and SSH keys of "
        + "the cluster's operators: to end that, join it with 'clusterctl worker join-command \(host) "
        + "--team \(team)'"
    ]
  }
}
