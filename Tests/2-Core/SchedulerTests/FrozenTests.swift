import Definitions
import Leader
import Messages
import Queries
import StateMachine
import TestKit
import Testing
import Units

@testable import Scheduler

extension SchedulingLeader {
  fileprivate mutating func freeze(
    _ scope: FreezeRequest.Scope = .everything, at start: Instant, until: Instant? = nil
  ) {
    send(.freeze, FreezeRequest(scope: scope, untilTime: until), at: start)
  }

  /// The answer to a query that reads nothing but the history of skips.
  fileprivate func answer<Answer: WireMessage>(_ query: Query) throws -> Answer {
    var step = machine.begin(query)
    if case .read(_, let run) = step { step = run.resume([skipRecords]) }
    guard case .answer(let bytes) = step else { throw Failure(.notFound, .notFound, "\(step)") }
    return try Answer(decoding: bytes)
  }

  var skips: [Skip] {
    get throws {
      let query = Query(.listSkips, ListSkipsRequest(schedule: "work/s").encoded())
      return try (answer(query) as ListSkipsResponse).skips
    }
  }

  /// `FROZEN 2-4 ×3`, in hours, newest first.
  var history: [String] {
    get throws {
      func hours(_ time: Instant?) -> Int64 {
        ((time ?? .epoch) - hour(0)).milliseconds / 3_600_000
      }
      return try skips.map {
        "\($0.reason.protoName ?? "") \(hours($0.range?.startTime))-\(hours($0.range?.endTime)) "
          + "×\($0.count)"
      }
    }
  }

  var freezes: [FreezeRecord] {
    get throws {
      let query = Query(.listFreezes, ListFreezesRequest(includeEnded: true).encoded())
      return try (answer(query) as ListFreezesResponse).freezes
    }
  }
}

/// Due times under a freeze, and the history of those that did not run.
@Suite struct FrozenTests {
  @Test(arguments: [FreezeRequest.Scope.everything, .schedules, .queues])
  func dueTimesOfAFreezeAreLeftOutUpToItsEnd(scope: FreezeRequest.Scope) throws {
    var leader = SchedulerTests.hourly { $0.maxRuns = 6 }
    leader.run(1...1)
    leader.freeze(scope, at: hour(1) + .minutes(1), until: hour(5))
    leader.run(2...6)
    let freeze = try #require(try leader.freezes.first)
    guard scope != .queues else {
      #expect(leader.firedHours == [1, 2, 3, 4, 5, 6] && freeze.leftOut == 0)
      return
    }
    #expect(leader.firedHours == [1, 5, 6] && leader.state.skipped == 3 && freeze.leftOut == 3)
    #expect(try leader.history == ["FROZEN 2-4 ×3"])
    #expect(try leader.skips.first?.on == freeze.id)
    #expect(try leader.skips.first?.range?.endTime == hour(4) + .microseconds(1))
  }

  /// No leader decides anything from before the freeze until long after it.
  @Test(
    arguments: [
      (Schedule.CatchUp.latest, [1, 7], ["MISSED 5-7 ×3", "FROZEN 2-4 ×3", "MISSED 1-1 ×1"]),
      (.each, [1, 5, 6, 7], ["FROZEN 2-4 ×3"]),
      (.nothing, [], ["MISSED 5-7 ×3", "FROZEN 2-4 ×3", "MISSED 1-1 ×1"]),
    ] as [(Schedule.CatchUp, [Int64], [String])])
  func catchUpMakesUpNothingOfAFreeze(
    policy: Schedule.CatchUp, fired: [Int64], history: [String]
  ) throws {
    var leader = SchedulerTests.hourly { $0.catchUp = policy }
    leader.freeze(at: hour(2), until: hour(5))
    leader.runUntilIdle(at: hour(7) + .minutes(30))
    #expect(leader.firedHours == fired)
    #expect(try leader.history == history)
    let madeUp = policy == .latest ? leader.state.lastExecution.text : ""
    #expect(try leader.skips.first?.madeUpBy == madeUp)
  }

