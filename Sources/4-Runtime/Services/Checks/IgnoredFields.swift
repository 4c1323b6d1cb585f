internal import Definitions
internal import MessageSchema
internal import Messages
internal import Queries
internal import StateMachine
internal import Units

/// Rejects the fields of a request that would have no effect, before the request is logged.
enum IgnoredFields {
  /// A check whose result depends on the state. It runs on the event loop.
  typealias Check = @Sendable (borrowing StateMachine) -> Failure?

  /// - Parameter prefix: the path of the message that has the field, followed by a dot.
  static func failure(_ field: FieldWithoutEffect, at prefix: String = "") -> Failure {
    var failure = Failure.field(prefix + field.path, .fieldInvalid, field.problem)
    failure.message = prefix + field.message
    return failure
  }

  // MARK: Jobs

  /// Returns the check for jobs that a request defines as a whole. A field passes if the stored job
  /// already has it, so that a client can send back what it has read.
  static func check(jobs: [Job], at path: (Int) -> String) -> Check? {
    let suspects = jobs.indices.filter { !jobs[$0].fieldsWithoutEffect.isEmpty }
      .map { (job: jobs[$0], prefix: path($0) + ".") }
    guard !suspects.isEmpty else { return nil }
    return { machine in
      for (job, prefix) in suspects {
        let stored = machine.writtenJob(job.name.isEmpty ? job.id : job.name)
        if let field = added(to: job, since: stored).first { return failure(field, at: prefix) }
      }
      return nil
    }
  }

  /// With a mask, the job that results from the update is checked. A field outside the mask may lose its
  /// effect, but must not become harmful.
  /// - Parameter deniesNetwork: whether the encoded job has `resources.network` with the value false.
  static func check(_ request: UpdateJobRequest, deniesNetwork: Bool) -> Check? {
    guard let job = request.job else { return nil }
    guard !request.updateMask.isEmpty else { return check(jobs: [job]) { _ in "job" } }
    return { machine in
      guard let stored = machine.writtenJob(job.name.isEmpty ? job.id : job.name),
        let result = machine.job(stored, after: request)
      else { return nil }
      var fields = added(to: result, since: stored)
      // A mask that names the field without a value removes it, if the job has it.
      let namesNetwork = request.updateMask.contains("resources.network")
      if result.isolation != .sandbox, result.resources?.network != true,
        deniesNetwork || namesNetwork && stored.resources?.network != true
      {
        fields.append(.deniedNetwork)
      }
      let named = fields.first { field in
        field.isHarmful
          || request.updateMask.contains { path in
            zip(parts(of: path), parts(of: field.path)).allSatisfy { $0 == $1 }
          }
      }
      return named.map { failure($0, at: "job.") }
    }
  }

  /// Returns the fields without effect that `stored` lacks, or has with another value.
  private static func added(to job: Job, since stored: Job?) -> [FieldWithoutEffect] {
    let fields = job.fieldsWithoutEffect
    guard let stored, !fields.isEmpty else { return fields }
    var job = job
    // Apply rejects a job with more steps. Until then, they must not make the comparison expensive.
    job.steps = Array(job.steps.prefix(100))
    let (new, old) = (WireView(job.encoded()), WireView(stored.encoded()))
    let tolerated = Set(stored.fieldsWithoutEffect.map { Setting($0, in: old) })
    return fields.filter { !tolerated.contains(Setting($0, in: new)) }
  }

  /// Splits a path such as `steps[2].spread` into its names and indexes.
  private static func parts(of path: String) -> [String] {
    path.split(whereSeparator: ".[]".contains).map { String($0) }
  }

  /// A field without effect and its value, in a form that stays equal when a client reads a job and
  /// sends it back.
  private struct Setting: Hashable {
    /// The path omits a step's index, because steps can move. The reason has the step's name.
    private var path: [String] = []
    private let reason: String
    private var values: [Bytes] = []

    init(_ idle: FieldWithoutEffect, in job: WireView) {
      reason = idle.reason
      var (messages, type) = ([job], Schema.api[Job.typeName])
      for part in IgnoredFields.parts(of: idle.path) {
        if let index = Int(part) {
          messages = Array(messages.dropFirst(index))
          continue
        }
        guard let field = type?[part], let message = messages.first else { return }
        path.append(part)
        (messages, type) = (message.messages(field.number), Schema.api.type(of: field))
        values = Self.values(of: field, in: message)
      }
    }

    private static func values(of field: MessageSchema.Field, in message: WireView) -> [Bytes] {
      if field.kind == .json, let json = try? JSON(parsing: Bytes(message.content(field.number))) {
        return [Bytes(json.encoded.utf8)]
      }
      let all = message.filter { $0.number == field.number }.map { $0.encoded(in: message.bytes) }
      return field.kind == .map ? all.sorted { $0.lexicographicallyPrecedes($1) } : all
    }
  }

  // MARK: Manifests

  /// Returns the error for the first field without effect that a manifest adds to one of its jobs.
  /// - Parameter jobs: the manifest's jobs, followed by its listeners.
  static func failure(
    of request: ApplyModuleRequest, _ manifest: JSON, jobs: [Job],
    in machine: borrowing StateMachine
  ) -> Failure? {
    // The name of a listener can depend on the stored module.
    guard let names = machine.handlers(declaredBy: request)?.handlers.map(\.job) else { return nil }
    for (index, (job, name)) in zip(jobs, names).enumerated() {
      guard var field = added(to: job, since: machine.writtenJob(name)).first else { continue }
      field.path = "manifest" + pointer(to: field, ofJob: index, in: manifest)
      return failure(field)
    }
    return nil
  }

