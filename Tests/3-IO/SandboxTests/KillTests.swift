import Foundation
import TestKit
import Testing
import Units

@testable import Sandbox

/// No process outlives what it belongs to: an attempt, a lease or a worker.
@Suite struct KillTests {
  /// Starts a child, a grandchild, a process in its own session, and a daemon that forked twice,
  /// opened a session and cleared its environment. Prints their PIDs and waits.
  static let processTree = """
    sleep 600 & echo $!
    sh -c 'sleep 600 & echo $!; wait' &
    setsid sh -c 'echo $$; exec sleep 600' &
    (env -i /usr/bin/setsid /bin/sh -c 'echo $$; exec /bin/sleep 600' &) &
    echo $$
    """

  private func processTree(_ fixture: SupervisorFixture, _ tail: String) throws -> (UInt64, [Int32])
  {
    let attempt = try fixture.start(KillTests.processTree + "\n" + tail)
    let pids = try fixture.await { _ -> [Int32]? in
      let text = fixture.text(attempt, .output)
      let pids = SupervisorFixture.pids(text)
      return pids.count == 5 && text.hasSuffix("\n") ? pids : nil
    }
    return (attempt, pids)
  }

  @Test(arguments: [true, false])
  func killsAllProcessesOfAnEndedHandler(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let go = fixture.directory + "/go"
    let (attempt, pids) = try processTree(
      fixture, "until [ -e \(go) ]; do sleep 0.02; done; exit 3")
    try Data().write(to: URL(fileURLWithPath: go))
    let end = try fixture.end(of: attempt)
    #expect(end.reason == .exited)
    #expect(end.exitCode == 3)
    #expect(end.survivorsKilled >= 4)
    // The end is reported only after all of them are gone.
    #expect(!pids.contains { SupervisorFixture.isAlive($0) })
  }

  @Test(arguments: [true, false])
  func killsAllProcessesAtTheDeadline(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let (attempt, pids) = try processTree(
      fixture, "trap '' TERM; echo >&2; while :; do sleep 1; done")
    try fixture.await { _ in fixture.text(attempt, .error).isEmpty ? nil : () }
    try fixture.supervisor.send(.extend(attempt: attempt, deadline: BootClock.now))
    let end = try fixture.end(of: attempt)
    #expect(end.reason == .timedOut)
    #expect(end.signal == SIGKILL)
    #expect(!pids.contains { SupervisorFixture.isAlive($0) })
  }

  @Test(arguments: [true, false])
  func endOfAnAttemptKillsNoProcessOfAnother(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let script = "sleep 600 & setsid sleep 600 & echo $!; echo $$; wait"
    let other = try fixture.start(script)
    let mine = try fixture.start("(setsid sleep 600 &); sleep 0.2")
    let pids = try fixture.await { _ -> [Int32]? in
      let pids = SupervisorFixture.pids(fixture.text(other, .output))
      return pids.count == 2 ? pids : nil
    }
    #expect(try fixture.end(of: mine).survivorsKilled == 1)
    #expect(pids.allSatisfy { SupervisorFixture.isAlive($0) })
  }

  /// A daemon with an empty environment and its own session still belongs to its attempt, and to no
  /// other.
  @Test(arguments: [true, false])
  func endOfAnAttemptKillsNoDaemonOfAnother(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let (other, pids) = try processTree(fixture, "while :; do sleep 1; done")
    #expect(try fixture.run("true").survivorsKilled == 0)
    #expect(pids.allSatisfy { SupervisorFixture.isAlive($0) })
    try fixture.supervisor.send(.terminate(attempt: other, grace: .zero))
    _ = try fixture.end(of: other)
    #expect(!pids.contains { SupervisorFixture.isAlive($0) })
  }

  @Test func sendsSIGTERMBeforeSIGKILL() throws {
    let fixture = try SupervisorFixture()
    let attempt = try fixture.start(
      "trap 'echo bye; exit 9' TERM; echo up; while :; do sleep 0.02; done")
    try fixture.await { _ in fixture.text(attempt, .output) == "up\n" ? () : nil }
    try fixture.supervisor.send(.terminate(attempt: attempt, grace: .minutes(10)))
    let end = try fixture.end(of: attempt)
    #expect(end.reason == .terminated)
    #expect(end.exitCode == 9)
    #expect(fixture.text(attempt, .output) == "up\nbye\n")
  }

