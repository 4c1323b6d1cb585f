import Definitions
import Messages
import Units

/// Decides which steps of a flow run.
extension StateMachine {
  // MARK: Lists

  /// Gives a planned step its items, or the reason for which it will fail when its turn comes.
  func setList(of member: inout FlowMember, at path: [Bytes], in json: Bytes) {
    let path = FanOutList.path(path, in: json, at: version)
    do {
      member.inner = try FanOutList.items(at: path, in: json, maxCount: Int(settings.flowWidth))
        .map { [job = member.job] in FlowMember(kind: .items, job: job, input: $0) }
      member.hasList = true
    } catch {
      member.reason = error.reason
    }
  }

  /// Passes the result of a step to the steps that fan out over it. If the step did not complete, only
  /// cleanup steps receive the list, so that they can remove what it has created. They collect
  /// the items of all its attempts.
  mutating func takeLists(
    from result: Bytes, ofStep name: String, _ state: ExecutionState, in id: RecordID,
    _ output: inout ApplyOutput
  ) {
    guard let source = flows[id]?.source, source.kind == .steps else { return }
    for index in memberIndexes(in: id, where: { $0.trace.mark == .followsList })
    where state == .completed {
      let step = FlowStep(forEach: flows[id]?.members[index].rule.forEach ?? "")
      if case .result(name, _) = step.listSource { renewList(of: index, in: id, result, &output) }
    }
    for index in memberIndexes(in: id, where: { $0.status == .planned && !$0.rule.forEach.isEmpty })
    {
      guard var member = flows[id]?.members[index],
        state == .completed || member.rule.isCleanup,
        case .result(name, let path) = FlowStep(forEach: member.rule.forEach).listSource
      else { continue }
      let collects = member.rule.isCleanup
      if collects ? member.reason == FlowReason.listTooLong : member.hasList { continue }
      let (earlier, hadList) = (collects ? member.inner : [], member.hasList)
      if collects { (member.inner, member.hasList, member.reason) = ([], false, "") }
      setList(of: &member, at: path, in: result)
      if member.hasList {
        let known = Set(earlier.map(\.input))
        member.inner = earlier + member.inner.filter { !known.contains($0.input) }
      } else if hadList, state != .completed, member.reason == FlowReason.notAList {
        continue
      }
      let others = (flows[source.top]?.progress.size ?? FlowSize()) - earlier.size
      let size = member.inner.size
      if (others + size).fits, flows.hasRoom(for: size - earlier.size) {
        flows.update(source.top, &output) { $0.size = others + size }
      } else {
        (member.inner, member.hasList, member.reason) = ([], false, FlowReason.listTooLong)
        if hadList { flows.update(source.top, &output) { $0.size = others } }
      }
      flows.update(member: index, of: id, &output) { $0 = member }
    }
  }

  /// Gives a step the items in an output: a JSON list, or one on each line. The list is empty if no item
  /// of the writer had a value, or if the writer has failed before a cleanup step had anything to remove.
  func setListFromOutput(of member: inout FlowMember, among members: [FlowMember]) {
    guard let (writer, name) = FlowStep(forEach: member.rule.forEach).listOutput,
      let source = members.first(where: { $0.name == writer })
    else { return }
    let isEmpty =
      source.hasList && !source.trace.unusableOutputs.contains(name)
      || member.rule.isCleanup && source.hasFailed
    guard let text = source.outputs.first(where: { $0.key == name })?.value ?? (isEmpty ? "" : nil)
    else {
      (member.reason, member.error) = (FlowReason.outputMissing, "\(name) \(writer)")
      return
    }
    let lines = text.utf8.split(separator: 0x0A).map { String(decoding: $0, as: UTF8.self) }
    // Each item of the writer may have written a list. Their number must not change the result's shape.
    let lists = lines.compactMap { line -> [JSON]? in
      switch try? JSON(parsing: line) {
      case .array(let items)? where source.hasList: items
      case .object(let members)?: [.object(members)]
      default: nil
      }
    }
    var list = JSON.array(
      lists.count == lines.count ? Array(lists.joined()) : lines.map(JSON.string)
    ).encoded
    if case .array? = try? JSON(parsing: text) { list = text }
    setList(of: &member, at: [], in: Bytes(list.utf8))
  }

