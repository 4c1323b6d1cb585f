internal import ArgumentParser
internal import Control
internal import JobImport
internal import Messages
internal import StateMachine
internal import Units

struct ImportEnable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "enable",
    abstract: "Enable imported jobs.",
    discussion: """
      Run this after you have disabled the originals in cron or systemd. Scheduled times that have \
      already passed are not run, and runs that were queued while a job was paused are cancelled. A job \
      that was disabled manually stays disabled.

      A watched job is handed over with its history, after you confirm that its wrapped line is gone.

      Examples:
        clusterctl import enable db1-user-alice
        clusterctl import enable db1-cron-crontab db1-timer-logrotate
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var sets: ImportSets
  @Flag(help: "Start the runs that have been waiting for these jobs, instead of cancelling them.")
  var keepWaiting = false
  @OptionGroup var confirmation: Confirmation

  func run(on cluster: Cluster) async throws {
    let watched = try await cluster.allJobs().filter {
      $0.watched && sets.sets.contains($0.importSet ?? "")
    }
    for job in watched { await Self.warnOfEditedLine(of: job, on: cluster) }
    if !watched.isEmpty {
      try confirmation.ask(
        """
        let the cluster start \(NumberText.count(UInt64(watched.count), "watched job")); any line \
        that is still in the crontab will then run twice
        """)
    }
    try await sets.change("enabled", on: cluster) { [keepWaiting] job, cluster in
      var job = job
      if job.watched {
        job.watched = false
        job = try await ImportApplier(cluster: cluster).update(job, mask: ["watched"])
        if job.enabled != false { return job }
      }
      guard job.awaitsImportEnable else {
        if job.enabled == false {
          Terminal.warn([
            """
            job \(job.name) stays disabled because it was disabled manually; use 'clusterctl \
            job enable' to enable it
            """
          ])
        }
        return nil
      }
      if !keepWaiting { try await Self.cancelForgottenRuns(of: job, on: cluster) }
      return try await cluster.write(
        Methods.JobService.enableJob, EnableJobRequest(job: job.id), as: Job.self)
    }
  }

  /// Warns if the wrapper has last run another command than the one that the cluster would start. The log
  /// has that command with other quotes, so only the letters and digits are compared.
  private static func warnOfEditedLine(of job: Job, on cluster: Cluster) async {
    let ends = [job.lastSuccess, job.lastFailure].compactMap(\.self)
    guard let last = ends.max(by: { $0.endTime ?? .epoch < $1.endTime ?? .epoch }),
      let log: ListLogsResponse = try? await cluster.read(
        Methods.ExecutionService.listLogs, ListLogsRequest(execution: last.execution, pageSize: 1)),
      let heading = log.lines.first?.text, heading.hasPrefix("watching: ")
    else { return }
    let ran = String(heading.trimmingPrefix("watching: "))
    func essence(_ text: String) -> String { text.filter { $0.isLetter || $0.isNumber } }
    let forms = [job.command, "\(job.shell.isEmpty ? "/bin/sh" : job.shell) -c \(job.command)"]
    guard !forms.map(essence).contains(essence(ran)) else { return }
    Terminal.warn([
      """
      cron last ran job \(job.name) as `\(ran)`, but the cluster would run `\(job.command)`; if you have \
      edited the line, import the wrapped crontab again before you hand it over
      """
    ])
  }

  /// Cancels the runs that were requested while the job was paused. Cron has done the work in the
  /// meantime, so starting them now would be a surprise.
  private static func cancelForgottenRuns(of job: Job, on cluster: Cluster) async throws {
    guard job.counts.contains(where: { $0.name == "WAITING" && $0.count > 0 }) else { return }
    let newest = try await Listing<Execution>(limit: 1_000) { size, token in
      let page: ListExecutionsResponse = try await cluster.read(
        Methods.ExecutionService.listExecutions,
        ListExecutionsRequest(pageSize: size, pageToken: token, job: job.name))
      return (page.executions, page.nextPageToken)
    }
    for run in newest.items where run.waiting?.reason == .jobDisabled {
      let _: Execution = try await cluster.write(
        Methods.ExecutionService.cancelExecution,
        CancelExecutionRequest(
          execution: run.id, reason: "it was requested while the import was paused"))
      Terminal.warn([
        """
        cancelled execution \(run.id), which was waiting while \(job.name) was paused; to run \
        the job now, use 'clusterctl run \(job.name)'
        """
      ])
    }
  }
}

struct ImportDisable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "disable", abstract: "Disable imported jobs.",
    discussion: """
      Use this to go back to cron or systemd. 'clusterctl import enable' enables the jobs again.

      Examples:
        clusterctl import disable db1-user-alice
        clusterctl import disable db1-cron-crontab db1-timer-logrotate --permanent --note 'back to cron'
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var sets: ImportSets
  @Option(help: ArgumentHelp("The reason for disabling the jobs.", valueName: "text")) var note = ""
  @Flag(help: "The jobs are meant to stay disabled, so do not report them as forgotten.")
  var permanent = false

  func run(on cluster: Cluster) async throws {
    try await sets.change("disabled", on: cluster) { [note, permanent] job, cluster in
      let isNews = !note.isEmpty || permanent && job.disabled?.permanent != true
      guard job.enabled != false || job.awaitsImportEnable && isNews else { return nil }
      let text =
        note.isEmpty ? job.disabled?.note ?? JobStop.importNote : "\(JobStop.importNote): \(note)"
      return try await cluster.write(
        Methods.JobService.disableJob,
        DisableJobRequest(job: job.id, note: text, permanent: permanent),
        as: Job.self)
    }
  }
}

struct ImportSets: ParsableArguments {
  @Argument(
    help: "The import sets, as printed by the import. A job's set is in its 'import' label.")
  var sets: [String]

  /// Applies a change to every job in the sets, and prints a summary.
  /// - Parameter change: Returns the changed job, or nil if the job needs no change.
  func change(
    _ verb: String, on cluster: Cluster,
    _ change: @escaping @Sendable (Job, Cluster) async throws -> Job?
  ) async throws {
    let all = Dictionary(
      grouping: try await cluster.allJobs(), by: \.importSet)
    if let unknown = sets.first(where: { all[$0] == nil }) {
      let known = all.keys.compactMap { $0 }.sorted().prefix(20).joined(separator: ", ")
      throw Problem(
        "unknown import set '\(unknown)'", hint: known.isEmpty ? nil : "known sets: \(known)",
        status: .missing)
    }
    let jobs = Set(sets).flatMap { all[$0] ?? [] }
    var quiet = cluster
    quiet.printsWarnings = false
    let changed = try await ImportApplier.each(jobs) { [quiet] in try await change($0, quiet) }
    Terminal.warn(ImportReport.warnings(of: changed.filter { $0.enabled != false }))
    let names = changed.map(\.name).sorted()
    let tree = JSON.object([JSON.Member(verb, .array(names.map(JSON.string)))])
    Printer(format: cluster.output).tree(tree, name: names.joined(separator: "\n")) {
      [
        "\(NumberText.count(UInt64(names.count), "job")) \(verb), \(jobs.count - names.count) unchanged"
      ]
    }
  }
}
