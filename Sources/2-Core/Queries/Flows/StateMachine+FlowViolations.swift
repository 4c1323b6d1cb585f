import Definitions
import Messages
package import StateMachine
import Units

extension StateMachine {
  /// The flow invariants that are currently violated. Tests and the simulator check this between
  /// entries.
  package var flowViolations: [String] {
    var found = flows.all.sorted { $0.key < $1.key }.flatMap { id, flow in
      violations(of: flow, id).map { "flow \(id): \($0)" }
    }
    for job in jobs.order {
      var next = executions.first(ofJob: job)
      while let slot = next {
        next = executions.next(after: slot)
        let live = executions[slot]
        if live.blocks.contains(.children), flows[live.id]?.progress.stage ?? .released == .released
        {
          found.append("\(live.id) is blocked, but has no children to wait for")
        }
        guard let options = live.options.flow, let index = options.memberIndex else { continue }
        let member = flows[options.parent]?.members[index]
        if member?.execution != live.id
          || member?.status != (live.blocks.contains(.needs) ? .held : .open)
        {
          found.append("\(live.id) is live, but its parent is not waiting for it")
        }
      }
    }
    return found
  }

  private func violations(of flow: Flow, _ id: RecordID) -> [String] {
    var found: [String] = []
    let open = flow.members.filter { $0.status == .open }
    for member in open {
      if executions.slot(of: member.execution) == nil, flows[member.execution] == nil {
        found.append("the flow is waiting for \(member.label), which has ended")
      }
      let needs = member.needs.map { flow.members[$0] }
      let ignoresFailures = flow.source.policy == .ignore || member.rule.isCleanup
      if !needs.allSatisfy({
        ignoresFailures || $0.rule.isCleanup && !$0.isFailure
          ? $0.isOver : $0.hasSucceeded || $0.isBypassed
      }) {
        found.append("\(member.label) is running before the steps that it needs")
      }
      if !hasBegunFlow(id), !member.state.isTerminal {
        found.append("\(member.label) is running before the flow has begun")
      }
    }
    if flow.source.kind == .hosts, let target = flow.source.options.target {
      let isCanary = target.canary > 0 && flow.progress.wave == 1
      let size = isCanary ? Int(target.canary) : target.waveSize(among: flow.members.count)
      if size > 0 && open.count > size || open.contains(where: { $0.wave != flow.progress.wave }) {
        found.append(
          "\(open.count) hosts are running outside the current wave or beyond its size (\(size))")
      }
    }
    let parent = executions.slot(of: id).map { executions[$0] }
    if let parent, parent.phase == .waiting, !parent.blocks.contains(.children),
      flow.source.kind != .children || !flow.members.allSatisfy(\.isOver)
    {
      found.append("the parent may run before its children have ended")
    }
    let waitsForParent =
      parent.map { $0.blocks != .children || flow.progress.stage == .queued } ?? false
    let waitsForOthers =
      flow.progress.pausedBy != .none || flow.source.isHostRun && !hasBegunFlow(id)
    if flow.progress.wake == .distantFuture, open.isEmpty, !waitsForParent, !waitsForOthers {
      found.append("nothing will wake the flow")
    }
    return found
  }

  func checkWorkspaces(_ request: CheckWorkspacesRequest, _ principal: String?) throws(Failure)
    -> QueryStep
  {
    let session = try queriedID(request.session, "session", "session")
    if let principal, standing(of: principal, in: session) == .foreign {
      return .refused(.foreignSession)
    }
    guard let host = sessions.index(of: session).map({ sessions[$0].hostLabel }) else {
      throw Failure(.notFound, .notFound, "session \(session) does not exist")
    }
    guard request.runs.count <= 1_000 else {
      return .refused(.tooMany("runs", count: request.runs.count, maximum: 1_000))
    }
    // A worker learns only about the runs of its own host.
    let runs = request.runs.compactMap { RecordID(text: $0) }
    let live = runs.filter { flows[$0]?.progress.site.host == host }.map(\.text)
    let ended = runs.filter { flows[$0] == nil }
    return .read(ended.map { StoreRead.get(Keys.key(.finished, $0)) }[...], perRound: 250) {
      found in
      let completed = zip(ended, found).filter { _, records in
        let record = records.first.flatMap { FinishedExecution($0.value) }
        return record?.state == .completed && record?.flow?.value.site.host == host
      }
      let response = CheckWorkspacesResponse(liveRuns: live, completedRuns: completed.map(\.0.text))
      return .answer(response.encoded())
    }
  }
}
