import Checkers
import Testing
import Units

@testable import FaultLab

/// The statistics of a report, such as gaps, percentiles and losses, computed for small runs made by
/// hand.
struct StatisticsTests {
  private func at(_ milliseconds: Int64) -> Monotonic {
    Monotonic(nanoseconds: 1_000_000_000) + .milliseconds(milliseconds)
  }

  private func longest(
    _ times: [Monotonic], from first: Int64, since start: Int64 = 0, to last: Int64
  ) -> Gaps.Gap? {
    Gaps.longest(from: at(first), since: at(start), to: at(last), times)
  }

  @Test func gapBeginsAtTheLastAcknowledgementBeforeTheFault() {
    let times = [0, 10, 20, 95, 100, 110].map { at($0) }
    let inside = longest(times, from: 25, to: 110)
    #expect(inside?.duration == .milliseconds(75))
    #expect(inside?.began == at(20))
    // No request was answered until the end.
    #expect(longest(times, from: 105, to: 400)?.duration == .milliseconds(290))
    // A gap that ended before the fault does not count.
    #expect(longest(times, from: 96, to: 110)?.duration == .milliseconds(10))
    #expect(longest([], from: 0, to: 100) == nil)
  }

  @Test func gapAcrossTwoTriesIsSplitBetweenThem() {
    // The first try ends at 1,000 ms. There the second one injects its fault, and no write succeeds
    // until 1,500 ms.
    let times = [0, 10, 60, 995, 1_500, 1_510].map { at($0) }
    let quick = stride(from: 60, to: 995, by: 5).map { at(Int64($0)) }
    let all = (times + quick).sorted { $0 < $1 }
    #expect(longest(all, from: 10, since: 10, to: 1_000)?.duration == .milliseconds(50))
    let second = longest(all, from: 1_000, since: 1_000, to: 1_600)
    #expect(second?.duration == .milliseconds(500))
    #expect(second?.began == at(1_000))
  }

  @Test func percentilesUseTheNearestRank() {
    let values = (1...100).map(Double.init).shuffled()
    #expect(Statistics.percentile(values, 50) == 50)
    #expect(Statistics.percentile(values, 99) == 99)
    #expect(Statistics.percentile([7], 99) == 7)
    #expect(Statistics.percentile([1, 2, 3], 99) == 3)
    #expect(Statistics.percentile([], 50) == nil)
  }

  @Test func figuresAreNilIfTheClusterWasNotRead() throws {
    let recorder = Recorder(start: at(0))
    enqueued(1, 11, in: recorder)
    recorder.record(.grant(execution: id(11), token: id(12), attempt: 1), process: 1, at: at(1))
    var finalState = RunLoad.FinalState()
    finalState.recording = recorder.recording()
    finalState.isRead = false
    let statistics = RunReport.measure([], finalState, [])
    #expect(statistics.leases == 1)
    for statistic in [Scenario.Statistic.lost, .doubled, .missed, .leasesLost, .lateP99] {
      #expect(statistics.value(statistic) == nil, "\(statistic)")
    }
    // The final state was read, but no schedule was created.
    finalState.isRead = true
    let read = RunReport.measure([], finalState, [])
    #expect(read.value(.lost) == 1)
    #expect(read.value(.missed) == nil)
  }

  @Test func gapOfAFailedTryLastsUntilItsEnd() {
    var finalState = RunLoad.FinalState()
    finalState.samples = [0, 5, 10].map {
      Recorder.Sample(due: at($0), ended: at($0), isAcknowledged: true, isWrite: true)
    }
    finalState.isRead = false
    let pass = Run.Try(began: at(8), fault: at(10), undone: at(1_000), ended: at(31_010))
    let statistics = RunReport.measure([pass], finalState, [])
    #expect(statistics.tries == 1)
    #expect(statistics.gaps == [31_000])
  }

  @Test func runWithoutObservationsIsEmpty() {
    var finalState = RunLoad.FinalState()
    #expect(finalState.isEmpty)
    let recorder = Recorder(start: at(0))
    recorder.record(.grant(execution: id(11), token: id(12), attempt: 1), process: 1, at: at(1))
    finalState.recording = recorder.recording()
    #expect(!finalState.isEmpty)
  }

  private func id(_ index: UInt64) -> RecordID { RecordID(index: LogIndex(index), position: 0) }

  private func final(_ index: UInt64, marker: UInt64) -> History.Final {
    History.Final(execution: id(index), marker: marker, state: .completed, attempts: [])
  }

  private func enqueued(_ marker: UInt64, _ index: UInt64, in recorder: Recorder) {
    let call = recorder.begin(
      .enqueue(marker: marker, job: "j", dedup: ""), process: 1, at: at(Int64(marker)))
    recorder.end(
      call, .acknowledged(.execution(id(index), isNew: true)), index: LogIndex(index), tries: 1,
      at: at(Int64(marker) + 1))
  }

