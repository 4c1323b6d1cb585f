internal import Messages
internal import StateMachine
internal import Units

/// Rejects the fields of a request that would have no effect, before the request is logged.
enum IgnoredFields {
  /// A check whose result depends on the state. It runs on the event loop.
  typealias Check = @Sendable (borrowing StateMachine) -> Failure?

  /// - Parameter prefix: the path of the message that has the field, followed by a dot.
  static func failure(_ field: FieldWithoutEffect, at prefix: String = "") -> Failure {
    var failure = Failure.field(
      prefix + field.path, .fieldInvalid, "has no effect: \(field.reason)")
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

  /// With a mask, only the fields in the mask are checked, in the job that results from the update.
  static func check(_ request: UpdateJobRequest) -> Check? {
    guard let job = request.job else { return nil }
    guard !request.updateMask.isEmpty else { return check(jobs: [job]) { _ in "job" } }
    guard job.concurrency?.keyPointer.isEmpty == false || job.retry?.maxDelay != nil else {
      return nil
    }
    return { machine in
      guard let stored = machine.writtenJob(job.name.isEmpty ? job.id : job.name),
        let result = machine.job(stored, after: request)
      else { return nil }
      let named = added(to: result, since: stored).first { field in
        request.updateMask.contains { field.path == $0 || field.path.hasPrefix($0 + ".") }
      }
      return named.map { failure($0, at: "job.") }
    }
  }

  private static func added(to job: Job, since stored: Job?) -> [FieldWithoutEffect] {
    guard var kept = stored else { return job.fieldsWithoutEffect }
    // A field whose value changes counts as new.
    if kept.concurrency?.keyPointer != job.concurrency?.keyPointer { kept.concurrency = nil }
    if kept.retry?.maxDelay != job.retry?.maxDelay { kept.retry = nil }
    let tolerated = kept.fieldsWithoutEffect
    return job.fieldsWithoutEffect.filter { !tolerated.contains($0) }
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

  static func check(_ request: RequeueExecutionsRequest) throws(Failure) {
    guard request.payload.isEmpty, !request.contentType.isEmpty else { return }
    throw failure(
      FieldWithoutEffect("content_type", "the request has no payload; add one, or remove the field")
    )
  }

  /// Checks enqueue requests one by one. Whether a rule for duplicates has a key depends on the job.
  struct Enqueues {
    /// For each job, the path of the first request that relies on the job for its key.
    private var keyless: [(job: String, prefix: String)] = []
    private var jobs: Set<String> = []

    mutating func add(_ request: EnqueueRequest, at prefix: @autoclosure () -> String)
      throws(Failure)
    {
      try IgnoredFields.check(request.target, at: prefix())
      // Apply rejects the other rules if they have no key.
      guard let rule = request.deduplication, rule.conflict == .keep || rule.conflict == .refuse,
        request.dedupKey.isEmpty, rule.keyPointer.isEmpty, jobs.insert(request.job).inserted
      else { return }
      keyless.append((request.job, prefix()))
    }

    var check: Check? {
      guard !keyless.isEmpty else { return nil }
      return { [keyless] machine in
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
