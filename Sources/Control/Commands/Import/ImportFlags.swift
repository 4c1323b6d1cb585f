internal import ArgumentParser
internal import JobImport
internal import Messages
internal import StateMachine

/// The flags that the imports of crontabs and of timers share.
struct ImportFlags: ParsableArguments {
  enum Overlap: String, ExpressibleByArgument, CaseIterable { case skip, allow }
  enum CatchUp: String, ExpressibleByArgument, CaseIterable { case latest, nothing }

  @OptionGroup var placement: PlacementFlags
  @Option(
    name: .zone, help: "The host's time zone (default: this machine's).",
    completion: Completion.zones) var zone: String?
  @Option(help: "The queue of the jobs.") var queue: String?
  @Option(
    help: ArgumentHelp(
      "An address or channel to notify, instead of MAILTO or the owner; may be repeated.",
      valueName: "to"))
  var notify: [String] = []
  @Option(help: "Whether a run starts while the one before it goes on.") var overlap: Overlap?
  @Option(help: "Whether one run makes up for those that an outage missed.") var catchUp: CatchUp?
  @Option(
    help: ArgumentHelp(
      "One name for these jobs (default: one for each user, file or timer).", valueName: "name"))
  var set: String?
  @Flag(
    help:
      "Print the jobs and what would change, but change nothing. It also works without a cluster.")
  var dryRun = false
  @Option(
    help: ArgumentHelp("Write a module instead. It needs no cluster.", valueName: "dir"),
    completion: .directory)
  var out: String?
  @Flag(help: "Import nothing unless everything can be imported.") var strict = false
  @Flag(help: "Delete the jobs of these sets that the files lack.") var prune = false
  @Flag(help: "Replace the edits that operators made to values of the files.") var overwrite = false
  @Flag(help: "Give jobs that an earlier release imported the defaults of a new import.")
  var updateDefaults = false
  @OptionGroup var confirmation: Confirmation

  func validate() throws {
    if out != nil, prune || overwrite || updateDefaults {
      throw ValidationError("--prune, --overwrite and --update-defaults have no effect with --out")
    }
    if let set, set.wholeMatch(of: /[a-z0-9][a-z0-9._-]{0,127}/) == nil {
      throw ValidationError("--set takes up to 128 small letters, digits, '.', '_' and '-'")
    }
  }

  /// Nil unless `--on` names one host.
  var host: String? {
    let selector = try? PlacementFlags.selector(placement.on.sorted(), "on")
    return selector?.wholeMatch(of: /host *= *"?([^"\s]+)"?/).map { String($0.output.1) }
  }

  /// - Parameter adjust: sets the options that only one kind of import has.
  func begin(_ adjust: (inout ImportOptions) -> Void = { _ in }) throws -> Import {
    var options = ImportOptions()
    adjust(&options)
    options.placement = try placement.placement()
    let selector = try PlacementFlags.selector(placement.on.sorted(), "on")
    options.scope = host ?? selector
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
}
