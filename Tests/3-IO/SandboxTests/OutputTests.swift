import Sandbox
import TestKit
import Testing
import Units

/// A handler's pipes are read only as far ahead as the worker has room.
@Suite struct OutputTests {
  /// Acknowledges the output of an attempt, part by part, until the attempt has ended.
  static func acknowledgeAll(_ fixture: SupervisorFixture, _ attempt: UInt64) throws -> HandlerExit
  {
    var acknowledged = 0
    while true {
      let end = try fixture.await { report -> HandlerExit?? in
        if case .ended(let end) = report, end.attempt == attempt { return end }
        return fixture.size(attempt) > acknowledged ? .some(nil) : nil
      }
      if let end { return end }
      let size = fixture.size(attempt)
      try fixture.supervisor.send(
        .outputConsumed(attempt: attempt, bytes: UInt64(size - acknowledged)))
      acknowledged = size
    }
  }

  @Test func blocksAHandlerUntilItsOutputIsConsumed() throws {
    let fixture = try SupervisorFixture()
    let attempt = try fixture.start("seq 200000; seq 1000 >&2; echo TOTAL") {
      $0.limits.unconsumedOutput = .kibibytes(64)
    }
    try fixture.await { _ in fixture.size(attempt) >= 64 << 10 ? () : nil }
    let quiet = try fixture.start("sleep 0.5; echo here")
    // The other attempt is read meanwhile, and the first one waits.
    _ = try fixture.end(of: quiet)
    #expect(fixture.text(quiet, .output) == "here\n")
    #expect(fixture.size(attempt) == 64 << 10)
    let end = try OutputTests.acknowledgeAll(fixture, attempt)
    #expect(end.exitCode == 0)
    #expect(end.droppedOutput == 0)
    let text = (1...200_000).map { "\($0)\n" }.joined() + "TOTAL\n"
    #expect(fixture.text(attempt, .output) == text)
  }

  /// The handler waits in a write that nobody reads, and must end all the same.
  @Test func endsAHandlerThatIsBlockedInAWrite() throws {
    for trap in ["", "trap '' TERM;"] {
      let fixture = try SupervisorFixture()
      let attempt = try fixture.start("\(trap) head -c 70000 /dev/zero; : > full; exec yes") {
        $0.limits.unconsumedOutput = .kibibytes(64)
      }
      try fixture.await { _ in fixture.size(attempt) >= 64 << 10 ? () : nil }
      try #require(SupervisorFixture.waitUntil { HostFiles.isFile(fixture.directory + "/full") })
      try fixture.supervisor.send(
        .extend(attempt: attempt, deadline: BootClock.now + .milliseconds(200)))
      let end = try fixture.end(of: attempt)
      #expect(end.reason == .timedOut)
      // What its pipe held belongs to its log.
      #expect(fixture.size(attempt) > 64 << 10)
    }
  }

  /// Output beyond the limit is dropped, so the handler does not wait for the worker.
  @Test func droppedOutputDoesNotBlockAHandler() throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("head -c 5000000 /dev/zero") {
      $0.limits.output = .kibibytes(50)
      $0.limits.unconsumedOutput = .kibibytes(64)
    }
    #expect(end.exitCode == 0)
    #expect(end.droppedOutput == 5_000_000 - 51_200)
    #expect(fixture.size(end.attempt) == 51_200)
  }

  @Test func tailOfEachStreamFollowsTheLimit() throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("seq 100000; echo error >&2; seq 100000") {
      ($0.limits.output, $0.limits.outputTail) = (ByteCount(4), ByteCount(13))
    }
    #expect(fixture.text(end.attempt, .output) == "1\n2\n99999\n100000\n")
    #expect(fixture.text(end.attempt, .error) == "error\n" && end.droppedOutput == 0)
    #expect(
      fixture.reports.contains(
        .skipped(attempt: end.attempt, stream: .output, bytes: 2 * 588_895 - 17)))
  }
}

extension SupervisorFixture {
  /// The bytes of both streams so far.
  func size(_ attempt: UInt64) -> Int {
    bytes(attempt, .output).count + bytes(attempt, .error).count
  }
}
