internal import Cron
internal import Messages
internal import Node
internal import Queries
internal import Scheduler
internal import StateMachine
internal import Units

/// Implements one `Forecast` call. In alternating steps, the event loop copies some of the
/// schedules and another thread computes their run times, so no step grows with the number of
/// schedules.
struct ForecastCall {
  private let call: NodeCall
  private let node: Node
  private let page: ForecastPage
  private let encode: (ForecastResponse) -> Bytes

  /// The request size that a call is charged while it works off the event loop. This limits how
  /// many forecasts run at once.
  private static let weight = 1 << 20

  static func start(_ call: NodeCall, _ context: ServiceContext) throws(Failure) {
    try start(call, context, ForecastRequest(decoding: call.request), needing: nil) { $1.encoded() }
  }

  /// - Parameters:
  ///   - host: restricts the forecast to the runs that no other host can serve.
  ///   - encode: makes the call's response from that host's encoded message and the forecast.
  static func start(
    _ call: NodeCall, _ context: ServiceContext, _ request: ForecastRequest, needing host: String?,
    encode: @escaping (Bytes, ForecastResponse) -> Bytes
  ) throws(Failure) {
    let node = context.node
    let now = node.wallClock
    let page = try ForecastPage(request, now: now)
    let scan = try ScheduleScan(filter: request.filter, needing: host)
    let query = host.map { Query(.getHost, GetHostRequest(host: $0).encoded()) }
    node.query(query ?? Query(.barrier, []), try context.freshness(call), for: call) { answer in
      guard case .success(let found) = answer.result else { return call.finish(answer) }
      let forecast = Forecast(
        after: page.after, end: page.end, size: page.size, now: now,
        zones: node.readMachine { $0.zones } ?? ZoneState())
      ForecastCall(call: call, node: node, page: page, encode: { encode(found, $0) }).step(
        scan, forecast)
    }
  }

  private func step(_ scan: ScheduleScan, _ forecast: Forecast) {
    guard !call.isEnded else { return call.release() }
    var scan = scan
    let principal = call.requester.principal.name
    let part = node.readMachine { scan.part(of: $0, dueBy: forecast.horizon, for: principal) }
    guard let part else { return call.fail(ServiceContext.busy) }
    let (isLast, frozenUntil) = (scan.isAtEnd, scan.frozenUntil)
    let isAccepted = node.runOffLoop(bytes: ForecastCall.weight) {
      var forecast = forecast
      forecast.add(part, frozenUntil: frozenUntil)
      let result = isLast ? forecast.page() : nil
      return (forecast, result)
    } then: { [scan] forecast, result in
      if let result { respond(result.items, hasMore: result.hasMore) } else { step(scan, forecast) }
    }
    if !isAccepted { call.fail(ServiceContext.busy, at: node.appliedPosition) }
  }

  private func respond(_ items: [Forecast.Item], hasMore: Bool) {
    if let refusal = call.refusal { return call.fail(refusal) }
    var response = ForecastResponse()
    let isHeld = node.heldSince != nil
    var windows: [String: Exclusions] = [:]
    for item in items {
      // The job may have been deleted in the meantime.
      guard let job = node.readMachine({ $0.outlook(ofSchedule: item.schedule.id) }) else {
        continue
      }
      let closed =
        windows[job.queue] ?? Exclusions(job.queueWindows) { try? node.zones?.zone(named: $0) }
      windows[job.queue] = closed
      let isBusy =
        item.due == item.schedule.next
        && node.readMachine { $0.skipsForOverlap(schedule: item.schedule.id) } == true
      response.items.append(
        ForecastResponse.Item(
          schedule: "\(job.name)/\(item.schedule.name)", job: job.name, dueTime: item.due,
          usualDuration: job.usualDuration,
          note: ForecastCall.note(item, job, closed, isHeld: isHeld, isBusy: isBusy),
          skipped: item.isSkipped, zone: item.schedule.zone,
          outlook: ForecastCall.outlook(item, job)))
    }
    if hasMore, let last = items.last { response.nextPageToken = page.token(after: last.position) }
    call.respond(encode(response), at: node.appliedPosition)
  }

  private static func outlook(_ item: Forecast.Item, _ job: JobOutlook) -> ForecastResponse.Outlook
  {
    if item.exclusion != nil { return .excluded }
    let isPaused = item.schedule.isPaused && item.schedule.resumption == nil
    let isOff = isPaused || !item.schedule.isEnabled || !job.isEnabled || item.due < job.frozenUntil
    return isOff ? .suspended : .expected
  }

  private static func note(
    _ item: Forecast.Item, _ job: JobOutlook, _ closed: Exclusions, isHeld: Bool, isBusy: Bool
  ) -> String {
    var notes: [String] = []
    if item.isSkipped { notes.append("skipped on request") }
    if let cause = item.exclusion { notes.append("will not run: excluded by \(cause)") }
    if item.schedule.isPaused, item.schedule.resumption == nil {
      notes.append("will not run: the schedule is paused")
    }
    if !item.schedule.isEnabled { notes.append("will not run: the schedule is disabled") }
    if !job.isEnabled { notes.append("will not run: the job is disabled") }
    if item.due < job.frozenUntil {
      let isTimed = job.frozenUntil != .distantFuture
      notes.append(
        isTimed
          ? "will not run: schedules are frozen"
          : "will not run: schedules are frozen until further notice")
    }
    if notes.isEmpty {
      if item.due < job.runsFrozenUntil { notes.append("will wait: the queues are frozen") }
      if isHeld { notes.append("may not run: the cluster is on hold after a restore") }
      if item.due < job.queuePausedUntil {
        notes.append("will wait: queue '\(job.queue)' is paused")
      }
      if let host = job.drainedHost, item.due < job.drainedUntil {
        notes.append("will wait: host '\(host)' is in maintenance")
      }
      if let cause = closed.stretch(from: item.due).cause {
        notes.append("will wait: queue '\(job.queue)' is closed by \(cause)")
      }
      if isBusy { notes.append("may not run: an earlier execution has not finished") }
    }
    if !item.transition.isEmpty { notes.append(item.transition) }
    return notes.joined(separator: "; ")
  }
}