  @Test func countsLostAndDoubledExecutionsByMarker() {
    let recorder = Recorder(start: at(0))
    for marker in UInt64(1)...4 { enqueued(marker, marker + 10, in: recorder) }
    var finalState = RunLoad.FinalState()
    finalState.recording = recorder.recording()
    // Job 2 is lost, job 3 has two executions, and job 5 was never acknowledged.
    finalState.finals = [
      final(11, marker: 1), final(13, marker: 3), final(23, marker: 3), final(14, marker: 4),
      final(25, marker: 5),
    ]
    let statistics = RunReport.measure([], finalState, [])
    #expect(statistics.lost == 1)
    #expect(statistics.doubled == 1)
  }

  @Test func leaseGrantedAgainCountsAsLost() {
    let recorder = Recorder(start: at(0))
    func grant(_ execution: UInt64, _ token: UInt64, _ process: UInt32) {
      recorder.record(
        .grant(execution: id(execution), token: id(token), attempt: 1), process: process,
        at: at(1))
    }
    grant(1, 11, 1)
    grant(2, 12, 1)
    grant(2, 12, 1)
    grant(3, 13, 1)
    grant(3, 14, 2)
    grant(3, 15, 1)
    var finalState = RunLoad.FinalState()
    finalState.recording = recorder.recording()
    let statistics = RunReport.measure([], finalState, [])
    #expect(statistics.leases == 5)
    #expect(statistics.leasesLost == 2)
    #expect(statistics.value(.leasesLost) == 2)
    // Without any lease the statistic is unknown, not zero.
    #expect(RunReport.measure([], RunLoad.FinalState(), []).value(.leasesLost) == nil)
  }

  @Test func countsMissedDoubledAndLateFirings() {
    var finalState = RunLoad.FinalState()
    func tick(_ due: Int64, _ late: Int64, standsFor: UInt64 = 1) -> RunLoad.Tick {
      RunLoad.Tick(
        due: Instant(seconds: due), standsFor: standsFor,
        decided: Instant(seconds: due) + .milliseconds(late))
    }
    finalState.ticks = [
      tick(100, 1), tick(101, 2), tick(101, 3), tick(104, 400, standsFor: 2), tick(105, 1),
    ]
    let statistics = RunReport.measure([], finalState, [])
    #expect(statistics.due == 6)
    #expect(statistics.missed == 1)
    #expect(statistics.doubled == 1)
    #expect(statistics.lateP99 == 400)
    #expect(statistics.decidedLateP99 == 400)
  }

  @Test func countsMissedDueTimesAtBothEnds() {
    var finalState = RunLoad.FinalState()
    finalState.schedulePeriod =
      Instant(seconds: 99) + .milliseconds(300)...Instant(seconds: 106) + .milliseconds(20)
    func tick(_ due: Int64, granted: Int64?) -> RunLoad.Tick {
      RunLoad.Tick(
        due: Instant(seconds: due), standsFor: 1, decided: Instant(seconds: due) + .milliseconds(2),
        granted: granted.map { Instant(seconds: due) + .milliseconds($0) })
    }
    finalState.ticks = [tick(102, granted: 3), tick(103, granted: 70)]
    let statistics = RunReport.measure([], finalState, [])
    // Missed are 100, 101, 104 and 105. The schedule may have been paused just before 106.
    #expect(statistics.due == 6)
    #expect(statistics.missed == 4)
    #expect(statistics.lateMax == 70)
    #expect(statistics.decidedLateP99 == 2)
    // No scheduled run was decided at all.
    finalState.ticks = []
    #expect(RunReport.measure([], finalState, []).missed == 6)
  }

  @Test func recorderKnowsFirstGrantsAndSchedulePeriod() throws {
    let recorder = Recorder(start: System.now)
    let zero = System.wallClock
    let work = RecordID(7)
    for (after, process) in [(900, 2), (400, 1)] {
      recorder.record(
        .grant(execution: work, token: RecordID(8), attempt: 1),
        process: UInt32(process), at: recorder.start + .milliseconds(Int64(after)))
    }
    let firstGrant = try #require(recorder.firstGrants()[work])
    #expect(abs((firstGrant - zero).milliseconds - 400) <= 50)
    #expect(recorder.schedulePeriod() == nil)
    for (operation, from, to) in [
      (ClientOperation.define(.schedule, name: "s", .create(value: "v")), 10, 20),
      (.define(.schedule, name: "s", .turn(on: false)), 5_000, 5_010),
    ] {
      let call = recorder.begin(
        operation, process: 1, at: recorder.start + .milliseconds(Int64(from)))
      recorder.end(
        call, .acknowledged(.record(value: "v", isOn: true, version: 1)), index: LogIndex(1),
        tries: 1, at: recorder.start + .milliseconds(Int64(to)))
    }
    let schedulePeriod = try #require(recorder.schedulePeriod())
    #expect((schedulePeriod.upperBound - schedulePeriod.lowerBound).milliseconds == 4_980)
  }