  @Test func killsAfterTheGraceTimeOfATimeout() throws {
    let fixture = try SupervisorFixture()
    let attempt = try fixture.start("trap '' TERM; echo up; while :; do sleep 0.02; done") {
      $0.grace = .milliseconds(150)
    }
    try fixture.await { _ in fixture.text(attempt, .output) == "up\n" ? () : nil }
    let deadline = BootClock.now
    try fixture.supervisor.send(.extend(attempt: attempt, deadline: deadline))
    let end = try fixture.end(of: attempt)
    #expect(end.reason == .timedOut)
    #expect(end.signal == SIGKILL)
    #expect(BootClock.now - deadline >= .milliseconds(150))
  }

  @Test func killsAStoppedHandler() throws {
    let fixture = try SupervisorFixture()
    let attempt = try fixture.start("echo $$; kill -STOP $$") { $0.grace = .milliseconds(50) }
    let pid = try #require(SupervisorFixture.pids(try fixture.firstOutput(of: attempt)).first)
    let isStopped = SupervisorFixture.waitUntil {
      String(decoding: Kernel.contents("/proc/\(pid)/stat") ?? [], as: UTF8.self).contains(") T ")
    }
    try #require(isStopped)
    try fixture.supervisor.send(.extend(attempt: attempt, deadline: BootClock.now))
    #expect(try fixture.end(of: attempt).reason == .timedOut)
  }

  @Test func killsAllProcessesWhenTheLeaseExpires() throws {
    let fixture = try SupervisorFixture()
    let (attempt, pids) = try processTree(fixture, "trap '' TERM; while :; do sleep 1; done")
    try fixture.supervisor.send(.lease(until: BootClock.now + .milliseconds(100)))
    let end = try fixture.end(of: attempt)
    #expect(end.reason == .leaseLost)
    #expect(!pids.contains { SupervisorFixture.isAlive($0) })
    let late = try fixture.start("true")
    #expect(try fixture.refusal(of: late).contains("lease"))
  }

  @Test func eachAttemptIsKilledAtItsOwnTimeAfterTheLease() throws {
    let fixture = try SupervisorFixture()
    let short = try fixture.start("echo up; exec sleep 600")
    let long = try fixture.start("echo up; exec sleep 600") { $0.beyondLease = .milliseconds(700) }
    try fixture.await { _ in fixture.text(long, .output).hasPrefix("up") ? () : nil }
    let until = BootClock.now
    try fixture.supervisor.send(.lease(until: until))
    #expect(try fixture.end(of: short).reason == .leaseLost)
    #expect(try fixture.end(of: long).reason == .leaseLost)
    #expect(BootClock.now >= until + .milliseconds(700))
  }

  @Test func handlerRunsWhileTheLeaseIsRenewed() throws {
    let fixture = try SupervisorFixture()
    let attempt = try fixture.start("echo up; exec sleep 600")
    try fixture.await { _ in fixture.text(attempt, .output).hasPrefix("up") ? () : nil }
    // The supervisor is stopped meanwhile, so that the renewal cannot come late.
    let first = BootClock.now + .milliseconds(900)
    do {
      kill(fixture.supervisor.pid, SIGSTOP)
      defer { kill(fixture.supervisor.pid, SIGCONT) }
      for until in [first, first + .hours(1)] { try fixture.supervisor.send(.lease(until: until)) }
    }
    #expect(SupervisorFixture.waitUntil { BootClock.now > first + .milliseconds(300) })
    try fixture.supervisor.send(.terminate(attempt: attempt, grace: .seconds(5)))
    #expect(try fixture.end(of: attempt).reason == .terminated)
  }

  @Test func startsNoHandlerWithoutALease() throws {
    let fixture = try SupervisorFixture(lease: .zero)
    #expect(try fixture.refusal(of: try fixture.start("true")).contains("lease"))
  }

  @Test(arguments: [true, false])
  func endsWithItsWorker(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let (_, pids) = try processTree(fixture, "trap '' TERM; while :; do sleep 1; done")
    fixture.supervisor.close()
    #expect(SupervisorFixture.waitUntilGone(pids + [fixture.supervisor.pid]))
  }

  @Test(arguments: [true, false])
  func noProcessOutlivesAKilledSupervisor(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let (_, pids) = try processTree(fixture, "trap '' TERM; while :; do sleep 1; done")
    kill(fixture.supervisor.pid, SIGKILL)
    #expect(SupervisorFixture.waitUntilGone(pids))
  }

