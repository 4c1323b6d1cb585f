internal import ArgumentParser
internal import JobImport
internal import Messages
internal import StateMachine

/// The flags and the steps that the imports of crontabs and of timers share.
struct ImportFlags: ParsableArguments {
  enum Overlap: String, ExpressibleByArgument, CaseIterable { case skip, allow }
  enum CatchUp: String, ExpressibleByArgument, CaseIterable { case latest, nothing }

  @OptionGroup var placement: PlacementFlags
  @Option(help: "The host's time zone (default: this machine's).") var zone: String?
  @Option(help: "The queue of the jobs.") var queue: String?
  @Option(
    help: ArgumentHelp(
      "An address or channel that hears of failures; may be repeated.", valueName: "to"))
  var notify: [String] = []
  @Option(help: "Whether a run starts while the one before it goes on.") var overlap: Overlap?
  @Option(help: "Whether one run makes up for those that an outage missed.") var catchUp: CatchUp?
  @Option(
    help: ArgumentHelp(
      "One name for these jobs (default: one for each user, file or timer).", valueName: "name"))
  var set: String?
  @Flag(help: "Print the jobs, and change nothing. It needs no cluster.") var dryRun = false
  @Option(
    help: ArgumentHelp("Write a module instead. It needs no cluster.", valueName: "dir"),
    completion: .directory)
  var out: String?
  @Flag(help: "Import nothing unless everything can be imported.") var strict = false
  @Flag(help: "Delete the jobs of these sets that the files lack.") var prune = false
  @OptionGroup var confirmation: Confirmation

  func validate() throws {
    if prune, dryRun || out != nil {
      throw ValidationError(
        "--prune needs the cluster; an import without it names what it would delete")
    }
    if let set, set.wholeMatch(of: /[a-z0-9][a-z0-9._-]{0,127}/) == nil {
      throw ValidationError("--set takes up to 128 small letters, digits, '.', '_' and '-'")
    }
  }

  func begin() throws -> Import {
    var options = ImportOptions()
    options.placement = try placement.placement()
    let selector = try PlacementFlags.selector(placement.on.sorted(), "on")
    let host = selector.wholeMatch(of: /host *= *"?([^"\s]+)"?/)
    options.scope = host.map { String($0.output.1) } ?? selector
    options.zone = try zone ?? ImportHost.zone()
    guard ImportHost.isZone(options.zone) else {
      throw Problem(
        "there is no time zone '\(options.zone)'", hint: "as in Europe/Berlin", status: .data)
    }
    options.isZone = ImportHost.isZone
    (options.queue, options.set, options.recipients) = (queue ?? "", set, notify)
    options.overlap = overlap.map { $0 == .allow ? .allow : .skip }
    options.catchUp = catchUp.map { $0 == .latest ? .latest : .nothing }
    // A wrong flag is said once, and not for every line.
    for text in [selector, options.placement?.preferred ?? ""] where !text.isEmpty {
      if let problem = LabelSelector.problem(of: text) {
        throw Problem(
          "'\(text)' selects no workers: \(problem)", hint: "as in host=db1", status: .usage)
      }
    }
    var probe = Job(name: "probe", queue: options.queue)
    (probe.command, probe.placement, probe.notify) = (
      "true", options.placement, NotifyPolicy(to: notify)
    )
    if let problem = JobCheck.problem(of: probe) { throw Problem(problem, status: .usage) }

    var result = Import(options)
    if zone == nil {
      result.warn("times are in \(options.zone), this machine's zone; --zone names the host's")
    }
    if selector.isEmpty { result.warn("without --on host=NAME, any worker may run these jobs") }
    if overlap == .allow, catchUp != .nothing {
      result.warn("with --overlap allow, runs pile up while the host is down; see --catch-up")
    }
    return result
  }

  /// - Parameter switchOff: what has to be done before the jobs are enabled.
  func finish(_ read: Import, _ global: GlobalOptions, switchOff: String) async throws {
    var report = ImportReport(result: read)
    let isRefused = read.skippedCount > 0 && (strict || prune || read.jobs.isEmpty)
    if dryRun || isRefused {
      report.result.assignNames()
      if dryRun { report.show(as: global.outputFormat) } else { Terminal.warn(read.warnings) }
      guard isRefused else { return }
      throw Problem(
        "nothing was changed, since \(read.skippedCount) of the lines or timers cannot be imported",
        hint: prune ? "--prune would delete their jobs" : "the warnings say why", status: .data)
    }
    if let out {
      report.result.assignNames()
      report.changes = read.jobs.map { _ in .written }
      report.steps = try ImportModules.write(report.result.jobs, to: out).map {
        "clusterctl module apply \(JoinLine.quoted($0))\(connection(global))"
      }
    } else {
      var cluster = try await Cluster.connect(global)
      cluster.printsWarnings = false
      do {
        try await ImportApplier(cluster: cluster).apply(
          &report, pruning: prune ? confirmation : nil)
      } catch {
        await cluster.close()
        throw error
      }
      await cluster.close()
    }
    let waiting = Set(report.jobs.filter(\.awaitsImportEnable).compactMap(\.importSet)).sorted()
    if !waiting.isEmpty {
      report.switchOff = switchOff
      report.steps.append(
        "clusterctl import enable \(waiting.joined(separator: " "))\(connection(global))")
    }
    report.show(as: global.outputFormat)
  }

  /// The flags by which a printed command reaches the same cluster.
  private func connection(_ global: GlobalOptions) -> String {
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
