internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import Scheduler
internal import StateMachine
internal import Units

/// Handles a call that starts an operation. It counts the affected items, and then responds to a
/// dry run or proposes the start.
struct OperationStart {
  private let call: NodeCall
  private let context: ServiceContext
  private let header: CommandHeader
  private let began: Monotonic

  /// How long a call may spend counting. After that, a dry run reports a lower bound, and for a
  /// real start the leader continues the count.
  private static let countTime = (dryRun: TimeSpan.seconds(10), start: TimeSpan.seconds(1))

  init(
    _ kind: OperationSpec.Kind, _ call: NodeCall, _ method: Messages.Method,
    _ context: ServiceContext
  ) throws(Failure) {
    self.call = call
    self.context = context
    header = try context.header(kind.command, call, method)
    began = context.node.turn.now
  }

  func run(_ spec: OperationSpec, isDryRun: Bool) {
    count(StartOperationCommand(spec), .linearizable, isDryRun: isDryRun)
  }

  private func count(_ start: StartOperationCommand, _ freshness: Freshness, isDryRun: Bool) {
    let node = context.node
    node.query(Query(.operationCount, start.encoded()), freshness, for: call) { answer in
      guard case .success(let bytes) = answer.result, let start = StartOperationCommand(bytes[...])
      else { return fail(answer) }
      guard !call.isEnded else { return call.release() }
      let now = node.turn.now
      let limit = isDryRun ? OperationStart.countTime.dryRun : OperationStart.countTime.start
      // Leave half of the caller's time for the rest of the call.
      guard start.tally.isComplete || now - began >= min(limit, call.deadline - now) else {
        return count(start, .stale, isDryRun: isDryRun)
      }
      finish(start, isDryRun: isDryRun, warnings: replayWarnings(start.spec))
    }
  }

  private func replayWarnings(_ spec: OperationSpec) -> AnswerWarnings? {
    let shortfall = context.node.readMachine { $0.shortfall(of: spec) }
    var warnings: [String] = []
    if let first = shortfall?.trimmedBefore {
      warnings.append(
        "the range may be incomplete, because retention has deleted the events before #\(first)")
    }
    if let first = shortfall?.unreadFrom {
      warnings.append(
        """
        the replay skips events from #\(first) onward, because the consumer has not handled \
        them yet and will receive them anyway
        """)
    }
    return AnswerWarnings(warnings, in: \Operation.warnings)
  }

  func backfill(_ request: BackfillScheduleRequest) throws(Failure) {
    guard !request.skip.isEmpty else { return try backfill(request, of: nil) }
    guard request.range == nil else {
      throw Refusal.exclusive("skip", other: "range").clientFailure
    }
    let list = ListSkipsRequest(pageSize: 100, schedule: request.schedule)
    context.node.query(Query(.listSkips, list.encoded()), for: call) { answer in
      guard case .success(let bytes) = answer.result else { return fail(answer) }
      do throws(Failure) {
        let skips = try ListSkipsResponse(decoding: bytes).skips
        guard let skip = skips.first(where: { $0.id == request.skip }) else {
          throw .notFound("skip", String(request.skip.prefix(64)))
        }
        var ranged = request
        ranged.range = skip.range
        try backfill(ranged, of: skip)
      } catch {
        fail(error)
      }
    }
  }

  private func backfill(_ request: BackfillScheduleRequest, of skip: Skip?) throws(Failure) {
    let node = context.node
    var spec = OperationSpec(.backfill)
    spec.backfill = try OperationRequests.backfill(request, now: node.wallClock)
    spec.backfill.runsExcluded = skip?.reason == .excluded
    let get = GetScheduleRequest(schedule: request.schedule)
    node.query(Query(.getSchedule, get.encoded()), for: call) { answer in
      guard case .success(let bytes) = answer.result, let found = try? Schedule(decoding: bytes)
      else {
        return fail(answer)
      }
      guard let id = RecordID(text: found.id), let schedule = node.readMachine({ $0.schedule(id) }),
        let zones = node.readMachine({ $0.zones })
      else {
        return fail(Refusal.notFound(.schedule, name: request.schedule).clientFailure)
      }
      spec.subject = "\(found.job)/\(found.name)"
      spec.backfill.schedule = id
      let range = spec.backfill
      // Counting takes about as long as checking a request of this size.
      context.checkOffLoop(bytes: 1 << 20, refused: { fail($0) }) {
        (found: (runs: UInt64, excluded: UInt64)?) in
        guard let found else {
          return fail(
            .field(
              "range", .fieldInvalid,
              """
              the range contains too many exclusion windows to count its runs: split it into \
              shorter ranges
              """))
        }
        let count = range.runsExcluded ? found.excluded : found.runs
        if let failure = skip?.refusalOfBackfill(finding: count) { return fail(failure) }
        let maximum = OperationRequests.maxDueTimes
        guard count <= maximum else {
          return fail(
            .field(
              "range", .fieldInvalid,
              """
              the range contains \(count) scheduled runs, but the limit is \(maximum): split it \
              into shorter ranges
              """))
        }
        var warnings = OperationRequests.warnings(
          about: range, of: schedule, count: found.runs + found.excluded)
        if found.excluded > 0, skip == nil {
          warnings.append(
            "calendars and exclusions skip \(found.excluded) of the scheduled runs in this range")
        }
        finish(
          StartOperationCommand(spec, Tally(complete: count)), isDryRun: request.validateOnly,
          warnings: AnswerWarnings(warnings, in: \Operation.warnings))
      } work: {
        Scheduler.countDueTimes(
          of: schedule, from: range.start, before: range.end, zones: zones)
      }
    }
  }

  private func finish(
    _ start: StartOperationCommand, isDryRun: Bool, warnings: AnswerWarnings? = nil
  ) {
    let node = context.node
    guard isDryRun else {
      return context.submitAudited(Command(header, body: start.encoded()), for: call) {
        call.finish(render($0).with(warnings))
      }
    }
    let operation = Rendering.dryRun(start.spec, start.tally)
    let answer = NodeAnswer(.success(operation.encoded()), at: node.appliedPosition)
    call.finish(render(answer).with(warnings))
  }

  private func fail(_ failure: Failure) {
    fail(NodeAnswer(.failure(failure), at: context.node.appliedPosition))
  }

  /// A retry gets the original response, even if the resource that it names no longer exists.
  private func fail(_ answer: NodeAnswer) { context.finish(call, answer, header, render: render) }

  /// `RequeueExecutions` returns the operation in a field of its response.
  private func render(_ answer: NodeAnswer) -> NodeAnswer {
    guard header.kind == .startRequeue, case .success(let bytes) = answer.result,
      let operation = try? Operation(decoding: bytes)
    else { return context.worded(answer) }
    var response = RequeueExecutionsResponse()
    response.operation = context.worded(operation)
    if operation.state == .dryRun { response.wouldTouch = operation.total }
    return NodeAnswer(.success(response.encoded()), at: answer.position)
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
