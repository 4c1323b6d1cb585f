import Checkers
import Testing
import Units

@Suite struct AlertHistoryTests {
  private var history = AlertHistory()

  /// A daily job that never succeeds, while the heartbeat continues.
  init() {
    history.schedules = [("backup", ["db"], at(2), .hours(24), nil)]
    history.heartbeats = (0...300).map { at($0) }
  }

  private func at(_ hour: Int64) -> Instant { Instant(seconds: (1_000 + hour) * 3_600) }

  private func holds(until hour: Int64) -> Bool {
    history.unreportedMisses(until: at(hour)).isEmpty
  }

  private mutating func send(at hour: Int64, isEnd: Bool = false) {
    history.messages.append((at(hour), "ops", [("backup", "incident", isEnd)]))
  }

  @Test mutating func alertCountsForADayUnlessItIsAcknowledged() {
    #expect(!holds(until: 6))
    send(at: 3)
    #expect(holds(until: 48) && !holds(until: 72))
    history.acknowledgements["incident"] = at(4)
    #expect(holds(until: 300))
    send(at: 100, isEnd: true)
    #expect(!holds(until: 300))
  }

  @Test(arguments: ["output", "dead letter", "delay"])
  mutating func whatIsWorseNeedsAMessageDespiteAnAcknowledgement(worse: String) {
    send(at: 3)
    history.acknowledgedSubjects = [(at(4), "backup")]
    history.failures = [(at(2), "backup", "a"), (at(10), "backup", worse == "output" ? "b" : "a")]
    if worse == "dead letter" { history.deadLetters = [(at(10), "backup")] }
    if worse == "delay" { history.longRuns = [("backup", at(2)...at(100))] }
    #expect(history.unreportedWorsening(until: at(20)).isEmpty)
    #expect(history.unreportedWorsening(until: at(100)).count == 1)
    send(at: 30)
    #expect(history.unreportedWorsening(until: at(100)).isEmpty)
  }

  @Test(arguments: [([Int64(0), 168], true), ([0], false), ([0, 1, 168], false)])
  mutating func summariesAreWeekly(hours: [Int64], isRight: Bool) {
    history.summaries = hours.map(at)
    #expect(
      history.irregularSummaries(from: at(0), until: at(300), mayBeLate: false).isEmpty == isRight)
  }

  @Test mutating func openStopExcusesOnlyAWeek() {
    history.stops = [(["backup"], at(0)...at(300), false)]
    #expect(holds(until: 300))
    history.stops[0].isOpen = true
    #expect(holds(until: 168) && !holds(until: 175))
    history.schedules[0].successWithin = .hours(26)
    #expect(!holds(until: 30))
  }

  @Test mutating func silenceOnlyPostponesTheAlert() {
    history.silences = [("db", at(0)...at(10))]
    #expect(holds(until: 12) && !holds(until: 14))
  }

  @Test mutating func stoppedHeartbeatCoversOnlyItsGap() {
    history.heartbeats.removeSubrange(3...5)
    #expect(holds(until: 24) && !holds(until: 48))
  }

  @Test(arguments: [
    ([Int64(0), 1, 2, 24, 48], true), ([0, 1, 2, 3], false), ([0, 24, 30], false),
    ([0, 1, 2, 60, 61, 62], true),
  ])
  mutating func messagesAreLimitedForEachCause(hours: [Int64], isAllowed: Bool) {
    for hour in hours { send(at: hour) }
    #expect(history.excessMessages.isEmpty == isAllowed)
    #expect(!history.falseAlarms.isEmpty)
  }

  @Test(arguments: [([Int64(0), 1, 24], true), ([0, 1, 2, 24], false)])
  mutating func allClearNeedsAMessageThatIsLeftOver(hours: [Int64], isAllowed: Bool) {
    for hour in hours { send(at: hour) }
    send(at: 30, isEnd: true)
    #expect(history.excessMessages.isEmpty == isAllowed)
  }

  @Test(arguments: ["backup", "other"]) mutating func endOfASilenceAllowsOneMessage(subject: String)
  {
    history.silences = [(subject, at(25)...at(26))]
    for hour: Int64 in [0, 24, 26] { send(at: hour) }
    #expect(history.excessMessages.isEmpty == (subject == "backup"))
    send(at: 27)
    #expect(!history.excessMessages.isEmpty)
  }

  @Test mutating func overlappingFaultsHaveALimitEach() {
    for hour: Int64 in 0..<3 {
      send(at: hour)
      history.messages.append((at(hour), "ops", [("sync", "other", false)]))
    }
    #expect(history.excessMessages(ofFaults: []).isEmpty)
    send(at: 4)
    #expect(history.excessMessages(ofFaults: [(at(3), "other")]).count == 1)
    #expect(history.excessMessages(ofFaults: [(at(3), "incident")]).isEmpty)
  }

  @Test(arguments: [(Int64(100), true), (200, false)])
  mutating func permanentStopCancelsOnlyAnAlertThatWasNotDue(hour: Int64, isExcused: Bool) {
    history.stops = [(["backup"], at(0)...at(300), true)]
    history.retirements = [("backup", at(hour)...at(300))]
    #expect(holds(until: 300) == isExcused)
  }
}
