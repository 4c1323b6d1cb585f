import Definitions
import Messages
import Units

/// Checks the request to requeue a flow, and ties the new run to the plan that the user saw.
extension StateMachine {
  /// The maximum number of parts that one response lists. Responses are stored for retried requests.
  private static let maxListedParts = 1_000

  func flowDefinition(ofPart name: String, in run: RecordID = .none) -> FlowDefinition? {
    version(ofPart: name, in: run).flatMap { jobs[version: $0].definition.policy.flow?.value }
  }

  /// Returns the latest requeue of each source that has one. The leader has read the stored links, but
  /// another requeue may have been applied since then, which a confirmed request must not overlook.
  func latestRequeues(_ command: RequeueCommand) -> [RecordID: RecordID] {
    guard let options = command.options else { return [:] }
    let stored = zip(command.sources, options.origins).map { ($0.execution, $1.before) }
    var latest = Dictionary(stored.filter { $0.1 != .none }) { max($0, $1) }
    guard !options.fingerprints.isEmpty else { return latest }
    // A dead letter has no requeue, so the usual request does not scan its job's backlog.
    let unsure = command.sources.filter { deadLetters.job(of: $0.execution) == nil }
    for job in Set(unsure.compactMap { jobs.slot(of: $0.job) }) {
      var next = executions.first(ofJob: job)
      while let slot = next {
        let (id, source) = (executions[slot].id, executions[slot].requeuedFrom)
        if source != .none { latest[source] = max(id, latest[source] ?? id) }
        next = executions.next(after: slot)
      }
    }
    return latest
  }

  /// Gives the new execution the members that it runs and keeps.
  /// - Returns: the description of those members. Without a flow, only a dry run has one.
  func planRequeue(
    of source: RequeueSource, as new: inout NewExecution, kept: JobDefinition?,
    after latest: RecordID?,
    _ command: RequeueCommand, by principal: String
  ) throws(Refusal) -> RequeuePlan? {
    var plan = try planFlow(of: source, as: &new, kept: kept, after: latest, command, by: principal)
    let hash = plan?.fingerprint ?? fingerprint(of: [], nil, source.execution, latest)
    let seen = command.options?.fingerprints ?? []
    if plan != nil || latest != nil, !seen.isEmpty, !seen.contains(hash) {
      throw .flow(FlowRefusal(.planChanged, names: [source.execution.text]))
    }
    if plan == nil, command.options?.isDryRun == true { plan = RequeuePlan(fingerprint: hash) }
    return plan
  }

  private func planFlow(
    of source: RequeueSource, as new: inout NewExecution, kept: JobDefinition?,
    after latest: RecordID?,
    _ command: RequeueCommand, by principal: String
  ) throws(Refusal) -> RequeuePlan? {
    let definition = kept.map { $0.policy.flow?.value } ?? flowDefinition(of: new.job)
    let from = try path(to: command.options?.fromStep ?? "", in: definition)
    let done = command.options?.doneSteps ?? []
    if let first = done.first, source.archive.isEmpty {
      throw .flow(FlowRefusal(.notFailed, "done_steps", names: [first.prefix(bytes: 255)]))
    }
    if source.restartsFlow, !done.isEmpty { throw .exclusive("done_steps", other: "payload") }
    guard definition != nil || !source.archive.isEmpty else { return nil }
    if source.restartsFlow, !from.isEmpty { throw .exclusive("from_step", other: "payload") }
    var options = new.options.flow ?? FlowOptions()
    let planner = RequeuePlanner(self, job: jobs[job: new.job].name, definition, options)
    guard planner.kind != .children || !source.archive.isEmpty else { return nil }
    let person = access.displayName(of: principal)
    let note = [person.isEmpty ? principal : person, command.options?.note ?? ""].filter {
      !$0.isEmpty
    }
    let earlier = try planner.treating(
      done, asDoneIn: archivedFlow(of: source).plan, note: note.joined(separator: ": "))
    let store = flows.results.store(of: source.execution)
    let hasSucceeded = store == nil && !earlier.isEmpty || FlowArchive.hasSucceeded(source.archive)
    let restarts = source.restartsFlow || hasSucceeded && from.isEmpty && done.isEmpty
    let plan =
      restarts
      ? planner.restart(earlier, because: source.restartsFlow ? .payloadChanged : .allCompleted)
      : planner.resume(earlier, from: from[...])
    if store == nil, plan.members.hasResults {
      throw .flow(FlowRefusal(.resultsGone, names: [source.execution.text]))
    }
    guard flows.hasRoom(for: plan.members.size) else {
      throw .flow(FlowRefusal(.memoryFull, limit: FlowTable.maxBytes))
    }
    (options.plan, options.store) = (plan.members, restarts ? .none : store ?? .none)
    options.gates = Set(plan.gates.map(\.job)).sorted()
    new.options.flow = options

    func rank(_ index: Int) -> (Int, Int) {
      (plan.parts[index].repeatsWork ? 0 : plan.parts[index].runs ? 1 : 2, index)
    }
    let listed = plan.parts.indices.sorted { rank($0) < rank($1) }.prefix(
      Self.maxListedParts / command.sources.count)
    return RequeuePlan(
      parts: listed.sorted().map { plan.parts[$0] },
      omittedParts: UInt32(plan.parts.count - listed.count),
      fingerprint: fingerprint(of: plan.parts, definition, source.execution, latest),
      approvals: plan.gates.prefix(100 / min(100, command.sources.count)).map(\.path))
  }

  /// Splits `OUTER/INNER` into the names of steps, and checks that these steps exist.
  private func path(to text: String, in definition: FlowDefinition?) throws(Refusal) -> [String] {
    guard !text.isEmpty else { return [] }
    try Bounds.check(text: text, "from_step", 4_096)
    var steps = definition?.steps ?? []
    let names = text.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
      .map { String(decoding: $0, as: UTF8.self) }
    for name in names {
      guard let step = steps.first(where: { $0.name == name }) else {
        throw .flow(
          FlowRefusal(
            .unknownStep, "from_step", names: [name.prefix(bytes: 255)] + steps.map(\.name)))
      }
      steps = step.runsJob ? flowDefinition(ofPart: step.jobName)?.steps ?? [] : []
    }
    return names
  }

  /// The hash omits commands and settings, because correcting them is the usual prelude to a requeue.
  private func fingerprint(
    of parts: [RequeuePlan.Part], _ definition: FlowDefinition?, _ id: RecordID, _ latest: RecordID?
  ) -> String {
    var record = RecordWriter()
    record.id(id)
    record.id(latest ?? RecordID.none)
    for part in parts where part.runs {
      record.text(part.path)
      record.flag(part.repeatsWork)
    }
    // A part that runs from its beginning stands for all its steps and hosts.
    for flow in [definition]
      + jobsOfSteps(definition?.steps ?? []).map({ flowDefinition(ofPart: $0) })
    {
      record.texts(flow?.steps.map(\.name) ?? [])
      record.target(flow?.target.map { Target(mode: $0.mode, count: $0.count) })
    }
    return ContentHash(of: record.bytes).description.prefix(bytes: 32)
  }
}

extension [FlowMember] {
  /// Whether any member, at any depth, has a record in the flow's result store.
  var hasResults: Bool { contains { $0.result != 0 || $0.inner.hasResults } }
}