  /// Systemd ends a service with one signal to each process, and a machine does the same at
  /// shutdown.
  @Test func reportsHandlersEndedByAServiceStopAsTerminated() throws {
    let fixture = try SupervisorFixture()
    var scripts = [
      "exec sleep 600", "sleep 600", "trap 'exit 3' TERM; while :; do sleep 0.02; done",
    ]
    while let script = scripts.first {
      let attempt = try fixture.start("echo $$; " + script)
      let pid = try #require(SupervisorFixture.pids(try fixture.firstOutput(of: attempt)).first)
      // A handler that the signal itself ends is recognized in either order. One that exits with
      // its own status is recognized only if the supervisor gets the signal first.
      let order =
        script.hasPrefix("trap") ? [fixture.supervisor.pid, pid] : [pid, fixture.supervisor.pid]
      let began = BootClock.now
      kill(order[0], SIGTERM)
      usleep(30_000)
      kill(order[1], SIGTERM)
      let isOneStop = BootClock.now - began < RunningAttempt.terminationWindow
      let end = try fixture.end(of: attempt)
      // If this thread was held up between the signals, either verdict is right.
      guard isOneStop else { continue }
      #expect(end.reason == .terminated, "\(script)")
      scripts.removeFirst()
    }
    // A handler that alone gets the signal has failed, and so has one that starts later and exits
    // with an error.
    let alone = try fixture.start("echo $$; exec sleep 600")
    kill(try #require(SupervisorFixture.pids(try fixture.firstOutput(of: alone)).first), SIGTERM)
    let end = try fixture.end(of: alone)
    #expect(end.reason == .exited)
    #expect(end.signal == SIGTERM)
    #expect(try fixture.run("exit 3").reason == .exited)
  }

  @Test func nextSupervisorKillsOrphanedProcesses() throws {
    let fixture = try SupervisorFixture()
    try fixture.start("exec >pids; until [ -e go ]; do sleep 0.02; done\n\(Self.processTree); wait")
    let handler = try fixture.await { if case .started(_, let pid) = $0 { pid } else { nil } }
    let unrelatedProcess = Process()
    unrelatedProcess.executableURL = URL(fileURLWithPath: "/bin/sleep")
    unrelatedProcess.arguments = ["600"]
    try unrelatedProcess.run()
    defer { kill(unrelatedProcess.processIdentifier, SIGKILL) }
    // Kills the handler's keeper first, since it would clean up.
    let keeper = try #require(SupervisorFixture.parent(of: handler))
    // A stopped supervisor sets no kill switches for the process groups that appear afterwards.
    kill(fixture.supervisor.pid, SIGSTOP)
    try HostFiles.write([], to: fixture.directory + "/go", mode: 0o644)
    var pids: [Int32] = []
    _ = SupervisorFixture.waitUntil {
      pids = SupervisorFixture.pids(
        String(decoding: Kernel.contents(fixture.directory + "/pids") ?? [], as: UTF8.self))
      return pids.count == 5
    }
    kill(keeper, SIGKILL)
    kill(fixture.supervisor.pid, SIGKILL)
    // The handler itself dies at once, by the parent-death signal.
    #expect(SupervisorFixture.waitUntilGone([handler]))
    #expect(pids.contains { SupervisorFixture.isAlive($0) })
    let next = try SupervisorFixture(in: fixture.temporary)
    let enforced = try next.enforced()
    // Without control groups, nothing shows which attempt the daemon with the empty environment
    // belonged to.
    let left = pids.count { SupervisorFixture.isAlive($0) }
    #expect(left == (enforced.contains("control group") ? 0 : 1))
    for pid in pids where left > 0 { kill(pid, SIGKILL) }
    #expect(SupervisorFixture.isAlive(unrelatedProcess.processIdentifier))
  }

  @Test func removesItsControlGroups() throws {
    let fixture = try SupervisorFixture()
    func groups() -> [String] {
      let names = ControlGroups.parents().flatMap { parent in
        (try? FileManager.default.contentsOfDirectory(atPath: parent.path)) ?? []
      }
      return names.filter {
        $0.hasPrefix(ControlGroups.prefix) && $0.contains(".\(fixture.supervisor.pid).")
      }
    }
    _ = try fixture.run("(setsid sleep 600 &); true")
    #expect(try fixture.enforced().contains("by control group") == !groups().isEmpty)
    fixture.supervisor.close()
    #expect(SupervisorFixture.waitUntilGone([fixture.supervisor.pid]))
    #expect(groups().isEmpty)
  }
}
