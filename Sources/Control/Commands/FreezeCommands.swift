internal import ArgumentParser
internal import Messages
internal import Units

struct FreezeCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "freeze",
    abstract: "Stop everything: due times are left out, executions wait, what runs goes on.",
    discussion: """
      Without --until and --for it lasts until 'clusterctl unfreeze'.

      Examples:
        clusterctl freeze --until 06:00 --note 'the array is being replaced'
        clusterctl freeze --for 2h --scope schedules
        clusterctl freeze --filter 'labels.site = berlin' --dry-run
        clusterctl freeze --scope modules --filter 'name = billing'
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      "When it ends: the next 06:00 on this machine, or as 2027-03-27T06:00:00Z.", valueName: "time"
    ))
  var until: String?
  @Option(name: .customLong("for"), help: "How long it lasts, as 90m or 2h.") var span: String?
  @Option(help: "Why; everybody who looks at the cluster sees it.") var note = ""
  @Option(help: "What it stops: everything, schedules, queues or modules.") var scope = "everything"
  @Option(help: "Only these schedules, queues or modules; with everything, only these jobs.")
  var filter = ""
  @Flag(help: "Say what it would stop, and change nothing.") var dryRun = false

  func request(_ moments: MomentText) throws(Problem) -> FreezeRequest {
    var request = FreezeRequest(filter: filter, note: note, validateOnly: dryRun)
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
        : ["froze \(what)", "to end it: clusterctl unfreeze \(freeze.id)"]
    }
  }
}

extension MomentText {
  /// The end that `--until` or `--for` gives.
  func end(until: String?, for duration: String?) throws(Problem) -> Instant? {
    guard until == nil || duration == nil else {
      throw Problem("give one of --until and --for, not both", status: .usage)
    }
    if let until { return try read(until, "--until").local }
    guard let duration else { return nil }
    guard let length = DurationText.parse(duration), length > .zero else {
      throw Problem("--for '\(duration)' is no time span", hint: "as in 90m or 2h", status: .usage)
    }
    return try read(duration, "--for").local
  }
}

struct UnfreezeCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "unfreeze",
    abstract: "End a freeze. Due times that it left out run only with --make-up.",
    discussion: """
      Examples:
        clusterctl unfreeze
        clusterctl unfreeze 0000000AK0001 --make-up
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Which one, if several are in force.") var id: String?
  @Flag(name: .runMissed, help: "Each schedule makes up what was left out, as its --catch-up says.")
  var makeUp =
    false

  func run(on cluster: Cluster) async throws {
    var others = try await cluster.read(
      Methods.QueueService.listFreezes, ListFreezesRequest(), as: ListFreezesResponse.self
    ).freezes
    let now = TimeText.now()
    guard id != nil || others.count <= 1 else {
      throw Problem(
        "\(others.count) freezes are in force",
        excerpt: others.map { FreezeText.line($0, now: now) },
        hint: "name one: clusterctl unfreeze \(others[0].id)", status: .usage)
    }
    guard let chosen = id ?? others.first?.id else {
      return Printer(format: cluster.output).object(Empty(), name: "") { ["nothing is frozen"] }
    }
    let freeze: FreezeRecord = try await cluster.write(
      Methods.QueueService.unfreeze, UnfreezeRequest(freeze: chosen, makeUp: makeUp))
    others.removeAll { $0.id == freeze.id }
    let madeUp = makeUp ? ", made up by \(NumberText.count(freeze.madeUp, "run")) so far" : ""
    Printer(format: cluster.output).object(freeze, name: freeze.id) {
      let leftOut = NumberText.count(freeze.leftOut, "due time")
      return ["freeze \(freeze.id) has ended; it left out \(leftOut)\(madeUp)"]
        + others.map { FreezeText.line($0, now: now) }
    }
  }
}

enum FreezeText {
  /// One line for a freeze in force, as the status shows it.
  static func line(_ freeze: FreezeRecord, now: Instant) -> String {
    let pause = freeze.pause ?? Pause()
    let note = pause.note.split(whereSeparator: \.isNewline).joined(separator: " ")
    return "FROZEN   \(extent(freeze, now: now)), by \(pause.author)"
      + (note.isEmpty ? "" : ": \(note)") + "   (\(freeze.id))"
  }

  static func extent(_ freeze: FreezeRecord, now: Instant) -> String {
    let end = freeze.pause?.untilTime.map {
      "\(TimeText.minute($0)), \(TimeText.duration(max(.zero, $0 - now))) from now"
    }
    let scope = ChoiceText.name(freeze.scope)
    let some = "\(freeze.scope == .everything ? "jobs" : scope) with \(freeze.filter)"
    return "\(freeze.filter.isEmpty ? scope : some) until \(end ?? "further notice")"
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
