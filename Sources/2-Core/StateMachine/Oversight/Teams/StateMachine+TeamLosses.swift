package import Definitions
import Messages

/// Finds what existing jobs would lose through a change to the teams, so that none stops unnoticed.
extension StateMachine {
  package typealias Loss = (job: String, effect: JobEffect)

  /// Returns what the jobs of a new team already use outside it, apart from hosts.
  func effectsToKeep(in team: Team) -> [JobEffect] {
    var after = self
    _ = after.access.teams.set(team, named: team.name)
    var seen: Set<JobEffect> = []
    return usedEffects { TeamName.owning($0) == team.name }.filter {
      $0.effect.kind != .host && !after.permits($0.effect, in: $0.module)
        && seen.insert($0.effect).inserted
    }.map(\.effect)
  }

  /// O(jobs × hosts), for the jobs that are not the cluster's own.
  package func losses(after change: AccessChange) -> [Loss] {
    var after = self
    after.access = change.table
    guard after.hasTeams else { return [] }
    var losses: [Loss] = usedEffects { !after.isClustersOwn($0) }.filter {
      permits($0.effect, in: $0.module) && !after.permits($0.effect, in: $0.module)
    }.map { ($0.job, $0.effect) }
    var counted: [HostDemand: String?] = [:]
    for job in jobs.order where !jobs[job: job].isHidden && !after.isClustersOwn(module(ofJob: job))
    {
      for demand in demands(ofJob: job) {
        if counted[demand] == nil {
          let (old, new) = (hostNames(for: demand.kind), after.hostNames(for: demand.kind))
          counted[demand] = .some(new.count < demand.hosts ? old.subtracting(new).min() : nil)
        }
        if case let host?? = counted[demand] {
          losses.append((jobs[job: job].name, JobEffect(.host, host)))
        }
      }
    }
    return losses
  }

  /// Returns the known hosts that can run a kind of work, even if they are away.
  private func hostNames(for kind: ReadyIndex.KindName) -> Set<String> {
    let all =
      sessions.sessions + flows.departed.sessionsIfFew.filter { hasOwnWorker(host: $0.hostLabel) }
    return Set(
      (all + addedHosts(for: kind).map(\.identity)).filter { mayRun(kind, on: $0) }.map(\.hostLabel)
    )
  }

  private func usedEffects(inModules isWanted: (String) -> Bool)
    -> [(job: String, module: String, effect: JobEffect)]
  {
    func open(_ names: [String]) -> [JobEffect] {
      names.filter { secrets[$0]?.definition.modules.isEmpty == true }.map {
        JobEffect(.secret, $0)
      }
    }
    var used: [(job: String, module: String, effect: JobEffect)] = []
    for slot in jobs.order where !jobs[job: slot].isHidden && isWanted(module(ofJob: slot)) {
      let job = jobs[version: jobs[job: slot].current].definition
      let all = effects(ofJob: slot) + open(job.policy.secrets.map(\.name))
      used += all.map { (job.name, job.module, $0) }
    }
    for module in modules.modules where isWanted(module.name) {
      // The jobs above show what an enabled manifest needs, with the changes that operators have made.
      let own = effects(of: module).filter {
        !module.isEnabled || $0.kind == .emitting || $0.kind == .listening
      }
      used += (own + open(module.routes.map(\.secret))).map { (module.name, module.name, $0) }
    }
    return used
  }
}
