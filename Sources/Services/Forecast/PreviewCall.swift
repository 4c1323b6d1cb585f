internal import Cron
internal import GRPC
internal import Messages
internal import Node
internal import Scheduler
internal import StateMachine
internal import Units

/// `PreviewSchedule`: when a stored schedule will run, or when a definition would.
struct PreviewCall {
  private let request: PreviewScheduleRequest
  private let call: NodeCall
  private let node: Node

  /// The most due times that one call may preview.
  static let maxCount = 1_000

  static func start(_ call: NodeCall, _ context: ServiceContext) throws(Failure) {
    let node = context.node
    let request = try PreviewScheduleRequest(decoding: call.request)
    guard request.count <= maxCount else {
      throw Failure.field(
        "count", .fieldInvalid, "\(request.count) due times, at most \(maxCount) are shown")
    }
    let preview = PreviewCall(request: request, call: call, node: node)
    guard !request.schedule.isEmpty else { return try preview.ofDefinition() }
    let get = GetScheduleRequest(schedule: request.schedule)
    node.query(Query(.getSchedule, get.encoded()), try context.freshness(call), for: call) {
      stored in
      do throws(Failure) {
        guard case .success(let bytes) = stored.result else { return call.finish(stored) }
        try preview.ofStored(Schedule(decoding: bytes))
      } catch {
        call.fail(error, at: stored.position)
      }
    }
  }

  private func ofDefinition() throws(Failure) {
    guard var message = request.definition, let timing = message.timing else {
      throw Failure.field(
        "definition", .fieldInvalid, "name a schedule, or give an expression to preview")
    }
    let expression: String
    switch timing {
    case .cron(let text): expression = text
    case .interval(let interval): expression = try Checks.text(interval, at: "definition.interval")
    case .atTime: expression = ""
    }
    let spread = message.spread ?? .zero
    message.spread = min(spread, .hours(24))
    let state = ScheduleState(
      previewing: message, expression: expression, at: request.afterTime ?? node.wallClock)
    message.createTime = state.created
    var response = try describe(state, message, isStored: false)
    if state.id == .none, spread >= .seconds(1), !expression.isEmpty {
      response.warnings.append(
        "spread makes each of these times later by less than \(spread); the id decides by how much, "
          + "so preview the schedule once it is created")
    }
    guard !message.exclusions.isEmpty || !message.calendars.isEmpty else {
      return try finish(response, state)
    }
    guard let whole = node.readMachine({ $0.excluding(message, from: state) }) else {
      throw ServiceContext.busy
    }
    var shown = state
    do throws(Failure) {
      try Checks(node).windows(message.exclusions, at: "definition.exclusions")
      shown = try whole.mapError(\.clientFailure).get()
    } catch {
      // Release 0.2.0 previews such a definition, so it is not refused.
      response.warnings.append(
        "calendars and exclusions leave out none of these times: \(error.message)")
    }
    try finish(response, shown)
  }

  private func ofStored(_ message: Schedule) throws(Failure) {
    guard let id = RecordID(text: message.id), let state = node.readMachine({ $0.schedule(id) })
    else { throw Refusal.notFound(.schedule, name: request.schedule).clientFailure }
    let job = node.readMachine { $0.outlook(ofSchedule: id) }
    let thaw = job.flatMap {
      [.epoch, .distantFuture].contains($0.frozenUntil) ? nil : $0.frozenUntil
    }
    var response = try describe(state, message, isStored: true)
    if let thaw { response.warnings.append("a freeze leaves out the due times before \(thaw)") }
    if let end = state.resumption {
      response.warnings.append("a pause leaves out the due times before \(end)")
    }
    let obstacles = [
      (state.isPaused && state.resumption == nil, "the schedule is paused"),
      (!state.isEnabled, "the schedule is disabled"),
      (job?.isEnabled == false, "its job is disabled"),
      (job?.frozenUntil == .distantFuture, "schedules are frozen"),
      (node.heldSince != nil, "the cluster is held after a restore"),
    ]
    for (holds, text) in obstacles where holds {
      response.warnings.append("none of these times runs while \(text)")
    }
    try finish(response, state, frozenUntil: thaw ?? .epoch)
  }

  /// The answer without its times.
  private func describe(
    _ state: ScheduleState, _ message: Schedule, isStored: Bool
  ) throws(Failure) -> PreviewScheduleResponse {
    var response = PreviewScheduleResponse()
    if case .atTime = message.timing {
      response.words = "once"
    } else {
      var recurrence = try Checks(node).recurrence(message, at: "definition", isStored: isStored)
      // The id decides what `H` stands for.
      if case .cron = recurrence, state.id != .none {
        recurrence =
          (try? Recurrence(parsing: state.expression, spread: state.id.rawValue, anchor: .epoch))
          ?? recurrence
      }
      response.words = "\(recurrence.words), \(state.zone)"
      if let warning = recurrence.warning { response.warnings = [warning] }
    }
    return response
  }

  /// Adds the times off the event loop: to count the runs before a distant `after_time` takes long.
  private func finish(
    _ described: PreviewScheduleResponse, _ state: ScheduleState, frozenUntil: Instant = .epoch
  ) throws(Failure) {
    let zone = try Checks(node).zone(state.zone, at: "definition.zone")
    let (now, position, bundle) = (node.wallClock, node.appliedPosition, node.zones)
    let after = request.afterTime ?? now
    let count = request.count == 0 ? 10 : Int(request.count)
    let isAccepted = node.runOffLoop(bytes: ServiceContext.largeRequestSize) {
      let preview = SchedulePreview(
        of: state, in: zone, after: after, count: count, now: now, frozenUntil: frozenUntil,
        bundle: bundle)
      return described.adding(preview).encoded()
    } then: { bytes in
      call.respond(bytes, at: position)
    }
    if !isAccepted { throw ServiceContext.busy }
  }
}

extension PreviewScheduleResponse {
  fileprivate func adding(_ preview: SchedulePreview) -> Self {
    var response = self
    if preview.shift > .zero { response.words += ", \(preview.shift) later" }
    response.ends = preview.ends
    response.items = preview.runs.map {
      Item(
        dueTime: $0.time.due, local: $0.time.wallText, note: $0.note,
        utcOffset: .seconds($0.time.offset))
    }
    if !preview.excluded.isEmpty {
      let times = Findings.list(preview.excluded.map { "from \($0.due.shortText) by \($0.cause)" })
      response.warnings.append("excluded, and not shown: \(times)")
    }
    if preview.isCutShort {
      response.warnings.append("every further due time in sight is excluded")
    }
    if !preview.skipped.isEmpty {
      let times = Findings.list(preview.skipped.map(\.description))
      response.warnings.append("skipped on request, and not shown: \(times)")
    }
    return response
  }
}
