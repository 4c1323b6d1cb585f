package import Definitions
import Messages
package import Units

extension StateMachine {
  // MARK: Finding

  /// Returns the slot of a job that is in service, given its name or id.
  package func job(_ text: String, _ field: @autoclosure () -> String) throws(Refusal) -> Int32 {
    if text.isEmpty { throw .required(field()) }
    guard let slot = jobs.slot(nameOrID: text) else { throw .notFound(.job, name: text) }
    switch jobs[job: slot].deletion {
    case .none: return slot
    case .moduleDisabled: throw .moduleDisabled(job: text, module: moduleName(of: slot))
    case .omitted where jobs[job: slot].live == 0: throw .notFound(.job, name: text)
    case .omitted, .orphaning, .cancelling, .deletedWithModule, .cleaningUp, .cleaningUpWithModule:
      throw .jobDeleted(job: text, live: liveRuns(of: slot))
    }
  }

  /// Like `job`, but also finds a job that is attached to a disabled module.
  package func editableJob(_ text: String, _ field: String) throws(Refusal) -> Int32 {
    if let slot = jobs.slot(nameOrID: text), jobs[job: slot].isEditable { return slot }
    return try job(text, field)
  }

  /// Like `editableJob`, but also finds a job that is out of service and still has live executions,
  /// so that they can be paused or cancelled.
  func liveJob(_ text: String, _ field: String) throws(Refusal) -> Int32 {
    if let slot = jobs.slot(nameOrID: text), jobs[job: slot].live > 0 { return slot }
    return try editableJob(text, field)
  }

  /// Returns the name of the job's module, or an empty string if it has none.
  package func moduleName(of job: Int32) -> String {
    let id = jobs[job: job].module
    return modules.modules.first { id != .none && $0.id == id }?.name ?? ""
  }

  func currentMessage(of slot: Int32) -> Job {
    jobs[version: jobs[job: slot].current].definition.message
  }

  func expect(_ version: UInt64, of job: Int32) throws(Refusal) {
    let number = jobs[job: job].number
    guard version == 0 || version == number else {
      throw .versionMismatch(.job, name: jobs[job: job].name, has: number, expected: version)
    }
  }

  // MARK: Changing

  /// Returns the reason why a job cannot be created from this definition, or nil if it can.
  func refuse(new definition: JobDefinition) -> Refusal? {
    if let known = jobs.slot(named: definition.name), !jobs[job: known].isHidden {
      let job = jobs[job: known]
      return job.isEditable
        ? .exists(.job, name: job.name, id: job.id) : .keptWhileLive(job: job.name, id: job.id)
    }
    guard UInt64(jobs.count) < settings.jobs else {
      return .quota(.job, count: jobs.count)
    }
    return nil
  }

  /// Creates a job. The caller must have checked `refuse(new:)`.
  /// - Parameter oneOff: the id of a one-off command's job, which is deleted from the start.
  @discardableResult
  package mutating func create(
    _ definition: JobDefinition, module: RecordID = .none, owner: String = "",
    oneOff: RecordID? = nil,
    principal: String, _ output: inout ApplyOutput
  ) -> Int32 {
    // The name of a suspended job is free for reuse. Its module creates a new job if it needs one
    // again.
    if let suspended = jobs.slot(named: definition.name) {
      deleteSuspended(job: suspended, principal: principal, &output)
    }
    var job = JobState()
    job.id = oneOff ?? entry.nextID()
    if oneOff != nil { job.deletion = .orphaning }
    job.name = definition.name
    job.created = time
    job.updated = time
    job.creator = principal
    job.stepAuthor = stepAuthor(of: definition, replacing: nil, by: principal)
    job.valueAuthors = valueAuthors(of: definition, replacing: nil, by: principal)
    job.codeAuthor = codeAuthor(of: definition, replacing: nil, by: principal)
    job.module = module
    job.owner = owner
    job.hasRevisions = true
    let slot = jobs.insert(job)
    entry.versionedJob = job.id
    var version = JobVersion()
    version.job = slot
    version.number = 1
    version.definition = definition
    version.queue = queue(named: definition.queue, &output)
    jobs[job: slot].current = jobs.insert(version)
    updateFrozen(job: slot)
    output.insert(Keys.key(.job, job.id), job.encoded(definition))
    noteRevision(of: slot, after: nil, &output)
    watchBoots(for: slot, &output)
    noteListener(of: slot)
    updateWatch(of: slot, &output)
    if oneOff == nil { announceJob("job.created", slot, principal, &output) }
    return slot
  }

