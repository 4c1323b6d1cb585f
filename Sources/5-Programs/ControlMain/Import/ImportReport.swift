internal import Control
internal import JobImport
internal import Messages
internal import Units

/// The outcome of an import or of its dry run.
struct ImportReport {
  enum Change: String, CaseIterable { case written, created, updated, unchanged }

  var result: Import
  var isDryRun = false
  /// The change to each job, or nil in a dry run without a cluster.
  var changes: [Change]?
  /// The merge for each job. Empty without a cluster.
  var merges: [JobMerge] = []
  /// The jobs by name, as the cluster stores them or would store them.
  var stored: [String: Job] = [:]
  var deleted: [String] = []
  /// The instruction for disabling the originals, and the commands to run after that.
  var switchOff = ""
  var steps: [String] = []
  /// The command that runs one of the paused jobs.
  var trial: String?
  /// The wrapped crontab, with --watch.
  var crontab: Bytes?

  var jobs: [Job] { result.jobs.map { stored[$0.job.name] ?? $0.job } }

  /// Returns the cluster's warnings about the jobs, such as that no worker matches. Each distinct
  /// warning appears once.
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
      let print = crontab == nil || format == .name ? Terminal.print : Terminal.printError
      if !lines.isEmpty { print(lines.joined(separator: "\n")) }
    }
  }

  /// The report as JSON. It is assembled from strings, to avoid parsing thousands of jobs only to
  /// encode them again.
  private var json: String {
    func quoted(_ texts: [String]) -> [String] { texts.map { JSON.string($0).encoded } }
    let always = [("jobs", jobs.map(\.jsonLine)), ("warnings", quoted(result.warnings))]
    let optional = [
      ("schedules", result.jobs.flatMap(\.schedules).map(\.jsonLine)),
      ("changes", quoted((changes ?? []).map { $0.rawValue.uppercased() })),
      ("differences", merges.flatMap(Self.json)),
      ("deleted", quoted(deleted)), ("next", quoted(steps)),
    ]
    let members = (always + optional.filter { !$0.1.isEmpty }).map {
      "\"\($0)\":[\($1.joined(separator: ","))]"
    }
    let wrapped = crontab.map { ",\"crontab\":" + quoted([String(decoding: $0, as: UTF8.self)])[0] }
    return "{\(members.joined(separator: ","))\(wrapped ?? "")}"
  }

  private static func json(_ merge: JobMerge) -> [String] {
    merge.differences.map {
      let members = [
        ("job", merge.job.name), ("field", $0.field), ("current", $0.current),
        ("imported", $0.imported), ("outcome", $0.outcome.rawValue),
      ]
      return JSON.object(members.map { JSON.Member($0, .string($1)) }).encoded
    }
  }

  private static func lines(of difference: JobMerge.Difference) -> [String] {
    let (old, new) = (difference.current, difference.imported)
    let note = difference.outcome == .editReplaced ? " (overwrites a manual edit)" : ""
    guard !old.contains("\n"), !new.contains("\n") else {
      let (before, after) = (old.split(separator: "\n"), new.split(separator: "\n"))
      let head =
        difference.outcome == .editKept
        ? "keeps a manual edit; the import differs:" : "changes\(note):"
      return ["  \(difference.field): \(head)"]
        + before.filter { !after.contains($0) }.map { "    - \($0)" }
        + after.filter { !before.contains($0) }.map { "    + \($0)" }
    }
    let (from, to) = (old.isEmpty ? "none" : old, new.isEmpty ? "none" : new)
    return difference.outcome == .editKept
      ? ["  \(difference.field): keeps the manual edit \(from) (the import has \(to))"]
      : ["  \(difference.field): \(from) → \(to)\(note)"]
  }

  private func lines(isWide: Bool) -> [String] {
    let titles =
      ["NAME"] + (changes == nil ? [] : ["CHANGE"]) + ["SCHEDULE", "USER", "NOTIFIES", "COMMAND"]
    var table = Table(titles.map { Table.Column($0) })
    for (index, one) in result.jobs.enumerated() {
      let job = stored[one.job.name] ?? one.job
      let more = one.schedules.count > 1 ? "\(one.schedules.count - 1) more" : ""
      let times = [job.schedule, job.atBoot ? Job.bootSchedule : "", more].filter {
        !$0.isEmpty
      }
      let count = job.command.split(separator: "\n").count
      var command = count > 1 ? "a \(count)-line script for \(one.place)" : job.command
      if !isWide, command.count > 60 { command = command.prefix(59) + "…" }
      let change = changes.map { [$0[index].rawValue] } ?? []
      let recipients = job.notify?.to.joined(separator: ", ") ?? ""
      table.add(
        [one.job.name] + change + [
          times.joined(separator: ", "), job.user, recipients.isEmpty ? "(operators)" : recipients,
          command,
        ])
    }
    let counts =
      Change.allCases.map { change in (changes?.count { $0 == change } ?? 0, change.rawValue) }
      + [(deleted.count, "deleted"), (result.skippedCount, "not imported")]
    let summary =
      [NumberText.count(UInt64(result.jobs.count), "job")]
      + counts.filter { $0.0 > 0 }.map { "\($0) \($1)" }
    var lines = result.jobs.isEmpty ? [] : table.lines
    for merge in merges where !merge.differences.isEmpty {
      lines += ["\(merge.job.name):"] + merge.differences.flatMap(Self.lines(of:))
    }
    lines += deleted.map { "job \($0) \(isDryRun ? "would be " : "")deleted" }
    lines.append(summary.joined(separator: ", ") + (isDryRun ? " (dry run)" : ""))
    if merges.contains(where: { $0.differences.contains { $0.outcome == .editKept } }) {
      lines.append("To replace the manual edits with the imported values, add --overwrite.")
    }
    let accounts = Set(result.localRecipients)
    let local = jobs.compactMap(\.notify?.to).first {
      !$0.isEmpty && $0.allSatisfy(accounts.contains)
    }
    if let name = local?.first {
      lines.append(
        "A failure that would go only to an account's name, such as \(name), also goes to the operators."
      )
    }
    if let trial { lines += ["To try a job while it is paused, run:", "  " + trial] }
    if crontab != nil {
      let advice = [
        """
        On the host, create the private directory ~/.config/carillon-watch (for a crontab of \
        several users, /etc/carillon-watch), and in it run:
        """,
        "With TLS, copy the CA certificate there as authority.pem. With access control, add a token:",
        "Check the setup as the crontab's user, and then install the wrapped crontab:",
        "To hand the jobs over later, add a worker to the host, remove their lines from cron, and run:",
      ]
      lines += zip(advice, steps).flatMap { [$0, "  " + $1] }
    } else if !steps.isEmpty {
      lines +=
        ["New jobs are paused. To start them, \(switchOff), then run:"] + steps.map { "  " + $0 }
    }
    return lines
  }
}
