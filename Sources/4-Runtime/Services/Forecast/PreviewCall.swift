internal import Cron
internal import Definitions
internal import Messages
internal import Node
internal import Queries
internal import Scheduler
internal import StateMachine
internal import Units

/// Implements `PreviewSchedule`: lists the run times of a stored schedule or of an unsaved
/// definition.
struct PreviewCall {
  private let request: PreviewScheduleRequest
  private let call: NodeCall
  private let node: Node

  /// The maximum number of scheduled times that one call may preview.
  static let maxCount = 1_000

  static func start(_ call: NodeCall, _ context: ServiceContext) throws(Failure) {
    let node = context.node
    let request = try PreviewScheduleRequest(decoding: call.request)
    guard request.count <= maxCount else {
      throw Failure.field(
        "count", .fieldInvalid, "cannot preview \(request.count) runs: the limit is \(maxCount)")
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
        "definition", .fieldInvalid, "a schedule name or an expression to preview is required")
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
        """
        the spread delays each of these times by less than \(spread); the exact delay depends \
        on the schedule's ID, so preview the schedule again after you create it
        """)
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
      // Such a definition can still be previewed, so this is only a warning.
      response.warnings.append(
        "this preview ignores calendars and exclusions: \(error.message)")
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
    if let thaw { response.warnings.append("runs before \(thaw) are skipped because of a freeze") }
    if let end = state.resumption {
      response.warnings.append("runs before \(end) are skipped because the schedule is paused")
    }
    let obstacles = [
      (state.isPaused && state.resumption == nil, "the schedule is paused"),
      (!state.isEnabled, "the schedule is disabled"),
      (job?.isEnabled == false, "the job is disabled"),
      (job?.frozenUntil == .distantFuture, "schedules are frozen"),
      (node.heldSince != nil, "the cluster is on hold after a restore"),
    ]
    for (holds, text) in obstacles where holds {
      response.warnings.append("none of these runs will start while \(text)")
    }
    try finish(response, state, frozenUntil: thaw ?? .epoch)
  }

  /// Returns the response without its run times.
  private func describe(
    _ state: ScheduleState, _ message: Schedule, isStored: Bool
  ) throws(Failure) -> PreviewScheduleResponse {
    var response = PreviewScheduleResponse()
    if case .atTime = message.timing {
      response.words = "once"
    } else {
      var recurrence = try Checks(node).recurrence(message, at: "definition", isStored: isStored)
      // The schedule's ID determines the value of `H`.
      if case .cron = recurrence, state.id != .none {
        recurrence =
          (try? Recurrence(parsing: state.expression, spread: state.id.rawValue, anchor: .epoch))
          ?? recurrence
      }
      response.words = "\(recurrence.words), \(state.zone)"
    }
    return response
  }

  /// Adds the run times off the event loop, because counting the runs before a distant `after_time`
  /// is slow.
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
    if preview.shift > .zero { response.words += ", delayed by \(preview.shift)" }
    response.ends = preview.ends
    response.items = preview.runs.map {
      Item(
        dueTime: $0.time.due, local: $0.time.wallText, note: $0.note,
        utcOffset: .seconds($0.time.offset))
    }
    if !preview.excluded.isEmpty {
      let times = Findings.list(
        preview.excluded.map { "from \($0.due.shortText) (by \($0.cause))" })
      response.warnings.append("excluded runs are not shown: \(times)")
    }
    if preview.isCutShort {
      response.warnings.append("all later runs in the searched range are excluded")
    }
    if !preview.skipped.isEmpty {
      let times = Findings.list(preview.skipped.map(\.description))
      response.warnings.append("runs skipped on request are not shown: \(times)")
    }
    return response
  }
}
