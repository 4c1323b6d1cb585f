import Sandbox
import TestKit
import Testing
import Units

/// CPU share, scratch space, and waiting for background processes.
@Suite struct ShareTests {
  @Test(arguments: [true, false])
  func attemptKeepsToItsShare(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let attempt = try fixture.start("trap 'exit 7' TERM; echo; while :; do :; done") {
      ($0.limits.cpuPermille, $0.grace) = (100, .minutes(10))
    }
    _ = try fixture.firstOutput(of: attempt)
    try fixture.supervisor.send(.extend(attempt: attempt, deadline: BootClock.now + .seconds(3)))
    let end = try fixture.end(of: attempt)
    #expect(end.exitCode == 7 && end.cpu * 4 < end.wall)
    if !controlGroups { #expect(try !fixture.features().contains(.cpu)) }
  }

  @Test(arguments: [
    ("head -c 600K /dev/urandom > a; ln a b; ln -s /usr c", HandlerEndReason.exited),
    ("head -c 600K /dev/urandom | tee a > b", .scratch),
    ("mkdir -p a/b; head -c 2M /dev/urandom > a/b/c; chmod 0 a; sleep 600", .scratch),
    ("exec > a; rm a; head -c 2M /dev/urandom; sleep 600", .scratch),
  ])
  func scratchSpaceIsLimited(_ script: String, _ reason: HandlerEndReason) throws {
    let fixture = try SupervisorFixture()
    try HostFiles.write(
      Bytes(repeating: 1, count: 1 << 20), to: fixture.directory + "/payload", mode: 0o600)
    #expect(try fixture.run(script) { $0.limits.scratch = .mebibytes(1) }.reason == reason)
  }

  @Test(arguments: [nil] + (TestHost.hasSandbox ? [SandboxPolicy()] : []))
  func attemptWaitsForItsBackground(_ sandbox: SandboxPolicy?) throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("setsid sh -c 'sleep 0.4; echo late' & exit 3") {
      ($0.waitsForBackground, $0.sandbox) = (true, sandbox)
    }
    #expect(fixture.text(end.attempt, .output) == "late\n")
    #expect(end.exitCode == 3 && end.survivorsKilled == 0)
    let attempt = try fixture.start(
      "setsid sh -c 'trap \"echo asked\" TERM; sleep 600 & echo; wait' &"
    ) {
      ($0.waitsForBackground, $0.sandbox) = (true, sandbox)
    }
    _ = try fixture.firstOutput(of: attempt)
    try fixture.supervisor.send(.terminate(attempt: attempt, grace: .seconds(5)))
    #expect(try fixture.end(of: attempt).reason == .terminated)
    #expect(fixture.text(attempt, .output) == "\nasked\n")
  }
}
