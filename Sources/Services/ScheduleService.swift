internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Implements `carillon.v1.ScheduleService`. Expressions and time zones are validated here, against
/// the replicated time zone data. The leader's scheduler computes the run times.
struct ScheduleService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.ScheduleService
    create(&router, Method.createSchedule)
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
    registerCalendars(into: &router)
    context.node.serve(into: &router, Method.previewSchedule, .read) { [context] call in
      do throws(Failure) {
        try PreviewCall.start(call, context)
      } catch {
        call.fail(error, at: context.node.appliedPosition)
      }
    }
  }

  private func registerCalendars(into router: inout Router) {
    typealias Method = Methods.ScheduleService
    context.registerWrite(
      &router, Method.createCalendar, .createCalendar, reading: CreateCalendarRequest.self
    ) { (request, checks) throws(Failure) in try checks.calendar(request.calendar) }
    context.registerWrite(
      &router, Method.updateCalendar, .updateCalendar, reading: UpdateCalendarRequest.self
    ) { (request, checks) throws(Failure) in try checks.calendar(request.calendar) }
    context.registerWrite(&router, Method.deleteCalendar, .deleteCalendar)
    context.registerRead(&router, Method.getCalendar, .getCalendar)
    context.registerRead(&router, Method.listCalendars, .listCalendars)
  }

  private func create(_ router: inout Router, _ method: Messages.Method) {
    context.node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      let checks = Checks(context.node)
      context.handle(call, method, .createSchedule) { (body, _) throws(Failure) in
        let request = try CreateScheduleRequest(decoding: body)
        try checks.schedule(request.schedule, at: "schedule")
        let isDryRun = request.validateOnly
        let warnings = AnswerWarnings(Schedule.self) { answer in
          // Compare with the creation time, so that a late retry gets the same response as the
          // first call.
          let now = (isDryRun ? nil : answer.createTime) ?? Node.wallClock
          answer.warnings += answer.definitionWarnings(now: now)
        }
        return ServiceContext.ConvertedRequest(
          kind: .createSchedule, body: body, warnings: warnings)
      }
    }
  }

  private func update(_ router: inout Router, _ method: Messages.Method) {
    context.node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      let checks = Checks(context.node)
      context.handle(call, method, .updateSchedule) { (body, _) throws(Failure) in
        let request = try UpdateScheduleRequest(decoding: body)
        try checks.schedule(request.schedule, at: "schedule")
        return ServiceContext.ConvertedRequest(
          kind: .updateSchedule, body: body, warnings: request.warnings)
      }
    }
  }
}