  @Test func rangeAcrossTheEndOfAFreezeIsVoid() {
    var leader = SchedulerTests.hourly()
    leader.freeze(at: hour(0), until: hour(2))
    var fire = FireCommand(
      schedule: leader.state.id, number: leader.state.number, zones: .zero, due: hour(1),
      through: hour(2), count: 2, next: hour(3))
    fire.pieces = [TimePiece(TimeSeries(hour(1), step: .hours(1), count: 2))]
    leader.apply([Command(CommandHeader(.fire), body: fire.encoded())], at: hour(2) + .minutes(30))
    #expect(leader.state.next == hour(1))
  }

  @Test func idleLeaderWakesForTheEnd() {
    var leader = SchedulingLeader()
    leader.freeze(at: hour(0), until: hour(6))
    #expect(leader.runScheduler(at: hour(1)).wakeUp == hour(6))
    #expect(leader.runScheduler(at: hour(6)).commands.map(\.header.kind) == [.tick])
    #expect(leader.machine.freezesInForce.isEmpty && leader.machine.soonestWakeUp == nil)
  }

  @Test func onlyAdjacentSkipsOfOneCauseAreMerged() throws {
    var leader = SchedulerTests.hourly { $0.overlap = .skip }
    leader.skip([1, 2, 4])
    leader.run(1...3)
    leader.startRuns()
    leader.run(4...6)
    leader.send(.pauseSchedule, PauseScheduleRequest(schedule: "s"))
    leader.send(.resumeSchedule, ResumeScheduleRequest(schedule: "s"), at: hour(8) + .minutes(1))
    leader.run(9...9)
    #expect(
      try leader.history == [
        "OVERLAP 9-9 ×1", "PAUSED 7-8 ×0", "OVERLAP 5-6 ×2", "ASKED 4-4 ×1", "ASKED 1-2 ×2",
      ])
    let running = leader.state.lastExecution.text
    #expect(try leader.skips.map(\.on) == [running, "", running, "", ""])
  }

  /// With outages, freezes and requests at random: none runs in a freeze, and none is lost.
  @Test(arguments: Sample.oneIn(3, of: UInt64(1)...60))
  func everyDueTimeAnswersForItself(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let policy = [Schedule.CatchUp.latest, .each, .nothing][Int(seed % 3)]
    var leader = SchedulerTests.hourly {
      $0.catchUp = policy
      $0.overlap = seed % 2 == 0 ? .allow : .skip
    }
    var now = hour(0)
    for _ in 0..<20 {
      now = now + .minutes(30 * Int64(1 + random.below(6)))
      switch random.below(6) {
      case 0: leader.freeze(at: now, until: now + .minutes(30 * Int64(1 + random.below(12))))
      case 1: leader.send(.skipDueTimes, SkipDueTimesRequest(schedule: "s", count: 2), at: now)
      case 2:
        guard let freeze = leader.machine.freezesInForce.first else { break }
        leader.send(.unfreeze, UnfreezeRequest(freeze: freeze.id), at: now)
      default: leader.runUntilIdle(at: now)
      }
      leader.startRuns()
    }
    leader.runUntilIdle(at: now)
    for freeze in try leader.freezes {
      let duration = (freeze.pause?.startTime ?? .epoch)..<(freeze.endTime ?? .distantFuture)
      #expect(!leader.creationRecords.contains { duration.contains($0.due) })
    }
    let skips = try leader.skips
    let ran = UInt64(leader.creationRecords.count)
    // The newest time of a range that was made up has had the run.
    let left = skips.reduce(0) { $0 + $1.count - ($1.madeUpBy.isEmpty ? 0 : 1) }
    // No run ends here, so with `each`, the runs behind a missed one still wait for their turn.
    let waiting = leader.state.buffered.reduce(0) { $0 + Int64($1.standsFor) }
    #expect(waiting == 0 || policy == .each)
    let hours = (now - hour(0)).milliseconds / 3_600_000
    #expect(Int64(ran + left) + waiting == hours)
    let states = leader.machine.schedules.times[leader.state.id]
    #expect((1...hours).allSatisfy { states.entry(at: hour($0)) != nil })
    #expect(leader.refusals.isEmpty)
  }
}
