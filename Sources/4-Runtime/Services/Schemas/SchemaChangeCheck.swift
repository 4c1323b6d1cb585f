internal import JSONSchema
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Checks the schemas that a command defines: each must be enforceable, and the payloads of the
/// job's schedules must match it. A mismatch is reported now, because there is no caller to report
/// it to when the schedule fires.
struct SchemaChangeCheck {
  let context: ServiceContext
  /// The schedules, as `job/name`, whose stored payloads the caller is about to replace.
  let outdated: Set<String>
  let done: (Failure?) -> Void

  /// The maximum number of schedules that one turn of the event loop reads.
  private static let partSize = 1_024

  /// Continues with the schedules of the first change, starting at the ID `from`.
  /// - Parameter budget: the remaining budget of the whole request.
  func run(
    _ changes: ArraySlice<SchemaChange>, _ known: PayloadSchema? = nil, from: RecordID = .none,
    budget: WorkBudget = PayloadSchema.budget
  ) {
    guard let change = changes.first else { return done(nil) }
    let schema = known ?? PayloadSchema(job: change.name, source: change.schema)
    let part = change.changedJob.flatMap { job in
      context.node.readMachine {
        $0.schedulePayloads(ofJob: job, from: from, limit: SchemaChangeCheck.partSize)
      }
    }
    let kept = (part?.payloads ?? []).filter {
      !change.replacedSchedules.contains($0.name) && !outdated.contains("\(change.name)/\($0.name)")
    }
    let payloads = kept + (from == .none ? change.newPayloads : [])
    let size = payloads.reduce(change.schema.count) { $0 + $1.payload.count }
    let stored = context.schemas.schema(of: .nameOrID(change.name), at: context.node)
    // A job's unchanged schema is not checked again, so it cannot cause a rejection.
    let isNew = stored?.source != change.schema
    context.checkOffLoop(bytes: size, refused: done) { (failure: Failure?, left: WorkBudget) in
      if let failure { return done(failure) }
      if let next = part?.next {
        run(changes, schema, from: next, budget: left)
      } else {
        run(changes.dropFirst(), budget: left)
      }
    } work: {
      var left = budget
      let failure = SchemaChangeCheck.refusal(of: change, schema, payloads, isNew: isNew, &left)
      return (failure, left)
    }
  }

  private static func refusal(
    of change: SchemaChange, _ schema: PayloadSchema, _ payloads: [SchedulePayload], isNew: Bool,
    _ budget: inout WorkBudget
  ) -> Failure? {
    let isManifest = change.path.hasPrefix("manifest")
    let field = change.path + (isManifest ? "/payloadSchema" : ".payload_schema")
    if isNew, let failure = schema.definitionRefusal(at: field) { return failure }
    if change.addsSchedule,
      let failure = schema.scheduleRefusal(
        at: change.path + (isManifest ? "/" : ".") + "schedule", &budget)
    {
      return failure
    }
    for schedule in payloads {
      let payload = Payload(bytes: schedule.payload, contentType: schedule.contentType)
      guard let refusal = schema.finalRefusal(of: payload, &budget) else { continue }
      let name = "\(change.name)/\(schedule.name)"
      let message =
        change.replacedSchedules.contains(schedule.name)
        ? "schedule '\(name)' has a payload that the schema rejects: \(refusal.message)"
        : schema.conflict(withSchedule: name, refusal, isManifest: isManifest)
      var failure = Failure.field(field, .schemaMismatch, message)
      failure.metadata = [Failure.Entry("job", change.name), Failure.Entry("schedule", name)]
      return failure
    }
    return nil
  }
}

extension PayloadSchema {
  /// Explains why the stored payload of a schedule prevents this schema, and what to do.
  fileprivate func conflict(withSchedule name: String, _ refusal: Failure, isManifest: Bool)
    -> String
  {
    let together = isManifest ? "" : ", or change the job and the schedule together in a job file"
    var reason = refusal.message
    if let first = refusal.violations.first, first.field.hasPrefix("payload/") {
      let key = String(first.field.dropFirst("payload/".count))
      let isParameter = parameterSchema?.parameters.names.contains(key) == true
      if isParameter, first.description == "is required" {
        return """
          schedule '\(name)' has no value for the required parameter '\(key)': give the parameter \
          a default\(together)
          """
      }
      reason = (isParameter ? "parameter '\(key)' " : "/\(key) ") + first.description
    }
    return """
      the payload of schedule '\(name)' would become invalid (\(reason)): change or delete the \
      schedule first\(together)
      """
  }

  /// Returns the reason why the schema cannot be enforced as intended, or nil if it can.
  func definitionRefusal(at field: String) -> Failure? {
    do throws(SchemaError) {
      let schema = try schema()
      if let conflict = schema.dialectConflict { throw conflict }
      if isOfJob, let mark = schema.misplacedMark { throw mark }
      try parameterSchema?.checkDefinition()
      return nil
    } catch {
      return .field(field + error.pointer.prefix(bytes: 400), .fieldInvalid, error.message)
    }
  }

  /// Returns the reason why the job cannot use its `schedule` field, which has no payload, or nil
  /// if it can.
  func scheduleRefusal(at field: String, _ budget: inout WorkBudget) -> Failure? {
    guard let refusal = finalRefusal(of: Payload(bytes: [], contentType: ""), &budget) else {
      return nil
    }
    var failure = Failure.field(
      field, .schemaMismatch,
      """
      this schedule cannot have a payload, so create a separate schedule with one instead: \
      \(refusal.message)
      """)
    failure.metadata = [Failure.Entry("job", name), Failure.Entry("schedule", "\(name)/default")]
    return failure
  }
}

extension ServiceContext {
  /// Returns nil if the command defines no schema.
  func schemaChangeCheck(of command: Command) -> StateCheck? {
    guard let changes = node.readMachine({ $0.schemaChanges(of: command) }), !changes.isEmpty else {
      return nil
    }
    let request =
      command.header.kind == .applyJobs ? try? ApplyJobsRequest(decoding: command.body) : nil
    let outdated = Set(request?.outdatedSchedules ?? [])
    return { SchemaChangeCheck(context: self, outdated: outdated, done: $0).run(changes[...]) }
  }
}