  /// Makes `definition` the job's newest version, if it differs from the current one. Live
  /// executions keep the version that they were created with, except for its placement.
  ///
  /// - Parameter event: the event to publish, or nil for none.
  @discardableResult
  mutating func update(
    _ slot: Int32, to definition: JobDefinition, owner: String? = nil, principal: String,
    event: String? = "job.updated", _ output: inout ApplyOutput
  ) -> Bool {
    let old = jobs[job: slot].current
    guard
      jobs[version: old].definition != definition
        || owner ?? jobs[job: slot].owner != jobs[job: slot].owner
    else { return false }
    let previous = fullSnapshot(ofJob: slot)
    jobs[job: slot].definedAt = nil
    if event != "job.enabled", event != "job.disabled" {
      jobs[job: slot].stepAuthor = stepAuthor(of: definition, replacing: slot, by: principal)
      jobs[job: slot].migration.subtract(.changes)
    }
    jobs[job: slot].valueAuthors = valueAuthors(of: definition, replacing: slot, by: principal)
    jobs[job: slot].codeAuthor = codeAuthor(of: definition, replacing: slot, by: principal)
    if let owner { jobs[job: slot].owner = owner }
    addVersion(slot, definition, after: previous, &output)
    if let event { announceJob(event, slot, principal, &output) }
    return true
  }

  /// Gives a job a new version when its `default` schedule changes, because the job's message
  /// includes that schedule's expression and zone. Otherwise a client could write back an outdated
  /// copy despite `expected_version`.
  mutating func defaultScheduleChanged(
    of job: RecordID, from old: ScheduleState?, _ output: inout ApplyOutput
  ) {
    guard version.follows(settled: .defaultScheduleIsVersioned), job != entry.versionedJob,
      let slot = jobs.slot(of: job)
    else {
      return
    }
    var previous = snapshot(ofJob: slot)
    previous.schedule = old?.timing
    scheduleChanged(of: job, ending: previous, &output)
  }

  /// Gives a job a new version with the same definition, unless `previous` is nil.
  mutating func scheduleChanged(
    of job: RecordID, ending previous: JobSnapshot?, _ output: inout ApplyOutput
  ) {
    guard let previous, let slot = jobs.slot(of: job) else { return }
    jobs[job: slot].definedAt = jobs[job: slot].definedAt ?? jobs[job: slot].number
    addVersion(slot, previous.definition, after: previous, &output)
  }

  mutating func addVersion(
    _ slot: Int32, _ definition: JobDefinition, after previous: JobSnapshot,
    isMigration: Bool = false,
    _ output: inout ApplyOutput
  ) {
    recordEarlierVersions(of: slot, current: previous, &output)
    let (old, wasWatched) = (jobs[job: slot].current, isWatched(job: slot))
    noteListener(of: slot)
    let moved = moveVersions(of: slot, to: definition)
    entry.versionedJob = jobs[job: slot].id
    var version = JobVersion()
    version.job = slot
    version.number = jobs[job: slot].number + 1
    version.definition = definition
    version.queue = queue(named: definition.queue, &output)
    let new = jobs.insert(version)
    jobs[job: slot].current = new
    updateFrozen(job: slot)
    jobs[job: slot].number += 1
    // The watchdog and boot jobs count from this time, so an unrelated schedule must not move it.
    let isSameJob = jobs[job: slot].definedAt != nil && previous.schedule == timing(ofJob: slot)
    if !isMigration, !isSameJob { jobs[job: slot].updated = time }
    updateWatch(of: slot, isResumed: !jobs[version: old].definition.isEnabled, &output)
    watchBoots(for: slot, &output)
    noteRevision(of: slot, after: previous, &output)
    if jobs[version: old].live == 0 {
      retire(version: old, &output)
      jobs.remove(version: old)
    } else {
      put(oldVersion: old, &output)
    }
    for version in moved where version != old { put(oldVersion: version, &output) }
    put(job: slot, &output)
    if wasWatched != isWatched(job: slot) { noteWatchChange(of: slot, &output) }
  }

  func put(oldVersion slot: Int32, _ output: inout ApplyOutput) {
    var record = RecordWriter(capacity: 256)
    record.byte(1)
    jobs[version: slot].definition.write(to: &record)
    jobs[version: slot].movedTo?.write(to: &record)
    let job = jobs[job: jobs[version: slot].job].id
    output.put(Keys.key(.jobVersion, job.rawValue, jobs[version: slot].number), record.bytes)
  }

  /// Writes a job and its newest definition.
  mutating func put(job slot: Int32, _ output: inout ApplyOutput) {
    noteListener(of: slot)
    output.put(
      Keys.key(.job, jobs[job: slot].id),
      jobs[job: slot].encoded(jobs[version: jobs[job: slot].current].definition))
  }

