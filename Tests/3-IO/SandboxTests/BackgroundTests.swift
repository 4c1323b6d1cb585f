import Foundation
import TestKit
import Testing
import Units

@testable import Sandbox

/// Attempts that keep their background processes, or wait for them.
@Suite struct BackgroundTests {
  /// Prints the pid of a daemon. For each `write` file, that writes more than a pipe holds to both
  /// streams, and then renames the file. It ends with its directory.
  static let daemon = """
    setsid sh -ec 'while [ -d "$PWD" ]; do
      if [ -e write ]; then head -c 200000 /dev/zero; head -c 200000 /dev/zero >&2; mv write written; fi
      sleep 0.05
    done' & echo $!
    """

  private func startDaemon(_ fixture: SupervisorFixture) throws -> Int32 {
    let end = try fixture.run(Self.daemon + "; exit 3") { $0.keepsBackground = true }
    let pid = try #require(SupervisorFixture.pids(fixture.text(end.attempt, .output)).first)
    #expect(end.reason == .exited && end.exitCode == 3 && end.survivorsKilled == 0)
    #expect(end.kept.description.contains("(pid \(pid))"))
    return pid
  }

  private func canWrite(in directory: String) -> Bool {
    try? FileManager.default.removeItem(atPath: directory + "/written")
    _ = FileManager.default.createFile(atPath: directory + "/write", contents: nil)
    return SupervisorFixture.waitUntil { HostFiles.isFile(directory + "/written") }
  }

  private func groups(of supervisor: Int32) -> [String] {
    ControlGroups.parents().flatMap { parent in
      Kernel.names(in: parent.path).filter { $0.contains(".\(supervisor).") }
        .map { "\(parent.path)/\($0)" }
    }
  }

  @Test(arguments: [true, false], [true, false])
  func daemonOutlivesLaterAttemptsAndSupervisors(_ controlGroups: Bool, _ isKilled: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let daemon = try startDaemon(fixture)
    let drain = try #require(SupervisorFixture.parent(of: daemon))
    #expect(try fixture.run("setsid sleep 600 &").survivorsKilled == 1)
    #expect(canWrite(in: fixture.directory))

    if isKilled { kill(fixture.supervisor.pid, SIGKILL) } else { fixture.supervisor.close() }
    try #require(SupervisorFixture.waitUntilGone([fixture.supervisor.pid]))
    let next = try SupervisorFixture(controlGroups: controlGroups, in: fixture.temporary)
    #expect(try next.run("true").exitCode == 0)
    #expect(canWrite(in: fixture.directory))
    #expect(groups(of: fixture.supervisor.pid).isEmpty)
    #expect(
      Kernel.contents("/proc/\(daemon)/oom_score_adj")
        == Kernel.contents("/proc/self/oom_score_adj"))

