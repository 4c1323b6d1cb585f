internal import Cron
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import Scheduler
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
      body throws(Failure) in
      let request = try TriggerScheduleRequest(decoding: body)
      try Checks.json(request.payload, request.contentType, at: "payload")
    }
    context.registerWrite(&router, Method.skipDueTimes, .skipDueTimes)
    context.registerWrite(&router, Method.dismissScheduledTimes, .dismissTimes)
    context.node.serve(into: &router, Method.listScheduledTimes, .read, isForwardable: true) {
      [context] call in
      do throws(Failure) {
        try ScheduledTimeList.start(call, context)
      } catch {
        call.fail(error, at: context.node.appliedPosition)
      }
    }
    context.node.serve(into: &router, Method.forecast, .read, isForwardable: true) {
      [context] call in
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
    context.node.serve(into: &router, Method.previewSchedule, .read, isForwardable: true) {
      [context] call in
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
      context.handle(call, method, .createSchedule) { body throws(Failure) in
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
          kind: .createSchedule, body: body, warnings: warnings,
          ignoredFields: Self.checkTime(of: request.schedule))
      }
    }
  }

  /// Adds a new schedule's first run to the response, because the leader stores that time only in a
  /// later log entry. The search runs off the event loop, since exclusions can make it slow.
  func finishCreation(_ call: NodeCall, _ answer: NodeAnswer) {
    let node = context.node
    guard case .success(let bytes) = answer.result, var schedule = try? Schedule(decoding: bytes),
      let id = RecordID(text: schedule.id), let created = schedule.createTime,
      let state = node.readMachine({ $0.schedule(id) }), state.isActive,
      let zone = try? Checks(node).zone(state.zone, at: "schedule.zone")
    else { return call.finish(answer) }
    if (try? CreateScheduleRequest(decoding: call.request))?.schedule?.catchUp == .unspecified,
      let question = node.questionAboutCatchUp(of: schedule.name, job: schedule.job)
    {
      schedule.warnings.append(question)
    }
    let bundle = node.zones
    let isAccepted = node.runOffLoop(bytes: bytes.count) {
      SchedulePreview(of: state, in: zone, after: created, count: 1, now: created, bundle: bundle)
        .runs.first?.time.due
    } then: { (first: Instant?) in
      schedule.nextRunTime = first
      call.respond(schedule.encoded(), at: answer.position)
    }
    if !isAccepted { call.finish(answer) }
  }

  private func update(_ router: inout Router, _ method: Messages.Method) {
    context.node.serve(into: &router, method, .write, checksLargeRequests: true) { call in
      let checks = Checks(context.node, for: call.request)
      context.handle(call, method, .updateSchedule) { body throws(Failure) in
        let request = try UpdateScheduleRequest(decoding: body)
        try checks.schedule(request.schedule, at: "schedule")
        let mask = request.updateMask
        return ServiceContext.ConvertedRequest(
          kind: .updateSchedule, body: body, warnings: request.warnings,
          ignoredFields: Self.checkTime(
            of: mask.isEmpty || mask.contains("at_time") ? request.schedule : nil,
            after: IgnoredFields.check(request)))
      }
    }
  }

  private static func checkTime(of schedule: Schedule?, after other: IgnoredFields.Check? = nil)
    -> IgnoredFields.Check?
  {
    let all = schedule.map { [$0] } ?? []
    return UnusableValues.check(schedules: all, now: Node.wallClock, after: other) { _ in "schedule"
    }
  }
}
