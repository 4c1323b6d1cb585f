import Client
import Messages
import Units

/// Shows what a run will execute and where.
extension RunPlan {
  /// - Parameter jobs: the definitions that the parts run, by the parts' paths.
  func html(jobs: [String: Job] = [:]) -> HTML {
    guard let run = parts.first else { return situation }
    let changes = overrides.map { change -> (String, HTML?) in
      let before: HTML = change.before.isEmpty ? "" : "(the job has: \(change.before))"
      return (Self.label(ofOverride: change.field), "<b>\(change.after)</b> \(HTML.muted(before))")
    }
    let omitted = truncated ? ["The run has further parts that are not listed here."] : []
    let hosts = parts.flatMap { part in
      part.omittedHosts.map { (part.path.isEmpty ? "" : "step '\(part.path)': ") + $0.inWords }
    }
    let others = codedWarnings.filter { $0.code == .unspecified }.map(\.message)
    var html = HTML.warnings(others + hosts + omitted) + situation
    if !changes.isEmpty { html += .section("Changed for this run", .facts(changes)) }
    html += .section("What runs", command(of: run) + facts(of: run, jobs[run.path]))
    guard parts.count > 1 else { return html }
    let rows = parts.dropFirst().map { part -> HTML in
      let job: HTML? = part.job.isEmpty || part.job == run.job ? nil : "job \(HTML.job(part.job))"
      let notes = HTML.muted(.text(part.conditions.joined(separator: ", ")))
      let title = HTML.line("<b>\(part.path)</b>", job, notes)
      return "<li><p>\(title)</p>\(command(of: part))\(facts(of: part, jobs[part.path]))</li>"
    }
    let hasSteps = parts.dropFirst().contains { !$0.path.hasPrefix("#") }
    let title = !hasSteps ? "Children" : run.target == nil ? "Steps" : "Steps on each host"
    return html + .section(title, "<ol>\(rows)</ol>")
  }

  /// What else has happened to the job, and the values that the run receives.
  var situation: HTML {
    let values = values.map { value -> (String, HTML?) in
      (value.name, "\(HTML.code(value.value)) \(HTML.muted(.text(value.origin)))")
    }
    return HTML(startWarnings.map { .callout(.warning, $0.html) })
      + .section("Values", .facts(values))
  }

  private static func label(ofOverride field: String) -> String {
    switch field {
    case "placement.required": "Hosts"
    case "placement.preferred": "Preferred hosts"
    default: DisplayName.field(field)
    }
  }

  private func command(of part: Part) -> HTML { Job(command: part.command).commandBlock }

  private func facts(of part: Part, _ job: Job?) -> HTML {
    let runsProcess = !(part.command.isEmpty && part.handler.isEmpty)
    var facts: [(String, HTML?)] = [
      ("Handler", .code(part.handler)),
      ("Module", .line(.text(part.module), .code(String(part.bundle.prefix(12))))),
      ("User", runsProcess ? .code(part.user) : nil),
      ("Placement", HTML(ownPlacement(of: part).map { .code($0) }, separator: " and ")),
    ]
    if let job { facts += [("Working directory", .code(job.directory))] + job.launchFacts }
    guard let target = part.target else {
      let hosts: HTML = "one host (\(part.hostCount.grouped) can run it now)"
      return .facts(facts + [("Runs on", part.path.isEmpty && runsProcess ? hosts : nil)])
    }
    facts.append(("Runs on", "<b>\(part.hostCount.of("host"))</b>: \(target.inWords)"))
    for wave in part.waves {
      let names = wave.hosts.map { host -> HTML in
        "\(HTML.excerpt(host.name))\(if: host.away, " (offline)")"
      }
      facts.append(
        ("Wave \(wave.number)\(wave.isCanary ? " (canary)" : "")", HTML(names, separator: ", ")))
    }
    if part.unlistedHosts > 0 { facts.append(("Not listed", .text(part.unlistedHosts.of("host")))) }
    return .facts(facts)
  }
}

extension Warning {
  /// A link to the rerun of another execution names it, to differ from the form's own button.
  var html: HTML {
    .linkingCommands(in: message.prefix(1).uppercased() + message.dropFirst()) {
      code == .failureOpen ? "\($0.label) (\(subjects.first ?? ""))" : $0.label
    }
  }
}

extension RequestContext {
  /// Returns an empty plan if the request has no preview. Its own call then says what is wrong.
  func situation(of request: PreviewRunRequest) async -> RunPlan {
    (try? await readIfServed(Methods.ExecutionService.previewRun, request)) ?? RunPlan()
  }

  /// Returns the plan of a request, or nothing if the cluster cannot preview runs yet.
  func preview(_ request: PreviewRunRequest) async throws -> HTML {
    let plan: RunPlan? = try await readIfServed(Methods.ExecutionService.previewRun, request)
    return plan?.html() ?? ""
  }

  /// Shows a plan to an approver, with the process settings of the job versions that it runs.
  func review(_ plan: RunPlan?) async -> HTML {
    guard var plan, let run = plan.parts.first else { return "" }
    var versions: [String: JobRevision] = [:]
    var jobs: [String: Job] = [:]
    for part in plan.parts where !(part.command.isEmpty && part.handler.isEmpty) {
      let key = "\(part.job) \(part.jobVersion)"
      if versions[key] == nil {
        let found: JobRevision? = try? await readIfServed(
          Methods.JobService.getJobVersion,
          GetJobVersionRequest(job: part.job, version: part.jobVersion))
        versions[key] = found ?? JobRevision()
        if found == nil {
          plan.warnings.append("The settings of job \(part.job) could not be read.")
        }
      }
      jobs[part.path] = versions[key]?.job.map(part.settings)
    }
    let current: Job? = try? await readIfServed(
      Methods.JobService.getJob, GetJobRequest(job: run.job))
    if let current, current.version > run.jobVersion {
      plan.warnings.append(
        """
        This run uses version \(run.jobVersion) of \(run.job), but the job is at version \
        \(current.version). To use the newer version, cancel this run and start another.
        """)
    }
    return plan.html(jobs: jobs)
  }
}
