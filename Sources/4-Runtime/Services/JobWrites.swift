internal import Cron
internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import Scheduler
internal import StateMachine
internal import Units

/// Implements the methods that define jobs, including their validation and the warnings in their
/// responses.
struct JobWrites {
  let context: ServiceContext

  private typealias Converted = ServiceContext.ConvertedRequest

  func register(into router: inout Router) {
    typealias Method = Methods.JobService
    register(&router, Method.createJob, .createJob, JobWrites.create)
    register(&router, Method.updateJob, .updateJob, JobWrites.update)
    register(&router, Method.applyJobs, .applyJobs, JobWrites.apply)
  }

  private func register(
    _ router: inout Router, _ method: Messages.Method, _ kind: CommandKind,
    _ convert: @escaping @Sendable (Bytes, Checks) throws(Failure) -> Converted
  ) {
    context.node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      let checks = Checks(context.node, for: call.request)
      context.handle(call, method, kind) { body throws(Failure) in try convert(body, checks) }
    }
  }

  // MARK: Requests

  private static func check(jobs: [Job], at path: (Int) -> String) -> IgnoredFields.Check? {
    UnusableValues.check(jobs: jobs, after: IgnoredFields.check(jobs: jobs, at: path), at: path)
  }

  private static func create(_ body: Bytes, _ checks: Checks) throws(Failure) -> Converted {
    let job = try CreateJobRequest(decoding: body).job
    try checks.job(job, at: "job")
    _ = try checks.zone(job?.zone ?? "", at: "job.zone")
    try checkNetwork(of: job ?? Job(), WireView(body).messages(1), at: "job")
    let warnings = warnings(aboutWhole: job ?? Job())
    return Converted(
      kind: .createJob, body: body, warnings: AnswerWarnings(warnings, in: Job.self),
      checksHandlers: true, ignoredFields: check(jobs: [job ?? Job()]) { _ in "job" })
  }

  private static func update(_ body: Bytes, _ checks: Checks) throws(Failure) -> Converted {
    let request = try UpdateJobRequest(decoding: body)
    let (job, mask) = (request.job ?? Job(), request.updateMask)
    try checks.job(request.job, at: "job")
    if mask.isEmpty || mask.contains("zone") { _ = try checks.zone(job.zone, at: "job.zone") }
    let found = request.nameWarnings
    let encoded = WireView(body).messages(1)
    if mask.isEmpty { try checkNetwork(of: job, encoded, at: "job") }
    let all = AnswerWarnings(Job.self) { answer in
      answer.codedWarnings += found + answer.ignoredFieldWarnings(mask: mask)
      answer.codedWarnings +=
        (mask == ["enabled"] ? [] : answer.syncWarnings(changing: mask))
        + answer.withoutShownDefaults(except: mask).launchWarnings
    }
    return Converted(
      kind: .updateJob, body: body, warnings: all,
      checksHandlers: mask.isEmpty || mask.contains("handler") || mask.contains("module")
        || mask.contains("secrets"),
      ignoredFields: UnusableValues.check(
        request, after: IgnoredFields.check(request, deniesNetwork: deniesNetwork(job, encoded))))
  }

  private static func apply(_ body: Bytes, _ checks: Checks) throws(Failure) -> Converted {
    let request = try ApplyJobsRequest(decoding: body)
    let jobs = request.jobs
    var found = ItemWarnings()
    for (index, (job, encoded)) in zip(jobs, WireView(body).messages(1)).enumerated() {
      try checks.job(job, at: "jobs[\(index)]")
      _ = try checks.zone(job.zone, at: "jobs[\(index)].zone")
      try checkNetwork(of: job, [encoded], at: "jobs[\(index)]")
      found.add(warnings(aboutWhole: job), about: index)
    }
    var warningsLeft = 100
    let positions = Dictionary(zip(jobs.map(\.name), jobs.indices)) { first, _ in first }
    for (index, schedule) in request.schedules.enumerated() {
      try checks.schedule(schedule, at: "schedules[\(index)]")
      let warnings = schedule.definitionWarnings(now: Node.wallClock).prefix(warningsLeft).map {
        "schedule '\(schedule.name.prefix(bytes: 128))': \($0)"
      }
      warningsLeft -= warnings.count
      if let position = positions[schedule.job] { found.add(warnings, about: position) }
    }
    var converted = Converted(kind: .applyJobs, body: body, checksHandlers: !jobs.isEmpty)
    converted.ignoredFields = UnusableValues.check(
      schedules: request.schedules, now: Node.wallClock, after: check(jobs: jobs) { "jobs[\($0)]" }
    ) { "schedules[\($0)]" }
    guard !found.isEmpty else { return converted }
    converted.warnings = AnswerWarnings(ApplyJobsResponse.self) { [found] answer in
      found.forEach(below: answer.items.count) { answer.items[$0].after?.codedWarnings.append($1) }
    }
    return converted
  }

  /// Only the encoded job distinguishes a false `resources.network` from an absent one.
  private static func deniesNetwork(_ job: Job, _ encoded: [WireView]) -> Bool {
    job.resources?.network == false
      && encoded.flatMap { $0.messages(24) }.contains { $0.last(8) != nil }
  }

  private static func checkNetwork(of job: Job, _ encoded: [WireView], at path: String)
    throws(Failure)
  {
    guard job.isolation != .sandbox, deniesNetwork(job, encoded) else { return }
    throw IgnoredFields.failure(.deniedNetwork, at: path + ".")
  }

  private static func warnings(aboutWhole job: Job) -> [Warning] {
    // A job with both defaults is most likely a copy of a response.
    let stated = job.withoutShownDefaults()
    let isCopy = stated.retry != job.retry && stated.timeouts != job.timeouts
    return job.ignoredFieldWarnings()
      + (isCopy ? stated : job).launchWarnings
  }

  // MARK: Handlers

  /// Sends the response, with the warnings that depend on other jobs, on secrets and on bundles.
  func finish(
    _ call: NodeCall, _ answer: NodeAnswer, _ kind: CommandKind, checksHandlers: Bool = true
  ) {
    func check(_ jobs: [Job?], _ call: NodeCall, then done: @escaping ([Job?]) -> Void) {
      context.definitionWarnings(about: jobs.map { $0 ?? Job() }, for: call) { lists in
        var (jobs, found) = (jobs, ItemWarnings())
        for (index, list) in lists.enumerated() { found.add(list, about: index) }
        found.forEach(below: jobs.count) { jobs[$0]?.codedWarnings.append($1) }
        if checksHandlers { self.check(jobs, call, then: done) } else { done(jobs) }
      }
    }
    guard case .success(let bytes) = answer.result else { return call.finish(answer) }
    if kind == .applyJobs, let set = try? ApplyJobsResponse(decoding: bytes) {
      // These warnings would show a viewer which secrets exist, and which files a bundle has.
      guard call.requester.principal.rights.mayApplyJobs else { return call.finish(answer) }
      let stated = ((try? ApplyJobsRequest(decoding: call.request))?.schedules ?? [])
      let unstated = Dictionary(grouping: stated.filter { $0.catchUp == .unspecified }, by: \.job)
      let listed = Set(stated.map(\.job))
      let jobs = set.items.map { item in
        askingAboutCatchUp(
          item.after, of: listed.contains(item.job) ? unstated[item.job]?.first?.name : "")
      }
      check(jobs, call) { jobs in
        var set = set
        for (index, job) in jobs.enumerated() { set.items[index].after = job }
        call.respond(set.encoded(), at: answer.position)
      }
    } else {
      var job = try? Job(decoding: bytes)
      if kind == .createJob, let made = job { job?.nextRunTime = firstRun(of: made) }
      if kind == .createJob { job = askingAboutCatchUp(job, of: "") }
      if kind == .rollbackJob, let made = job {
        job?.codedWarnings += made.syncWarnings() + made.ignoredFieldWarnings()
      }
      check([job], call) { jobs in
        call.respond(jobs[0]?.encoded() ?? bytes, at: answer.position)
      }
    }
  }

  /// - Parameter schedule: the name of one that states no catch-up policy, or empty for the default.
  private func askingAboutCatchUp(_ job: Job?, of schedule: String?) -> Job? {
    guard var job, let schedule,
      let question = context.node.questionAboutCatchUp(
        of: schedule.isEmpty ? "default" : schedule, job: job.name)
    else { return job }
    job.codedWarnings.append(Warning(message: question))
    return job
  }

  /// Computes a new job's first run time, because the leader stores it only in a later log entry.
  private func firstRun(of job: Job) -> Instant? {
    guard !job.schedule.isEmpty, job.enabled != false, let created = job.updateTime,
      let schedule = context.node.readMachine({ $0.schedule(named: "\(job.name)/default") }),
      schedule.isActive, let zone = try? Checks(context.node).zone(schedule.zone, at: "job.zone")
    else { return job.nextRunTime }
    return SchedulePreview(of: schedule, in: zone, after: created, count: 1, now: created)
      .runs.first?.time.due
  }

  /// Checks the jobs' handlers, one bundle at a time. The jobs are already stored, so no problem
  /// fails the call.
  private func check(_ jobs: [Job?], _ call: NodeCall, then done: @escaping ([Job?]) -> Void) {
    var jobs = jobs
    for case let (index, job?) in jobs.enumerated() {
      jobs[index]?.codedWarnings += context.node.warnings(
        aboutSecrets: job.allSecrets.map(\.name), module: job.module, isJob: true)
    }
    var places: [ContentHash: [Int]] = [:]
    for case let (index, job?) in jobs.enumerated() where !job.handler.isEmpty {
      if let bundle = context.node.readMachine({ $0.bundle(ofModule: job.module) }) {
        places[bundle, default: []].append(index)
      } else if let hint = HandlerText.hint(job.handler) {
        let text = "job '\(job.name)' has the handler '\(job.handler)', but \(hint)"
        jobs[index]?.codedWarnings.append(
          Warning(.handlerInvalid, about: job.handler, message: text))
      }
    }
    func next() {
      guard let (bundle, users) = places.popFirst() else { return done(jobs) }
      context.bundles.inspect(bundle, for: call) { result in
        for index in users {
          guard let job = jobs[index] else { continue }
          let warning: Warning? =
            switch result {
            case .success(let contents): contents?.warning(job: job.name, handler: job.handler)
            case .failure(let failure):
              Warning(
                .handlerNotChecked, about: job.handler,
                message: "could not check that the job's handler exists: \(failure.message)")
            }
          if let warning { jobs[index]?.codedWarnings.append(warning) }
        }
        next()
      }
    }
    next()
  }
}
