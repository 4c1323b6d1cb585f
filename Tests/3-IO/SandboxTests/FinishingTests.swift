import Foundation
import TestKit
import Testing
import Units

@testable import Sandbox

/// What becomes of a handler's other processes after its end.
@Suite struct FinishingTests {
  /// Longer than any wait of the fixture, so a test fails if the supervisor sits it out.
  static let long = TimeSpan.minutes(10)

  @Test(arguments: [true, false])
  func filtersWriteTheirLastLines(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let script = """
      exec > >(sleep 0.2; while read -r text; do echo "- $text"; done) 3> >(sleep 0.2; cat >&3)
      seq 40; echo '{}' >&3; exit 4
      """
    let attempt = try fixture.start(["/bin/bash", "-c", script]) { $0.limits.finishing = Self.long }
    let end = try fixture.end(of: attempt)
    #expect(fixture.text(attempt, .output) == (1...40).map { "- \($0)\n" }.joined())
    #expect(fixture.text(attempt, .result) == "{}\n")
    #expect(end.reason == .exited && end.exitCode == 4 && end.survivorsKilled == 0)
  }

  /// Each process starts the next one and exits, and none holds a stream of the handler.
  @Test func waitsForAChainOfProcesses() throws {
    let fixture = try SupervisorFixture()
    let script = "next() { if [ $1 = 100 ]; then : > done; else next $(($1 + 1)) & fi; }"
    let end = try fixture.run(script + "; exec >&- 2>&- 3>&- 4>&-; next 0") {
      $0.limits.finishing = Self.long
    }
    #expect(end.survivorsKilled == 0)
    #expect(FileManager.default.fileExists(atPath: fixture.directory + "/done"))
  }

  @Test(arguments: [true, false])
  func namesOnlyTheKilledProcessesOfTheHandlersSession(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let script = """
      sleep 600 & (set -m; sleep 600 &); setsid sh -c ': >detached; exec sleep 600' &
      until [ -e detached ]; do :; done
      """
    let attempt = try fixture.start(["/bin/bash", "-c", script]) {
      $0.limits.finishing = .milliseconds(100)
    }
    let end = try fixture.end(of: attempt)
    #expect(end.survivorsKilled == 3 && end.cutOff.count == 2)
  }

  @Test func handlerWithoutOtherProcessesDoesNotWait() throws {
    let fixture = try SupervisorFixture()
    #expect(try fixture.run("true") { $0.limits.finishing = Self.long }.exitCode == 0)
  }

  @Test(
    arguments: ["exec sleep 600", "while :; do echo on; sleep 0.01; done"])
  func killsADaemonThatStays(_ daemon: String) throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("setsid sh -c '\(daemon)' & echo $! >&2") {
      $0.limits.finishing = .milliseconds(100)
    }
    #expect(end.reason == .exited && end.exitCode == 0 && end.survivorsKilled >= 1)
    #expect(end.wall >= .milliseconds(100))
    let pid = try #require(SupervisorFixture.pids(fixture.text(end.attempt, .error)).first)
    #expect(!SupervisorFixture.isAlive(pid))
  }

  enum Cause: CaseIterable { case lease, cancellation, deadline, workerEnd }

  @Test(arguments: Cause.allCases)
  func endsEarly(_ cause: Cause) throws {
    let fixture = try SupervisorFixture()
    // The supervisor's own start must not count towards the deadline.
    _ = try fixture.features()
    let attempt = try fixture.start("setsid sleep 600 & echo $$ $!") {
      $0.limits.finishing = Self.long
      if cause == .deadline { $0.deadline = BootClock.now + .seconds(3) }
    }
    let pids = SupervisorFixture.pids(try fixture.firstOutput(of: attempt))
    try #require(pids.count == 2 && SupervisorFixture.waitUntilGone([pids[0]]))
    switch cause {
    case .lease: try fixture.supervisor.send(.lease(until: BootClock.now))
    case .cancellation:
      try fixture.supervisor.send(.terminate(attempt: attempt, grace: .milliseconds(50)))
    case .deadline: break
    case .workerEnd: fixture.supervisor.close()
    }
    if cause == .workerEnd {
      #expect(SupervisorFixture.waitUntilGone(pids))
    } else {
      #expect(try fixture.end(of: attempt).exitCode == 0)
      #expect(!SupervisorFixture.isAlive(pids[1]))
    }
  }

  /// The shell dies from SIGTERM at once, while its program cleans up in silence.
  @Test(arguments: [
    "exec /bin/sh program", "/bin/sh program", "/bin/sh program; true",
    "/usr/bin/timeout 600 /bin/sh program", "/usr/bin/setsid /bin/sh program",
  ])
  func aProgramGetsItsWholeGracePeriodHoweverItIsStarted(_ command: String) throws {
    let fixture = try SupervisorFixture()
    try
      "trap 'trap \"\" TERM; sleep $PAUSE; echo done; exit' TERM; echo up; while :; do sleep 0.01; done"
      .write(toFile: fixture.directory + "/program", atomically: true, encoding: .utf8)
    for (pause, lastGrace) in [("0.5", Self.long), ("600", .milliseconds(50))] {
      let attempt = try fixture.start(command) {
        $0.environment.append("PAUSE=" + pause)
        $0.isCommand = true
      }
      _ = try fixture.firstOutput(of: attempt)
      try fixture.supervisor.send(.terminate(attempt: attempt, grace: Self.long))
      // The end of another attempt shows that the first request has taken effect.
      _ = try fixture.run("true")
      try fixture.supervisor.send(.terminate(attempt: attempt, grace: lastGrace))
      #expect(try fixture.end(of: attempt).reason == .terminated)
      #expect(fixture.text(attempt, .output) == (pause == "600" ? "up\n" : "up\ndone\n"))
    }
  }

  @Test(arguments: [false, true])
  func aStoppedProgramIsContinuedSoThatItCanExit(waitsForBackground: Bool) throws {
    let fixture = try SupervisorFixture()
    let attempt = try fixture.start("trap 'exit 5' TERM; echo $$; kill -STOP $$; sleep 600") {
      $0.waitsForBackground = waitsForBackground
    }
    let pid = try #require(SupervisorFixture.pids(fixture.firstOutput(of: attempt)).first)
    try #require(
      SupervisorFixture.waitUntil { ProcessTable.entry(pid)?.state == UInt8(ascii: "T") })
    try fixture.supervisor.send(.terminate(attempt: attempt, grace: Self.long))
    #expect(try fixture.end(of: attempt).exitCode == 5)
  }

  @Test func limitsHoldWhileProcessesFinish() throws {
    let fixture = try SupervisorFixture(controlGroups: false)
    let end = try fixture.run(LimitTests.allocating(200) + " &") {
      $0.limits.finishing = Self.long
      $0.limits.memory = .mebibytes(64)
    }
    #expect(end.reason == .memory)
  }

  @Test func outputExtendsTheTimeUpToABound() {
    let zero = Monotonic.zero
    var finishing = Finishing(quietTime: .seconds(2), deadline: .distantFuture, now: zero)
    #expect(finishing.end == zero + .seconds(2))
    finishing.noteOutput(zero + .seconds(1))
    #expect(finishing.end == zero + .seconds(3))
    finishing.noteOutput(zero + .seconds(9))
    #expect(finishing.end == zero + .seconds(10))
    finishing.noteCheck(zero + .milliseconds(9_990))
    #expect(finishing.checkAt == finishing.end)
    let late = Finishing(quietTime: .seconds(2), deadline: zero + .seconds(1), now: zero)
    #expect(late.end == zero + .seconds(1))
  }
}
