internal import JSONSchema
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// A schema that a payload must match: that of its own job or event type, or that of a job to which
/// steps pass the payload or items of it.
struct PayloadRule: Sendable {
  let schema: PayloadSchema
  /// The steps that lead to the schema's job, outermost first.
  var steps: [FlowStep] = []
  /// For each step, the schema of the job that defines it. That job adds its defaults to the payload.
  var flows: [PayloadSchema?] = []

  var isCompiled: Bool { schema.isCompiled && flows.allSatisfy { $0?.isCompiled ?? true } }

  /// The schema of a job, and those of its steps that run other jobs.
  typealias Definition = (schema: PayloadSchema?, steps: [FlowStep])

  /// Apply rejects a flow with more members than this, so the search can stop there.
  private static let maxVisits = 10_000

  /// Returns the rules for a payload that `steps` inherit, at any depth.
  static func rules(
    through steps: [FlowStep], of flow: PayloadSchema? = nil, find: (String) -> Definition?
  ) -> [PayloadRule] {
    var (rules, seen) = ([PayloadRule](), Set<[String]>())
    var open = steps.reversed().map { ([$0], [flow]) }
    while let (route, flows) = open.popLast(), let step = route.last, seen.count < maxVisits {
      // A list in a result is not known before the run.
      if case .result = step.listSource { continue }
      let key: [String] =
        route.map(\.forEach).filter { !$0.isEmpty } + flows.compactMap { $0?.name }
      // A job receives the same payloads on all routes with the same lists and schemas. A request
      // may still contain a cycle at this point.
      guard step.runsJob, step.payload.isEmpty,
        !route.dropLast().contains(where: { $0.jobName == step.jobName }),
        seen.insert(key + [step.jobName]).inserted,
        let found = find(step.jobName)
      else { continue }
      if let schema = found.schema {
        rules.append(PayloadRule(schema: schema, steps: route, flows: flows))
      }
      if route.count < StateMachine.maxFlowDepth {
        open += found.steps.reversed().map { (route + [$0], flows + [found.schema]) }
      }
    }
    return rules
  }

  /// Returns the reason why the payload is rejected, or nil if it satisfies the rule.
  func refusal(of payload: Payload, _ budget: inout WorkBudget) throws(WorkBudget.Exceeded)
    -> Failure?
  {
    guard !steps.isEmpty else { return try schema.refusal(of: payload, &budget) }
    var (parts, isShared, declared) = ([payload], false, payload.inherited)
    for (step, flow) in zip(steps, flows) {
      if let parameters = flow?.parameterSchema?.parameters {
        isShared = true
        declared += parameters.names
        for (index, part) in parts.enumerated() {
          parts[index].bytes = parameters.addingDefaults(
            to: part.bytes, contentType: part.contentType)
          try budget.spend(parts[index].bytes.count * PayloadSchema.unitsPerByte)
        }
      }
      guard !step.forEach.isEmpty else { continue }
      isShared = false
      try budget.spend(parts.reduce(0) { $0 + $1.bytes.count } * PayloadSchema.unitsPerByte)
      parts = parts.flatMap { whole in
        step.items(in: whole.bytes).enumerated().map { index, item in
          Payload(
            bytes: item, contentType: "", path: whole.path,
            pointer: "\(whole.pointer)\(step.forEach.dropFirst("/payload".count))/\(index)",
            inherited: declared)
        }
      }
    }
    for part in parts {
      guard var failure = try schema.refusal(of: part, isShared: isShared, &budget) else {
        continue
      }
      let path = steps.map(\.name).joined(separator: "/").prefix(bytes: 400)
      failure.message +=
        " (step '\(path)' passes \(part.pointer.isEmpty ? "it" : "this item") to that job)"
      failure.metadata.append(Failure.Entry("step", path))
      return failure
    }
    return nil
  }

  /// Returns the first refusal of any payload. A payload is also rejected if the budget runs out.
  static func finalRefusal(of pairs: [(PayloadRule, Payload)]) -> Failure? {
    var budget = PayloadSchema.budget
    for (rule, payload) in pairs {
      do throws(WorkBudget.Exceeded) {
        if let refusal = try rule.refusal(of: payload, &budget) { return refusal }
      } catch {
        return rule.schema.failure(error, in: payload)
      }
    }
    return nil
  }
}

extension ServiceContext {
  /// Returns the rules for the payload of a run of the job.
  func payloadRules(of job: JobReference) -> [PayloadRule] {
    guard let found = schemas.definition(of: job, at: node) else { return [] }
    let own = found.schema.map { [PayloadRule(schema: $0)] } ?? []
    guard !found.steps.isEmpty, node.machineVersion.follows(.stepSchemas) else { return own }
    return own
      + PayloadRule.rules(through: found.steps, of: found.schema) {
        schemas.definition(of: .nameOrID($0), at: node)
      }
  }

  /// Checks the payloads that a command gives to steps, directly or through schedules, after
  /// `first` has passed.
  func stepPayloadCheck(of command: Command, after first: StateCheck?) -> StateCheck? {
    let defined = node.readMachine { $0.definedJobs(of: command) } ?? []
    guard
      defined.contains(where: {
        $0.job.steps.contains { !$0.payload.isEmpty } || !$0.newSchedules.isEmpty
      })
    else {
      return first
    }
    var given: [String: PayloadRule.Definition] = [:]
    for job in defined.map(\.job) {
      let schema = PayloadSchema(job: job.name, source: job.payloadSchema)
      given[job.name] = (job.payloadSchema.isEmpty ? nil : schema, job.steps)
    }
    var pairs: [(PayloadRule, Payload)] = []
    for flow in defined {
      let inherited = PayloadRule.rules(
        through: flow.newSchedules.isEmpty ? [] : flow.job.steps, of: given[flow.job.name]?.schema
      ) { given[$0] ?? schemas.definition(of: .nameOrID($0), at: node) }
      for (path, schedule) in flow.newSchedules {
        let payload = Payload(
          bytes: schedule.payload, contentType: schedule.contentType, path: path)
        pairs += inherited.map { ($0, payload) }
      }
      let declared = flow.job.steps.isEmpty ? [] : flow.job.parameters?.names ?? []
      for (index, step) in flow.job.steps.prefix(StateMachine.maxSteps).enumerated()
      where !step.payload.isEmpty {
        var inheriting = step
        inheriting.payload = []
        var payload = Payload(bytes: step.payload, contentType: "", path: flow.path(ofStep: index))
        payload.inherited = declared
        if !step.runsJob, !declared.isEmpty, let own = given[flow.job.name]?.schema {
          payload.isOverride = true
          pairs.append((PayloadRule(schema: own), payload))
        }
        pairs += PayloadRule.rules(through: [inheriting]) {
          given[$0] ?? schemas.definition(of: .nameOrID($0), at: node)
        }.map { ($0, payload) }
      }
    }
    guard !pairs.isEmpty else { return first }
    return { [pairs] done in
      func check(_ failure: Failure?) {
        guard failure == nil else { return done(failure) }
        checkOffLoop(bytes: command.body.count, then: done) { PayloadRule.finalRefusal(of: pairs) }
      }
      if let first { first(check) } else { check(nil) }
    }
  }
}
