internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import Scheduler
internal import StateMachine
internal import Units

extension OperationStart {
  func backfill(_ request: BackfillScheduleRequest) throws(Failure) {
    guard !request.again || !request.owedOnly else {
      throw Refusal.exclusive("again", other: "owed_only").clientFailure
    }
    guard !request.skip.isEmpty else { return backfill(request, of: nil) }
    guard request.range == nil else {
      throw Refusal.exclusive("skip", other: "range").clientFailure
    }
    let list = ListSkipsRequest(pageSize: 100, schedule: request.schedule)
    context.node.query(Query(.listSkips, list.encoded()), for: call) { answer in
      guard let page = try? ListSkipsResponse(decoding: answer.result.get()) else {
        return fail(answer)
      }
      guard let skip = page.skips.first(where: { $0.id == request.skip }) else {
        return fail(.notFound("skip", String(request.skip.prefix(64))))
      }
      var ranged = request
      ranged.range = skip.range
      backfill(ranged, of: skip)
    }
  }

  private func backfill(_ request: BackfillScheduleRequest, of skip: Skip?) {
    let (node, get) = (context.node, GetScheduleRequest(schedule: request.schedule))
    node.query(Query(.getSchedule, get.encoded()), for: call) { answer in
      guard let found = try? Schedule(decoding: answer.result.get()) else { return fail(answer) }
      let now = node.wallClock
      let planned = node.readMachine { machine in
        Result { () throws(Failure) in
          try BackfillCount(request, of: found, skip, machine, now: now)
        }
      }
      switch planned ?? .failure(ServiceContext.busy) {
      case .failure(let failure): fail(failure)
      case .success(let plan):
        // Counting takes about as long as checking a request of this size.
        context.checkOffLoop(bytes: 1 << 20, refused: { fail($0) }) {
          (result: Result<(runs: UInt64, warnings: [String]), Failure>) in
          switch result {
          case .failure(let failure): fail(failure)
          case .success(let counted):
            finish(
              StartOperationCommand(plan.spec, Tally(complete: counted.runs)),
              isDryRun: request.validateOnly,
              warnings: AnswerWarnings(counted.warnings, in: \Operation.warnings))
          }
        } work: {
          Result(catching: plan.count)
        }
      }
    }
  }
}

/// Counts the runs of a backfill, and explains why its range has more times than that.
private struct BackfillCount: Sendable {
  var spec = OperationSpec(.backfill)
  private let schedule: ScheduleState
  private let history: TimeHistory
  private let owed: [StateRange]
  private let zones: ZoneState
  /// Set before machine version 13, when nothing else keeps a backfill from repeating a run.
  private let unguardedSkip: Skip?

  init(
    _ request: BackfillScheduleRequest, of found: Schedule, _ skip: Skip?, _ machine: StateMachine,
    now: Instant
  ) throws(Failure) {
    guard let id = RecordID(text: found.id), let schedule = machine.schedule(id) else {
      throw Refusal.notFound(.schedule, name: request.schedule).clientFailure
    }
    guard machine.knowsTimes(of: id) else {
      throw Failure(
        .unavailable, .fieldInvalid,
        "the cluster is still working out the states of the schedule's past times: try again in a moment"
      )
    }
    (self.schedule, zones) = (schedule, machine.zones)
    (history, owed) = (machine.schedules.times[id], machine.owedTimes(of: id))
    unguardedSkip = machine.version.follows(.scheduledTimes) ? nil : skip
    var request = request
    if request.owedOnly, request.range?.startTime == nil {
      let oldest = owed.map(\.times.first).min() ?? now
      request.range.orEmpty.startTime = min(oldest, now - .seconds(1))
    }
    spec.subject = "\(found.job)/\(found.name)"
    spec.backfill = try OperationRequests.backfill(request, now: now)
    (spec.backfill.schedule, spec.backfill.runsExcluded) = (id, skip?.reason == .excluded)
    spec.backfill.namesSkip = skip != nil && unguardedSkip == nil
    do throws(Refusal) { try machine.checkOverlap(of: spec.backfill) } catch {
      throw error.clientFailure
    }
  }

