package import Definitions
import Messages
import Units

/// A kind of work that a run of a job contains, and the number of hosts that it needs.
package struct HostDemand: Hashable {
  package var kind: ReadyIndex.KindName
  /// `Int.max` stands for all matching hosts.
  package var hosts: Int

  package var selectors: [LabelSelector] { kind.requirements?.selectors ?? [] }

  package init(kind: ReadyIndex.KindName, hosts: Int) {
    self.kind = kind
    self.hosts = hosts
  }
}

/// Determines on which hosts a job can run, including its steps at any depth.
extension StateMachine {
  private static let maxDemandJobs = 200

  package func demands(ofJob job: Int32, queue: Int32? = nil) -> [HostDemand] {
    let current = jobs[job: job].current
    return demands(of: current, in: queue ?? jobs[version: current].queue, nil)
  }

  package func demands(
    of version: Int32, in queue: Int32, _ rule: PlacementRule?, onlyStep: String? = nil
  )
    -> [HostDemand]
  {
    var (parts, found) = ([(version, queue, rule, 1)], [HostDemand]())
    for visited in 0..<StateMachine.maxDemandJobs {
      guard let (version, queue, rule, outer) = parts.popLast() else { break }
      let steps = jobs[version: version].definition.steps
      let target = jobs[version: version].definition.policy.flow?.value.target ?? Target()
      let count = target.mode == .all ? .max : target.mode == .count ? Int(target.count) : outer
      func add(_ rule: PlacementRule?, _ count: Int) {
        var kind = jobs.kindName(version, queue, rule)
        kind.selectsEveryWorker = count > 1 || target.isSpread
        found.append(
          HostDemand(kind: count > 1 ? onManyHosts(kind, of: version) : kind, hosts: count))
      }
      if steps.isEmpty { add(rule, count) }
      for step in steps where visited > 0 || onlyStep ?? step.name == step.name {
        let on = Placement(required: steps.placed(step.name).on)
        let stays = on.required.isEmpty
        if !step.runsJob {
          add(stays ? rule : PlacementRule(nil, fixedTo: on), stays ? count : 1)
        } else if let inner = newestVersion(ofPart: step.jobName) {
          let inherits = target.isSpread || !choosesWorkers(inner)
          let fleet = inherits ? try? PlacementRule(jobs[version: version].placement) : nil
          let within = stays ? rule?.requested ?? fleet : try? PlacementRule(on)
          parts.append((inner, jobs[version: inner].queue, within, stays ? count : 1))
        }
      }
    }
    return found
  }

  /// Returns the host's workers or, if it has none, its last ones, which take no work.
  public func workers(onHost name: String) -> [SessionState] {
    let present =
      sessions(onHost: name).map { sessions[$0] }
      + (connectedHost(name).map { [$0.identity] } ?? [])
    return !present.isEmpty
      ? present
      : flows.departed[name].map { last in
        var last = last
        last.availability = .closed
        return last
      }
  }

  package func isServed(_ demand: HostDemand, by workers: [SessionState]) -> Bool {
    workers.contains { mayRun(demand.kind, on: $0) }
  }

  /// Whether the work can run on an added host that no worker in service reaches, apart from `own`.
  package func isOnlyRoute(_ own: [SessionState], for demand: HostDemand) -> Bool {
    addedHosts(for: demand.kind).contains { host in
      func reaches(_ worker: SessionState) -> Bool {
        serves(worker, host)
          && worker.runs(demand.kind, from: queues[demand.kind.queue].name, at: version)
      }
      return own.contains(where: reaches) && mayRun(demand.kind, on: host.identity)
        && !sessions.sessions.contains { other in
          other.takesWork && !own.contains { $0.id == other.id } && reaches(other)
        }
    }
  }

  /// Whether the work has fewer hosts to run on without `own`, the workers of one host.
  func losesHost(_ demand: HostDemand, without own: [SessionState]) -> Bool {
    isServed(demand, by: own) || isOnlyRoute(own, for: demand)
      || connects(demand.kind, to: own.first?.hostLabel)
  }

  /// Whether too few hosts remain in service for the work without `own`.
  package func depends(_ demand: HostDemand, on own: [SessionState]) -> Bool {
    guard losesHost(demand, without: own) else { return false }
    if connects(demand.kind, to: own[0].hostLabel) { return true }
    var names: Set = [Bytes(own[0].hostLabel.utf8)]
    let ids = own.map(\.id)
    return !workers(for: demand.kind).contains {
      $0.takesWork && !ids.contains($0.id) && mayRun(demand.kind, on: $0)
        && names.insert(Bytes($0.hostLabel.utf8)).inserted && names.count > demand.hosts
    }
  }

  /// Returns the maintenance that leaves a job without a host. A fleet run goes on with other hosts.
  package func maintenance(stopping job: Int32, queue: Int32) -> HostMaintenance? {
    guard !hosts.maintenance.all.isEmpty else { return nil }
    let all = demands(ofJob: job, queue: queue)
    let stranded = all.filter { demand in
      !workers(for: demand.kind).contains {
        $0.takesWork && mayRun(demand.kind, on: $0)
      }
    }
    return hosts.maintenance.all.filter { one in
      stranded.contains { losesHost($0, without: workers(onHost: one.host)) }
        || all.contains { connects($0.kind, to: one.host) }
    }.min { $0.end < $1.end }
  }
}
