public import Definitions
public import Messages
public import StateMachine
public import Units

/// A change that needs payload validation: a command gives a job a payload schema, or adds a
/// schedule to a job that has one.
public struct SchemaChange: Hashable, Sendable {
  public var name: String
  /// The path of the job in the request.
  public var path: String
  /// The job's schema after the command.
  public var schema: Bytes
  /// The job whose existing schedules must satisfy the schema, or nil if the job is new or its
  /// schema is unchanged.
  public var changedJob: RecordID?
  /// Whether the command creates the schedule named `default`, which starts without a payload.
  public var addsSchedule: Bool
  /// The schedules that the command deletes, or whose payloads it replaces.
  public var replacedSchedules: [String]
  /// The payloads that a manifest gives to schedules.
  public var newPayloads: [SchedulePayload]
}

/// The payload of a schedule.
public struct SchedulePayload: Hashable, Sendable {
  public var job: RecordID
  public var name: String
  public var payload: Bytes
  public var contentType: String
}

/// The queries that `Services` needs to validate payloads before they are logged. Apply does not
/// validate them, because a bug in the validator could then never be fixed.
extension StateMachine {
  /// Returns the job's name and payload schema, or nil if it has no schema.
  public func payloadSchema(ofJob id: RecordID) -> (job: String, schema: Bytes)? {
    guard let slot = jobs.slot(of: id) else { return nil }
    let schema = jobs[version: jobs[job: slot].current].definition.message.payloadSchema
    return schema.isEmpty ? nil : (jobs[job: slot].name, schema)
  }

  /// Returns whether a report belongs to a running attempt. Only such a report creates follow-ups.
  public func isRunning(_ report: Complete) -> Bool {
    RecordID(text: report.execution).flatMap { lease($0, RecordID(report.token), .none) } != nil
  }

  /// Returns the refusal that apply would currently give the command's principal for lack of
  /// permission. Checks that run before the log must reveal nothing else to such a principal.
  public func denial(of command: Command) -> Refusal? {
    guard access.isOn else { return nil }
    let invocation = Invocation(kind: command.header.kind, item: .init(command))
    do throws(Refusal) {
      _ = try authorize(withTeamDefaults(invocation))
      guard invocation.kind == .complete else { return nil }
      let request: CompleteExecutionRequest = try invocation.request()
      let followUps = (request.complete?.enqueues ?? []).flatMap(\.withDescendants).map {
        FollowUp(job: $0.job, payload: [], contentType: "", dedupKey: "")
      }
      let execution = RecordID(text: request.complete?.execution ?? "") ?? .none
      if let module = teamModule(ofLive: execution) {
        try check(followUps.map { JobEffect(.job, $0.job) }, in: module)
      } else {
        try checkJobs(of: followUps, invocation)
      }
      _ = try sessionID(invocation, request.session)
      return nil
    } catch {
      return error
    }
  }

  // MARK: Schedules

  /// Returns the payload that a command sets for a schedule or for a manual trigger of it, or nil
  /// if it sets none.
  public func schedulePayload(of command: Command) -> SchedulePayload? {
    var given: Schedule?
    var job: RecordID?
    switch command.header.kind {
    case .createSchedule:
      given = (try? CreateScheduleRequest(decoding: command.body))?.schedule
      job = given.flatMap { stamp(of: .nameOrID($0.job)) }?.job
    case .updateSchedule:
      guard let request = try? UpdateScheduleRequest(decoding: command.body),
        let new = request.schedule, let old = schedule(named: new.reference)
      else { return nil }
      var base = Schedule()
      (base.payload, base.contentType) = (old.payload, old.contentType)
      given = try? ScheduleValidation.merge(base, new, request.updateMask, at: version)
      if given?.payload != old.payload || given?.contentType != old.contentType { job = old.job }
    case .triggerSchedule:
      guard let request = try? TriggerScheduleRequest(decoding: command.body),
        !request.payload.isEmpty, let old = schedule(named: request.schedule)
      else { return nil }
      return SchedulePayload(
        job: old.job, name: old.name, payload: request.payload, contentType: request.contentType)
    default: break
    }
    guard let given, let job else { return nil }
    return SchedulePayload(
      job: job, name: given.name, payload: given.payload, contentType: given.contentType)
  }

  /// Returns the payloads of up to `limit` schedules of a job, starting at the id `from`, and the
  /// id of the next schedule.
  public func schedulePayloads(
    ofJob id: RecordID, from: RecordID, limit: Int
  ) -> (payloads: [SchedulePayload], next: RecordID?) {
    guard let slot = jobs.slot(of: id) else { return ([], nil) }
    let ids = jobs[job: slot].schedules
    let rest = ids[ids.lowerBound(where: { $0 < from })...]
    let payloads = rest.prefix(limit).compactMap { schedules.index(of: $0) }.map {
      SchedulePayload(
        job: id, name: schedules[$0].name, payload: schedules[$0].payload,
        contentType: schedules[$0].contentType)
    }
    return (payloads, rest.dropFirst(limit).first)
  }

