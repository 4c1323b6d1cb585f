internal import Client
internal import Messages
internal import Units

/// Formats the plan of a run: what it executes, on which hosts, and what its request overrides.
enum PlanText {
  private static let maxPayloadCharacters = 2_000

  /// - Parameter execution: the execution with its payload, if the run exists.
  static func lines(_ plan: RunPlan, _ details: PlanDetails, of execution: Execution? = nil)
    -> [String]
  {
    guard let run = plan.parts.first else { return [] }
    var lines = fields(of: run, in: plan, details, indent: "")
    for part in plan.parts.dropFirst() {
      let isChild = part.path.split(separator: "/").last?.hasPrefix("#") == true
      let job = part.job.isEmpty || part.job == run.job ? [] : ["job \(part.job)"]
      let notes = job + part.conditions
      lines += field(
        isChild ? "child" : "step",
        [part.path + (notes.isEmpty ? "" : " (\(notes.joined(separator: ", ")))")])
      lines += fields(of: part, in: plan, details, indent: "  ")
    }
    if plan.truncated { lines += field("more", ["the run has further parts that are not listed"]) }
    lines += field(
      "overrides",
      plan.overrides.map {
        "\($0.field): \($0.after)" + ($0.before.isEmpty ? "" : " (the job has: \($0.before))")
      })
    lines += execution.map { field("values", ParameterFlags.lines(of: $0)) } ?? values(plan)
    if let execution, !execution.payload.isEmpty {
      let text = JSONLine.payload(execution.payload)
      let rest = "the whole payload is in 'clusterctl execution get \(execution.id) -o json'"
      lines += field(
        "payload",
        [Table.cut(text, to: maxPayloadCharacters)]
          + (text.count > maxPayloadCharacters ? [rest] : []))
    }
    return lines + field("note", details.notes) + field("warning", plan.warnings)
  }

  static func values(_ plan: RunPlan) -> [String] {
    field("values", plan.values.map { "\($0.name)=\($0.value) (\($0.origin))" })
  }

  private static func fields(
    of part: RunPlan.Part, in plan: RunPlan, _ details: PlanDetails, indent: String
  ) -> [String] {
    let script = part.command.unicodeScalars.split(separator: "\n").map { String(Substring($0)) }
    let bundle = part.bundle.isEmpty ? "" : ", bundle \(part.bundle.prefix(12))"
    let rows: [(String, [String])] = [
      ("command", script), ("handler", [part.handler]),
      ("module", [part.module.isEmpty ? "" : part.module + bundle]),
      ("user", [part.command.isEmpty && part.handler.isEmpty ? "" : part.user]),
    ]
    let places = [
      ("on", plan.ownPlacement(of: part)), ("hosts", hosts(of: part)),
      ("omitted", part.omittedHosts.map(\.inWords)),
    ]
    return (rows + details.rows(of: part) + places).flatMap { field(indent + $0, $1) }
  }

  private static func hosts(of part: RunPlan.Part) -> [String] {
    guard let target = part.target else {
      let isSingle = part.path.isEmpty && !(part.command.isEmpty && part.handler.isEmpty)
      return isSingle ? ["one host (\(part.hostCount) can run it now)"] : []
    }
    let waves = part.waves.map { wave in
      "wave \(wave.number)\(wave.isCanary ? " (canary)" : ""): "
        + wave.hosts.map { $0.name + ($0.away ? " (away)" : "") }.joined(separator: ", ")
    }
    return ["\(target.inWords) (\(part.hostCount) selected)"] + waves
      + (part.unlistedHosts > 0 ? ["and \(part.unlistedHosts) more"] : [])
  }

  /// Indents every line of a value, so that a command cannot imitate the fields around it.
  private static func field(_ name: String, _ values: [String]) -> [String] {
    values.filter { !$0.isEmpty }.enumerated().map { index, value in
      FieldLine.text(index == 0 ? name : "", LogText.printable(value))
    }
  }
}

extension Cluster {
  /// Returns nil if the caller may not see the plan.
  func plan(_ method: Messages.Method, _ request: some WireMessage) async throws -> RunPlan? {
    do {
      return try await read(method, request) as RunPlan
    } catch let problem as Problem
      where problem.status == .notPermitted && method == Methods.ExecutionService.previewRun
    {
      // A runner may validate a request, but may not see the commands in its plan.
      return nil
    }
  }

  /// Prints the node's warnings about a run that is about to start, and returns its preview. A request
  /// that has no preview is left for its own call to reject.
  @discardableResult
  func warn(before request: PreviewRunRequest, lead: String = "", except code: Warning.Code? = nil)
    async throws -> RunPlan
  {
    guard output == .table else { return RunPlan() }
    do {
      let plan: RunPlan = try await read(Methods.ExecutionService.previewRun, request)
      let warnings = plan.startWarnings.filter { $0.code != code }
      Terminal.warn(aboutOtherRuns: warnings.map { lead + LogText.printable($0.message) })
      return plan
    } catch let problem as Problem where problem.status != .noLeader {
      return RunPlan()
    }
  }
}

extension Printer {
  /// Prints the result of a dry run with its plan. In JSON and YAML, the plan is the member `plan`.
  func dryRun(
    _ execution: Execution, _ plan: RunPlan?, _ details: PlanDetails = PlanDetails(),
    headline: String
  ) throws {
    guard var plan, case .object(let members) = try JSON(parsing: execution.jsonLine) else {
      return object(execution, name: execution.id) { [headline] }
    }
    let whole = JSON.object(members + [JSON.Member("plan", try JSON(parsing: plan.jsonLine))])
    // The request's own warnings have already been printed.
    plan.warnings.removeAll(where: execution.warnings.contains)
    tree(whole, name: execution.id) { [headline] + PlanText.lines(plan, details) }
  }
}
