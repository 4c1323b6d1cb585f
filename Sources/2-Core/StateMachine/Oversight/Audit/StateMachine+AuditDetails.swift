import Definitions
import Messages
import Units

/// The state from before a command that its audit events need.
struct AuditStart {
  fileprivate var details: AuditDetails
  /// The position of the first id that the command may assign.
  fileprivate var position: UInt32
  /// The jobs that the command may delete or suspend.
  fileprivate var removable: [RevisionRecord] = []
  /// The jobs that the command may bring back into service.
  fileprivate var suspended: [RecordID] = []
}

extension RevisionRecord {
  /// Audit events are kept for months, so they must not grow with the number of a job's schedules.
  fileprivate var withoutUnchangedSchedules: RevisionRecord {
    guard let old = previous?.schedules, let new = snapshot.schedules else { return self }
    let same = Set(old.map { $0.encoded() }).intersection(new.map { $0.encoded() })
    var result = self
    result.previous?.schedules = old.filter { !same.contains($0.encoded()) }
    result.snapshot.schedules = new.filter { !same.contains($0.encoded()) }
    return result
  }
}

extension StateMachine {
  /// Returns nil if the command's event has no details, so that equal events can be merged.
  @inline(never)
  func auditStart(of command: Invocation) -> AuditStart? {
    let values = command.item.auditValues
    guard !command.kind.has(.floods) || command.kind == .executeJob || !values.isEmpty
    else { return nil }
    var start = AuditStart(details: AuditDetails(values: values), position: entry.position)
    var slots: [Int32] = []
    if command.kind == .applyJobs {
      slots = (try? prunedJobs(command.request())) ?? []
    } else if let items = try? scope(of: command).items, let item = items.first {
      if item.kind == .execution, items.allSatisfy({ $0.name == item.name || $0.kind == .queue }) {
        start.details.job = item.target.name
        start.details.execution = RecordID(text: item.name) ?? .none
      } else if item.kind == .module, let index = modules.index(nameOrID: item.name) {
        slots = jobs.order.filter { jobs[job: $0].module == modules.modules[index].id }
      } else if item.kind == .job || item.kind == .schedule {
        start.details.job = item.target.name
        if command.kind == .deleteJob, let slot = jobs.slot(nameOrID: item.name) { slots = [slot] }
      }
    }
    start.removable = slots.filter { jobs[job: $0].deletion == .none }.map(currentRevision)
    start.suspended = slots.filter { jobs[job: $0].deletion != .none }.map { jobs[job: $0].id }
    return start
  }

  private func currentRevision(of slot: Int32) -> RevisionRecord {
    RevisionRecord(
      job: jobs[job: slot].id, number: jobs[job: slot].number, snapshot: fullSnapshot(ofJob: slot))
  }

  /// Records a command that has changed something. Each changed job gets an event of its own.
  @inline(never)
  mutating func addAudit(_ record: AuditRecord, of command: Invocation, since start: AuditStart) {
    var (record, own) = (record, start.details)
    if [.executeJob, .enqueue, .triggerSchedule, .requeue].contains(command.kind), !own.job.isEmpty
    {
      let ids = (start.position..<entry.position).map {
        RecordID(index: entry.index, position: UInt16($0))
      }
      let job = jobs.slot(named: own.job).map { jobs[job: $0].id }
      own.execution = ids.first { self.job(ofLive: $0) == job ?? RecordID.none } ?? own.execution
    }
    let removed = start.removable.filter { old in
      jobs.slot(of: old.job).map { jobs[job: $0].deletion != .none } ?? true
    }
    var changed =
      completedRevisions.map { auditDetails(of: $0, versions: [$0.number - 1, $0.number]) }
      + removed.map { auditDetails(of: $0, versions: [$0.number, 0]) }
    for id in start.suspended where !entry.revisions.contains(where: { $0.job == id }) {
      guard let slot = jobs.slot(of: id), jobs[job: slot].deletion == .none else { continue }
      changed.append(
        auditDetails(of: currentRevision(of: slot), versions: [0, jobs[job: slot].number]))
    }
    if changed.count == 1, changed[0].job == own.job { own = changed.removeLast() }
    // Each change also takes record ids, so only an extreme entry lacks the positions.
    if !changed.isEmpty, !entry.audit.hasRoom(for: changed.count) {
      (changed, own.versions) = ([], [0, 0])
    }
    if command.kind == .applyJobs {
      // The scope also names the jobs that have not changed.
      record.subject = ""
    }
    if own != AuditDetails() { record.details = Boxed(own) }
    if command.kind != .applyJobs || changed.isEmpty { entry.audit.add(record) }
    for details in changed {
      (record.subject, record.details) = (details.job, Boxed(details))
      entry.audit.add(record)
    }
  }

  private func auditDetails(of revision: RevisionRecord, versions: [UInt64]) -> AuditDetails {
    var details = AuditDetails(job: revision.snapshot.definition.name, versions: versions)
    let steps = revision.snapshot.definition.steps + (revision.previous?.definition.steps ?? [])
    let schemas = auditMasking(ofJobs: steps.filter(\.runsJob).map(\.jobName)).schemas
    let bytes = revision.withoutUnchangedSchedules.encoded()
    if schemas.reduce(bytes.count, { $0 + $1.count }) <= AuditDetails.maxRevisionBytes {
      (details.revision, details.schemas) = (bytes, schemas)
    }
    return details
  }
}
