internal import Definitions
internal import JSONSchema
internal import Messages
internal import Node
internal import Queries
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
  /// Whether the output of an earlier step may fill any parameter.
  var followsOutputs = false

  var isCompiled: Bool { schema.isCompiled && flows.allSatisfy { $0?.isCompiled ?? true } }

  /// What the rules need to know about a job.
  struct Definition {
    var schema: PayloadSchema?
    /// The steps that run other jobs, and so pass payloads on.
    let steps: [FlowStep]

    init(_ schema: PayloadSchema?, _ job: Job) {
      (self.schema, steps) = (schema, job.steps.filter(\.runsJob))
    }
  }

  /// Apply rejects a flow with more members than this, so the search can stop there.
  private static let maxVisits = 10_000

  /// Returns the rules for a payload that the steps of `flow` inherit, at any depth.
  /// - Parameter only: a step to follow instead of all steps.
  static func rules(through flow: Definition, only: FlowStep? = nil, find: (String) -> Definition?)
    -> [PayloadRule]
  {
    typealias Route = (steps: [FlowStep], flows: [PayloadSchema?], followsOutputs: Bool)
    var (rules, seen, open) = ([PayloadRule](), Set<[String]>(), [Route]())
    func extend(_ route: Route, by steps: [FlowStep], of flow: Definition) {
      open += steps.reversed().map {
        let follows = route.followsOutputs || $0.hasEarlierSteps
        return (route.steps + [$0], route.flows + [flow.schema], follows)
      }
    }
    extend(([], [], false), by: only.map { [$0] } ?? flow.steps, of: flow)
    while let route = open.popLast(), let step = route.steps.last, seen.count < maxVisits {
      // Only a list in the run's payload is known before the run.
      if !step.forEach.isEmpty {
        guard case .payload = step.listSource, step.payload.isEmpty else { continue }
      }
      let passed = route.steps.flatMap { [$0.forEach] + $0.inputs.flatMap { [$0.key, $0.value] } }
      let own = [
        step.jobName, String(decoding: step.payload, as: UTF8.self), "\(route.followsOutputs)",
      ]
      // A job receives the same payloads on all routes with the same lists, inputs and schemas. A request
      // may still contain a cycle at this point.
      guard step.runsJob, !route.steps.dropLast().contains(where: { $0.jobName == step.jobName }),
        seen.insert(passed.filter { !$0.isEmpty } + route.flows.compactMap { $0?.name } + own)
          .inserted,
        let found = find(step.jobName)
      else { continue }
      if let schema = found.schema {
        rules.append(
          PayloadRule(
            schema: schema, steps: route.steps, flows: route.flows,
            followsOutputs: route.followsOutputs))
      }
      if route.steps.count < StateMachine.maxFlowDepth, step.payload.isEmpty {
        extend(route, by: found.steps, of: found)
      }
    }
    return rules
  }

  /// Returns the reason why the payload is rejected, or nil if it satisfies the rule.
  func refusal(of payload: Payload, _ budget: inout WorkBudget) throws(WorkBudget.Exceeded)
    -> Failure?
  {
    guard let last = steps.last else { return try schema.refusal(of: payload, &budget) }
    let names = schema.parameterSchema?.parameters.names ?? []
    var (parts, isShared, declared) = ([payload], false, [String]())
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
      // If inputs read the item, each item gets the step's payload.
      isShared = step.readsItem
      if isShared { continue }
      try budget.spend(parts.reduce(0) { $0 + $1.bytes.count } * PayloadSchema.unitsPerByte)
      parts = parts.flatMap { whole in
        step.items(in: whole.bytes).enumerated().map { index, item in
          Payload(
            bytes: item, contentType: "", path: whole.path,
            pointer: "\(whole.pointer)\(step.forEach.dropFirst("/payload".count))/\(index)",
            isOwn: true)
        }
      }
    }
    let inputs = steps.flatMap(\.inputs).map(\.key).filter(names.contains)
    if !names.isEmpty, !last.payload.isEmpty || parts.first?.isOwn == true {
      // Any value of the run completes an item or a step's own payload.
      try budget.spend(payload.bytes.count * PayloadSchema.unitsPerByte)
      declared += JobParameters.members(of: payload.bytes)?.map(\.key).filter(names.contains) ?? []
    }
    // The payloads of the runs are unknown when a step's own payload is saved.
    let isOpen = followsOutputs || payload.isOwn
    for var part in parts {
      if !last.payload.isEmpty || !inputs.isEmpty && !part.isOwn {
        // Inputs replace the run's values, which in turn complete the step's own payload.
        try budget.spend((part.bytes.count + last.payload.count) * PayloadSchema.unitsPerByte)
        var values = JobParameters.members(of: part.bytes)?.filter { !inputs.contains($0.key) }
        if !last.payload.isEmpty {
          guard !names.isEmpty, let own = JobParameters.members(of: last.payload) else {
            return nil
          }
          values = own.addingMissing(values?.filter { names.contains($0.key) } ?? [])
          (part.contentType, part.isOwn, isShared) = ("", true, true)
        }
        if let values { part.bytes = Bytes(JSON.object(values).encoded.utf8) }
      }
      part.inherited = isOpen ? names : inputs + (part.isOwn ? declared : [])
      guard var failure = try schema.refusal(of: part, isShared: isShared, &budget) else {
        continue
      }
      let path = steps.map(\.name).joined(separator: "/").prefix(bytes: 400)
      failure.message +=
        " (step '\(path)' passes \(part.pointer.isEmpty ? "it" : "this item") to that job)"
      if !names.isEmpty, !isOpen, last.hasEarlierSteps {
        failure.message +=
          "; to take a value from an earlier step, name its output in the step's inputs"
      }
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

extension FlowStep {
  fileprivate var hasEarlierSteps: Bool { !needs.isEmpty || isCleanup }
}

extension ServiceContext {
  /// Returns the rules for the payload of a run of the job.
  func payloadRules(of job: JobReference) -> [PayloadRule] {
    guard let found = schemas.definition(of: job, at: node) else { return [] }
    let own = found.schema.map { [PayloadRule(schema: $0)] } ?? []
    guard !found.steps.isEmpty else { return own }
    return own
      + PayloadRule.rules(through: found) {
        schemas.definition(of: .nameOrID($0), at: node)
      }
  }

  /// Checks the payloads that a command gives to steps, directly or through schedules, after
  /// `first` has passed.
  func stepPayloadCheck(of command: Command, after first: StateCheck?) -> StateCheck? {
    let defined = node.readMachine { $0.definedJobs(of: command) } ?? []
    for flow in defined {
      for (index, step) in flow.job.steps.prefix(StateMachine.maxSteps).enumerated() {
        let problems = step.inputs.lazy.compactMap {
          VariableName.problem(of: $0.key, kind: "input")
        }
        guard let problem = problems.first else { continue }
        let failure = Failure.field(flow.path(ofStep: index) + "inputs", .fieldInvalid, problem)
        return { done in done(failure) }
      }
    }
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
      given[job.name] = PayloadRule.Definition(job.payloadSchema.isEmpty ? nil : schema, job)
    }
    var pairs: [(PayloadRule, Payload)] = []
    func find(_ name: String) -> PayloadRule.Definition? {
      given[name] ?? schemas.definition(of: .nameOrID(name), at: node)
    }
    for flow in defined {
      guard var definition = given[flow.job.name] else { continue }
      let inherited =
        flow.newSchedules.isEmpty ? [] : PayloadRule.rules(through: definition, find: find)
      // The flow's defaults are not added to the payloads of its steps.
      definition.schema = nil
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
        payload.isOwn = true
        if !step.runsJob, !declared.isEmpty, let own = given[flow.job.name]?.schema {
          payload.isOverride = true
          pairs.append((PayloadRule(schema: own), payload))
        }
        pairs += PayloadRule.rules(through: definition, only: inheriting, find: find).map {
          ($0, payload)
        }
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
