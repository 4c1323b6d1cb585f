internal import JSONSchema
internal import Messages

extension JobPlan.ScheduleStep {
  private static let payloadPaths: Set<String> = ["payload", "content_type"]

  /// Whether the step deletes or replaces a stored payload.
  var discardsPayload: Bool {
    change.action == .deleted
      || change.action == .updated && !Self.payloadPaths.isDisjoint(with: change.paths)
  }
}

extension JobPlan {
  private var changesSchema: Bool { change.paths.contains("payload_schema") }

  /// Validates the payloads of the file's schedules against the file's schema, which the cluster
  /// cannot do before it has that schema. The cluster reports an invalid schema itself.
  package func checkPayloads() throws(Problem) {
    guard changesSchema, let schema = try? Schema(parsing: job.payloadSchema)
    else { return }
    let parameters = job.parameters.map { ParameterSchema($0, schema) }
    do { try parameters?.checkDefinition() } catch { return }
    for step in steps where step.change.action != .deleted {
      guard let reason = Self.mismatch(of: step.schedule, schema, parameters) else { continue }
      var problem = (step.source["payload"] ?? step.source).problem(
        "schedule \(step.change.name) does not match the job's payload schema: \(reason)",
        hint: "give the schedule a matching payload in the list 'schedules'")
      problem.code = Reason.schemaMismatch.rawValue
      throw problem
    }
  }

  private static func mismatch(
    of schedule: Schedule, _ schema: Schema, _ parameters: ParameterSchema?
  ) -> String? {
    var payload = JSON.object([])
    if !schedule.payload.isEmpty {
      guard FieldValues(of: schedule).hasJSONPayload,
        let tree = try? JSON(parsing: schedule.payload)
      else { return "the payload must be JSON" }
      payload = tree
    }
    var budget = WorkBudget(units: 100_000_000)
    let found: [Mismatch]?
    if let parameters {
      guard case .object(let members) = payload else { return "the payload must be an object" }
      guard FieldValues(of: schedule).hasJSONPayload else { return "the payload must be JSON" }
      if JobParameters.isEvent(members) { return "the payload must not have the form of an event" }
      found = try? parameters.mismatches(of: members, isShared: false, budget: &budget)
    } else {
      found = try? schema.mismatches(of: payload, budget: &budget)
    }
    guard let found else { return "the payload takes too long to validate" }
    return found.first.map { "payload\($0.pointer) \($0.message)" }
  }
}