  @Test func countsOnlyUnexpectedLeaderChanges() {
    let pass = Run.Try(began: at(0), fault: at(10), undone: at(1_000), ended: at(1_200))
    func change(_ time: Int64, _ leader: String?, _ term: UInt64) -> LeaderWatch.Change {
      LeaderWatch.Change(time: at(time), leader: leader, term: term)
    }
    let settled = [change(-50, "n1", 2), change(30, nil, 2), change(250, "n2", 3)]
    var statistics = RunReport.measure([pass], RunLoad.FinalState(), settled)
    #expect(statistics.leaderMax == 240)
    #expect(statistics.leaderChanges == 0)
    statistics = RunReport.measure(
      [pass], RunLoad.FinalState(), [change(-50, "n1", 2), change(30, nil, 2)])
    #expect(statistics.leaderMax == nil)
    // The same holds for a try without a fault.
    let idle = Run.Try(began: at(0), fault: nil, undone: at(1_000), ended: at(1_200))
    statistics = RunReport.measure(
      [idle], RunLoad.FinalState(), [change(-50, "n1", 2), change(30, nil, 2)])
    #expect(statistics.leaderMax == nil)
    // All nodes are down until the fault is undone, and a leader is elected before the try ends.
    statistics = RunReport.measure(
      [pass], RunLoad.FinalState(),
      [change(-50, "n1", 2), change(30, nil, 2), change(1_150, "n3", 3)])
    #expect(statistics.leaderMax == 1_140)
    let restless = settled + [change(600, "n3", 4), change(700, "n3", 5)]
    statistics = RunReport.measure([pass], RunLoad.FinalState(), restless)
    #expect(statistics.leaderMax == 690)
    #expect(statistics.leaderChanges == 2)
    // A change that one try allows but does not have is not credited to another try. A fault such
    // as a busy processor allows no change.
    let quiet = Run.Try(began: at(2_000), fault: at(2_010), undone: at(3_000), ended: at(3_200))
    statistics = RunReport.measure([pass, quiet], RunLoad.FinalState(), restless)
    #expect(statistics.leaderChanges == 2)
    let busy = Run.Try(
      began: at(0), fault: at(10), undone: at(1_000), ended: at(1_200), expectedLeaderChanges: 0)
    statistics = RunReport.measure([busy], RunLoad.FinalState(), settled)
    #expect(statistics.leaderChanges == 1)
    // A leadership transfer before the fault allows one more change.
    let placed = Run.Try(
      began: at(0), fault: at(10), undone: at(1_000), ended: at(1_200), expectedLeaderChanges: 2)
    statistics = RunReport.measure([placed], RunLoad.FinalState(), restless)
    #expect(statistics.leaderChanges == 1)
  }

  @Test func promiseHoldsOnlyIfItWasCheckedAndDecided() {
    var finalState = RunLoad.FinalState()
    // A promise is not checked if the run has no operation that it covers.
    for promise in Violation.Promise.allCases {
      #expect(RunReport.verdict(on: promise, finalState) == .notAsked)
    }
    for time in [1, 3] as [Int64] {
      let call = finalState.recording.begin(
        .enqueue(marker: 1, job: "j", dedup: ""), key: "k", process: 1, at: time)
      finalState.recording.end(
        call, .acknowledged(.execution(RecordID(9), isNew: true)), index: LogIndex(9),
        at: time + 1)
    }
    let covered: [Violation.Promise] = [.jobConservation, .witness, .idempotency]
    for promise in Violation.Promise.allCases {
      let isCovered = covered.contains(promise)
      #expect(RunReport.verdict(on: promise, finalState) == (isCovered ? .holds : .notAsked))
    }
    finalState.finding.undecided = 2
    #expect(RunReport.verdict(on: .witness, finalState) == .undecided(2))
    #expect(RunReport.verdict(on: .idempotency, finalState) == .holds)
    finalState.finding.violations = [Violation(.witness, "no")]
    #expect(RunReport.verdict(on: .witness, finalState) == .broken(1))
    finalState.isRead = false
    #expect(RunReport.verdict(on: .witness, finalState) == .notAsked)
  }

  @Test func recordingIsSortedByTime() {
    let recorder = Recorder(start: at(0))
    enqueued(50, 11, in: recorder)
    recorder.add(
      Recorder.Call(
        process: 9, key: "k", operation: .enqueue(marker: 7, job: "j", dedup: ""), began: at(3),
        ended: at(4), outcome: .unknown, index: .zero, tries: 2))
    let recording = recorder.recording()
    #expect(recording.calls.map(\.process) == [9, 1])
    #expect(recording.calls[0].ended < recording.calls[1].began)
  }
}
