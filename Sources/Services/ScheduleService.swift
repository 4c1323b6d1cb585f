internal import Cron
internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// `carillon.v1.ScheduleService`: when jobs are due. Expressions and zones are checked here,
/// against the replicated zone data; due times are computed by the leader's scheduler.
struct ScheduleService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.ScheduleService
    context.registerWrite(&router, Method.createSchedule, .createSchedule) {
      (body, checks) throws(Failure) in
      try checks.schedule(try CreateScheduleRequest(decoding: body).schedule, at: "schedule")
    }
    update(&router, Method.updateSchedule)
    context.registerWrite(&router, Method.deleteSchedule, .deleteSchedule)
    context.registerWrite(&router, Method.pauseSchedule, .pauseSchedule)
    context.registerWrite(&router, Method.resumeSchedule, .resumeSchedule)
    context.registerWrite(&router, Method.triggerSchedule, .triggerSchedule) {
      (body) throws(Failure) in
      let request = try TriggerScheduleRequest(decoding: body)
      try Checks.json(request.payload, request.contentType, at: "payload")
    }
    context.registerWrite(&router, Method.skipDueTimes, .skipDueTimes)
    context.node.serve(into: &router, Method.forecast, .read) { [context] call in
      do throws(Failure) {
        try ForecastCall.start(call, context)
      } catch {
        call.fail(error, at: context.node.appliedPosition)
      }
    }
    context.registerRead(&router, Method.getSchedule, .getSchedule)
    context.registerRead(&router, Method.listSchedules, .listSchedules)
    context.registerRead(&router, Method.listSkips, .listSkips)
    preview(&router, Method.previewSchedule)
  }

  private func update(_ router: inout Router, _ method: Messages.Method) {
    context.node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      let checks = Checks(context.node)
      context.handle(call, method, .updateSchedule) { (body, _) throws(Failure) in
        let request = try UpdateScheduleRequest(decoding: body)
        try checks.schedule(request.schedule, at: "schedule")
        return ServiceContext.ConvertedRequest(
          kind: .updateSchedule, body: body, warnings: request.renamingWarnings)
      }
    }
  }

  /// Previews the next due times of a stored schedule or of an expression, with the effect of clock
  /// changes.
  private func preview(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .read) { call in
      let checks = Checks(node)
      do throws(Failure) {
        let request = try PreviewScheduleRequest(decoding: call.request)
        guard !request.schedule.isEmpty else {
          return call.respond(
            try answer(request, request.definition, checks, isStored: false),
            at: node.appliedPosition)
        }
        let get = GetScheduleRequest(schedule: request.schedule)
        let query = Query(.getSchedule, get.encoded())
        node.query(query, try context.freshness(call), for: call) { stored in
          do throws(Failure) {
            guard case .success(let bytes) = stored.result else { return call.finish(stored) }
            let schedule = try Schedule(decoding: bytes)
            call.respond(
              try self.answer(request, schedule, checks, isStored: true), at: stored.position)
          } catch {
            call.fail(error, at: stored.position)
          }
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// The most due times that one call may preview.
  static let previewLimit = 1_000

  private func answer(
    _ request: PreviewScheduleRequest, _ schedule: Schedule?, _ checks: Checks,
    isStored: Bool
  ) throws(Failure) -> Bytes {
    guard let schedule, let timing = schedule.timing else {
      throw Failure.field(
        "definition", .fieldInvalid, "name a schedule, or give an expression to preview")
    }
    guard request.count <= ScheduleService.previewLimit else {
      throw Failure.field(
        "count", .fieldInvalid, "\(request.count) due times, at most 1000 are shown")
    }
    let count = request.count == 0 ? 5 : Int(request.count)
    let after = request.afterTime ?? context.node.wallClock
    let zone = try checks.zone(schedule.zone, at: "definition.zone")
    var response = PreviewScheduleResponse()
    if case .atTime(let time) = timing {
      response.words = "once"
      response.ends = true
      response.items = Recurrence.once(time).preview(after: after, count: 1, in: zone).map(item)
      return response.encoded()
    }
    let recurrence = try checks.recurrence(schedule, at: "definition", isStored: isStored)
    let zoneName = schedule.zone.isEmpty ? "UTC" : schedule.zone
    response.words = "\(recurrence.words), \(zoneName)"
    if let warning = recurrence.warning { response.warnings = [warning] }
    for entry in recurrence.preview(after: after, count: count, in: zone) {
      if let end = schedule.endTime, entry.due > end {
        response.ends = true
        break
      }
      response.items.append(item(entry))
    }
    return response.encoded()
  }

  private func item(_ entry: PreviewEntry) -> PreviewScheduleResponse.Item {
    PreviewScheduleResponse.Item(
      dueTime: entry.due, local: entry.wallText, note: entry.note, utcOffset: .seconds(entry.offset)
    )
  }
}