  /// Enables or disables a job at a user's request. The decision holds until a user changes it.
  mutating func setEnabled(
    _ slot: Int32, _ isEnabled: Bool, note: String = "", isPermanent: Bool = false,
    principal: String,
    _ output: inout ApplyOutput
  ) {
    var definition = jobs[version: jobs[job: slot].current].definition
    let isKnown = definition.isEnabled == isEnabled
    let before = jobs[job: slot].disableRecord
    guard !isKnown || version.follows(settled: .disableRecords) else { return }
    if isKnown, !jobs[job: slot].isDisabledByFile {
      if isEnabled && before == nil { return }
      if !isEnabled, let before, note.isEmpty || note == before.note,
        before.isPermanent || !isPermanent
      {
        return
      }
    }
    definition.isEnabled = isEnabled
    jobs[job: slot].isDisabledByFile = false
    jobs[job: slot].disableRecord =
      isEnabled || !version.follows(settled: .disableRecords)
      ? nil : DisableRecord(author: principal, note: note, since: time)
    if isPermanent || before?.isPermanent == true {
      jobs[job: slot].disableRecord?.isPermanent = true
      if note.isEmpty { jobs[job: slot].disableRecord?.note = before?.note ?? "" }
    }
    let event = isEnabled ? "job.enabled" : "job.disabled"
    guard !update(slot, to: definition, principal: principal, event: event, &output) else { return }
    // The definition is unchanged, but the user's decision still has to be recorded.
    put(job: slot, &output)
    announceJob(event, slot, principal, &output)
  }

  /// Records who disabled or enabled the job, if a new definition changes `enabled`.
  mutating func recordEnabledChange(
    _ slot: Int32, to definition: JobDefinition, byFile: Bool, principal: String
  ) {
    let isEnabled = jobs[version: jobs[job: slot].current].definition.isEnabled
    guard definition.isEnabled != isEnabled else { return }
    jobs[job: slot].isDisabledByFile = byFile && isEnabled
    jobs[job: slot].disableRecord =
      definition.isEnabled ? nil : DisableRecord(author: principal, since: time)
  }

  /// Deletes a job and its schedules. `deletion` determines what happens to its live executions.
  mutating func delete(
    _ slot: Int32, _ deletion: JobState.Deletion, principal: String, _ output: inout ApplyOutput
  ) {
    removeSchedules(of: slot, principal: principal, &output)
    // The event was already published if the job was deleted before.
    let isFirstDeletion =
      jobs[job: slot].deletion == .none || jobs[job: slot].deletion == .moduleDisabled
    if isFirstDeletion { announceJob("job.deleted", slot, principal, &output) }
    guard jobs[job: slot].isInUse else {
      removeJob(slot, &output)
      return
    }
    // A job that only fixed runs still need stays until they end.
    let isPinned = jobs[job: slot].live == 0 && deletion != .deletedWithModule
    let deletion = isPinned ? .orphaning : deletion
    jobs[job: slot].deletion = deletion
    put(job: slot, &output)
    removeJobCancellation(of: jobs[job: slot].id)
    if !deletion.allowsRetries { insert(sweep(of: slot)) }
    noteCleanup(ofJob: slot)
  }

  /// Deletes a job that has no live executions. Its ended executions stay until retention deletes
  /// them.
  mutating func removeJob(_ slot: Int32, _ output: inout ApplyOutput) {
    let id = jobs[job: slot].id
    noteListener(of: slot)
    output.delete(Keys.key(.job, id))
    output.delete(Keys.key(.jobCounts, id))
    jobs[job: slot].counts.statistics.history.deleteDays(of: id, &output)
    flows.leftOut.set([], of: id, &output)
    reports.update(id, &output) { $0 = ReportTable.Record() }
    settleReviews(ofRemoved: slot, &output)
    closeAlerts(ofRemoved: slot, &output)
    removeWatch(of: id, &output)
    notificationState.watchdog.set(WatchdogTable.Record(), of: id, &output)
    retireVersions(ofRemoved: slot, &output)
    notificationState.silences.remove(job: id, &output)
    if jobs[job: slot].counts.created > 0, !isOneOff(job: slot) {
      output.put(ExecutionIndex.key(removedJob: jobs[job: slot].name), [1])
      for rename in jobs[job: slot].renames where rename.id != .none {
        output.put(ExecutionIndex.key(removedJob: rename.old), [1])
      }
    }
    for version in versionsInOrder(of: slot) where version != jobs[job: slot].current {
      output.delete(Keys.key(.jobVersion, id.rawValue, jobs[version: version].number))
    }
    if jobs.directory.renamed.latest[id] != nil { keepRenames(ofRemoved: slot, &output) }
    jobs.remove(slot)
  }

  mutating func announceJob(
    _ event: String, _ slot: Int32, _ principal: String, _ output: inout ApplyOutput
  ) {
    var text = JSONText()
    text.member("job", jobs[job: slot].name)
    text.member("id", jobs[job: slot].id)
    text.member("version", jobs[job: slot].number)
    if !principal.isEmpty { text.member("principal", principal) }
    announce(event, key: jobs[job: slot].name, text, principal: principal, &output)
  }
}
