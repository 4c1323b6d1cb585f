import Definitions
import Messages
import Units

/// Records the versions of jobs. Only queries read these records.
extension StateMachine {
  func timing(ofJob slot: Int32) -> JobSnapshot.Timing? {
    scheduleIndex(of: slot, "default").map { schedules[$0].timing }
  }

  func snapshot(ofJob slot: Int32) -> JobSnapshot {
    JobSnapshot(
      definition: jobs[version: jobs[job: slot].current].definition, schedule: timing(ofJob: slot),
      owner: jobs[job: slot].owner, isDisabledByFile: jobs[job: slot].isDisabledByFile)
  }

  // MARK: New versions

  /// Notes that a job has just been given a new version. The record is written when the command ends,
  /// because the command may still change the job's schedule.
  mutating func noteRevision(
    of slot: Int32, after previous: JobSnapshot?, _ output: inout ApplyOutput
  ) {
    let (id, number) = (jobs[job: slot].id, jobs[job: slot].number)
    let next = RecordID(index: index, position: UInt16(clamping: entry.position))
    let namedAt: RecordID = jobs.directory.renamed.latest.isEmpty ? .none : next
    entry.revisions.append(
      RevisionRecord(
        job: id, number: number, time: time, namedAt: namedAt, snapshot: snapshot(ofJob: slot),
        previous: previous))
    VersionUse.start.put(firstPossibleUser(of: slot), id, number, &output)
    if number > RevisionRecord.keptCount {
      expire(number - RevisionRecord.keptCount, of: id, &output)
    }
  }

  /// Returns the lowest id of an execution that may run the job's newest version.
  private func firstPossibleUser(of slot: Int32) -> RecordID {
    var first = RecordID(index: index, position: UInt16(clamping: entry.position))
    // A batch reserves its ids before it creates its executions.
    if let batch = batches.first { first = min(first, batch.first) }
    // The waiting executions of a module's job move to its newest version.
    let followsDeploys =
      jobs[job: slot].module != .none
      || !jobs[version: jobs[job: slot].current].definition.module.isEmpty
    guard followsDeploys, let oldest = executions.first(ofJob: slot) else { return first }
    return min(first, executions[oldest].id)
  }

  /// The versions that the current command has created, with their jobs' final schedules.
  var completedRevisions: [RevisionRecord] {
    entry.revisions.map { revision in
      guard let slot = jobs.slot(of: revision.job) else { return revision }
      var completed = revision
      completed.snapshot = fullSnapshot(ofJob: slot)
      completed.snapshot.definition = revision.snapshot.definition
      completed.snapshot.owner = revision.snapshot.owner
      return completed
    }
  }

  /// Writes the versions that a command has created, with the command's principal as their author.
  mutating func writeRevisions(of command: Invocation, _ output: inout ApplyOutput) {
    let restored = command.kind == .rollbackJob ? (try? JobRollback(command))?.restored : nil
    let isApply = command.kind == .applyJobs
    let commit = isApply ? (try? ApplyJobsRequest(decoding: command.item.body))?.commit : nil
    for var revision in completedRevisions {
      revision.commit = commit ?? ""
      revision.author = command.kind == .raiseVersion ? "" : command.principal
      revision.restored = restored ?? 0
      revision.cause = revision.previous == nil ? .created : command.kind.revisionCause
      output.put(RevisionRecord.key(revision.job, revision.number), revision.encoded())
    }
    entry.revisions = []
  }

  // MARK: Versions from before machine version 10

  /// Returns a version that is in memory, with as much of its origin as the job's state shows.
  package func revision(inMemory slot: Int32) -> RevisionRecord {
    let (job, number) = (jobs[version: slot].job, jobs[version: slot].number)
    var revision = RevisionRecord(
      job: jobs[job: job].id, number: number, snapshot: snapshot(ofJob: job))
    revision.snapshot.definition = jobs[version: slot].definition
    if number == jobs[job: job].number { revision.time = jobs[job: job].updated }
    if number == 1 {
      (revision.time, revision.author) = (jobs[job: job].created, jobs[job: job].creator)
      revision.cause = .created
    }
    return revision
  }

