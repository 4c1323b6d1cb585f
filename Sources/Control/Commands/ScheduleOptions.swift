internal import ArgumentParser
internal import Messages
internal import Units

/// The settings of a schedule that `schedule create` and `schedule update` share.
struct ScheduleOptions: ParsableArguments {
  @Option(help: "A cron expression: five fields, or six with seconds.") var cron: String?
  @Option(help: "An interval, as in 90s, 6h, 1d, 1mo.") var every: String?
  @Option(help: "One time, as in 2027-03-28T02:30: in the zone, unless it has Z or an offset.")
  var at: String?
  @Option(help: "An IANA zone; a new schedule has UTC.") var zone: String?
  @Option(
    help: "allow, skip, buffer-one, buffer-all, cancel-other or terminate-other.",
    completion: Completion.choices(Schedule.Overlap.self))
  var overlap: String?
  @Option(
    help: "For missed due times: latest, each or nothing.",
    completion: Completion.choices(Schedule.CatchUp.self))
  var catchUp: String?
  @Option(help: "The most runs; 0 is no limit.") var maxRuns: UInt64?
  @Option(help: "JSON, or @file.") var payload: String?
  @Option var description: String?

  var hasTiming: Bool { cron != nil || every != nil || at != nil }

  /// - Parameter storedZone: where `--at` is read without `--zone`.
  func timing(storedZone: String = "", on cluster: Cluster) async throws -> Schedule.Timing {
    try await Timing.parse(cron: cron, every: every, at: at, zone: zone ?? storedZone, on: cluster)
  }

  /// Sets what was given, and returns those fields by their names in an update's mask.
  @discardableResult
  func apply(to schedule: inout Schedule, timing: Schedule.Timing?) throws -> [String] {
    var mask: [String] = []
    func set<Value>(_ name: String, _ value: Value?, _ field: WritableKeyPath<Schedule, Value>) {
      guard let value else { return }
      schedule[keyPath: field] = value
      mask.append(name)
    }
    if let timing {
      schedule.timing = timing
      switch timing {
      case .cron: mask.append("cron")
      case .interval: mask.append("interval")
      case .atTime: mask.append("at_time")
      }
    }
    set("zone", zone, \.zone)
    if let overlap { set("overlap", try ChoiceText.read(overlap, "overlap policy"), \.overlap) }
    if let catchUp { set("catch_up", try ChoiceText.read(catchUp, "catch-up policy"), \.catchUp) }
    set("max_runs", maxRuns, \.maxRuns)
    set("payload", try payload.map(Payload.read), \.payload)
    set("description", description, \.description)
    return mask
  }
}

struct ScheduleUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update",
    abstract: "Change the settings of a schedule that are given; the others stay.",
    discussion: """
      An empty --payload or --description removes it.

      Examples:
        clusterctl schedule update nightly --cron '0 3 * * *' --zone Europe/Berlin
        clusterctl schedule update report/often --every 5m --overlap buffer-one --dry-run
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Id, name, or job/name.", completion: Completion.schedules)
  var schedule: String
  @OptionGroup var settings: ScheduleOptions
  @Flag(help: "Check the schedule, and change nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let stored: Schedule = try await cluster.read(
      Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
    let timing =
      settings.hasTiming ? try await settings.timing(storedZone: stored.zone, on: cluster) : nil
    let request = try request(for: stored, timing: timing)
    let changed: Schedule = try await cluster.write(Methods.ScheduleService.updateSchedule, request)
    let moves = timing != nil || settings.zone != nil
    let meaning = moves ? await ScheduleMeaning.text(changed, on: cluster) : nil
    let name = "schedule \(changed.name) of \(changed.job)"
    let fields = request.updateMask.joined(separator: ", ")
    Printer(format: cluster.output).object(changed, name: changed.id) {
      let outcome =
        dryRun
        ? "would be updated: \(fields)"
        : changed.version == stored.version
          ? "unchanged" : "updated to version \(changed.version): \(fields)"
      return ["\(name) \(outcome)"] + (meaning.map { ["it runs \($0)"] } ?? [])
    }
  }

  func request(for stored: Schedule, timing: Schedule.Timing?) throws -> UpdateScheduleRequest {
    var schedule = Schedule(name: stored.name, job: stored.job)
    // The id tells it from a later schedule of that name. The node checks a payload by the content
    // type beside it.
    (schedule.id, schedule.contentType) = (stored.id, stored.contentType)
    let mask = try settings.apply(to: &schedule, timing: timing)
    // An empty mask would replace the whole definition.
    guard !mask.isEmpty else {
      throw Problem(
        "no setting is given", hint: "see clusterctl schedule update --help", status: .usage)
    }
    return UpdateScheduleRequest(
      schedule: schedule, updateMask: mask, expectedVersion: stored.version, validateOnly: dryRun)
  }
}