  func count() throws(Failure) -> (runs: UInt64, warnings: [String]) {
    let (range, maximum) = (spec.backfill, OperationRequests.maxDueTimes)
    func checkLimit(_ count: UInt64, _ prefix: String = "") throws(Failure) {
      guard count > maximum else { return }
      throw .field(
        "range", .fieldInvalid,
        """
        the range contains \(prefix)\(count) scheduled runs, but the limit is \(maximum): split it into \
        shorter ranges
        """)
    }
    func countRuns() throws(Failure) -> UInt64 {
      let count = Scheduler.countRuns(
        of: range, schedule, in: history, owed: owed, zones: zones, limit: maximum)
      try checkLimit(count, "at least ")
      return count
    }
    guard !range.isOwedOnly else {
      let runs = try countRuns()
      return (runs, runs == 0 ? ["the schedule owes no time in this range"] : [])
    }
    guard
      let found = Scheduler.countDueTimes(
        of: schedule, from: range.start, before: range.end, zones: zones)
    else {
      throw .field(
        "range", .fieldInvalid,
        "the range contains too many exclusion windows to count its runs: split it into shorter ranges"
      )
    }
    let all = range.runsExcluded ? found.excluded : found.runs
    if let failure = unguardedSkip?.refusalOfBackfill(finding: all) { throw failure }
    try checkLimit(all)
    let recorded = history.ranges(from: range.start, before: range.end)
    let isUnknown = history.unknown.contains { $0.overlaps(range.start..<range.end) }
    let runs = recorded.isEmpty && !isUnknown ? all : try countRuns()
    var warnings = OperationRequests.warnings(
      about: range, of: schedule, count: max(runs, found.runs + found.excluded))
    if found.excluded > 0, !range.runsExcluded {
      warnings.append(
        "calendars and exclusions skip \(found.excluded) of the scheduled runs in this range")
    }
    return (
      runs, warnings + omissions(among: recorded, others: isUnknown ? all - min(all, runs) : 0)
    )
  }

  /// - Parameter others: the number of times that do not run, if some of them may be unknown.
  private func omissions(among recorded: [StateRange], others: UInt64) -> [String] {
    let omitted = recorded.filter { !spec.backfill.runs($0.times.first, in: history) }
    func count(where isWanted: (TimeEntry.State) -> Bool) -> UInt64 {
      omitted.filter { isWanted($0.entry.state) }.reduce(0) { $0 + UInt64($1.times.count) }
    }
    let (open, closed) = (count { $0 == .open }, count { $0 != .open })
    let unknown = spec.backfill.repeats ? 0 : others - min(others, open + closed)
    let again = "to run them anyway, use --again"
    return [
      (open, "that already have a run in progress"),
      (closed, "that are done, dismissed or skipped on purpose: \(again)"),
      (
        unknown,
        "that may have run, because their states are forgotten or the schedule has changed: \(again)"
      ),
    ]
    .filter { $0.0 > 0 }.map { "the backfill leaves out the times (\($0.0)) \($0.1)" }
  }
}

extension Skip {
  /// Rejects a backfill that could repeat a run, which a user who names a skip does not expect.
  fileprivate func refusalOfBackfill(finding found: UInt64) -> Failure? {
    guard !madeUpBy.isEmpty || count != 0 && count != found else { return nil }
    let why =
      madeUpBy.isEmpty
      ? """
      covers \(count) runs but its time range now contains \(found), because other runs took \
      place in between or a definition changed
      """
      : "was already backfilled by operation \(madeUpBy)"
    return Failure(
      .failedPrecondition, .fieldInvalid, "this skip \(why): specify a time range instead")
  }
}