  /// Returns the JSON pointer to a field in a manifest.
  /// - Parameter index: the job's index among the manifest's jobs, followed by its listeners.
  static func pointer(to field: FieldWithoutEffect, ofJob index: Int, in manifest: JSON) -> String {
    let handlers = "/capabilities/jobs/handlers"
    var count = 0
    if case .array(let items)? = manifest.value(at: handlers) { count = items.count }
    let job =
      index < count ? "\(handlers)/\(index)" : "/capabilities/events/listeners/\(index - count)"
    let short = JobKeys.paths[Job.typeName]?.first { $0.value == field.path }?.key
    return "\(job)/"
      + (short ?? parts(of: field.path).map(JobKeys.camelCase).joined(separator: "/"))
  }

  // MARK: Schedules

  /// A schedule that is updated by its ID keeps its name and its job.
  static func check(_ request: UpdateScheduleRequest) -> Check? {
    guard let new = request.schedule, let id = RecordID(text: new.id) else { return nil }
    let mask = request.updateMask
    let name = mask.isEmpty || mask.contains("name") ? new.name : ""
    let job = mask.isEmpty || mask.contains("job") ? new.job : ""
    return { machine in
      guard let stored = machine.schedule(id) else { return nil }
      let isRenamed = !name.isEmpty && name != stored.name
      let isMoved = !job.isEmpty && machine.stamp(of: .nameOrID(job))?.job != stored.job
      guard isRenamed || isMoved else { return nil }
      let why =
        "a schedule cannot be renamed or moved to another job; create a new schedule instead"
      return failure(FieldWithoutEffect(isRenamed ? "name" : "job", why), at: "schedule.")
    }
  }

  // MARK: Executions

  /// A request's target without a mode modifies the job's target, so only the mode ONE is checked.
  static func check(_ target: Target?, at prefix: @autoclosure () -> String = "") throws(Failure) {
    guard let target, target.mode == .one,
      let field = Target.spreadFields.first(where: { $0.isSet(target) })
    else { return }
    let why = "the target's mode is ONE; choose the mode ALL or COUNT, or remove the field"
    throw failure(FieldWithoutEffect(field.path, why), at: prefix())
  }

  static func check(_ request: ExecuteJobRequest) throws(Failure) {
    try check(request.target)
    guard request.wait, request.validateOnly else { return }
    throw failure(
      FieldWithoutEffect("wait", "a dry run starts no execution to wait for; remove it"))
  }

  static func check(_ request: RunCommandRequest) -> Check {
    { machine in
      guard request.target?.stopsInVain == true else {
        return machine.unknownHost(in: request.placement, for: request.target).map { failure($0) }
      }
      return failure(FieldWithoutEffect("target.stop_after", Target.noWavesToStop, isHarmful: true))
    }
  }

  static func check(_ request: RequeueExecutionsRequest) throws(Failure) {
    guard request.payload.isEmpty, !request.contentType.isEmpty else { return }
    throw failure(
      FieldWithoutEffect("content_type", "the request has no payload; add one, or remove the field")
    )
  }

  /// Checks enqueue requests one by one. Up to machine version 12, whether a rule for duplicates has a
  /// key depends on the job.
  struct Enqueues {
    /// For each job, the path of the first request that relies on the job for its key.
    private var keyless: [(job: String, prefix: String)] = []
    private var jobs: Set<String> = []
    /// The options whose effect depends on the job, without the repetitions that a batch usually has.
    private var options: [(request: EnqueueRequest, prefix: String)] = []

    mutating func add(_ request: EnqueueRequest, at prefix: @autoclosure () -> String)
      throws(Failure)
    {
      try IgnoredFields.check(request.target, at: prefix())
      if request.target != nil || request.placement != nil || request.retry != nil
        || request.timeouts != nil
      {
        var own = EnqueueRequest(job: request.job)
        (own.target, own.placement) = (request.target, request.placement)
        (own.retry, own.timeouts) = (request.retry, request.timeouts)
        if own != options.last?.request { options.append((own, prefix())) }
      }
      // Apply rejects the other rules if they have no key.
      guard let rule = request.deduplication, rule.conflict == .keep || rule.conflict == .refuse,
        request.dedupKey.isEmpty, rule.keyPointer.isEmpty, jobs.insert(request.job).inserted
      else { return }
      keyless.append((request.job, prefix()))
    }

    var check: Check? {
      guard !keyless.isEmpty || !options.isEmpty else { return nil }
      return { [keyless, options] machine in
        for (request, prefix) in options {
          guard let field = machine.fieldWithoutEffect(in: request) else { continue }
          return IgnoredFields.failure(field, at: prefix)
        }
        guard !machine.version.follows(.payloadKeys) else { return nil }
        for (name, prefix) in keyless {
          guard let job = machine.writtenJob(name), job.deduplication == nil else { continue }
          let why = "neither the request nor the job has a deduplication key; set dedup_key"
          return IgnoredFields.failure(
            FieldWithoutEffect("deduplication.conflict", why), at: prefix)
        }
        return nil
      }
    }
  }
}
