internal import ArgumentParser
internal import Messages
internal import Units

struct FreezeCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "freeze",
    abstract: "Stop new work from starting, for example during maintenance.",
    discussion: """
      During a freeze, scheduled runs are skipped and queued executions wait. Executions that \
      are already running continue. Without --until or --for, the freeze lasts until you run \
      'clusterctl unfreeze'.

      Examples:
        clusterctl freeze --until 06:00 --note 'the array is being replaced'
        clusterctl freeze --for 2h --scope schedules
        clusterctl freeze --filter 'labels.site = berlin' --dry-run
        clusterctl freeze --scope modules --filter 'name = billing'
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      "End the freeze at this time, such as 06:00 (local time) or 2027-03-27T06:00:00Z.",
      valueName: "time"
    ))
  var until: String?
  @Option(
    name: .customLong("for"),
    help: ArgumentHelp(
      "End the freeze after this duration, such as 90m or 2h.", valueName: "duration"))
  var span: String?
  @Option(
    help: ArgumentHelp(
      "The reason for the freeze, which is shown in the cluster's status.", valueName: "text"))
  var note = ""
  @OptionGroup var stop: PermanenceOption
  @Option(help: "What to freeze: everything, schedules, queues or modules.")
  var scope = "everything"
  @Option(
    help: ArgumentHelp(
      """
      Freeze only the schedules, queues or modules that match this filter expression. With the \
      scope 'everything', the filter selects jobs.
      """, valueName: "expression"))
  var filter = ""
  @Flag(help: "Show what would be frozen, without changing anything.") var dryRun = false

  func request(_ moments: MomentText) throws(Problem) -> FreezeRequest {
    var request = FreezeRequest(
      filter: filter, note: note, validateOnly: dryRun, permanent: stop.permanent)
    request.untilTime = try moments.end(until: until, for: span)
    request.scope = try ChoiceText.read(
      scope, "scope", among: [.everything, .schedules, .queues, .modules])
    return request
  }

  func run(on cluster: Cluster) async throws {
    let freeze: FreezeRecord = try await cluster.write(
      Methods.QueueService.freeze, try request(.local(.future)))
    Printer(format: cluster.output).object(freeze, name: freeze.id) {
      let what = "\(FreezeText.extent(freeze, now: TimeText.now())) (\(FreezeText.touched(freeze)))"
      return dryRun
        ? ["would freeze \(what)"]
        : ["froze \(what)", "to end the freeze: clusterctl unfreeze \(freeze.id)"]
          + (freeze.scope == .queues
            ? [] : ["scheduled runs are skipped, unless you add --run-missed then"])
    }
  }
}

extension MomentText {
  /// Returns the end time given by `--until` or `--for`, or nil if neither is set.
  func end(until: String?, for duration: String?) throws(Problem) -> Instant? {
    guard until == nil || duration == nil else {
      throw Problem("--until and --for cannot be used together", status: .usage)
    }
    if let until { return try read(until, "--until").local }
    guard let duration else { return nil }
    guard let length = DurationText.parse(duration), length > .zero else {
      throw Problem(
        "invalid duration '\(duration)' for --for",
        hint: "use a number and a unit, such as 90m or 2h", status: .usage)
    }
    return try read(duration, "--for").local
  }
}

struct UnfreezeCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "unfreeze",
    abstract: "End a freeze.",
    discussion: """
      Waiting executions can start again, and schedules resume. Scheduled runs that were missed \
      during the freeze are not run unless you add --run-missed.

      Examples:
        clusterctl unfreeze
        clusterctl unfreeze 0000000AK0001 --run-missed
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The ID of the freeze. Required if more than one is active.") var id: String?
  @Flag(
    help: "Run the missed scheduled runs, according to each schedule's --catch-up policy.")
  var runMissed = false

  func run(on cluster: Cluster) async throws {
    var others = try await cluster.read(
      Methods.QueueService.listFreezes, ListFreezesRequest(), as: ListFreezesResponse.self
    ).freezes
    let now = TimeText.now()
    guard id != nil || others.count <= 1 else {
      throw Problem(
        "\(others.count) freezes are active",
        excerpt: others.map { FreezeText.line($0, now: now) },
        hint: "specify which one to end, such as 'clusterctl unfreeze \(others[0].id)'",
        status: .usage)
    }
    guard let chosen = id ?? others.first?.id else {
      return Printer(format: cluster.output).object(Empty(), name: "") { ["nothing is frozen"] }
    }
    let freeze: FreezeRecord = try await cluster.write(
      Methods.QueueService.unfreeze, UnfreezeRequest(freeze: chosen, makeUp: runMissed))
    others.removeAll { $0.id == freeze.id }
    let madeUp =
      runMissed ? "; \(NumberText.count(freeze.madeUp, "catch-up run")) created so far" : ""
    Printer(format: cluster.output).object(freeze, name: freeze.id) {
      let leftOut = NumberText.count(freeze.leftOut, "scheduled run")
      return ["freeze \(freeze.id) has ended; it skipped \(leftOut)\(madeUp)"]
        + others.map { FreezeText.line($0, now: now) }
    }
  }
}

enum FreezeText {
  /// Returns the line that `status` shows for an active freeze.
  static func line(_ freeze: FreezeRecord, now: Instant) -> String {
    let pause = freeze.pause ?? Pause()
    let note = pause.note.split(whereSeparator: \.isNewline).joined(separator: " ")
    return "FROZEN   \(extent(freeze, now: now)), by \(People.name(pause.author))"
      + (note.isEmpty ? "" : ": \(note)") + "   (\(freeze.id))"
  }

  static func extent(_ freeze: FreezeRecord, now: Instant) -> String {
    let end = freeze.pause?.untilTime.map {
      "\(TimeText.minute($0)), \(TimeText.duration(max(.zero, $0 - now))) from now"
    }
    let scope = ChoiceText.name(freeze.scope)
    let some = "\(freeze.scope == .everything ? "jobs" : scope) matching \(freeze.filter)"
    let length =
      freeze.pause?.permanent == true ? "permanently" : "until \(end ?? "further notice")"
    return "\(freeze.filter.isEmpty ? scope : some) \(length)"
  }

  static func touched(_ freeze: FreezeRecord) -> String {
    switch freeze.scope {
    case .schedules: NumberText.count(freeze.touches, "schedule")
    case .queues: NumberText.count(freeze.touches, "queue")
    case .everything where freeze.filter.isEmpty:
      "schedules and queues: \(NumberText.grouped(freeze.touches))"
    default: "schedules and jobs: \(NumberText.grouped(freeze.touches))"
    }
  }
}
