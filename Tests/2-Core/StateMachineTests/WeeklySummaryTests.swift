import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct WeeklySummaryTests {
  private var inbox = Inbox()

  init() {
    inbox.node.createChannel(NoticeChannel(name: "pager", url: "https://h", separate: true))
    inbox.configure(NoticeSettings(operators: ["boss@example.org", "pager"]), "operators")
  }

  private func turnedOn(_ isOn: Bool) -> NoticeSettings {
    var settings = NoticeSettings()
    settings.weeklySummary = isOn
    return settings
  }

  /// Proposes the summary twice if it is due, and returns those that arrive.
  private mutating func summaries(after duration: TimeSpan = .seconds(1)) -> [JobNotice] {
    inbox.node.tick(after: duration)
    let step = inbox.node.machine.begin(Query(.weeklySummary, Bytes("n1: expires in 40 days".utf8)))
    if let command = inbox.node.machine.sendSummary(
      inbox.node.commandBody(step) ?? [], at: inbox.node.clock)
    {
      inbox.node.apply([command, command])
    }
    inbox.received = []
    inbox.wait()
    return inbox.received.map(\.notifications).filter { $0.contains { $0.kind == .summary } }
      .flatMap(\.self)
  }

  @Test mutating func summaryIsSentAtOnceAndThenWeeklyButNotToPagers() throws {
    #expect(summaries().isEmpty)
    inbox.configure(turnedOn(true), "weekly_summary")
    inbox.node.runOnce(succeeds: false)
    #expect(summaries().map { "\($0.recipient) \($0.count)" } == ["boss@example.org 1"])
    try inbox.node.continueReloaded()
    // An outage of three weeks is followed by one summary, and does not move the weekday.
    let days: [Int64] = [6, 1, 1, 22, 4, 1]
    #expect(days.map { summaries(after: .hours(24 * $0)).count } == [0, 1, 0, 1, 0, 1])
    inbox.configure(turnedOn(false), "weekly_summary")
    #expect(summaries(after: .hours(24 * 8)).isEmpty)
  }

  @Test mutating func eachRunIsCountedInOneSummary() {
    inbox.configure(turnedOn(true), "weekly_summary")
    var subjects = summaries().map(\.summary)
    for _ in 0..<21 {
      inbox.node.tick(after: .hours(23))
      inbox.node.runOnce(succeeds: true)
      subjects += summaries(after: .hours(1)).map(\.summary)
    }
    // The run of the last day belongs to the next summary.
    #expect(subjects.map { $0.split(separator: " ")[2] } == ["0", "6", "7", "7"])
  }

  @Test func onlyAdminsCanListTheTextOfASummary() throws {
    var node = SingleNode.withTwoTeams()
    node.grant("olga", .operator)
    var settings = turnedOn(true)
    settings.operators = [SingleNode.ops]
    node.send(.updateNoticeSettings, UpdateNoticeSettingsRequest(settings: settings))
    let command = node.machine.sendSummary(Bytes("subject\n\ntokens".utf8), at: node.clock)
    node.apply([try #require(command)])
    let seen = ["ann", "olga"].map { node.listedNotifications(by: $0).map(\.summary) }
    #expect(seen == [["subject\n\ntokens"], ["subject"]])
  }

  @Test mutating func summaryListsMissedRuns() throws {
    inbox.node.job("nightly", notify: nil, schedule: "0 0 * * *")
    var output = ApplyOutput()
    let times = DueTimes(inbox.node.clock)
    inbox.node.machine.recordSkip(times, .missed, of: 0, &output)
    inbox.configure(turnedOn(true), "weekly_summary")
    #expect(try #require(summaries().first).summary.contains("missed runs:\n- nightly: 1 up to"))
  }

  @Test mutating func summaryListsWhatRanAndWhatIsKeptQuiet() throws {
    inbox.node.runOnce(succeeds: false)
    inbox.node.tick(after: .hours(24 * 9))
    for succeeds in [true, false, true, false] {
      inbox.node.runOnce(succeeds: succeeds)
      inbox.node.tick(after: .hours(25))
    }
    let note = "ordered\n\nSilences:"
    inbox.node.send(.acknowledgeIncident, AcknowledgeIncidentRequest(incident: "job/a", note: note))
    for name in ["quiet", "paused"] { inbox.node.job(name, notify: nil, schedule: "0 0 1 6 *") }
    inbox.silence(job: "quiet")
    inbox.node.send(.pauseSchedule, PauseScheduleRequest(schedule: "paused", permanent: true))
    inbox.configure(turnedOn(true), "weekly_summary")
    let sections = try #require(summaries().first).summary.split(separator: "\n\n")
    let expected = [
      "Weekly summary: 2 completed, 2 failed, 1 open incident", "Runs are counted from",
      "Failed runs:\n- a: 2 of 4", "Acknowledged incidents:\n- job/a, since",
      "Silences:\n- quiet, until",
      "Paused or disabled:\n- paused: schedule 'default' paused",
      "Certificates:\n- n1: expires in 40 days",
    ]
    #expect(sections.count == expected.count, "\(sections)")
    for (section, start) in zip(sections, expected) { #expect(section.hasPrefix(start)) }
  }
}
