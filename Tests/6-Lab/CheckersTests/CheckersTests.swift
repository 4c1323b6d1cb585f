import Checkers
import Testing
import Units

/// Short for the id of the first record at `index`.
func id(_ index: UInt64) -> RecordID { RecordID(index: LogIndex(index), position: 0) }

/// The texts of the violations that a checker found, in order.
func texts(_ violations: [Violation]) -> [String] { violations.map(\.text) }

@Suite struct JobConservationTests {
  /// Three jobs: one succeeded, one succeeded at the second attempt, and one failed for good.
  static func valid() -> History {
    var history = History()
    history.enqueues = [
      .init(marker: 1, outcome: .acknowledged(id(10))),
      .init(marker: 2, outcome: .unknown),
      .init(marker: 3, outcome: .acknowledged(id(30))),
      .init(marker: 4, outcome: .unknown),
      .init(marker: 5, outcome: .refused),
    ]
    history.finals = [
      .init(
        execution: id(10), marker: 1, state: .completed,
        attempts: [.init(number: 1, isSuccess: true)]),
      .init(
        execution: id(20), marker: 2, state: .completed,
        attempts: [.init(number: 1, isSuccess: false), .init(number: 2, isSuccess: true)]),
      .init(
        execution: id(30), marker: 3, state: .failed,
        attempts: [.init(number: 1, isSuccess: false)]),
    ]
    history.executionReads = [
      .init(order: 1, execution: id(10), state: .running),
      .init(order: 2, execution: id(10), state: .completed),
    ]
    return history
  }

  struct InvalidHistory: CustomTestStringConvertible, Sendable {
    let testDescription: String
    let violation: String
    let change: @Sendable (inout History) -> Void

    init(_ name: String, violation: String, _ change: @escaping @Sendable (inout History) -> Void) {
      testDescription = name
      self.violation = violation
      self.change = change
    }
  }

  static func report(_ index: UInt64, _ state: History.State) -> History.Report {
    .init(
      began: 1, ended: 2, execution: id(index), token: id(index + 1),
      isSuccess: state == .completed, outcome: .acknowledged(state))
  }

  @Test func validHistoryPasses() {
    #expect(JobConservation().check(JobConservationTests.valid()) == [])
  }

  /// If the history covers all workers, each execution that succeeded must have been run by one of
  /// them.
  @Test func successWithoutAWorkerIsReported() {
    var history = JobConservationTests.valid()
    func check() -> [String] { texts(JobConservation(hasAllWorkers: true).check(history)) }
    func run(_ index: UInt64) {
      history.effects.append(
        .init(execution: id(index), token: id(index + 1), isAccepted: true, worker: "1"))
    }
    run(10)
    #expect(check().count == 1)
    #expect(check().first?.contains("\(id(20)) succeeded, but no worker ran it") == true)
    run(20)
    #expect(check() == [])
  }

  /// A read that began before the execution was known to have ended may return the earlier state,
  /// even if its answer arrives much later.
  @Test func concurrentReadMayReturnTheEarlierState() {
    var history = JobConservationTests.valid()
    history.executionReads.append(.init(began: 1, order: 3, execution: id(10), state: .running))
    // An answer of `pending` may repeat the answer to an earlier attempt, so it does not contradict
    // the final state.
    history.reports = [
      JobConservationTests.report(10, .completed), JobConservationTests.report(30, .pending),
    ]
    #expect(JobConservation().check(history) == [])
  }

