internal import Control
internal import Definitions
internal import Messages
internal import Queries
internal import StateMachine
internal import Units

/// Builds the lease that a cluster would grant for a job in a manifest, for `module run`.
struct LocalLease {
  private var definition: JobDefinition
  private let definitions: [JobDefinition]
  /// The job that the user named. It differs from `definition` for a step that runs another job.
  private let named: JobDefinition
  /// The step to run, and the item that it runs for.
  private var step: FlowStep?
  private var item: Bytes = []
  /// The pattern of the events that a listener handles, or nil if the job is not a listener.
  let pattern: String?

  private static let id = RecordID(1).text

  /// - Parameter job: The job's name, or nil for the manifest's only job.
  init(job: String?, of manifest: ModuleManifest) throws(Problem) {
    let check = ManifestCheck(manifest.text)
    guard let module = check.module else {
      let places = check.refusals.map { refusal in
        let pointer = ManifestCheck.pointer(refusal)
        return
          "\(manifest.prefix(forField: "manifest" + pointer))\(pointer)  (\(refusal.reason.rawValue))"
      }
      throw Problem(
        "\(manifest.path) has errors in these fields:",
        excerpt: places + (check.isComplete ? [] : ["and possibly in others"]),
        hint: "run 'clusterctl module validate' for details", status: .data)
    }
    let names = check.definitions.map(\.name)
    let wanted = job ?? (module.handlers.count == 1 ? module.handlers[0].name : nil)
    guard let found = check.definitions.first(where: { $0.name == wanted }) else {
      throw Problem(
        job.map { "module \(module.name) has no job '\($0)'" } ?? "specify the job to run",
        hint: names.isEmpty
          ? "the manifest defines no jobs" : "available jobs: \(names.joined(separator: ", "))",
        status: job == nil ? .usage : .missing)
    }
    (definition, named, definitions) = (found, found, check.definitions)
    pattern = found.listenerPattern
  }

  /// Narrows the lease to one step of the job. A job with steps cannot run as a whole.
  mutating func select(step name: String?, item: Bytes) throws(Problem) {
    let (job, steps) = (definition.name, definition.definedSteps)
    guard name != nil || !steps.isEmpty || !item.isEmpty else { return }
    guard !steps.isEmpty else {
      throw Problem("'\(job)' has no steps, so --step and --item do not apply", status: .usage)
    }
    guard let found = steps.first(where: { $0.name == name }) else {
      throw Problem(
        name.map { "'\(job)' has no step '\($0)'" }
          ?? "'\(job)' has steps, so it can run as a whole only on a cluster",
        hint: """
          choose one step with --step (\(steps.map(\.name).joined(separator: ", "))), and use \
          --result to supply the results that it depends on
          """, status: name == nil ? .usage : .missing)
    }
    guard found.forEach.isEmpty == item.isEmpty else {
      throw Problem(
        item.isEmpty
          ? "step '\(found.name)' runs once for each item of a list: give one item with --item"
          : "--item applies only to a step with forEach", status: .usage)
    }
    (step, self.item) = (found, item)
    guard found.runsJob else { return }
    guard let other = definitions.first(where: { $0.name == found.jobName }),
      other.definedSteps.isEmpty
    else {
      throw Problem(
        "step '\(found.name)' runs job '\(found.jobName)', which is a flow or is not in this manifest",
        hint: "run that job, or one of its steps, from its own module", status: .usage)
    }
    definition = other
  }

  /// Returns the payload with the values of `KEY=VALUE` arguments, and with the defaults.
  func payload(_ base: Bytes, adding words: [String]) throws -> Bytes {
    let given = try ParameterFlags.payload(base, adding: words, job: named.name, named.parameters)
    return named.parameters?.addingDefaults(to: given) ?? given
  }

  /// - Parameter event: For a listener, the name of the event that carries `payload`.
  func lease(payload: Bytes, config: Bytes?, event: String?, due: Instant, now: Instant) -> Lease {
    var lease = leaseOfJob(payload: payload, config: config, event: event, due: due, now: now)
    guard let step else { return lease }
    if !step.runsJob { definition.describeProcess(ofStep: step.name, in: &lease) }
    (lease.step, lease.item, lease.launch) = (step.name, item, lease.launch ?? Launch())
    lease.launch?.collectOutputs = true
    let inputs = step.inputValues(payload: lease.payload, parameters: named.parameters, item: item)
    if !step.payload.isEmpty {
      let own = step.runsJob ? nil : named.parameters
      lease.payload = own?.payload(ofStep: step.payload, inRun: lease.payload) ?? step.payload
    } else if step.runsJob, item.isEmpty, let flow = named.parameters {
      lease.launch?.flowParameterSchemas = [String(decoding: flow.source, as: UTF8.self)]
    }
    let isItemPayload = step.runsJob && !item.isEmpty && !step.readsItem
    if isItemPayload { lease.payload = item }
    let own = JobParameters.members(of: isItemPayload ? item : step.payload) ?? []
    for input in inputs {
      guard let parameter = definition.parameters?.all.first(where: { $0.name == input.key }) else {
        let prefix = step.runsJob && input.key != input.key.lowercased() ? "CARILLON_INPUT_" : ""
        lease.launch?.environment.insert(Label(prefix + input.key, input.value), at: 0)
        continue
      }
      guard own.value(named: input.key) == nil, var all = JobParameters.members(of: lease.payload)
      else { continue }
      all.set(input.key, to: (try? parameter.value(of: input.value)) ?? .string(input.value))
      lease.payload = Bytes(JSON.object(all).encoded.utf8)
    }
    if let timeout = step.timeout { (lease.timeout, lease.deadlineTime) = (timeout, now + timeout) }
    if let retries = step.retries { lease.maxAttempts = retries + 1 }
    return lease
  }

  private func leaseOfJob(
    payload: Bytes, config: Bytes?, event: String?, due: Instant, now: Instant
  ) -> Lease {
    var lease = Lease(execution: LocalLease.id, token: 1, grant: 1, job: definition.name)
    (lease.module, lease.handler, lease.queue) = (
      definition.module, definition.handler, definition.queue
    )
    (lease.attempt, lease.maxAttempts) = (1, definition.attempts)
    (lease.timeout, lease.deadlineTime) = (definition.timeout, now + definition.timeout)
    lease.killGrace = MachineSettings().killGracePeriod
    definition.describeProcess(in: &lease)
    lease.config = config ?? definition.config
    lease.due = DueTime(dueTime: due)
    (lease.origin, lease.payload) = (.manual, payload)
    guard let name = event ?? pattern?.replacing(/\*+/, with: "test") else { return lease }
    let head = JSON.object([
      .init("event", .string(name)), .init("id", .string(LocalLease.id)),
      .init("offset", .number("1")),
      .init("time", .string(now.description)), .init("source", .string("clusterctl")),
    ])
    let inner = payload.isEmpty ? Bytes("null".utf8) : payload
    lease.payload = Bytes("\(head.encoded.dropLast()),\"payload\":".utf8) + inner + Bytes("}".utf8)
    (lease.origin, lease.event) = (.event, LocalLease.id)
    return lease
  }
}
