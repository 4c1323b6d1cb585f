internal import ArgumentParser
internal import Messages
internal import Units

struct JobOutcomes: ClusterCommand {
  typealias Counts = ListOutcomesResponse.Minute

  enum Step: String, ExpressibleByArgument, CaseIterable { case hour, minute }

  static let configuration = CommandConfiguration(
    commandName: "outcomes", abstract: "Count the outcomes of executions in the last 24 hours.",
    discussion: """
      Examples:
        clusterctl job outcomes
        clusterctl job outcomes report --by minute --since 1h
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the job. Default: all jobs.", completion: Completion.jobs)
  var job: String?
  @Option(
    help: ArgumentHelp(
      "The period that each row covers. Periods without a finished execution are omitted.",
      valueName: "period"))
  var by = Step.hour
  @Option(
    help: ArgumentHelp(
      "Start this long ago, such as 1h, or at this time (local unless it has Z or an offset).",
      valueName: "time"))
  var since: String?

  func run(on cluster: Cluster) async throws {
    let now = TimeText.now()
    let start = try since.map { try MomentText.local(.past, now: now).read($0, "--since").local }
    if let start, now - start > .hours(24) {
      Terminal.printError("warning: outcomes are only kept for 24 hours")
    }
    let answer: ListOutcomesResponse = try await cluster.read(
      Methods.ExecutionService.listOutcomes, ListOutcomesRequest(job: job ?? "", startTime: start))
    let rows = by == .minute ? answer.minutes : JobOutcomes.hours(answer.minutes, TimeText.wall)
    Printer(format: cluster.output).list(rows, names: { "\($0.startTime ?? .epoch)" }) { rows, _ in
      JobOutcomes.table(rows, by)
    }
  }

  /// Sums the minutes by local hour. In some time zones, these hours begin at half past in UTC.
  static func hours(_ minutes: [Counts], _ wall: (Instant) -> Instant) -> [Counts] {
    var hours: [Counts] = []
    for minute in minutes {
      guard let time = minute.startTime else { continue }
      let start = time - .seconds(wall(time).seconds % 3_600)
      if hours.last?.startTime != start { hours.append(Counts(startTime: start)) }
      hours[hours.count - 1].add(minute)
    }
    return hours
  }

  static func table(_ rows: [Counts], _ step: Step) -> Table {
    let titles = ["COMPLETED", "FAILED", "TIMEOUT", "CANCELLED", "EXPIRED"]
    var table = Table(
      [.init(step.rawValue.uppercased())] + titles.map { .init($0, .right) } + [.init("")])
    let maximum = max(1, rows.map(\.all).max() ?? 0)
    var total = Counts()
    for row in rows {
      total.add(row)
      // Round up, so that a single failure is visible.
      func bar(_ mark: String, _ count: UInt64) -> String {
        String(repeating: mark, count: Int((Double(count) * 16 / Double(maximum)).rounded(.up)))
      }
      table.add(
        [TimeText.minute(row.startTime ?? .epoch)] + row.counts.map(NumberText.grouped)
          + [bar("█", row.completed) + bar("░", row.all - row.completed)])
    }
    table.add(["total"] + total.counts.map(NumberText.grouped) + [""])
    return table
  }
}

extension ListOutcomesResponse.Minute {
  fileprivate var counts: [UInt64] { [completed, failed, timeout, cancelled, expired] }
  fileprivate var all: UInt64 { counts.reduce(0, +) }

  fileprivate mutating func add(_ other: Self) {
    completed += other.completed
    failed += other.failed
    timeout += other.timeout
    cancelled += other.cancelled
    expired += other.expired
  }
}
