import Definitions
package import Messages
package import Units

/// The body of a rollback: an `UpdateJobRequest` whose job has the id and the number of the restored
/// version. The leader builds it from the store. Because it is an update, every check of updates
/// applies to it. The schedules follow in a field that the API does not define.
package struct JobRollback {
  let update: UpdateJobRequest
  /// The schedules to restore, or nil if only the job's `schedule` and `zone` are known.
  var schedules: [ScheduleState]? { extras.schedules }
  /// Only the schedules and the enabled state of this snapshot are valid.
  private(set) var extras = JobSnapshot(definition: JobDefinition())

  private static let extrasField = 1_000

  var restored: UInt64 { update.job?.version ?? 0 }

  /// Disabling a job is an operator's decision about the present, and the import record describes the
  /// latest import. The update changes neither. It would be rejected if it named a field of a later
  /// machine version.
  private static func mask(at version: UInt32) -> [String] {
    let removed = version.follows(.oneSetOfDefaults) ? FieldTable.removedKeys.map(\.path) : []
    let kept = ["enabled", "import_record"] + removed
    return FieldTable.job.fields.filter { $0.isTopLevel && version >= $0.since }.map(\.path)
      .filter { !kept.contains($0) }
  }

  package init(to revision: RevisionRecord, _ request: RollbackJobRequest, at version: UInt32) {
    var snapshot = revision.snapshot
    if snapshot.schedules != nil { snapshot.schedule = nil }
    extras = snapshot
    var job = snapshot.source
    (job.id, job.version) = (revision.job.text, revision.number)
    var update = UpdateJobRequest()
    (update.job, update.updateMask) = (job, JobRollback.mask(at: version))
    (update.expectedVersion, update.validateOnly) = (request.expectedVersion, request.validateOnly)
    self.update = update
  }

  init(_ command: Invocation) throws(Refusal) {
    update = try command.request()
    var record = RecordReader(Bytes(WireView(Bytes(command.item.body)).content(Self.extrasField)))
    if !record.isAtEnd { extras.readSchedules(from: &record) }
    if record.isDamaged { throw .unreadable("") }
    extras.definition.isEnabled = update.job?.enabled ?? true
  }

  package func encoded() -> Bytes {
    var (body, record) = (update.encoded(), RecordWriter())
    extras.writeSchedules(to: &record)
    if schedules != nil { body.appendField(Self.extrasField, content: record.bytes[...]) }
    return body
  }

  var scheduleMessages: [Schedule]? {
    schedules?.map { state in
      var message = Rendering.definition(of: state)
      message.job = update.job?.name ?? ""
      return message
    }
  }
}

extension RevisionRecord {
  /// Completes the version's schedules from what the `later` versions, newest first, know about them.
  package mutating func prepareSchedules(current: JobSnapshot, later: [RevisionRecord]) {
    // No rollback could bring back schedules that are not recorded, so they are left alone.
    guard let present = current.schedules else {
      snapshot.schedules = nil
      return
    }
    // The last version of an earlier release is complete in its successor's record.
    let successor = later.first { $0.number == number + 1 }
    let recorded = snapshot.schedules ?? successor?.previous?.schedules
    let deleted = later.flatMap { $0.previous?.schedules ?? [] }
    snapshot.schedules = recorded?.map { wanted in
      present.contains { $0.name == wanted.name }
        ? wanted : wanted.replacing(deleted.first { $0.name == wanted.name })
    }
  }
}

extension StateMachine {
  mutating func rollbackJob(_ command: Invocation, _ output: inout ApplyOutput) throws(Refusal)
    -> CommandOutcome
  {
    let rollback = try JobRollback(command)
    let request = converted(rollback: rollback.update)
    guard let job = request.job else { throw .required("job") }
    // The job may have been deleted and created again since the leader read its version.
    guard jobs.slot(named: job.name).map({ jobs[job: $0].id.text }) == job.id else {
      throw .notFound(.job, name: job.name)
    }
    return try updateJob(request, command, restoring: rollback.extras, &output)
  }

  /// Gives the version that a rollback restores the keys that keep its behaviour.
  func converted(rollback request: UpdateJobRequest) -> UpdateJobRequest {
    guard let old = request.job, let slot = jobs.slot(named: old.name) else { return request }
    var request = request
    request.job = conversion(ofVersionsOf: slot, running: old.steps)(old)
    return request
  }

  /// Returns nil if `old` does not include its schedules.
  func planSchedules(restoring old: JobSnapshot?, ofJob slot: Int32) throws(Refusal)
    -> ScheduleSetPlan?
  {
    guard let recorded = old?.schedules else { return nil }
    var wanted: [WantedSchedule] = []
    for state in recorded {
      let path = "schedules.\(state.name)"
      _ = try ScheduleState.definition(Rendering.definition(of: state), settings, path)
      var new = state.replacing(schedule(named: state.name, ofJob: slot))
      if new.isPaused { new.pausedSince = time }
      if new.pausedUntil != .epoch { new.pausedUntil = max(new.pausedUntil, time) }
      wanted.append((new, path))
    }
    let plan = try planSchedules(wanted, ofJob: slot)
    guard entry.room >= StateMachine.margin + plan.count * recordsPerJobChange else {
      throw .entryFull
    }
    return plan
  }
}
