import Definitions
import Messages
import StateMachine
import Units

extension Scripts {
  /// The limits of machine version 9 that a small log can reach, and work above the limits of one entry.
  static func featureLimits(_ leader: inout Leader) {
    func fill(
      _ kind: CommandKind, _ count: Int, _ rule: String, _ request: (Int) -> some WireMessage
    ) {
      leader.apply((0..<count).map { Command(CommandHeader(kind), body: request($0).encoded()) })
      leader.expect(rule, kind, request(count))
    }
    fill(.createPool, 1_000, "quota.pool") {
      CreatePoolRequest(pool: Pool(name: "\($0)", units: 2))
    }
    fill(.createCalendar, 200, "quota.calendar") {
      CreateCalendarRequest(calendar: .init(name: "\($0)"))
    }
    fill(.createNoticeChannel, 200, "quota.noticeChannel") {
      CreateNoticeChannelRequest(channel: NoticeChannel(name: "\($0)", urlSecret: "s"))
    }
    fill(.createEventType, 256, "tooManyTypePatterns") {
      CreateEventTypeRequest(eventType: EventType(name: "\($0).*"))
    }
    leader.job("a") { $0.approval = Approval(expiresAfter: .seconds(10)) }
    let claims = (0...1_000).map {
      EnqueueRequest(job: "a", pools: [PoolClaim(pool: "\($0 / 2)", units: UInt32(1 + $0 % 2))])
    }
    leader.enqueueBatch(claims, expecting: "gate.tooManyClaimSets")

    // One entry cannot expire all of these executions.
    leader.enqueueBatch(Array(repeating: EnqueueRequest(job: "a"), count: 1_001))
    leader.finishSteps()
    let last = ApproveExecutionRequest(execution: leader.enqueue("a").text)
    let late = leader.apply(
      [Leader.command(.approveExecution, last.encoded())], after: .seconds(11))
    leader.check(late[0].isRefusal)
    leader.finishSteps()

    // One entry cannot create all of these children.
    leader.job("b")
    let parent = leader.enqueue("b") { $0.children = Array(repeating: .init(job: "b"), count: 250) }
    leader.finishSteps()
    leader.expectAccepted(.cancelExecution, CancelExecutionRequest(execution: parent.text))
    leader.finishSteps()

    // Nor can it remove all of these schedules.
    leader.apply(
      (0..<120).map {
        let schedule = Schedule(name: "s\($0)", job: "b", timing: .cron("@daily"))
        return Leader.command(.createSchedule, CreateScheduleRequest(schedule: schedule).encoded())
      })
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "b"))
    leader.finishSteps()

    let listeners = (0..<16).map { #"{"event":"x","handler":"\#($0)","filter":"payload.a:b"}"# }
    leader.expectAccepted(
      .applyModule, apply(manifest("m", listeners: listeners.joined(separator: ","))))
    let large = EventDraft(name: "x", payload: json(#"{"a":"\#(text(250_000))"}"#))
    leader.expect(
      "filtersTooCostly", .publishEvents,
      PublishEventsRequest(events: Array(repeating: large, count: 5)))
  }
}