  @Test(arguments: [
    InvalidHistory(
      "lost acknowledgement", violation: "acknowledged execution \(id(10)) with marker 1 is lost"
    ) {
      $0.finals.removeFirst()
      $0.executionReads = []
    },
    InvalidHistory("two executions for one call", violation: "marker 2 has 2 executions") {
      $0.finals.append(.init(execution: id(21), marker: 2, state: .cancelled, attempts: []))
    },
    InvalidHistory(
      "another id than acknowledged",
      violation: "marker 1 was acknowledged as \(id(11)), but exists as \(id(10))"
    ) { $0.enqueues[0].outcome = .acknowledged(id(11)) },
    InvalidHistory(
      "execution of a refused call", violation: "marker 5 was rejected, but exists as \(id(50))"
    ) {
      $0.finals.append(.init(execution: id(50), marker: 5, state: .cancelled, attempts: []))
    },
    InvalidHistory(
      "execution that no call requested", violation: "no client requested \(id(60)) with marker 6"
    ) {
      $0.finals.append(.init(execution: id(60), marker: 6, state: .cancelled, attempts: []))
    },
    InvalidHistory("execution that never ends", violation: "\(id(30)) is still running") {
      $0.finals[2].state = .running
    },
    InvalidHistory("twice in the list", violation: "execution \(id(30)) is listed twice") {
      $0.finals[1].execution = id(30)
    },
    InvalidHistory("missing attempt", violation: "attempt 3 of \(id(20)) is listed at position 2") {
      $0.finals[1].attempts[1].number = 3
    },
    InvalidHistory(
      "attempt after success", violation: "\(id(20)) ran again after attempt 1 succeeded"
    ) {
      $0.finals[1].attempts[0].isSuccess = true
    },
    InvalidHistory(
      "failed after a successful attempt", violation: "\(id(10)) succeeded, but its state is failed"
    ) {
      $0.finals[0].state = .failed
      $0.executionReads = []
    },
    InvalidHistory(
      "completed without a successful attempt",
      violation: "\(id(30)) is completed without a successful attempt"
    ) {
      $0.finals[2].state = .completed
    },
    InvalidHistory("running after its end", violation: "\(id(10)) was completed, but later running")
    {
      $0.executionReads.append(.init(order: 3, execution: id(10), state: .running))
    },
    InvalidHistory(
      "another end than was read",
      violation: "\(id(30)) was cancelled, but its final state is failed"
    ) {
      $0.executionReads.append(.init(order: 3, execution: id(30), state: .cancelled))
    },
    InvalidHistory(
      "another end than was reported",
      violation:
        "\(id(30)) was confirmed as completed under token \(id(31)), but its final state is failed"
    ) { $0.reports = [JobConservationTests.report(30, .completed)] },
    InvalidHistory(
      "event with another end than was reported",
      violation:
        "\(id(30)) was confirmed as completed under token \(id(31)), but its event says failed"
    ) {
      $0.reports = [JobConservationTests.report(30, .completed)]
      $0.endings = [.init(execution: id(30), state: .failed, event: id(32))]
      $0.finals[2].state = .completed
      $0.finals[2].attempts[0].isSuccess = true
    },
    InvalidHistory(
      "reported execution is lost",
      violation: "\(id(40)) was confirmed as failed under token \(id(41)), but is lost"
    ) { $0.reports = [JobConservationTests.report(40, .failed)] },
    InvalidHistory("fired execution is lost", violation: "\(id(70)), which 's' fired, is lost") {
      $0.decisions = [
        .init(
          schedule: "s", due: Instant(seconds: 1), kind: .execution(id(70)),
          decided: Instant(seconds: 1))
      ]
    },
  ])
  func invalidHistoryIsReported(_ invalid: InvalidHistory) {
    var history = JobConservationTests.valid()
    invalid.change(&history)
    #expect(texts(JobConservation().check(history)) == [invalid.violation])
  }
}

@Suite struct LeaseExclusionTests {
  typealias InvalidHistory = JobConservationTests.InvalidHistory

  /// Worker `a` loses its lease and worker `b` ends the execution. The report of `a` is refused.
  /// Worker `b` gets no answer at first, repeats its report and gets the original answer.
  static func valid() -> History {
    var history = History()
    history.grants = [
      .init(order: 1, execution: id(10), token: id(11), worker: "a"),
      .init(order: 4, execution: id(10), token: id(20), worker: "b"),
    ]
    history.reports = [
      .init(
        began: 5, ended: 6, execution: id(10), token: id(11), isSuccess: true, outcome: .refused),
      .init(
        began: 7, ended: 8, execution: id(10), token: id(20), isSuccess: true, outcome: .unknown),
      .init(
        began: 9, ended: 10, execution: id(10), token: id(20), isSuccess: true,
        outcome: .acknowledged(.completed)),
    ]
    history.effects = [
      .init(execution: id(10), token: id(11), isAccepted: true),
      .init(execution: id(10), token: id(20), isAccepted: true),
      .init(execution: id(10), token: id(11), isAccepted: false),
    ]
    return history
  }