  // MARK: Definitions

  /// Returns the schema changes that a command would make now. The result is also empty for a
  /// malformed command, which apply will reject.
  public func schemaChanges(of command: Command) -> [SchemaChange] {
    let sets = scheduleSet(of: Invocation(kind: command.header.kind, item: .init(command)))
      .map { Dictionary(grouping: $0, by: \.job) }
    switch command.header.kind {
    case .createJob:
      let job = (try? CreateJobRequest(decoding: command.body))?.job
      return job.flatMap { change(to: $0, "job", replacing: nil) }.map { [$0] } ?? []
    case .updateJob, .rollbackJob:
      guard let request = try? UpdateJobRequest(decoding: command.body), let new = request.job
      else { return [] }
      // The schema is checked even if the job does not exist, because an earlier command in the log
      // may create it.
      let slot = jobs.slot(nameOrID: new.name.isEmpty ? new.id : new.name)
      let before = slot.map { Rendering.jobSource(self, $0) } ?? Job()
      let merged = try? JobValidation.merge(before, new, request.updateMask)
      return merged.flatMap { change(to: $0, "job", replacing: slot, sets) }.map { [$0] } ?? []
    case .applyJobs:
      let all = (try? ApplyJobsRequest(decoding: command.body))?.jobs ?? []
      guard all.count <= StateMachine.maxJobs else { return [] }
      return all.enumerated().compactMap { index, job in
        let slot = jobs.slot(named: job.name).flatMap { jobs[job: $0].isHidden ? nil : $0 }
        return change(to: job, "jobs[\(index)]", replacing: slot, sets)
      }
    case .applyModule:
      let request = try? ApplyModuleRequest(decoding: command.body)
      return request.flatMap { try? manifest(of: $0) }.map { changes(by: $0) } ?? []
    default: return []
    }
  }

  /// - Parameter sets: the schedules of each job, if the command replaces all of them.
  private func change(
    to job: Job, _ path: String, replacing slot: Int32?, _ sets: [String: [Schedule]]? = nil
  ) -> SchemaChange? {
    guard !job.payloadSchema.isEmpty else { return nil }
    if let sets {
      let payloads = sets[job.name, default: []].map {
        SchedulePayload(job: .none, name: $0.name, payload: $0.payload, contentType: $0.contentType)
      }
      return change(
        job.name, path, job.payloadSchema, replacing: nil, setsSchedule: false,
        replaced: payloads.map(\.name), payloads: payloads)
    }
    // A job's `schedule` does not show a one-shot schedule named `default`, and so cannot clear it.
    let shown = slot.flatMap { scheduleIndex(of: $0, "default") }.map { schedules[$0].expression }
    return change(
      job.name, path, job.payloadSchema, replacing: slot, setsSchedule: !job.schedule.isEmpty,
      replaced: job.schedule.isEmpty && shown?.isEmpty == false ? ["default"] : [])
  }

  private func changes(by manifest: Manifest) -> [SchemaChange] {
    let old = modules.index(ofName: manifest.name).map { modules.modules[$0] } ?? ModuleState()
    var module = old
    module.apply(manifest, bundle: old.bundle, bytes: [])
    let items = planRegistration(of: module, since: old).items.prefix(
      manifest.handlers.count + manifest.subscriptions.count)
    return items.enumerated().compactMap { index, item in
      var (sets, replaced, payloads) = (false, [String](), [SchedulePayload]())
      for change in item.schedules {
        if case .setDefault = change { sets = true } else { replaced.append(change.name) }
        guard case .set(let new) = change else { continue }
        payloads.append(
          SchedulePayload(
            job: .none, name: new.name, payload: new.payload, contentType: new.contentType))
      }
      let listener = index - manifest.handlers.count
      let path = listener < 0 ? "jobs/handlers/\(index)" : "events/listeners/\(listener)"
      return change(
        item.definition.name, "manifest/capabilities/\(path)",
        item.definition.message.payloadSchema, replacing: item.slot, setsSchedule: sets,
        replaced: replaced, payloads: payloads)
    }
  }

  private func change(
    _ name: String, _ path: String, _ schema: Bytes, replacing slot: Int32?, setsSchedule: Bool,
    replaced: [String], payloads: [SchedulePayload] = []
  ) -> SchemaChange? {
    guard !schema.isEmpty, schema.count <= JobValidation.maxSchemaBytes else { return nil }
    let isNew = slot.flatMap { payloadSchema(ofJob: jobs[job: $0].id) }?.schema != schema
    let adds = setsSchedule && slot.flatMap { scheduleIndex(of: $0, "default") } == nil
    guard isNew || adds || !payloads.isEmpty else { return nil }
    return SchemaChange(
      name: slot.map { jobs[job: $0].name } ?? name, path: path, schema: schema,
      changedJob: isNew ? slot.map { jobs[job: $0].id } : nil, addsSchedule: adds,
      replacedSchedules: replaced, newPayloads: payloads)
  }
}
