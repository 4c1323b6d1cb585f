import Definitions
package import Units

extension StateMachine {
  /// The running executions that may be on another host than their worker. O(leases), so a list of
  /// hosts computes them once.
  package var remoteAttempts: [Int32] {
    sessions.sessions.flatMap(\.leases).compactMap(executions.slot(of:)).filter {
      remoteHost(of: $0) != nil
    }
  }

  /// Returns the running executions that would be disturbed if the host stopped.
  package func attempts(needing host: String, remote: [Int32]? = nil) -> [Int32] {
    let remote = remote ?? remoteAttempts
    let own = sessions(onHost: host).flatMap { sessions[$0].leases }.compactMap(
      executions.slot(of:))
    let connected = remote.filter { slot in
      guard let launch = executions[slot].launch, executions[slot].addedHost.isEmpty,
        let address = SSHAddress(launcher: launch.launcher, launch.options)
      else { return false }
      return leads(address, to: host) && !own.contains(slot)
    }
    return own + connected + attempts(onAddedHost: host, remote: remote)
  }

  /// Returns the runs that have begun on the host and have a step left that can run there. O(steps).
  package func unfinishedRuns(on host: String, includingHeld: Bool = false) -> [RecordID] {
    guard includingHeld || hosts.maintenance.availability(of: host) != .closed else { return [] }
    let own = workers(onHost: host)
    var begun = hosts.maintenance[host]?.runs ?? []
    begun += attempts(needing: host).map { executions[$0].id }
    for (id, flow) in flows.all where flow.source.kind == .steps && hasBegunFlow(id) {
      let policy = parentExecution(of: id).map { jobs[version: $0.version].definition.policy }
      let hasLauncher = policy?.usesLauncher == true || policy?.hasStepLaunchers == true
      let hasBegun = flow.members.contains { step in
        guard !step.isKept, step.execution != .none else { return false }
        let known = [step.ranOn, flow.source.options.targetHost]
        if known.contains(where: { $0.utf8.elementsEqual(host.utf8) }) { return true }
        if hasLauncher, step.isOver || holder(of: step.execution) != nil,
          demands(of: step, in: id).contains(where: { connects($0.kind, to: host) })
        {
          return true
        }
        // A step that runs another job does not record its host, and no step records its route.
        return step.isOver && (step.ranOn.isEmpty || hosts.added[step.ranOn] != nil)
          && demands(of: step, in: id).contains {
            step.ranOn.isEmpty ? depends($0, on: own) : isOnlyRoute(own, for: $0)
          }
      }
      if hasBegun { begun.append(id) }
    }
    return Set(begun.map(enclosingRun)).sorted().filter { id in
      guard let flow = flows[id], flow.source.options.runHasSite, flow.source.kind == .steps else {
        return false
      }
      return flow.members.contains { step in
        !step.isOver && demands(of: step, in: id).contains { losesHost($0, without: own) }
      }
    }
  }

  /// Returns the outermost flow of which an execution is a step. In a fleet run, that is the flow of
  /// one host, so a drain does not wait for the other hosts.
  package func enclosingRun(_ id: RecordID) -> RecordID {
    guard let parent = executions.slot(of: id).flatMap({ executions[$0].options.flow?.parent }),
      let kind = flows[parent]?.source.kind, kind == .steps || kind == .items
    else { return id }
    return enclosingRun(parent)
  }

  func demands(of step: FlowMember, in id: RecordID) -> [HostDemand] {
    parentExecution(of: id).map {
      demands(of: $0.version, in: $0.queue, $0.placement, onlyStep: step.name)
    } ?? []
  }
}
