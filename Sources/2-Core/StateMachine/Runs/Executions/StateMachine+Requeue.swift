import Definitions
import Messages
package import Units

extension StateMachine {
  /// Creates new executions from ended ones, with the same payloads, a fresh retry budget and the
  /// job's newest definition, unless the command keeps theirs. Either all are created or none.
  /// - Returns: The new executions in order, or none for a dry run, and the plans of the flows by the
  ///   index of their source.
  mutating func requeue(
    _ command: RequeueCommand, principal: String, _ output: inout ApplyOutput
  ) throws(Refusal) -> (created: [RecordID], plans: [Int: RequeuePlan]) {
    let asked = command.sources.count + (command.options?.leftOut.count ?? 0)
    guard (1...RequeueCommand.maximum).contains(asked) else {
      throw .outOfRange(
        "selection", value: Int64(asked), minimum: 1, maximum: Int64(RequeueCommand.maximum))
    }
    var planned: [NewExecution] = []
    var plans: [Int: RequeuePlan] = [:]
    var kept: [KeptDefinitions.Item?] = []
    let latest = latestRequeues(command)
    try checkTimesAreFree(command.sources)
    for (index, source) in command.sources.enumerated() {
      if let slot = executions.slot(of: source.execution) {
        throw .executionLive(source.execution, state: executions[slot].state(at: time))
      }
      guard let job = jobs.slot(of: source.job) else {
        throw .jobOfExecutionDeleted(source.execution)
      }
      if jobs[job: job].deletion == .moduleDisabled {
        throw .moduleDisabled(job: jobs[job: job].name, module: moduleName(of: job))
      }
      guard !jobs[job: job].isDeleting else { throw .jobOfExecutionDeleted(source.execution) }
      try checkNotSuperseded(source)
      kept.append(try keptVersion(at: index, of: command, job: job, for: principal))
      guard (1...9).contains(source.priority) else {
        throw .outOfRange("priority", value: Int64(source.priority), minimum: 1, maximum: 9)
      }
      var new = NewExecution(job: job)
      if !source.queue.isEmpty { new.queue = queues.slot(named: source.queue) }
      if let refusal = checkCapacity(job, queue: new.queue, count: command.sources.count) {
        throw refusal
      }
      new.payload = source.payload
      new.options = source.options
      new.options.runKey = nil
      new.options.flow = try flowOptions(repeating: source)
      if version.follows(settled: .plannedRequeues) {
        plans[index] = try planRequeue(
          of: source, as: &new, kept: kept[index]?.definition, after: latest[source.execution],
          command, by: principal)
      }
      if !source.onlyHosts.isEmpty { leaveOutOtherHosts(of: source, in: &new) }
      // The hosts are those that the first run was allowed to select.
      try checkEffects(of: new, in: source.queue, by: .principal(""))
      planned.append(new)
    }
    try checkLimits(of: planned)
    try checkLimits(of: planned.flatMap { unfinishedChildren(in: $0.options.flow?.plan ?? []) })
    try executions.placements.checkRoom(for: command.sources.compactMap(\.placement))
    if command.options?.isDryRun == true { return ([], plans) }
    var created: [RecordID] = []
    for (index, source) in command.sources.enumerated() {
      var new = planned[index].repeating(source, for: principal)
      // The handler still sees the original schedule, but the execution is not one of its runs, so
      // the schedule's counts ignore it.
      new.inherited = source.cause
      new.dedupKey = dedupKey(of: new, repeating: source)
      if let version = kept[index] { fix(&new, to: version, &output) }
      created.append(createRequeued(new, &output))
      guard version.follows(settled: .plannedRequeues),
        let slot = executions.slot(of: created[index])
      else { continue }
      // Later edits must not change which parts run.
      if flows[created[index]] != nil { fixRun(slot, &output) }
      if let cause = source.cause {
        addRequeue(slot, toSchedule: cause.schedule, as: source.role, &output)
      }
      if let (position, due) = scheduledTime(of: source) {
        let duty: TimeEntry.Duty? = source.role.isBackfill ? .lasting : nil
        openTime(due, of: position, for: created[index], duty: duty, &output)
      }
    }
    return (created, plans)
  }

