import Client
import Gateway
import Messages

/// A bulk action on the selected rows of the jobs list. Its form shows what will happen to each
/// job.
enum TickedJobs: String, CaseIterable {
  case run, enable, disable

  static let parameter = "job"

  var title: String { rawValue.prefix(1).uppercased() + rawValue.dropFirst() }
  private var participle: String { self == .run ? "started" : rawValue + "d" }

  private var about: HTML {
    switch self {
    case .run: "Each job runs once, with the defaults of its parameters."
    case .enable: "The jobs' schedules become active again, and their waiting executions start."
    case .disable:
      """
      No executions of these jobs start until they are enabled again. Running executions \
      continue.
      """
    }
  }

  func form(_ context: RequestContext) async throws -> Form {
    let names = context.input.ticked(TickedJobs.parameter)
    guard (1...Int(Listing.pageSize)).contains(names.count) else {
      var form = Form("Selected jobs", [], context, back: .jobs)
      form.about =
        "Select between 1 and \(Listing.pageSize) jobs in the list. You selected \(names.count)."
      return form
    }
    var (table, fit) = (Table("ticked", ["Job", .init("Result", .wide)]), [String]())
    for name in names where context.purpose != .submit {
      var (obstacle, plan) = (try await obstacle(name, context), RunPlan())
      if self == .run, obstacle == nil {
        plan = await context.situation(of: PreviewRunRequest(request: EnqueueRequest(job: name)))
        if plan.hasWarning(.runOverlaps) { obstacle = "another run is in progress" }
      }
      if obstacle == nil { fit.append(name) }
      let values = plan.values.map { HTML.code("\($0.name)=\($0.value)") }
      let notes = plan.startWarnings.map { "<p>\($0.html)</p>" as HTML }
      table.add(
        name,
        [
          .excerpt(name),
          obstacle.map { "\(Badge.html("SKIPPED", .warning)) \($0)" }
            ?? "will be \(participle) \(HTML(values, separator: " "))\(notes)",
        ])
    }
    // The action applies to exactly the jobs that the form listed, even if other jobs have become
    // eligible since.
    let promised = Field.hidden("jobs", fit.joined(separator: " "))
    if context.purpose != .view {
      let sent = context.input["jobs"].split(separator: " ")
      fit = names.filter { sent.contains($0[...]) }
    }
    let count = (fit.count == names.count ? "" : "\(fit.count) of ") + names.count.of("job")
    var form = Form(
      "\(title) \(count)", self == .disable ? [promised, .note, .permanent] : [promised], context,
      back: .jobs)
    (form.about, form.preview) = (about, table.html)
    guard !fit.isEmpty else { return form }
    return form.submits("\(title) \(fit.count.of("job"))") { [fit] values in
      try await perform(on: fit, values, context)
    }
  }

  /// Returns the reason why the job is skipped, or nil if the action applies to it.
  private func obstacle(_ name: String, _ context: RequestContext) async throws -> String? {
    do {
      let job: Job = try await context.read(Methods.JobService.getJob, GetJobRequest(job: name))
      guard context.over(job).may(.operator) else { return "your role does not cover this job" }
      if job.isEnabled == (self == .enable) {
        return job.isEnabled ? "the job is already enabled" : "the job is disabled"
      }
      if self == .run, !job.payloadSchema.isEmpty {
        try await context.perform(
          Methods.JobService.executeJob, ExecuteJobRequest(job: name, validateOnly: true))
      }
      return nil
    } catch let problem as HTTPProblem where TickedJobs.isRefusal(problem) {
      return DisplayName.message(of: problem.failure)
    }
  }

  /// Applies the action to each job. A rejection for one job does not stop the others. A lost
  /// response does, and the user can then submit the same form again.
  private func perform(on names: [String], _ values: FormValues, _ context: RequestContext)
    async throws
    -> Form.Outcome
  {
    var (refused, done) = (Table("refused", ["Job", .init("Reason", .wide)]), 0)
    for name in names {
      do {
        switch self {
        case .run:
          try await context.perform(Methods.JobService.executeJob, ExecuteJobRequest(job: name))
        case .enable:
          try await context.perform(Methods.JobService.enableJob, EnableJobRequest(job: name))
        case .disable:
          try await context.perform(
            Methods.JobService.disableJob,
            DisableJobRequest(job: name, note: values.text("note"), permanent: values.isPermanent))
        }
        done += 1
      } catch let problem as HTTPProblem where TickedJobs.isRefusal(problem) {
        if problem.failure.violations.contains(where: { $0.field == "note" }) { throw problem }
        refused.add(name, [.excerpt(name), .failure(problem.failure)])
      }
    }
    if refused.isEmpty { return .done("\(done.of("job")) \(participle).", at: .jobs) }
    let title = "\(done) of \(names.count.of("job")) \(participle)"
    let heading = HTML.heading(.text(title), actions: [context.button("Jobs", .jobs, for: .viewer)])
    return .show(Page(title, refresh: 0, [heading, .section("Failed", refused.html)]))
  }

  private static func isRefusal(_ problem: HTTPProblem) -> Bool {
    ![.unavailable, .deadlineExceeded, .unauthenticated].contains(problem.failure.code)
  }
}
