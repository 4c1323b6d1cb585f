import Gateway
import Messages
import Units

/// An action on the ticked rows of the jobs list, with a page that says what it will do to each.
enum TickedJobs: String, CaseIterable {
  case run, enable, disable

  static let parameter = "job"

  var title: String { rawValue.prefix(1).uppercased() + rawValue.dropFirst() }
  private var participle: String { self == .run ? "started" : rawValue + "d" }

  private var about: HTML {
    switch self {
    case .run: "Each runs once, without a payload."
    case .enable: "Their schedules fire again, and what waits starts."
    case .disable: "Nothing of them starts until they are enabled. Running executions go on."
    }
  }

  func form(_ visit: RequestContext) async throws -> Form {
    let names = visit.input.ticked(TickedJobs.parameter)
    guard (1...Int(Listing.pageSize)).contains(names.count) else {
      var form = Form("Ticked jobs", [], visit, back: .jobs)
      form.about = "Tick 1 to \(Listing.pageSize) jobs in the list, not \(names.count)."
      return form
    }
    var (table, fit) = (Table("ticked", ["Job", .init("What happens", .wide)]), [String]())
    for name in names where visit.purpose != .submit {
      let obstacle = try await obstacle(name, visit)
      if obstacle == nil { fit.append(name) }
      table.add(
        name,
        [
          .excerpt(name),
          obstacle.map { "\(Badge.html("left out", .warning)) \($0)" } ?? "will be \(participle)",
        ])
    }
    // The action takes the jobs that the page has promised, whatever has changed since.
    let promised = Field.hidden("jobs", fit.joined(separator: " "))
    if visit.purpose != .view {
      let sent = visit.input["jobs"].split(separator: " ")
      fit = names.filter { sent.contains($0[...]) }
    }
    let count = (fit.count == names.count ? "" : "\(fit.count) of ") + names.count.of("job")
    var form = Form(
      "\(title) \(count)", self == .disable ? [promised, .note] : [promised], visit, back: .jobs)
    (form.about, form.preview) = (about, table.html)
    guard !fit.isEmpty else { return form }
    return form.submits("\(title) \(fit.count.of("job"))") { [fit] values in
      try await perform(on: fit, note: values.text("note"), visit)
    }
  }

  /// Why the job is left out; nil if it is not.
  private func obstacle(_ name: String, _ visit: RequestContext) async throws -> String? {
    do {
      let job: Job = try await visit.read(Methods.JobService.getJob, GetJobRequest(job: name))
      guard visit.over(job).may(.operator) else { return "your role does not cover it" }
      if job.isEnabled == (self == .enable) {
        return job.isEnabled ? "it is enabled" : "it is disabled"
      }
      if self == .run, !job.payloadSchema.isEmpty {
        try await visit.perform(
          Methods.JobService.executeJob, ExecuteJobRequest(job: name, validateOnly: true))
      }
      return nil
    } catch let problem as HTTPProblem where TickedJobs.isRefusal(problem) {
      return problem.failure.message
    }
  }

  /// One job's refusal does not stop the others. A lost answer does, and the same form can be sent again.
  private func perform(on names: [String], note: String, _ visit: RequestContext) async throws
    -> Form.Outcome
  {
    var (refused, done) = (Table("refused", ["Job", .init("Why", .wide)]), 0)
    for name in names {
      do {
        switch self {
        case .run:
          try await visit.perform(Methods.JobService.executeJob, ExecuteJobRequest(job: name))
        case .enable:
          try await visit.perform(Methods.JobService.enableJob, EnableJobRequest(job: name))
        case .disable:
          try await visit.perform(
            Methods.JobService.disableJob, DisableJobRequest(job: name, note: note))
        }
        done += 1
      } catch let problem as HTTPProblem where TickedJobs.isRefusal(problem) {
        if problem.failure.violations.contains(where: { $0.field == "note" }) { throw problem }
        refused.add(name, [.excerpt(name), .failure(problem.failure)])
      }
    }
    if refused.isEmpty { return .done("\(done.of("job")) \(participle).", at: .jobs) }
    let title = "\(done) of \(names.count.of("job")) \(participle)"
    let heading = HTML.heading(.text(title), actions: [visit.button("Jobs", .jobs, for: .viewer)])
    return .show(Page(title, refresh: 0, [heading, .section("Refused", refused.html)]))
  }

  private static func isRefusal(_ problem: HTTPProblem) -> Bool {
    ![.unavailable, .deadlineExceeded, .unauthenticated].contains(problem.failure.code)
  }
}