  private mutating func takeOutputList(for index: Int, of id: RecordID, _ output: inout ApplyOutput)
  {
    guard var member = flows[id]?.members[index], !member.hasList, !member.rule.forEach.isEmpty,
      let top = flows[id]?.source.top
    else { return }
    setListFromOutput(of: &member, among: flows[id]?.members ?? [])
    if !grow(top, by: member.inner.size, &output) {
      (member.inner, member.hasList, member.reason) = ([], false, FlowReason.listTooLong)
    }
    flows.update(member: index, of: id, &output) { $0 = member }
  }

  /// Adds to the size of a run, or returns false if that would exceed a limit.
  mutating func grow(_ top: RecordID, by size: FlowSize, _ output: inout ApplyOutput) -> Bool {
    let total = (flows[top]?.progress.size ?? FlowSize()) + size
    guard total.fits, flows.hasRoom(for: size) else { return false }
    flows.update(top, &output) { $0.size = total }
    return true
  }

  // MARK: Running

  /// Returns the members that can start now, and marks the steps that can never start as skipped.
  /// - Parameter remaining: if the flow is ending, the kinds of step that may still run.
  mutating func readyMembers(
    of id: RecordID, remaining: [FlowStep.When]? = nil, _ output: inout ApplyOutput
  ) -> [Int] {
    guard let source = flows[id]?.source else { return [] }
    let planned = memberIndexes(in: id) { $0.status == .planned || $0.status == .held }
    guard source.kind == .steps, let definition = definition(ofFlow: id) else {
      var limit = StateMachine.flowWorkPerEntry + 1
      if let parallel = source.options.fanOut, parallel > 0 {
        limit = min(limit, parallel - (flows[id]?.members.count { $0.status == .open } ?? 0))
      }
      return Array(planned.prefix(max(0, limit)))
    }
    let isTimedOut =
      remaining != nil && flows[id].map { hasTimedOut($0, $0.progress.parentState) } == true
    let (outcome, stoppedAs) = (flows[id]?.outcome ?? .completed, flows[id]?.progress.stop?.state)
    var ready: [Int] = []
    for index in planned {
      guard let step = flows[id]?.members[index] else { continue }
      var verdict = StepRules(
        members: flows[id]?.members ?? [], definition: definition,
        ignoresFailures: source.policy == .ignore, outcome: isTimedOut ? .timeout : outcome,
        stoppedAs: stoppedAs, mutations: mutations
      ).verdict(on: index)
      if verdict != .wait, remaining?.contains(step.rule.when) == false { verdict = .skip() }
      if verdict == .run, conditionHolds(of: step, in: id) == false {
        verdict = .skip(reason: FlowReason.conditionNotMet)
      }
      switch verdict {
      case .wait: break
      case .run:
        takeOutputList(for: index, of: id, &output)
        ready.append(index)
      case .skip(let reason):
        flows.update(member: index, of: id, &output) {
          $0.status = .skipped
          if !reason.isEmpty { $0.reason = reason }
        }
        prepareSteps(of: id, &output)
        flows.wake(id, at: time, &output)
      }
    }
    return ready
  }

  /// Returns the kinds of cleanup step that still run in a flow that is ending.
  /// - Parameter state: the state of the parent, which is `blocked` while it is live.
  func remainingCleanup(of flow: Flow, after state: ExecutionState) -> [FlowStep.When] {
    guard flow.source.kind == .steps, flow.members.hasCleanup, jobs.slot(of: flow.source.job) != nil
    else { return [] }
    if state == .blocked { return [.failure, .always] }
    guard flow.members.contains(where: { $0.execution != .none && !$0.isKept }) else { return [] }
    return hasTimedOut(flow, state) ? [.failure, .always] : [.always]
  }

  /// Returns whether the flow's parent, or that of an enclosing flow, reached its total timeout.
  func hasTimedOut(_ flow: Flow, _ state: ExecutionState) -> Bool {
    state == .timeout
      || flows[flow.source.options.parent].map { hasTimedOut($0, $0.progress.parentState) } == true
  }
}

extension FanOutList.Problem {
  var reason: String { self == .notAList ? FlowReason.notAList : FlowReason.listTooLong }
}
