import Sandbox
import Testing
import Units

@Suite struct CallTests {
  /// Runs each payload as a command.
  private static let server = #"""
    while eval "$(cat)"; printf '\1\0\0\0\0\0\0\0' >&6; read call <&5; do
      printf '\0\0\0\0\0\0\0\0' >&6
    done
    """#

  private func start(_ fixture: SupervisorFixture, idle: TimeSpan = .seconds(60)) throws {
    let first = try fixture.run(Self.server) {
      ($0.maxIdleTime, $0.payload) = (idle, Bytes("echo 1234567".utf8))
      ($0.limits.output, $0.limits.endsAtOutputLimit) = (ByteCount(10), true)
      $0.limits.scratch = .mebibytes(1)
    }
    try #require(first.idleMemory != nil)
  }

  private func call(_ fixture: SupervisorFixture, _ command: String, permit: UInt64 = 0) throws {
    var call = HandlerCall(
      process: 1, variables: [], payload: Bytes(command.utf8),
      deadline: BootClock.now + .minutes(10))
    call.permit = permit
    try fixture.supervisor.send(.call(call))
  }

  private func exit(_ fixture: SupervisorFixture) throws -> HandlerExit {
    try fixture.await { if case .ended(let end) = $0, end.idleMemory == nil { end } else { nil } }
  }

  @Test(arguments: [false, true]) func limitsAndLeftoversEndTheProcess(controlGroups: Bool) throws {
    let cases: [(String, HandlerEndReason, survivors: UInt32)] = [
      ("echo 1234567; sleep 600 &", .exited, 1), ("echo 12345678901", .output, 0),
      ("head -c 3000000 /dev/zero > file", .scratch, 0),
    ]
    for (command, reason, survivors) in cases {
      let fixture = try SupervisorFixture(controlGroups: controlGroups)
      try start(fixture)
      try call(fixture, command)
      let end = try exit(fixture)
      #expect(end.reason == reason && end.survivorsKilled >= survivors, "\(command)")
    }
  }

  @Test(arguments: [false, true], [false, true])
  func attemptEitherRunsOrIsWithdrawn(isCall: Bool, isWithdrawn: Bool) throws {
    let fixture = try SupervisorFixture()
    let permit = fixture.permits.issue()
    if isWithdrawn { #expect(fixture.permits.take(permit)) }
    if isCall {
      try start(fixture)
      try call(fixture, "touch ran; exit", permit: permit)
    } else {
      try fixture.start("touch ran") { $0.permit = permit }
    }
    if isWithdrawn, !isCall { _ = try fixture.refusal(of: 1) } else { _ = try exit(fixture) }
    #expect(HostFiles.isFile(fixture.directory + "/ran") != isWithdrawn)
    #expect(!fixture.permits.take(permit))
  }

  @Test func idleProcessEndsAfterItsIdleTime() throws {
    let fixture = try SupervisorFixture()
    try start(fixture, idle: .milliseconds(50))
    #expect(try exit(fixture).reason == .timedOut)
  }

  @Test func noCallStartsWithoutALeaseEvenIfAttemptsMayOutliveIt() throws {
    let fixture = try SupervisorFixture()
    _ = try fixture.run(Self.server) {
      ($0.maxIdleTime, $0.beyondLease) = (.seconds(60), .seconds(60))
    }
    try fixture.supervisor.send(.lease(until: BootClock.now))
    try call(fixture, "echo ran")
    #expect(try exit(fixture).reason == .leaseLost)
    #expect(fixture.text(1, .output).isEmpty)
  }
}
