internal import Control
internal import JobImport
internal import Messages
internal import Sandbox
internal import Units

/// Sends imported jobs to their destination: a cluster, a module, or only the terminal.
struct ImportRun {
  let flags: ImportFlags
  let global: GlobalOptions
  /// The crontab to wrap, with --watch.
  var crontab: Bytes?

  /// A dry run works without a cluster, so it does not wait long for one.
  private static let dryRunTimeout = TimeSpan.seconds(3)

  /// - Parameter switchOff: The instruction for disabling the originals before the jobs are
  ///   enabled.
  func finish(_ read: Import, switchOff: String) async throws {
    var report = ImportReport(result: read, isDryRun: flags.dryRun)
    if flags.noNotify { report.result.removeRecipients() }
    if read.skippedCount > 0 {
      var named = report
      named.result.assignNames()
      try requireAllLines(named)
    }
    var context = ""
    if flags.out == nil, let cluster = try await connect(&report) {
      context = cluster.contextFile
      do {
        try await send(&report, to: cluster)
      } catch {
        await cluster.close()
        throw error
      }
      await cluster.close()
    } else {
      report.result.assignNames()
      try requireAllLines(report)
      await advise(&report, on: nil)
      if let out = flags.out, !flags.dryRun {
        report.changes = read.jobs.map { _ in .written }
        report.steps = try ImportModules.write(report.result.jobs, to: out).map {
          "clusterctl module apply \(JoinLine.quoted($0))\(connection)"
        }
      }
    }
    if let crontab { return try showWrapped(crontab, &report, context: context) }
    let paused = report.jobs.filter(\.awaitsImportEnable)
    let sets = Set(paused.compactMap(\.importSet)).sorted()
    if !sets.isEmpty, !flags.dryRun {
      report.switchOff = switchOff
      report.steps.append("clusterctl import enable \(sets.joined(separator: " "))\(connection)")
      report.trial = paused.first { !$0.importRecord.isEmpty && $0.disabled == nil }.map {
        "clusterctl run \($0.name) --wait\(connection)"
      }
    }
    report.show(as: global.outputFormat)
  }

  private func requireAllLines(_ report: ImportReport) throws(Problem) {
    let read = report.result
    guard read.skippedCount > 0, !flags.partial || read.jobs.isEmpty else { return }
    if flags.dryRun { report.show(as: global.outputFormat) } else { Terminal.warn(read.warnings) }
    throw Problem(
      "nothing was changed because \(read.skippedCount) of the lines or timers cannot be imported",
      hint: flags.prune || read.jobs.isEmpty
        ? "the warnings above give the reasons"
        : "fix them, or add --partial to import only the others; the warnings above give the reasons",
      status: .data)
  }

  /// Standard output gets only the crontab, so that it can be redirected to a file.
  private func showWrapped(_ crontab: Bytes, _ report: inout ImportReport, context: String) throws {
    let program = HostFiles.resolved("/proc/self/exe") ?? "/usr/bin/clusterctl"
    let names = report.jobs.filter { $0.watched || $0.enabled == false }.map(\.name)
    let wrapped = report.result.wrap(crontab: crontab, program: program, watched: Set(names))
    report.crontab = wrapped
    if let first = names.first, let set = report.jobs[0].importSet, !flags.dryRun {
      // A binding has room for only 64 names.
      let patterns = names.count <= 64 ? names : ["'\(report.result.options.readablePrefix)*'"]
      let scope = patterns.joined(separator: " --name ")
      report.steps = [
        "echo '\(context)' > context.json",
        """
        clusterctl access grant watch-\(set) reporter --name \(scope) --days 365 \
        -o name\(connection) > token
        """,
        "\(JoinLine.quoted(program)) watch \(first) --check",
        "clusterctl import enable \(set)\(connection)",
      ]
    }
    report.show(as: global.outputFormat)
    if [.table, .wide].contains(global.outputFormat) { try Terminal.printData(wrapped) }
  }

  /// Returns the cluster, or nil for a dry run that cannot reach it.
  private func connect(_ report: inout ImportReport) async throws -> Cluster? {
    let isOptional = flags.dryRun && !flags.prune
    var opened: Cluster?
    do {
      var cluster = try await Cluster.connect(global)
      cluster.printsWarnings = false
      opened = cluster
      // Connecting alone does not show whether the cluster responds.
      let _: ListJobsResponse = try await cluster.read(
        Methods.JobService.listJobs, ListJobsRequest(pageSize: 1),
        timeout: isOptional && global.timeout == nil ? Self.dryRunTimeout : nil)
      return cluster
    } catch {
      await opened?.close()
      guard isOptional, let problem = error as? Problem else { throw error }
      report.result.warn(
        """
        all jobs are shown as new because they cannot be compared with a cluster: \
        \(problem.message)
        """
      )
      return nil
    }
  }

  private func send(_ report: inout ImportReport, to cluster: Cluster) async throws {
    var options = JobMerge.Options()
    options.overwrites = flags.overwrite
    let applier = ImportApplier(cluster: cluster)
    let plan = try await applier.plan(&report, options, prunes: flags.prune)
    try requireAllLines(report)
    if flags.dryRun {
      if flags.prune { report.deleted = plan.gone.map(\.name).sorted() }
    } else {
      if flags.prune, !plan.gone.isEmpty {
        let more = plan.gone.count > 10 ? " and \(plan.gone.count - 10) more" : ""
        try flags.confirmation.ask(
          "delete the jobs \(plan.gone.prefix(10).map(\.name).joined(separator: ", "))\(more)")
      }
      try await applier.apply(plan, to: &report, prunes: flags.prune)
    }
    for warning in ImportReport.warnings(of: report.jobs) { report.result.warn(warning) }
    await advise(&report, on: cluster)
    for job in plan.gone where !flags.prune {
      let state = job.enabled == false ? "" : " but is still enabled"
      report.result.warn(
        """
        job \(job.name) is no longer in the files\(state); use --prune to delete it. If the job \
        comes from another file, import the current file into a separate set with --set NAME
        """)
    }
  }

  private func advise(_ report: inout ImportReport, on cluster: Cluster?) async {
    guard !report.result.jobs.isEmpty, report.changes?.contains(.created) != false else { return }
    if crontab == nil { report.result.warn(await ImportAdvice.slots(of: flags.host, on: cluster)) }
    guard let cluster else { return }
    for warning in await ImportAdvice.monitoring(of: cluster) { report.result.warn(warning) }
  }

  /// The flags that a suggested command needs in order to reach the same cluster.
  private var connection: String {
    let files = [
      ("tls-authority", global.tlsAuthority), ("tls-certificate", global.tlsCertificate),
      ("tls-key", global.tlsKey),
      ("token-file", global.tokenFile),
    ]
    return (global.endpoint.map { ("endpoint", $0) } + files).compactMap { flag, value in
      value.map { " --\(flag) \(JoinLine.quoted($0))" }
    }.joined()
  }
}