  /// A scheduled time has at most one live run.
  private func checkTimesAreFree(_ sources: [RequeueSource]) throws(Refusal) {
    guard version.follows(.scheduledTimes), !mutations.contains(.sharesTimes) else { return }
    var taken: [TimeTable.Claim: RecordID] = [:]
    for source in sources {
      guard let (index, due) = scheduledTime(of: source) else { continue }
      let claim = TimeTable.Claim(schedule: schedules[index].id, time: due)
      let entry = schedules.times[claim.schedule].entry(at: due)
      let other =
        taken.updateValue(source.execution, forKey: claim)
        ?? (entry?.state == .open ? entry?.run : nil)
      if let other, other != .none, other != source.execution {
        throw .timeTaken(source.execution, by: other)
      }
    }
  }

  /// Keeps the failures of the hosts that a requeue does not name, so the new run fails again for them.
  private func leaveOutOtherHosts(of source: RequeueSource, in new: inout NewExecution) {
    let earlier = archivedFlow(of: source).plan
    guard earlier.first?.kind == .hosts, new.options.flow?.plan.map(\.name) == earlier.map(\.name),
      var plan = new.options.flow?.plan
    else { return }
    for (index, var host) in earlier.enumerated()
    where host.isFailure && !source.onlyHosts.contains(host.name) {
      (host.isKept, host.wave) = (true, 0)
      plan[index] = host
    }
    new.options.flow?.plan = plan
  }

  /// Creates the execution, and links the original to it.
  mutating func createRequeued(_ new: NewExecution, _ output: inout ApplyOutput) -> RecordID {
    let id = createExecution(new, &output)
    output.put(Keys.key(.requeued, new.requeuedFrom.rawValue), RequeueLink.encode(id))
    discard(new.requeuedFrom, &output)
    return id
  }

  /// Returns the children, at any depth, that a requeued flow will create again.
  private func unfinishedChildren(in members: [FlowMember]) -> [NewExecution] {
    members.filter { !$0.isDone }.flatMap { member -> [NewExecution] in
      let child = member.kind == .children ? try? plan(child: member, "").0 : nil
      return (child.map { [$0] } ?? []) + unfinishedChildren(in: member.inner)
    }
  }

  /// Returns the key of the original execution, unless the job takes another from a changed payload.
  private func dedupKey(of new: NewExecution, repeating source: RequeueSource) -> String {
    guard let rule = requestRules(of: new.job)?.deduplication else { return source.dedupKey }
    // The shared key of an earlier machine version would not meet the keys of today's requests.
    let hasOutdatedDefault =
      version.follows(.payloadKeys)
      && (source.dedupKey == Deduplication.sharedKey
        || source.dedupKey.utf8.starts(with: Deduplication.payloadKeyPrefix.utf8)
          && (source.restartsFlow || !rule.key.isEmpty))
    guard hasOutdatedDefault || source.restartsFlow && !rule.keyPointer.isEmpty else {
      return source.dedupKey
    }
    var complete = new
    if version.follows(.payloadKeys) { addDefaults(to: &complete) }
    return complete.key(under: rule, at: version)
  }

  /// Removes an execution from the dead letters. Returns false if it was not a dead letter.
  @discardableResult
  mutating func discard(_ execution: RecordID, _ output: inout ApplyOutput) -> Bool {
    guard deadLetters.job(of: execution) != nil else { return false }
    deadLetters.remove(execution)
    output.delete(Keys.key(.deadLetter, execution))
    ledger.note(.unmeasured(execution), &output)
    return true
  }
}

extension NewExecution {
  func repeating(_ source: RequeueSource, for principal: String) -> NewExecution {
    var new = self
    new.origin = .requeue
    new.contentType = source.contentType
    new.priority = source.priority
    new.requeuedFrom = source.execution
    new.cause = source.execution
    new.root = source.root
    new.labels = source.labels
    new.placement = source.placement
    new.principal = principal
    return new
  }
}

/// The link from an execution to the execution that was created by requeuing it.
package enum RequeueLink {
  /// The record of an execution that somebody has dismissed instead. It decodes as no link.
  package static let dismissal: Bytes = [2]

  static func encode(_ id: RecordID) -> Bytes {
    var record = RecordWriter(capacity: 12)
    record.byte(1)
    record.id(id)
    return record.bytes
  }

  package static func decode(_ bytes: Bytes) -> RecordID? {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    let id = record.id()
    return record.isDamaged ? nil : id
  }
}
