internal import ArgumentParser
internal import Messages
internal import Units

struct ScheduleBackfill: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "backfill",
    abstract: "Run a schedule's job for the times in a past range that are not done.",
    discussion: """
      Times are in the schedule's time zone, unless they have Z or an offset.

      A failed run is continued, as by 'clusterctl execution requeue'. The command waits for the runs. If \
      any do not complete, it names them and exits with status 1.

      Examples:
        clusterctl schedule backfill nightly --from 2027-03-01 --until 2027-03-08
        clusterctl schedule backfill report/hourly --from 7d --overlap allow --rate 10/m --yes
        clusterctl schedule backfill nightly --owed
        clusterctl schedule backfill nightly --from 30d --stop-on-failure
        clusterctl schedule backfill nightly --skip 0000000AK0001-3
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String
  @OptionGroup var period: PastRangeOptions
  @Flag(help: "Run only the times that the schedule owes. The range is then optional.") var owed =
    false
  @Flag(help: "Run every time from the beginning, even if it is done or dismissed.") var again =
    false
  @Option(
    help: ArgumentHelp(
      "Instead of a range, backfill the skipped runs with this ID, which 'schedule skipped' lists.",
      valueName: "id")) var skip: String?
  @Option(
    help: ArgumentHelp(
      """
      How runs may overlap: buffer-all runs them one at a time, allow runs them concurrently, \
      and skip omits a run while another execution of the schedule is unfinished.
      """, valueName: "policy"), completion: .list(["buffer-all", "allow", "skip"]))
  var overlap = "buffer-all"
  @Option(help: "The maximum rate of runs, such as 10/s or 100/5m.") var rate: String?
  @Flag(help: "Start no more runs after one has ended without completing.") var stopOnFailure =
    false
  @OptionGroup var options: OperationOptions

  func run(on cluster: Cluster) async throws {
    let policy: Schedule.Overlap = try ChoiceText.read(
      overlap, "backfill overlap policy", among: [.bufferAll, .allow, .skip])
    let limit = try rate.map(ScheduleBackfill.rate)
    guard skip == nil ? owed || period.from != nil : period.isEmpty else {
      throw Problem("use either --from (optionally with --until), --owed or --skip", status: .usage)
    }
    let stored: Schedule = try await cluster.read(
      Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
    var (range, words): (TimeRange?, String) = (nil, "recorded as skipped in \(skip ?? "")")
    if skip == nil {
      let read = try await period.read(in: stored.zone, on: cluster)
      (range, words) = (read.range, read.words)
    }
    // A backfill continues the failed runs of its range.
    let values = PlanText.values(
      try await cluster.warn(before: PreviewRunRequest(schedule: stored.id), except: .failureOpen))
    if !values.isEmpty { Terminal.printError(values.joined(separator: "\n")) }
    try await options.perform(on: cluster, nil) {
      "run \(stored.job) for \($0) of schedule \(stored.name), \(words)"
    } start: { _, validateOnly in
      try await cluster.write(
        Methods.ScheduleService.backfillSchedule,
        BackfillScheduleRequest(
          schedule: stored.id, range: range, overlap: policy, rate: limit,
          validateOnly: validateOnly, skip: skip ?? "", stopOnFailure: stopOnFailure, again: again,
          owedOnly: owed))
    }
  }

  /// Parses a rate such as `10/s`, `1/m` or `100/5m`.
  static func rate(_ text: String) throws -> RateLimit {
    guard let rate = RateLimit(text: text) else {
      throw Problem(
        "--rate: invalid rate '\(text)'", hint: "use a count and a period, such as 10/s or 100/5m",
        status: .usage)
    }
    return rate
  }
}