  @Test func validHistoryPasses() {
    #expect(LeaseExclusion().check(LeaseExclusionTests.valid()) == [])
  }

  /// If a lease does not reach its worker, the same attempt is granted again. Attempts whose grant
  /// nobody recorded still count.
  @Test func attemptNumbersMayRepeatOrBeMissing() {
    var history = LeaseExclusionTests.valid()
    history.grants[0].attempt = 3
    history.grants[1].attempt = 3
    history.finals = [
      .init(
        execution: id(10), marker: nil, state: .completed,
        attempts: (1...3).map { .init(number: $0, isSuccess: $0 == 3) })
    ]
    #expect(LeaseExclusion().check(history) == [])
  }

  @Test(arguments: [
    InvalidHistory(
      "token granted to two workers", violation: "token \(id(20)) is held by both b and c"
    ) {
      $0.grants.append(.init(order: 5, execution: id(10), token: id(20), worker: "c"))
    },
    InvalidHistory(
      "token from before the execution",
      violation: "token \(id(9)) is not newer than execution \(id(10))"
    ) { $0.grants.append(.init(order: 3, execution: id(10), token: id(9), worker: "c")) },
    InvalidHistory(
      "report with an old token accepted",
      violation: "\(id(10)) accepted token \(id(11)) after \(id(20)) was granted"
    ) {
      $0.reports[0].outcome = .acknowledged(.pending)
    },
    InvalidHistory(
      "ended under two tokens",
      violation: "\(id(10)) ended under two tokens, \(id(11)) and \(id(20))"
    ) {
      $0.reports[0] = .init(
        began: 2, ended: 3, execution: id(10), token: id(11), isSuccess: true,
        outcome: .acknowledged(.completed))
      $0.grants = []
    },
    InvalidHistory(
      "granted after its end",
      violation: "\(id(10)) was granted again under \(id(30)) after it ended"
    ) {
      $0.grants.append(.init(order: 11, execution: id(10), token: id(30), worker: "c"))
    },
    InvalidHistory(
      "effect with an old token accepted",
      violation: "an effect of \(id(10)) with \(id(11)) was accepted after \(id(20))"
    ) {
      $0.effects[2].isAccepted = true
    },
    InvalidHistory(
      "effects of two workers with one token",
      violation: "effects of \(id(10)) with \(id(20)) were accepted from both b and c"
    ) {
      $0.effects = ["b", "c"].map {
        .init(execution: id(10), token: id(20), isAccepted: true, worker: $0)
      }
    },
    InvalidHistory(
      "report with a token that was never granted",
      violation: "\(id(10)) accepted token \(id(20)), which had not been granted"
    ) {
      $0.grants.removeLast()
    },
    InvalidHistory(
      "report before its token was granted",
      violation: "\(id(10)) accepted token \(id(20)), which had not been granted"
    ) { $0.grants[1].order = 12 },
    InvalidHistory(
      "attempt number that is too high",
      violation: "\(id(10)) is at attempt 4 under \(id(20)), but finally had 2 attempts"
    ) {
      $0.grants[0].attempt = 1
      $0.grants[1].attempt = 4
      $0.finals = [
        .init(
          execution: id(10), marker: nil, state: .completed,
          attempts: [.init(number: 1, isSuccess: false), .init(number: 2, isSuccess: true)])
      ]
    },
  ])
  func invalidHistoryIsReported(_ invalid: InvalidHistory) {
    var history = LeaseExclusionTests.valid()
    invalid.change(&history)
    #expect(texts(LeaseExclusion().check(history)) == [invalid.violation])
  }
}

@Suite struct ScheduleExactnessTests {
  typealias InvalidHistory = JobConservationTests.InvalidHistory

  static func at(_ seconds: Int64) -> Instant { Instant(seconds: seconds) }

