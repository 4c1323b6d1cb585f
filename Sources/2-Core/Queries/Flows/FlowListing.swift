import Definitions
import Messages
import StateMachine
import Units

/// Builds one page of a `GetFlow` response. It walks the members depth first, and then reads the
/// records of the executions that have ended.
private struct FlowListing: Sendable {
  let page: Page
  let maxDepth: UInt32
  let visibility: Visibility
  /// A kept member has the name that its job had when this run was created.
  let run: RecordID
  var nodes: [FlowNode] = []
  /// The position of the next node. The requested execution has position 0.
  var position: UInt64 = 1
  var hasMore = false

  /// - Parameter machine: nil if the flow has closed.
  mutating func add(
    _ members: [FlowMember], of parent: RecordID, depth: UInt32, isKept: Bool,
    _ machine: StateMachine?
  ) {
    for (index, member) in members.enumerated() {
      hasMore = position >= page.after &+ UInt64(page.size)
      if hasMore { return }
      let below =
        member.execution == .none
        ? [] : machine?.shownMembers(below: member.execution) ?? member.inner
      let written = max(member.execution, parent, run)
      let isShown = visibility.shows(jobNamed: member.job, in: written)
      if position >= page.after {
        var node = FlowNode(parent: parent.text, depth: depth)
        node.moreChildren = depth == maxDepth && !below.isEmpty
        node.needs = member.needs.filter(members.indices.contains).map { members[$0].name }
        node.kept = isKept || member.isKept
        node.itemNumber = member.kind == .items ? UInt32(clamping: index + 1) : 0
        describe(member, in: &node, isShown: isShown, machine)
        if isShown, machine == nil {
          node.execution?.job = visibility.renamed.current(member.job, in: written)
        }
        nodes.append(node)
      }
      position += 1
      guard depth != maxDepth, isShown else { continue }
      add(below, of: member.execution, depth: depth + 1, isKept: isKept || member.isKept, machine)
    }
  }

  /// Fills in a node from a member. If the caller may not see the member's job, the node's
  /// execution has only its state.
  private func describe(
    _ member: FlowMember, in node: inout FlowNode, isShown: Bool, _ machine: StateMachine?
  ) {
    if member.kind == .steps { node.step = member.name } else { node.host = member.name }
    node.label = isShown || !member.name.isEmpty ? member.label : ""
    (node.runsOnFailure, node.runsAlways) = (
      member.rule.when == .failure, member.rule.when == .always
    )
    node.allowFailure = member.rule.allowsFailure
    node.treatedAsDone = member.reason == FlowReason.treatedAsDone
    if isShown {
      (node.outputs, node.doneNote) = (member.outputs, node.treatedAsDone ? member.error : "")
    }
    (node.wave, node.skipped) = (UInt32(clamping: member.wave), member.status == .skipped)
    node.away = member.awaySince != .epoch || member.reason == FlowReason.hostAway
    var execution = Execution(id: Rendering.text(member.execution), job: member.job)
    execution.state = node.skipped ? .cancelled : Rendering.state(member.state)
    (execution.endReason, execution.parent) = (member.reason, node.parent)
    (execution.step, execution.host) = (node.step, node.host)
    if member.execution == .none, member.hasFailed {
      execution.error = Rendering.explanation(
        of: FailedPart(job: member.job, endReason: member.reason, error: member.error))
    }
    if let live = machine?.liveExecution(member.execution) { execution = live }
    execution.attempts = []
    node.execution = isShown ? execution : Execution(state: execution.state)
  }

