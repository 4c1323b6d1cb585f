internal import GRPC
internal import Messages
internal import Node
internal import Scheduler
internal import StateMachine
internal import Units

/// A call that starts an operation: it counts, and then answers the dry run or proposes the start.
struct OperationStart {
  private let call: NodeCall
  private let context: ServiceContext
  private let header: CommandHeader
  private let began: Monotonic

  /// How long a call counts. A dry run then answers a lower bound; else the leader counts on.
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
      // Half of the caller's time is left for the rest.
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
        "retention has removed the events before #\(first), which may be in the range")
    }
    if let first = shortfall?.unreadFrom {
      warnings.append(
        "the consumer has yet to handle events from #\(first) on: it gets those anyway, so the replay "
          + "skips them")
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
      // It takes about as long as the check of a request of this size.
      context.checkOffLoop(bytes: 1 << 20, refused: { fail($0) }) {
        (found: (runs: UInt64, excluded: UInt64)?) in
        guard let found else {
          return fail(.field("range", .fieldInvalid, "it has too many windows to count: split it"))
        }
        let count = range.runsExcluded ? found.excluded : found.runs
        if let failure = skip?.refusalOfBackfill(finding: count) { return fail(failure) }
        let maximum = OperationRequests.maxDueTimes
        guard count <= maximum else {
          return fail(
            .field("range", .fieldInvalid, "it has \(count) due times, at most \(maximum) may be"))
        }
        var warnings = OperationRequests.warnings(
          about: range, of: schedule, count: found.runs + found.excluded)
        if found.excluded > 0, skip == nil {
          warnings.append("calendars and exclusions leave out \(found.excluded) of its due times")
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
      return node.submit(Command(header, body: start.encoded()), for: call) {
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

  /// A repeat gets the first answer, even if what it names is gone.
  private func fail(_ answer: NodeAnswer) { context.finish(call, answer, header, render: render) }

  /// `RequeueExecutions` has the operation in a field of its answer.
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
  /// Whoever names a skip does not expect a due time to run again.
  fileprivate func refusalOfBackfill(finding found: UInt64) -> Failure? {
    guard !madeUpBy.isEmpty || count != 0 && count != found else { return nil }
    let why =
      madeUpBy.isEmpty
      ? "has \(count) due times and its range \(found), as others ran between or a definition changed"
      : "is made up by \(madeUpBy)"
    return Failure(.failedPrecondition, .fieldInvalid, "the skip \(why): give a range instead")
  }
}
