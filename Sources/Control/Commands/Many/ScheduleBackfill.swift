internal import ArgumentParser
internal import Messages
internal import Units

struct ScheduleBackfill: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "backfill", abstract: "Run a schedule's job for each due time of a past range.",
    discussion: """
      Times are in the schedule's zone, unless they have Z or an offset.

      Examples:
        clusterctl schedule backfill nightly --from 2027-03-01 --until 2027-03-08
        clusterctl schedule backfill report/hourly --from 7d --overlap allow --rate 10/m --yes
        clusterctl schedule backfill nightly --skip 0000000AK0001-3
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Id, name, or job/name.", completion: Completion.schedules)
  var schedule: String
  @Option(help: "The start, which is included: a time, or a span before now.") var from: String?
  @Option(help: "The end, which is not included.") var until = "now"
  @Option(help: "Instead of a range: an id that 'schedule skipped' lists.") var skip: String?
  @Option(
    help: """
      buffer-all runs one after the other; allow does not wait; skip leaves out what is due while \
      an execution of the schedule is live.
      """, completion: .list(["buffer-all", "allow", "skip"]))
  var overlap = "buffer-all"
  @Option(help: "The most due times in a span, as in 10/s or 100/5m.") var rate: String?
  @OptionGroup var options: OperationOptions

  func run(on cluster: Cluster) async throws {
    let policy: Schedule.Overlap = try ChoiceText.read(
      overlap, "overlap policy for a backfill", among: [.bufferAll, .allow, .skip])
    let limit = try rate.map(ScheduleBackfill.rate)
    guard (from == nil) != (skip == nil), skip == nil || until == "now" else {
      throw Problem("give either --from, with or without --until, or --skip", status: .usage)
    }
    let stored: Schedule = try await cluster.read(
      Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
    let (range, words) = try await range(of: stored, on: cluster)
    try await options.perform(on: cluster, nil) {
      "run \(stored.job) for \($0) of schedule \(stored.name), \(words)"
    } start: { _, validateOnly in
      try await cluster.write(
        Methods.ScheduleService.backfillSchedule,
        BackfillScheduleRequest(
          schedule: stored.id, range: range, overlap: policy, rate: limit,
          validateOnly: validateOnly, skip: skip ?? ""))
    }
  }

  private func range(of stored: Schedule, on cluster: Cluster) async throws -> (
    TimeRange?, words: String
  ) {
    guard let from else { return (nil, "left out in \(skip ?? "")") }
    let moments = try await MomentText.inZone(stored.zone, .past, on: cluster)
    let start = try await moments.read(from, "--from").resolved(in: stored.zone, on: cluster)
    let end = try await moments.read(until, "--until").resolved(in: stored.zone, on: cluster)
    try Problem.check(from: start, "--from", until: end)
    let words = "from \(TimeText.utc(start)) until \(TimeText.utc(min(end, moments.now)))"
    return (TimeRange(startTime: start, endTime: end), words)
  }

  /// Reads `10/s`, `1/m`, `100/5m`.
  static func rate(_ text: String) throws -> RateLimit {
    guard let rate = RateLimit(text: text) else {
      throw Problem("--rate: '\(text)' is no rate", hint: "as in 10/s or 100/5m", status: .usage)
    }
    return rate
  }
}
