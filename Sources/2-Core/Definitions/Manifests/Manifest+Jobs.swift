import Messages
import Units

/// Parses the jobs and schedules of a manifest, using their field tables.
extension Manifest {
  /// The job fields in the order in which they are read. The first error determines the refusal,
  /// and refusals are replicated, so this order must not change.
  private static let jobFields: [JobField] = {
    let order = [
      "handler", "timeout", "retries", "queue", "priority", "concurrency", "resources", "config",
      "name", "enabled", "schedule", "timezone", "description", "indexedLabels", "payloadSchema",
    ]
    let name = JobField("name", \.name, manifest: .init("name", .text(max: 255), "", ""))
    return (FieldTable.job.fields + [name]).sorted(by: order) {
      $0.manifest?.objects.first ?? $0.manifest?.key.name
    }
  }()

  func job(_ item: ManifestObject) throws(Refusal) -> Job {
    let defaults = JobDefinition()
    var job = Job(module: name, queue: defaults.queue, priority: UInt32(defaults.priority))
    (job.edition, job.defaultsVersion) = (edition, Job.defaultsVersion(at: version))
    let isCommand = item.gives("command")
    if isCommand, item.gives("handler") {
      throw .exclusive(item.field("command"), other: "handler")
    }
    if !isCommand, !Manifest.hasStepCommands(item) {
      job.retry = RetryPolicy(retries: defaults.attempts - 1)
      job.timeouts = Timeouts(attempt: defaults.timeout)
    }
    // Earlier versions accept these keys in a listener, but do not store them in its job.
    let ofListener =
      version.follows(settled: .oneDefinitionLanguage)
      ? [] : ["event", "filter", "coalesce", "reenter"]
    for field in Manifest.jobFields where !ofListener.contains(field.path) {
      try item.read(field, into: &job)
      if field.path == "handler", !isCommand, !item.gives("steps") || item.gives("handler") {
        try Manifest.check(path: job.handler, item.field("handler"))
      }
      if field.path == "name", !job.name.isEmpty,
        let refusal = Names.refuse(job: job.name, item.field("name"))
      {
        throw refusal
      }
    }
    if job.concurrency == Concurrency() { job.concurrency = nil }
    // A message cannot distinguish a jitter of 0 from an absent one, so the default is made
    // explicit here.
    if let retry = try item.object("retry") {
      if retry.gives("jitterPercent") {
        if job.retry?.backoff == .unspecified { job.retry?.backoff = .exponential }
      } else if job.retry?.setsWaits == true {
        job.retry?.jitterPercent = defaults.backoff.jitterPercent
      }
    }
    if isCommand, !job.isCommand { throw .badLaunch(item.field("command"), rule: .blank, text: "") }
    // A listener is normally named after its handler's file, but a command has no file.
    if isCommand, job.name.isEmpty { throw .required(item.field("name")) }
    job = JobValidation.normalized(job, at: version)
    try Manifest.completeFlow(of: &job, item)
    try Manifest.completeRequestRules(of: &job, item)
    for field in FieldTable.launch + FieldTable.startLimits + FieldTable.attemptRules
      + FieldTable.requestRules + FieldTable.switches
    {
      guard let entry = field.manifest else { continue }
      try field.check(job, item.field((entry.objects + [entry.key.name]).joined(separator: "/")))
    }
    if version.follows(settled: .parameters) {
      try LaunchCheck.parameters(of: job, item.field("payloadSchema"))
    }
    try FlowCheck.stepSettings(of: job, item.field("steps"), at: version)
    try Listener.check(job) { item.field(JobKeys.camelCase($0)) }
    return job
  }

  func definition(of job: Job) -> JobDefinition {
    guard !version.follows(settled: .completeJobMessages) else {
      return JobDefinition(job, at: version)
    }
    // A manifest's jobs always had the default backoff, but their messages had no zone and no limits.
    var definition = JobDefinition(job, at: SettledRule.completeJobMessages.since)
    var stored = JobValidation.stored(job)
    stored.resources = nil
    definition.resource = stored.encoded()
    return definition
  }

  static func schedules(of job: Job, in item: ManifestObject) throws(Refusal) -> [Schedule] {
    var schedules: [Schedule] = []
    for object in try item.objects("schedules") {
      let schedule = try schedule(object, zone: job.zone)
      guard !schedules.contains(where: { $0.name == schedule.name }),
        schedule.name != "default" || job.schedule.isEmpty
      else { throw .givenTwice(object.field("name"), name: schedule.name) }
      schedules.append(schedule)
    }
    return schedules
  }

  private static func schedule(_ object: ManifestObject, zone: String) throws(Refusal) -> Schedule {
    var schedule = Schedule(name: try object.text("name") ?? "default", zone: zone)
    if let refusal = Names.refuse(schedule.name, object.field("name")) { throw refusal }
    let timings = ["cron", "every", "at"].filter { object.gives($0) }
    guard let timing = timings.first else { throw .wrongType(object.field, expected: .timing) }
    if let second = timings.dropFirst().first {
      throw .exclusive(object.field(second), other: timing)
    }
    if timing != "every", object.gives("anchorTime") {
      throw .meaningless(object.field("anchorTime"))
    }
    for field in FieldTable.schedule.fields { try object.read(field, into: &schedule) }
    if schedule.timing == .cron("") { throw .emptyExpression(object.field("cron")) }
    if let start = schedule.startTime, let end = schedule.endTime, end < start {
      throw .endsBeforeStart(object.field("endTime"))
    }
    if !object.gives("payload") {
      schedule.payload = []
    } else if !schedule.contentType.isEmpty, schedule.contentType != "application/json" {
      schedule.payload = Bytes((try object.string("payload") ?? "").utf8)
    }
    // Planning cannot fail later, so everything that a request would reject must be rejected here.
    try ScheduleValidation.check(schedule, object.field)
    return schedule
  }

  /// Rejects a path that is empty or points outside the bundle.
  private static func check(path: String, _ field: String) throws(Refusal) {
    let parts = path.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
    let isPlain = parts.allSatisfy {
      !$0.isEmpty && !$0.elementsEqual("..".utf8) && !$0.elementsEqual(".".utf8)
    }
    guard !path.isEmpty, isPlain else {
      throw .badPath(field, path: path)
    }
  }
}

extension Array {
  /// Returns the elements whose names are in `order`, in that order, followed by the others in
  /// their original order.
  func sorted(by order: [String], name: (Element) -> String?) -> [Element] {
    order.flatMap { wanted in filter { name($0) == wanted } }
      + filter { !order.contains(name($0) ?? "") }
  }
}
