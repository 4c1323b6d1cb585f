internal import ArgumentParser
internal import Control
internal import Definitions
internal import JobImport
internal import Messages
internal import StateMachine

/// The flags shared by `import crontab` and `import systemd`.
struct ImportFlags: ParsableArguments {
  enum Overlap: String, ExpressibleByArgument, CaseIterable { case skip, allow }
  enum CatchUp: String, ExpressibleByArgument, CaseIterable { case latest, nothing }

  @OptionGroup var placement: PlacementFlags
  @Option(
    name: .zone, help: "The time zone of the host (default: the time zone of this machine).",
    completion: Completion.zones) var zone: String?
  @Option(help: "The queue in which the jobs run.") var queue: String?
  @Option(
    help: ArgumentHelp(
      "An email address or channel to notify instead of MAILTO or the owner. Can be repeated.",
      valueName: "recipient"))
  var notify: [String] = []
  @Flag(help: "Give the jobs no recipients, so that their alerts go to the cluster's operators.")
  var noNotify = false
  @Option(
    help: ArgumentHelp(
      "Whether to skip or allow a run while the previous run is still in progress.",
      valueName: "policy"))
  var overlap: Overlap?
  @Option(
    help: ArgumentHelp(
      "What to run after an outage: the latest missed run, or nothing.", valueName: "policy"))
  var catchUp: CatchUp?
  @Option(
    help: ArgumentHelp(
      """
      A name for this group of imported jobs (an import set), by which you later enable, move and prune \
      them (default: one set for each user, file or timer).
      """, valueName: "name"))
  var set: String?
  @Flag(
    help:
      """
      Show the jobs and what would change, without changing anything. This also works without a \
      cluster.
      """)
  var dryRun = false
  @Option(
    help: ArgumentHelp(
      "Write the jobs to a module in this directory instead of to a cluster.",
      valueName: "directory"),
    completion: .directory)
  var out: String?
  @Flag(help: "Import the other lines and timers if some cannot be imported, instead of failing.")
  var partial = false
  /// The manual of release 0.6.0 recommends this flag for what is the default.
  @Flag(help: .private) var strict = false
  @Flag(help: "Delete jobs in the same import sets that are no longer in the files.")
  var prune = false
  @Flag(help: "Overwrite manual edits to the jobs with the values from the files.")
  var overwrite = false
  @OptionGroup var confirmation: Confirmation

  func validate() throws {
    guard !placement.on.isEmpty else {
      throw ValidationError(
        "--on is required: name the host that these jobs belong to, as in --on db1")
    }
    if partial, prune || strict {
      throw ValidationError(
        "--partial cannot be used with "
          + (prune ? "--prune, which would delete the jobs of the skipped lines" : "--strict"))
    }
    if noNotify, !notify.isEmpty {
      throw ValidationError("--notify and --no-notify cannot be used together")
    }
    if out != nil, prune || overwrite {
      throw ValidationError("--prune and --overwrite have no effect with --out")
    }
    if let set, set.wholeMatch(of: /[a-z0-9][a-z0-9._-]{0,127}/) == nil {
      throw ValidationError(
        "invalid name for --set: use up to 128 lowercase letters, digits, '.', '_' and '-'")
    }
  }

  /// The host that `--on` selects, or nil unless it selects exactly one by name.
  var host: String? {
    let selector = try? PlacementFlags.selector(placement.on.sorted(), "on")
    return selector?.wholeMatch(of: /host *= *"?([^"\s]+)"?/).map { String($0.output.1) }
  }

  /// Validates the flags and returns an empty import.
  /// - Parameter adjust: Sets the options that are specific to one kind of import.
  func begin(_ adjust: (inout ImportOptions) -> Void = { _ in }) throws -> Import {
    var options = ImportOptions()
    adjust(&options)
    options.placement = try placement.placement()
    let selector = try PlacementFlags.selector(placement.on.sorted(), "on")
    options.scope = host ?? selector
    options.zone = try zone ?? ImportHost.zone()
    guard ImportHost.isZone(options.zone) else {
      throw Problem(
        "unknown time zone '\(options.zone)'", hint: "use an IANA name such as Europe/Berlin",
        status: .data)
    }
    options.isZone = ImportHost.isZone
    (options.queue, options.set, options.recipients) = (queue ?? "", set, notify)
    options.overlap = overlap.map { $0 == .allow ? .allow : .skip }
    options.catchUp = catchUp.map { $0 == .latest ? .latest : .nothing }
    // Check the flags here, so that a mistake is reported once and not for every line.
    for text in [selector, options.placement?.preferred ?? ""] where !text.isEmpty {
      if let problem = LabelSelector.problem(of: text) {
        throw Problem(
          "invalid worker selector '\(text)': \(problem)",
          hint: "use a label and a value, such as host=db1", status: .usage)
      }
    }
    var probe = Job(name: "probe", queue: options.queue)
    (probe.command, probe.placement, probe.notify) = (
      "true", options.placement, NotifyPolicy(to: notify)
    )
    if let problem = JobCheck.problem(of: probe) { throw Problem(problem, status: .usage) }

    var result = Import(options)
    if zone == nil {
      result.warn(
        """
        schedules use this machine's time zone, \(options.zone); use --zone if the host's is \
        different
        """)
    }
    if overlap == .allow, catchUp != .nothing {
      result.warn("with --overlap allow, runs accumulate while the host is down; see --catch-up")
    }
    return result
  }
}
