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
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      "When it ends: the next 06:00 on this machine, or as 2027-03-27T06:00:00Z.", valueName: "time"
    ))
  var until: String?
  @Option(name: .customLong("for"), help: "How long it lasts, as 90m or 2h.") var span: String?
  @Option(help: "Why; everybody who looks at the cluster sees it.") var note = ""
  @Option(help: "What it stops: everything, schedules or queues.") var scope = "everything"
  @Flag(help: "Say what it would stop, and change nothing.") var dryRun = false

  func request(_ moments: MomentText) throws(Problem) -> FreezeRequest {
    guard until == nil || span == nil else {
      throw Problem("give one of --until and --for, not both", status: .usage)
    }
    var request = FreezeRequest(note: note, validateOnly: dryRun)
    request.scope = try ChoiceText.read(scope, "scope", among: [.everything, .schedules, .queues])
    if let until { request.untilTime = try moments.read(until, "--until").local }
    if let span {
      guard let length = SpanText.parse(span), length > .zero else {
        throw Problem("--for '\(span)' is no time span", hint: "as in 90m or 2h", status: .usage)
      }
      request.untilTime = try moments.read(span, "--for").local
    }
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

struct UnfreezeCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "unfreeze", abstract: "End a freeze. Due times that it left out do not run.",
    discussion: """
      Examples:
        clusterctl unfreeze
        clusterctl unfreeze 0000000AK0001
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Which one, if several are in force.") var id: String?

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
      Methods.QueueService.unfreeze, UnfreezeRequest(freeze: chosen))
    others.removeAll { $0.id == freeze.id }
    Printer(format: cluster.output).object(freeze, name: freeze.id) {
      ["freeze \(freeze.id) has ended; it left out \(NumberText.count(freeze.leftOut, "due time"))"]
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
      "\(TimeText.minute($0)), \(TimeText.span(max(.zero, $0 - now))) from now"
    }
    return "\(ChoiceText.name(freeze.scope)) until \(end ?? "further notice")"
  }

  static func touched(_ freeze: FreezeRecord) -> String {
    switch freeze.scope {
    case .schedules: NumberText.count(freeze.touches, "schedule")
    case .queues: NumberText.count(freeze.touches, "queue")
    default: "schedules and queues: \(NumberText.grouped(freeze.touches))"
    }
  }
}