  func answer(with top: Execution) -> QueryStep {
    let ended = nodes.indices.compactMap { index -> (index: Int, id: RecordID)? in
      guard let execution = nodes[index].execution, execution.createTime == nil else { return nil }
      return RecordID(text: execution.id).map { (index, $0) }
    }
    return .read(ended.map { StoreRead.get(Keys.key(.finished, $0.id)) }[...], perRound: 250) {
      found in
      var response = GetFlowResponse(
        nodes: nodes, nextPageToken: hasMore ? page.token(position) : "")
      for (item, records) in zip(ended, found) {
        // If retention has deleted the record, the member still shows how the execution ended.
        guard let record = records.first.flatMap({ FinishedExecution($0.value) }),
          var execution = nodes[item.index].execution
        else { continue }
        Rendering.fill(&execution, record)
        (execution.result, execution.error) = ([], execution.error.prefix(bytes: 1_024))
        response.nodes[item.index].execution = visibility.view(of: execution)
      }
      let all = response.nodes.compactMap(\.execution) + [top]
      let withCanary = Set(all.filter { $0.target?.canary ?? 0 > 0 }.map(\.id))
      for (index, node) in nodes.enumerated()
      where node.wave == 1 && withCanary.contains(node.parent) {
        response.nodes[index].canary = true
      }
      if page.after == 0 {
        var node = FlowNode(
          execution: visibility.view(of: top), parent: top.parent, step: top.step, host: top.host)
        node.execution?.attempts = []
        response.nodes.insert(node, at: 0)
      }
      return .answer(response.encoded())
    }
  }
}

extension StateMachine {
  func getFlow(_ request: GetFlowRequest, _ visibility: Visibility) throws(Failure) -> QueryStep {
    let id = try queriedID(request.execution, "execution", "execution")
    let page = try Page(
      request.pageSize == 0 ? UInt32(Page.maximum) : request.pageSize, request.pageToken, "", "",
      fields: [],
      path: "flow \(id) \(request.depth)")
    var listing = FlowListing(page: page, maxDepth: request.depth, visibility: visibility, run: id)
    if let flow = flows[id] {
      listing.add(shownMembers(of: flow, id), of: id, depth: 1, isKept: false, self)
    }
    let isLive = flows[id] != nil || executions.slot(of: id) != nil
    let top = try getExecution(GetExecutionRequest(execution: request.execution, omitPayload: true))
    return top.then { [listing] end in
      guard case .answer(let bytes) = end, let top = try? Execution(decoding: bytes) else {
        return end
      }
      if isLive { return listing.answer(with: top) }
      return .read(
        [.get(Keys.key(.flowArchive, id))],
        QueryRun { found in
          var listing = listing
          let members = found.first?.first.flatMap { FlowArchive.decode($0.value) } ?? []
          listing.add(members, of: id, depth: 1, isKept: false, nil)
          return listing.answer(with: top)
        })
    }
  }

  /// Returns the members of a nested flow. Planning hosts visits all sessions, so a nested flow is
  /// planned in advance only if it awaits approval.
  fileprivate func shownMembers(below id: RecordID) -> [FlowMember]? {
    let needsApproval = executions.slot(of: id).map { executions[$0].blocks.contains(.approval) }
    return flows[id].map { needsApproval == true ? shownMembers(of: $0, id) : $0.members }
  }

  /// Returns the members of a flow. Before the flow begins, returns the members that it would have,
  /// because an approver needs to see them.
  private func shownMembers(of flow: Flow, _ id: RecordID) -> [FlowMember] {
    guard !flow.progress.hasMembers, let slot = executions.slot(of: id) else { return flow.members }
    return plannedMembersByRules(of: slot, flow.source)
  }

  func listChildResults(_ request: ListChildResultsRequest, _ principal: String?) throws(Failure)
    -> QueryStep
  {
    let id = try queriedID(request.execution, "execution", "execution")
    let session = try queriedID(request.session, "session", "session")
    if let principal, standing(of: principal, in: session) == .foreign {
      return .refused(.foreignSession)
    }
    guard let slot = lease(id, RecordID(request.token), session) else {
      throw Failure(
        .failedPrecondition, .leaseLost,
        "the session holds no lease on execution \(id) with this token")
    }
    guard let first = request.pageToken.isEmpty ? 0 : Int(request.pageToken), first >= 0 else {
      throw .field(
        "page_token", .pageTokenInvalid,
        "invalid page token: use the token from the lease or from the previous page")
    }
    guard let page = resultPageByRules(for: slot, from: first) else { return .answer([]) }
    return .read(
      page.keys.map { .get($0) },
      QueryRun { found in
        .answer(
          ListChildResultsResponse(
            children: page.results(found.map { $0.first?.value }), nextPageToken: page.nextToken
          ).encoded())
      })
  }
}