    kill(daemon, SIGKILL)
    #expect(SupervisorFixture.waitUntilGone([drain]))
  }

  @Test func manyRunsLeaveNothingBehind() throws {
    let fixture = try SupervisorFixture()
    let supervisor = fixture.supervisor.pid
    // Without root, the first run opens a user namespace that the supervisor keeps.
    _ = try fixture.run("true") { $0.keepsBackground = true }
    _ = try fixture.run("true")
    let descriptors = Kernel.names(in: "/proc/\(supervisor)/fd").count
    for script in [
      "true", "sleep 0.1 &", "(sleep 0.02; echo late) &", "setsid sleep 0.2 >&- 2>&- &",
    ] {
      for _ in 0..<3 {
        #expect(try fixture.run(script) { $0.keepsBackground = true }.exitCode == 0)
      }
    }
    #expect(SupervisorFixture.waitUntilGone(fixture.children))
    _ = try fixture.run("true")
    // A keeper reports the end of its run before it exits.
    #expect(SupervisorFixture.waitUntil { fixture.children.isEmpty })
    #expect(
      SupervisorFixture.waitUntil {
        Kernel.names(in: "/proc/\(supervisor)/fd").count <= descriptors
      })
    #expect(
      SupervisorFixture.waitUntil { Kernel.names(in: fixture.directory + "/unreleased").isEmpty })
    #expect(
      SupervisorFixture.waitUntil {
        groups(of: supervisor).flatMap { Kernel.names(in: $0) }.allSatisfy { Int($0) == nil }
      })
  }

  enum Cause: CaseIterable {
    case deadline, cancellation, lease, workerEnd, supervisorKilled, allKilled
  }

  @Test(arguments: Cause.allCases, [true, false])
  func runningAttemptIsKilledWholeButNotAnEarlierDaemon(_ cause: Cause, _ controlGroups: Bool)
    throws
  {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let daemon = try startDaemon(fixture)
    // The handler even answers SIGTERM with success.
    let attempt = try fixture.start("trap 'exit 0' TERM; setsid sleep 600 & echo $$ $!; wait") {
      $0.keepsBackground = true
    }
    let pids = SupervisorFixture.pids(try fixture.firstOutput(of: attempt))
    try #require(pids.count == 2)
    let supervisor = fixture.supervisor
    switch cause {
    case .deadline: try supervisor.send(.extend(attempt: attempt, deadline: BootClock.now))
    case .cancellation: try supervisor.send(.terminate(attempt: attempt, grace: .seconds(1)))
    case .lease: try supervisor.send(.lease(until: BootClock.now))
    case .workerEnd: supervisor.close()
    case .supervisorKilled: kill(supervisor.pid, SIGKILL)
    case .allKilled:
      kill(supervisor.pid, SIGSTOP)
      kill(try #require(SupervisorFixture.parent(of: pids[0])), SIGKILL)
      kill(supervisor.pid, SIGKILL)
      try #require(SupervisorFixture.waitUntilGone([supervisor.pid]))
      _ = try SupervisorFixture(controlGroups: controlGroups, in: fixture.temporary).features()
    }
    #expect(SupervisorFixture.waitUntilGone(pids))
    #expect(SupervisorFixture.isAlive(daemon))
  }

  @Test func daemonOutlivesItsDrain() throws {
    let fixture = try SupervisorFixture()
    let daemon = try startDaemon(fixture)
    let drain = try #require(SupervisorFixture.parent(of: daemon))
    kill(drain, SIGKILL)
    try #require(SupervisorFixture.waitUntilGone([drain]))
    #expect(try fixture.run("true").survivorsKilled == 0)
    #expect(SupervisorFixture.isAlive(daemon))
  }

  @Test(.enabled(if: TestHost.isPossible), arguments: TestHost.User.allCases, [true, false])
  func nextRunSeesTheDaemonButNoSecretFile(_ user: TestHost.User, _ isolates: Bool) throws {
    let host = try TestHost(user)
    let first = try host.node(isolates: isolates)
    let end = try first.run("cat ../secrets/key >&2; setsid sleep 600 & echo $!") {
      $0.place(1)
      ($0.isCommand, $0.keepsBackground, $0.secretFiles) = (
        true, true, ["key": Bytes("value".utf8)]
      )
    }
    let daemon = try #require(SupervisorFixture.pids(first.text(end.attempt, .output)).first)
    defer { kill(daemon, SIGKILL) }
    #expect(first.text(end.attempt, .error) == "value")
    #expect(Kernel.names(in: "/proc/\(daemon)/cwd/..").contains("work"))
    #expect(Kernel.contents("/proc/\(daemon)/cwd/../secrets/key") == nil)
    first.supervisor.close()
    try #require(SupervisorFixture.waitUntilGone([first.supervisor.pid]))

    let checks = ["readlink /proc/\(daemon)/exe", "cat /srv/nodes/n1/log", "test -e /proc/$$/fd/3"]
    let passed = try host.node(isolates: isolates).succeeding(checks) {
      $0.place(2)
      ($0.isCommand, $0.keepsBackground) = (true, true)
    }
    #expect(passed == Array(checks.prefix(isolates ? 1 : 2)))
  }

  @Test func attemptThatWaitsNamesItsProcesses() throws {
    let fixture = try SupervisorFixture()
    let script = "setsid sleep 600 & echo $!; until grep -qx sleep /proc/$!/comm; do :; done"
    let attempt = try fixture.start(script) { $0.waitsForBackground = true }
    let list = try fixture.await { if case .waiting(attempt, let list) = $0 { list } else { nil } }
    let pid = try #require(SupervisorFixture.pids(fixture.text(attempt, .output)).first)
    #expect(list.description == "sleep (pid \(pid))")
    kill(pid, SIGKILL)
    #expect(try fixture.end(of: attempt).exitCode == 0)
  }
}
