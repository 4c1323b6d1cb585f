import Messages
import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct SessionTests {
  @Test func sendsHelloOnceTheSupervisorIsReady() {
    var worker = SimulatedWorker()
    worker.step(.tick)
    #expect(worker.actions.isEmpty)
    worker.step(.report(.ready(enforced: [], unenforced: [])))
    #expect(worker.actions.first == .connect)
    #expect(worker.hello?.session == "")
    let sent = worker.now
    worker.now = worker.now + .milliseconds(300)
    worker.welcome()
    // The lease counts from when the confirmed message was sent, not from its answer.
    #expect(worker.commands == [.lease(until: sent + .seconds(9))])
    #expect(worker.credit == 2)
  }

  @Test func triesAnotherAddressIfNoWelcomeArrives() {
    var worker = SimulatedWorker()
    worker.step(.report(.ready(enforced: [], unenforced: [])))
    var waits: [Int64] = []
    for round in 0..<12 {
      // A new session needs a commit, which takes seconds on slow disks.
      worker.run((8_000 << Int64(min(round, 2))) - 10)
      #expect(!worker.actions.contains(.disconnect))
      worker.run(10)
      #expect(worker.actions.contains(.disconnect))
      // The worker does not reconnect at once, and waits longer each time.
      #expect(!worker.actions.contains(.connect))
      let before = worker.now
      worker.run((worker.state.wakeUp - worker.now).milliseconds + 1)
      #expect(worker.actions.filter { $0 == .connect }.count == 1)
      waits.append((worker.now - before).milliseconds)
    }
    #expect(waits == waits.sorted() && waits.first == 21 && waits.last == 1_000, "\(waits)")
  }

  @Test func backsOffWhileNoServerAnswers() {
    var worker = SimulatedWorker()
    worker.step(.report(.ready(enforced: [], unenforced: [])))
    var waits: [Int64] = []
    for _ in 0..<12 {
      worker.step(.closed(reason: "refused", isExpired: false))
      let before = worker.now
      worker.run((worker.state.wakeUp - worker.now).milliseconds + 1)
      waits.append((worker.now - before).milliseconds)
    }
    #expect(waits.first == 21)
    #expect(waits.last == 1_001)
    #expect(zip(waits, waits.dropFirst()).allSatisfy { $0 <= $1 })
  }

  /// For example because it does not trust the nodes' certificates.
  @Test func warnsOnceOfEachReasonForWhichItGetsNoSession() {
    var worker = SimulatedWorker()
    worker.step(.report(.ready(enforced: [], unenforced: [])))
    func fail(_ reasons: [String]) -> [WorkerAction] {
      var all: [WorkerAction] = []
      for count in 0..<60 {
        worker.step(.closed(reason: reasons[count % reasons.count], isExpired: false))
        all += worker.actions
        worker.run((worker.state.wakeUp - worker.now).milliseconds + 1)
        all += worker.actions
      }
      return all.filter {
        switch $0 {
        case .note, .warn: true
        default: false
        }
      }
    }
    let text = "cannot open a session with the cluster: 10.0.0.1: not trusted; will keep retrying"
    #expect(fail(["10.0.0.1: not trusted"]) == [.warn(text)])
    #expect(fail(["10.0.0.2: not trusted", "10.0.0.1: not trusted"]).isEmpty)
    #expect(fail(["refused"]).count == 1)
    worker.welcome()
    worker.run(3_000)
    worker.step(.confirmed(beat: 1))
    #expect(worker.actions.contains(.note("reconnected to the cluster")))
    // A stream that was open is another matter: a new leader ends it, for example.
    worker.step(.closed(reason: "reset", isExpired: false))
    #expect(
      worker.actions.contains(
        .note("disconnected from the cluster (reset); running attempts keep their leases")))
  }

  @Test func sendsABeatWithItsLeasesEachThirdOfTheTTL() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.run(3_000)
    #expect(worker.beats == [[HeldLease(execution: "E5", token: 5, ended: false)]])
    #expect(worker.messages.last?.sequence == 1)
    #expect(worker.messages.last?.lastGrant == 5)
    let sent = worker.now
    worker.now = worker.now + .milliseconds(40)
    worker.step(.confirmed(beat: 1))
    #expect(worker.commands == [.lease(until: sent + .seconds(9))])
    // An outdated confirmation has no effect.
    worker.step(.confirmed(beat: 1))
    #expect(worker.commands.isEmpty)
  }

  @Test func leavesASilentStreamBeforeTheLeaseEnds() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.run(5_999)
    #expect(!worker.actions.contains(.disconnect))
    worker.run(2)
    #expect(worker.actions.contains(.disconnect))
    #expect(worker.hello?.session == "s1")
    #expect(worker.hello?.held == [HeldLease(execution: "E5", token: 5, ended: false)])
    // The handler keeps running.
    #expect(!worker.commands.contains(worker.killCommand(5)))
  }

  @Test func triesTwoMoreNodesBeforeTheLeaseEndsAndGivesTheSecondMoreTime() {
    var worker = SimulatedWorker.connected()
    worker.run(6_001)
    worker.run(2_100)
    #expect(worker.hello?.session == "s1")
    worker.run(3_500)
    #expect(!worker.actions.contains(.disconnect))
    worker.welcome()
    #expect(worker.state.link == .open && worker.state.welcomeTimeout == .seconds(2))
  }

  /// A late `Welcome` shows that the cluster is slow, and not that large packets are lost.
  @Test(arguments: [false, true]) func letsItsSessionExpireIfEveryStreamGetsStuck(_ isLate: Bool) {
    var worker = SimulatedWorker.connected()
    for _ in 0..<2 {
      worker.run(isLate ? 7_500 : 6_100)
      worker.welcome()
      #expect(worker.state.link == .open)
    }
    worker.run(40_000)
    #expect(worker.actions.contains(.connect) == isLate)
    worker.run(21_000)
    #expect(worker.actions.contains(.connect))
  }

  @Test func keepsLeasesAndHandlersThroughAReconnect() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.lease(6)
    worker.step(.closed(reason: "reset", isExpired: false))
    worker.run(30)
    #expect(worker.hello?.held.map(\.token) == [5, 6])
    worker.welcome(held: [5, 6])
    #expect(worker.commands.count == 1)
    #expect(worker.credit == 0)
    worker.end(5)
    #expect(worker.endReports.map(\.token) == [5])
    #expect(worker.credit == 1)
  }

  @Test func killsAttemptsWhoseLeaseIsLost() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.lease(6)
    worker.step(.closed(reason: "reset", isExpired: false))
    worker.run(30)
    worker.welcome(held: [6])
    #expect(worker.commands.contains(worker.killCommand(5)))
    #expect(!worker.commands.contains(worker.killCommand(6)))
    worker.run(3_000)
    #expect(worker.beats.first?.map(\.token) == [6])
    // The slot stays taken until the handler is gone, and its end is not reported.
    #expect(worker.credit == 0)
    worker.end(5, .terminated, code: -1, signal: 9)
    #expect(worker.endReports.isEmpty)
    #expect(worker.credit == 1)
  }

  @Test func killsAllAttemptsOfAnExpiredSession() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.lease(6)
    worker.end(6)
    worker.step(.closed(reason: "expired", isExpired: true))
    #expect(worker.commands == [worker.killCommand(5)])
    worker.run(30)
    #expect(worker.hello?.session == "")
    #expect(worker.hello?.held.isEmpty == true)
    #expect(worker.hello?.unanswered.isEmpty == true)
    worker.welcome("s2")
    worker.end(5, .terminated)
    worker.lease(3)
    #expect(worker.started == [3])
    worker.end(3)
    #expect(worker.messages.first?.sequence == 1)
  }

  @Test func killsAllAttemptsIfANewSessionIsOpened() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.step(.closed(reason: "reset", isExpired: false))
    worker.run(30)
    worker.welcome("s2")
    #expect(worker.commands.contains(worker.killCommand(5)))
  }

  @Test func resendsUnansweredChangesAfterAReconnect() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.lease(6)
    worker.end(5)
    worker.end(6, code: 1)
    worker.answer(1)
    worker.step(.closed(reason: "reset", isExpired: false))
    worker.run(30)
    #expect(worker.hello?.unanswered == [2])
    #expect(worker.hello?.held == [HeldLease(execution: "E6", token: 6, ended: true)])
    worker.welcome()
    #expect(worker.endReports.map(\.token) == [6])
    #expect(
      worker.messages.first { if case .change = $0.body { true } else { false } }?.sequence == 2)
    worker.answer(2)
    worker.step(.closed(reason: "reset", isExpired: false))
    worker.run(30)
    #expect(worker.hello?.unanswered.isEmpty == true)
    #expect(worker.hello?.held.isEmpty == true)
  }

  @Test func repeatsOldChangesBeforeItSendsNewOnes() {
    var worker = SimulatedWorker.connected()
    for token in [5, 6] as [UInt64] { worker.lease(token) }
    worker.end(5)
    worker.step(.closed(reason: "", isExpired: false, refusal: nil))
    worker.run(100)
    // These lines become due with the welcome.
    worker.write(6, .output, "line\n")
    worker.now = worker.now + .seconds(1)
    worker.welcome(held: [5, 6])
    #expect(worker.changes.map(\.token) == [5, 6])
  }

  /// A leader of an earlier release ends the stream if it cannot read a report. If the worker
  /// always repeated that report with the others, every stream would end, and the others would
  /// never arrive.
  @Test func findsTheReportForWhichTheServerEndsStreams() {
    var worker = SimulatedWorker.connected(capacity: 4)
    for token in [5, 6, 7] as [UInt64] { worker.lease(token) }
    for token in [5, 6, 7] as [UInt64] { worker.end(token) }
    var answered: [UInt64] = []
    var streams = 1
    for _ in 0..<20 where !worker.state.changes.isEmpty {
      let sent = worker.state.changes.filter(\.isSent)
      let isBad = sent.contains {
        if case .end(let end) = $0.change { end.token == 6 && end.failure == nil } else { false }
      }
      if isBad {
        worker.step(
          .closed(
            reason: "", isExpired: false,
            refusal: WorkerInput.Refusal(code: 3, reason: "FIELD_INVALID", message: "a NUL")))
        worker.run(100)
        worker.welcome(held: [5, 6, 7])
        streams += 1
      } else {
        for change in sent {
          answered.append(change.change.token)
          worker.answer(change.sequence)
        }
      }
    }
    #expect(answered.sorted() == [5, 6, 7])
    #expect(streams == 3)
    #expect(worker.state.attempts.isEmpty)
    // Afterwards reports are sent together again.
    worker.lease(8)
    worker.lease(9)
    worker.end(8)
    worker.end(9)
    #expect(worker.state.changes.allSatisfy { $0.isSent })
  }

  @Test func ignoresALeaseItAlreadyReceived() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.lease(5)
    #expect(worker.started.isEmpty)
    worker.lease(4)
    #expect(worker.started.isEmpty)
  }

  @Test func sendsCreditForItsFreeSlots() {
    var worker = SimulatedWorker.connected(capacity: 4)
    worker.lease(5)
    worker.lease(6)
    // The cluster still has credit for two more, so the worker need not send any.
    #expect(worker.credit == 0)
    worker.end(5)
    #expect(worker.messages.last?.body == .credit(3))
    #expect(worker.messages.last?.lastGrant == 6)
    worker.end(6)
    #expect(worker.credit == 4)
    worker.step(.drain(until: .distantFuture))
    #expect(worker.messages.map(\.body) == [.credit(0)])
  }

  @Test func interruptsAttemptsAtTheDrainDeadline() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.lease(6)
    worker.step(.drain(until: worker.now + .seconds(20)))
    worker.end(5)
    #expect(worker.credit == 0)
    #expect(worker.endReports.first?.failure == nil)
    // A lease that still arrives is handed back, and does not count as an attempt.
    worker.lease(7)
    #expect(worker.endReports.first?.failure?.outcome == .interrupted)
    for beat in 1...6 as ClosedRange<UInt64> {
      worker.run(2_999)
      worker.step(.confirmed(beat: beat))
    }
    worker.run(3_000)
    #expect(worker.commands.contains(.terminate(attempt: 6, grace: .seconds(10))))
    worker.end(6, .terminated, code: -1, signal: 15)
    #expect(worker.endReports.first?.failure?.outcome == .interrupted)
    #expect(!worker.actions.contains(.finish))
    worker.answer(1)
    worker.answer(2)
    worker.answer(3)
    #expect(worker.messages.map(\.body) == [.goodbye])
    #expect(worker.actions.last == .finish)
    #expect(worker.state.wakeUp == .distantFuture)
  }

  @Test func keepsItsSessionWhileAnOperatorDrainsIt() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.step(.drained(until: nil))
    worker.end(5)
    worker.answer(1)
    worker.run(2_000)
    #expect(!worker.actions.contains(.finish))
    #expect(!worker.messages.map(\.body).contains(.goodbye))
    // The worker reports its free slots as usual. The cluster grants nothing until the drain is
    // undone.
    worker.lease(6)
    #expect(worker.started == [6])
  }

  @Test func interruptsAtTheDeadlineOfAnOperatorsDrain() {
    for isTakenBack in [false, true] {
      var worker = SimulatedWorker.connected()
      worker.lease(5)
      worker.step(.drained(until: worker.now + .seconds(2)))
      // Every new leader repeats the drain in this form.
      worker.step(.drained(until: nil))
      if isTakenBack { worker.step(.drained(until: worker.now + .hours(24 * 366))) }
      worker.run(2_500)
      let ends = worker.commands.contains(.terminate(attempt: 5, grace: .seconds(10)))
      #expect(ends == !isTakenBack)
      worker.end(5, .terminated, code: -1, signal: 15)
      worker.answer(1)
      #expect(!worker.actions.contains(.finish))
    }
  }

  @Test func drainsWithoutAServer() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.step(.drain(until: worker.now + .seconds(1)))
    worker.step(.closed(reason: "reset", isExpired: false))
    worker.run(1_500)
    #expect(worker.commands == [.terminate(attempt: 5, grace: .seconds(10))])
    worker.end(5, .terminated)
    #expect(worker.actions.last == .finish)
  }
}
