internal import JobImport
internal import Messages
internal import Units

/// What an import did, or would do.
struct ImportReport {
  enum Change: String, CaseIterable { case written, created, updated, unchanged }

  var result: Import
  /// One for each job; nil in a dry run.
  var changes: [Change]?
  /// By name, as the cluster has them.
  var stored: [String: Job] = [:]
  var deleted: [String] = []
  /// What the user does next, and the commands after that.
  var switchOff = ""
  var steps: [String] = []

  var jobs: [Job] { result.jobs.map { stored[$0.job.name] ?? $0.job } }

  /// What the cluster says about jobs, such as that no worker matches: each sentence once.
  static func warnings(of jobs: [Job]) -> [String] {
    var names: [String: [String]] = [:]
    for job in jobs {
      for warning in job.warnings { names[warning, default: []].append(job.name) }
    }
    return names.map { "\($1[0])\($1.count > 1 ? " and \($1.count - 1) more" : ""): \($0)" }
      .sorted()
  }

  func show(as format: OutputFormat) {
    switch format {
    case .json: Terminal.print(json)
    case .yaml: Printer(format: format).tree((try? JSON(parsing: json)) ?? .null, name: "") { [] }
    case .name, .table, .wide:
      Terminal.warn(result.warnings)
      let lines = format == .name ? jobs.map(\.name) : lines(isWide: format == .wide)
      if !lines.isEmpty { Terminal.print(lines.joined(separator: "\n")) }
    }
  }

  /// Joins texts, because a tree of thousands of jobs would be parsed only to be written again.
  private var json: String {
    func quoted(_ texts: [String]) -> [String] { texts.map { JSON.string($0).encoded } }
    let always = [("jobs", jobs.map(\.jsonLine)), ("warnings", quoted(result.warnings))]
    let optional = [
      ("schedules", result.jobs.flatMap(\.schedules).map(\.jsonLine)),
      ("changes", quoted((changes ?? []).map { $0.rawValue.uppercased() })),
      ("deleted", quoted(deleted)), ("next", quoted(steps)),
    ]
    let members = (always + optional.filter { !$0.1.isEmpty }).map {
      "\"\($0)\":[\($1.joined(separator: ","))]"
    }
    return "{\(members.joined(separator: ","))}"
  }

  private func lines(isWide: Bool) -> [String] {
    let titles = ["NAME"] + (changes == nil ? [] : ["CHANGE"]) + ["SCHEDULE", "USER", "COMMAND"]
    var table = Table(titles.map { Table.Column($0) })
    for (index, one) in result.jobs.enumerated() {
      let more = one.schedules.count > 1 ? "\(one.schedules.count - 1) more" : ""
      let times = [one.job.schedule, one.job.atBoot ? Job.bootSchedule : "", more].filter {
        !$0.isEmpty
      }
      let script = one.job.command.split(separator: "\n")
      var command = (script.count > 1 ? "… " : "") + String(script.last ?? "")
      if !isWide, command.count > 60 { command = command.prefix(59) + "…" }
      let change = changes.map { [$0[index].rawValue] } ?? []
      table.add(
        [one.job.name] + change + [
          times.joined(separator: ", "), one.job.user, command,
        ])
    }
    let counts =
      Change.allCases.map { change in (changes?.count { $0 == change } ?? 0, change.rawValue) }
      + [(deleted.count, "deleted"), (result.skippedCount, "not imported")]
    let summary =
      [NumberText.count(UInt64(result.jobs.count), "job")]
      + counts.filter { $0.0 > 0 }.map { "\($0) \($1)" }
    var lines = (result.jobs.isEmpty ? [] : table.lines) + deleted.map { "job \($0) deleted" }
    lines.append(summary.joined(separator: ", ") + (changes == nil ? " (dry run)" : ""))
    if !steps.isEmpty {
      lines +=
        ["New jobs are paused. To start them, \(switchOff), then run:"] + steps.map { "  " + $0 }
    }
    return lines
  }
}