  /// Records the versions that a job had when the machine version was raised. Call it before the job
  /// gets a new version.
  ///
  /// - Parameter current: the newest version, before the command changed any part of it.
  mutating func recordEarlierVersions(
    of slot: Int32, current: JobSnapshot, _ output: inout ApplyOutput
  ) {
    guard !jobs[job: slot].hasRevisions else { return }
    jobs[job: slot].hasRevisions = true
    for known in versionsInOrder(of: slot) {
      var revision = revision(inMemory: known)
      (revision.snapshot.schedule, revision.snapshot.owner) = (current.schedule, current.owner)
      record(earlier: revision, &output)
    }
  }

  private func record(earlier revision: RevisionRecord, _ output: inout ApplyOutput) {
    output.put(RevisionRecord.key(revision.job, revision.number), revision.encoded())
    VersionUse.start.put(.none, revision.job, revision.number, &output)
  }

  func versionsInOrder(of slot: Int32) -> [Int32] {
    jobs[job: slot].versions.sorted { jobs[version: $0].number < jobs[version: $1].number }
  }

  // MARK: The end of a version

  /// Records that a version is leaving memory, so that no later execution can use it.
  func retire(version slot: Int32, _ output: inout ApplyOutput) {
    let (job, number) = (jobs[version: slot].job, jobs[version: slot].number)
    let id = jobs[job: job].id
    if !jobs[job: job].hasRevisions { record(earlier: revision(inMemory: slot), &output) }
    VersionUse.end.put(RecordID(index: index.next(), position: 0), id, number, &output)
    if number + RevisionRecord.keptCount <= jobs[job: job].number {
      expire(number, of: id, &output)
    }
  }

  /// Hands the versions of a job that is being removed over to retention. They stay for as long as
  /// their executions do.
  mutating func retireVersions(ofRemoved slot: Int32, _ output: inout ApplyOutput) {
    let (id, newest) = (jobs[job: slot].id, jobs[job: slot].number)
    let hasRun = jobs[job: slot].counts.created > 0
    if hasRun {
      for known in versionsInOrder(of: slot) { retire(version: known, &output) }
    } else {
      entry.revisions.removeAll { $0.job == id }
    }
    for number in (newest - min(newest, RevisionRecord.keptCount) + 1)...newest {
      if hasRun {
        expire(number, of: id, &output)
      } else {
        deleteRevision(ExpiredVersion(job: id, number: number), &output)
      }
    }
  }

  private func expire(_ number: UInt64, of job: RecordID, _ output: inout ApplyOutput) {
    output.put(ExpiredVersion(job: job, number: number).key, [1])
  }

  /// Deletes the versions that a step of retention found unused, unless a requeue has since put them
  /// back in memory.
  func deleteRevisions(_ unused: [ExpiredVersion], _ output: inout ApplyOutput) {
    for item in unused
    where jobs.slot(of: item.job).flatMap({ jobs.version(item.number, of: $0) }) == nil {
      deleteRevision(item, &output)
    }
  }

  private func deleteRevision(_ item: ExpiredVersion, _ output: inout ApplyOutput) {
    output.delete(RevisionRecord.key(item.job, item.number))
    output.delete(VersionUse.start.key(item.job, item.number))
    output.delete(VersionUse.end.key(item.job, item.number))
    output.delete(item.key)
  }

  /// Returns the job's newest version if only its schedule has changed since version `number`.
  package func newestVersion(of job: Int32, ifDefinedAs number: UInt64) -> Int32? {
    let newest = jobs[job: job].number
    return (jobs[job: job].definedAt ?? newest) <= number && number <= newest
      ? jobs[job: job].current : nil
  }
}

extension ScheduleState {
  var timing: JobSnapshot.Timing { JobSnapshot.Timing(expression: expression, zone: zone) }
}

extension CommandKind {
  fileprivate var revisionCause: JobRevision.Cause {
    switch self {
    case .applyModule, .enableModule, .disableModule: .deployed
    case .enableJob: .enabled
    case .disableJob: .disabled
    case .createSchedule, .updateSchedule, .deleteSchedule: .scheduleChanged
    case .rollbackJob: .rolledBack
    case .raiseVersion: .upgraded
    default: .updated
    }
  }
}