  /// The schedule is due every ten seconds. There is no leader from 30 to 60, and one execution
  /// makes up for the four missed due times.
  static func valid() -> History {
    var history = History()
    history.schedules = [
      .init(
        name: "s", due: [10, 20, 30, 40, 50, 60, 70].map(at), uncertain: [at(80)],
        lateness: .seconds(2), outages: [at(29)...at(61)])
    ]
    history.decisions = [
      .init(schedule: "s", due: at(10), kind: .execution(id(1)), decided: at(10)),
      .init(schedule: "s", due: at(20), kind: .skipped, decided: at(20)),
      .init(
        schedule: "s", first: at(30), last: at(60), count: 4, kind: .madeUp(id(2)), decided: at(62)),
      .init(schedule: "s", due: at(70), kind: .execution(id(3)), decided: at(71)),
    ]
    return history
  }

  @Test func validHistoryPasses() {
    #expect(ScheduleExactness().check(ScheduleExactnessTests.valid()) == [])
  }

  @Test(arguments: [
    InvalidHistory("never decided", violation: "'s' never decided \(at(20))") {
      $0.decisions.remove(at: 1)
    },
    InvalidHistory("due time decided twice", violation: "'s' decided \(at(10)) 2 times") {
      $0.decisions.append(
        .init(schedule: "s", due: at(10), kind: .execution(id(9)), decided: at(11)))
    },
    InvalidHistory(
      "due time decided alone and in a range", violation: "'s' decided \(at(40)) 2 times"
    ) {
      $0.decisions.append(
        .init(schedule: "s", due: at(40), kind: .execution(id(9)), decided: at(41)))
    },
    InvalidHistory("no due time", violation: "'s' decided \(at(15)), which is not a scheduled time")
    {
      $0.decisions.append(
        .init(schedule: "s", due: at(15), kind: .execution(id(9)), decided: at(15)))
      $0.decisions[4].count = 0
    },
    InvalidHistory("early", violation: "'s' fired \(at(70)) early, at \(at(69))") {
      $0.decisions[3].decided = at(69)
    },
    InvalidHistory("late", violation: "'s' fired \(at(70)) late, at \(at(73))") {
      $0.decisions[3].decided = at(73)
    },
    InvalidHistory(
      "wrong number of due times",
      violation: "'s' counts 3 runs from \(at(30)) to \(at(60)), but there are 4"
    ) {
      $0.decisions[2].count = 3
    },
    InvalidHistory("missed without an outage", violation: "'s' missed \(at(30)) without an outage")
    {
      $0.schedules[0].outages = []
      $0.decisions[2].decided = at(61)
    },
    InvalidHistory(
      "one execution for two due times",
      violation: "execution \(id(1)) is shared by \(at(10)) and \(at(70))"
    ) {
      $0.decisions[3].kind = .execution(id(1))
    },
    InvalidHistory("decision of an unknown schedule", violation: "unknown schedule 't' fired") {
      $0.decisions.append(
        .init(schedule: "t", due: at(10), kind: .execution(id(9)), decided: at(10)))
    },
    InvalidHistory(
      "schedule that no client defined",
      violation: "'u' fired, but no client in the history defined it"
    ) {
      $0.uncheckedSchedules = [.init(name: "u", reason: .undefined)]
      $0.decisions.append(
        .init(schedule: "u", due: at(10), kind: .execution(id(9)), decided: at(10)))
    },
    InvalidHistory(
      "unchecked schedule decides a due time twice",
      violation: "'u' decided \(at(20)) more than once"
    ) {
      $0.uncheckedSchedules = [.init(name: "u", reason: .uncertain)]
      $0.decisions += [
        .init(schedule: "u", due: at(20), kind: .execution(id(9)), decided: at(21)),
        .init(
          schedule: "u", first: at(10), last: at(30), count: 3, kind: .skipped, decided: at(31)),
      ]
    },
    InvalidHistory("late after an outage", violation: "'s' fired \(at(60)) late, at \(at(64))") {
      $0.decisions[2].decided = at(64)
    },
    InvalidHistory(
      "uncertain due time decided twice", violation: "'s' decided \(at(80)) more than once"
    ) {
      for number: UInt64 in [8, 9] {
        $0.decisions.append(
          .init(schedule: "s", due: at(80), kind: .execution(id(number)), decided: at(80)))
      }
    },
  ])
  func invalidHistoryIsReported(_ invalid: InvalidHistory) {
    var history = ScheduleExactnessTests.valid()
    invalid.change(&history)
    #expect(texts(ScheduleExactness().check(history)) == [invalid.violation])
  }
}
