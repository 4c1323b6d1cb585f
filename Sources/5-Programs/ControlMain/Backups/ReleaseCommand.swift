internal import ArgumentParser
internal import Control
internal import Messages
internal import Units

struct ReleaseCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "release", abstract: "Let a restored or recovered cluster start running jobs.",
    discussion: """
      A restored cluster is on hold so that you can check it: schedules do not run, and \
      executions do not start. Before you release it, pause or delete anything that should not \
      run.

      The old cluster may have started runs after the backup, which the dry run lists. Such a run \
      becomes a dead letter instead of starting, unless its job repeats lost attempts. Each schedule \
      applies its catch-up policy to the runs that it has missed. Use --lost-at to skip those that \
      the old cluster has run.

      Examples:
        clusterctl release --dry-run
        clusterctl release --yes
        clusterctl release --yes --lost-at 2027-03-27T14:05
        clusterctl release --yes --run-missed nothing
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Option(
    help: ArgumentHelp(
      """
      Which missed runs to start: nothing, latest or each. Overrides the catch-up policy of every \
      schedule.
      """, valueName: "policy"))
  var runMissed: String?
  @Option(
    help: ArgumentHelp(
      "When the old cluster stopped, such as 14:05 or 2h (ago). Runs scheduled until then are skipped.",
      valueName: "time"))
  var lostAt: String?
  @Flag(help: "Start the runs that may already have happened, instead of making them dead letters.")
  var repeatRuns = false
  @Flag(help: "Show the interrupted executions and the missed runs, without releasing the cluster.")
  var dryRun = false

  func run(on cluster: Cluster) async throws {
    var request = ReleaseRequest(validateOnly: dryRun, rerunRunning: true, repeatRuns: repeatRuns)
    if let runMissed { request.makeUp = try ChoiceText.read(runMissed, "catch-up policy") }
    request.lossTime = try lostAt.map { try MomentText.local(.past).read($0, "--lost-at").local }
    if !dryRun {
      try confirmation.ask("let the cluster start its scheduled runs and waiting executions")
    }
    let answer: ReleaseResponse = try await cluster.write(Methods.ClusterService.release, request)
    let waiting =
      answer.held ? try await waitingRuns(answer, dueBy: request.lossTime, on: cluster) : []
    let state = answer.held ? "held" : "released"
    Printer(format: cluster.output).object(answer, name: state) {
      guard let time = answer.snapshotTime else { return ["the cluster was not on hold"] }
      let missed =
        answer.dueTimes - (lostAt == nil ? 0 : min(answer.dueTimes, answer.possibleRunCount))
      return ["\(state); the backup was taken at \(time)"]
        + FieldLine.all([
          "missed": answer.range == nil ? "" : NumberText.count(missed, "scheduled run"),
          "interrupted": answer.running.joined(separator: " "),
        ]) + possibleRuns(answer) + waiting
    }
  }

  /// Lists the runs that were waiting at the backup. The hold has kept them from starting.
  private func waitingRuns(_ answer: ReleaseResponse, dueBy loss: Instant?, on cluster: Cluster)
    async throws -> [String]
  {
    let filter = #"(state = PENDING OR state = DELAYED OR state = BLOCKED) AND parent = """#
    let (limit, end) = (10_000, loss ?? answer.range?.endTime ?? .distantFuture)
    let live = try await Listing<Execution>(limit: limit) { size, token in
      let page: ListExecutionsResponse = try await cluster.read(
        Methods.ExecutionService.listExecutions,
        ListExecutionsRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.executions, page.nextPageToken)
    }
    let (backup, interrupted) = (answer.snapshotTime ?? end, Set(answer.running))
    let runs = live.items.filter { ($0.createTime ?? backup) <= backup }
      .filter { ($0.dueTime ?? end) <= end && !interrupted.contains($0.id) }
    var table = Table([.init("JOB"), .init("RUNS", .right), .init("NEWEST")])
    for (job, own) in Dictionary(grouping: runs, by: \.job).sorted(by: { $0.key < $1.key }) {
      table.add([job, "\(own.count)", own.prefix(3).map(\.id).joined(separator: " ")])
    }
    let title =
      "These runs were waiting at the backup, and may have happened. "
      + (repeatRuns
        ? "They run unless you cancel them:" : "Those that are not repeatable become dead letters:")
    return (runs.isEmpty ? [] : ["", title] + table.lines)
      + (live.items.count < limit ? [] : ["More are waiting: see 'clusterctl execution list'."])
  }

  private func possibleRuns(_ answer: ReleaseResponse) -> [String] {
    guard answer.possibleRunCount > 0 else { return [] }
    var table = Table([
      .init("JOB"), .init("SCHEDULE"), .init("RUNS", .right), .init("FIRST"), .init("LAST"),
    ])
    for runs in answer.possibleRuns {
      let times = [runs.firstTime, runs.lastTime].map { $0.map(TimeText.utc) ?? "" }
      table.add([runs.job, runs.schedule, NumberText.grouped(runs.count)] + times)
    }
    let count = NumberText.count(answer.possibleRunCount, "scheduled run")
    var lines = [
      "", "\(count) may already have happened\(lostAt == nil ? "" : ", and will be skipped"):",
    ]
    lines += table.lines
    let unlisted = answer.possibleRuns.reduce(answer.possibleRunCount) { $0 - min($0, $1.count) }
    if unlisted > 0 { lines.append("and \(NumberText.count(unlisted, "run")) of other schedules") }
    if dryRun, lostAt == nil {
      lines.append("To skip the runs up to the loss of the old cluster, add --lost-at TIME.")
    }
    return lines
  }
}
