import Foundation
import Sandbox
import Testing
import Units

/// What an attempt is given, and what is recorded of it.
@Suite struct AttemptTests {
  @Test func firstReportNamesTheEnforcedLimits() throws {
    let fixture = try SupervisorFixture(controlGroups: false)
    let ready = try fixture.await { report -> ([String], [String])? in
      if case .ready(let enforced, let unenforced, _) = report {
        (enforced, unenforced)
      } else {
        nil
      }
    }
    #expect(ready.0.contains("termination of all processes by process tree"))
    #expect(ready.1.contains { $0.contains("memory of the attempt") && $0.contains("sampled") })
    #expect((ready.0 + ready.1).contains { $0.hasPrefix(SupervisorReport.sandbox) })
  }

  @Test func readsThePayloadAndWritesToFourDescriptors() throws {
    let fixture = try SupervisorFixture()
    let script = "cat; echo oops >&2; echo '{\"n\":1}' >&3; echo '{\"name\":\"a.b\"}' >&4; exit 7"
    let end = try fixture.run(script) { $0.payload = Bytes("hello".utf8) }
    #expect(end.reason == .exited)
    #expect(end.exitCode == 7)
    #expect(end.signal == 0)
    #expect(fixture.text(end.attempt, .output) == "hello")
    #expect(fixture.text(end.attempt, .error) == "oops\n")
    #expect(fixture.text(end.attempt, .result) == "{\"n\":1}\n")
    #expect(fixture.text(end.attempt, .events) == "{\"name\":\"a.b\"}\n")
    #expect(end.survivorsKilled == 0)
  }

  @Test func acceptsAPayloadLargerThanAPipe() throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("wc -c") { $0.payload = Bytes(repeating: 65, count: 1 << 20) }
    #expect(fixture.text(end.attempt, .output).contains("1048576"))
  }

  @Test func reportsTheSignalThatEndedTheHandler() throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("kill -SEGV $$")
    #expect(end.reason == .exited)
    #expect(end.exitCode == -1)
    #expect(end.signal == SIGSEGV)
  }

  @Test func inheritsNoEnvironmentOrDescriptors() throws {
    let fixture = try SupervisorFixture()
    let attempt = try fixture.start(["/usr/bin/env"]) { $0.environment = ["GIVEN=yes"] }
    _ = try fixture.end(of: attempt)
    let names = fixture.text(attempt, .output).split(separator: "\n").map {
      $0.prefix { $0 != "=" }
    }
    #expect(Set(names) == ["GIVEN", "CARILLON_SANDBOX"])
    // Descriptors 0 to 4, and the one that ls itself opens.
    let files = try fixture.start("ls /proc/self/fd | wc -l")
    _ = try fixture.end(of: files)
    #expect(fixture.text(files, .output) == "6\n")
  }

  @Test func cannotGainPrivileges() throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("grep NoNewPrivs /proc/self/status")
    #expect(fixture.text(end.attempt, .output) == "NoNewPrivs:\t1\n")
  }

  @Test func reportsOutputWhileTheHandlerRuns() throws {
    let fixture = try SupervisorFixture()
    let before = Int64(Date().timeIntervalSince1970 * 1e6)
    let attempt = try fixture.start(
      "echo one; until [ -e go ]; do sleep 0.02; done; sleep 0.1; echo two; sleep 600")
    _ = try fixture.firstOutput(of: attempt)
    try HostFiles.write([], to: fixture.directory + "/go", mode: 0o644)
    try fixture.await { _ in fixture.text(attempt, .output) == "one\ntwo\n" ? () : nil }
    let times = fixture.reports.compactMap { report -> Int64? in
      if case .output(attempt, .output, _, let at, _) = report { at.microseconds } else { nil }
    }
    try #require(times.count == 2)
    #expect(times[0] >= before)
    #expect(times[1] - times[0] >= 50_000)
    try fixture.supervisor.send(.terminate(attempt: attempt, grace: .seconds(5)))
    #expect(try fixture.end(of: attempt).reason == .terminated)
  }

  @Test func countsOutputOverTheLimit() throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("head -c 300000 /dev/zero; head -c 1000 /dev/zero >&2") {
      $0.limits.output = .kibibytes(64)
    }
    #expect(end.reason == .exited)
    let kept = fixture.bytes(end.attempt, .output).count + fixture.bytes(end.attempt, .error).count
    #expect(kept == 65_536)
    #expect(end.droppedOutput == UInt64(301_000 - kept))
  }

  @Test func endsAtTheOutputLimitIfRequested() throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("yes") {
      $0.limits.output = .kibibytes(64)
      $0.limits.endsAtOutputLimit = true
    }
    #expect(end.reason == .output)
    #expect(fixture.bytes(end.attempt, .output).count == 65_536)
  }

  @Test func limitsResultAndEvents() throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("head -c 5000 /dev/zero >&3; head -c 7000 /dev/zero >&4") {
      $0.limits.result = .kibibytes(1)
      $0.limits.events = .kibibytes(2)
    }
    #expect(end.droppedResult == 5_000 - 1_024)
    #expect(end.droppedEvents == 7_000 - 2_048)
  }

  @Test(
    arguments: [
      ("missing", nil, "does not exist"), ("plain", "#!/bin/sh\n", "is not executable"),
      ("text", "hello\n", "neither a binary program nor a script"),
      ("lost", "#!/no/such/interpreter\n", "the interpreter named in the first line"),
    ] as [(String, String?, String)])
  func reportsWhyAProgramCannotRun(_ name: String, _ text: String?, _ sentence: String) throws {
    let fixture = try SupervisorFixture()
    let path = "\(fixture.directory)/\(name)"
    if let text {
      try Data(text.utf8).write(to: URL(fileURLWithPath: path))
      let mode = name == "plain" ? 0o644 : 0o755
      try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: path)
    }
    let message = try fixture.refusal(of: try fixture.start([path]))
    #expect(message.contains(sentence), "\(message)")
    #expect(message.contains(path), "\(message)")
  }

  @Test func reportsWhyAnAttemptIsRefused() throws {
    let fixture = try SupervisorFixture()
    let relative = try fixture.start(["bin/sh"])
    #expect(try fixture.refusal(of: relative).contains("absolute"))
    let nowhere = try fixture.start("true") { $0.directory = "/no/such/place" }
    #expect(try fixture.refusal(of: nowhere).contains("/no/such/place"))
    let first = try fixture.start("sleep 600")
    let second = try fixture.start("true") { $0.attempt = first }
    #expect(try fixture.refusal(of: second).contains("is already running"))
  }

  @Test func runsManyAtOnce() throws {
    let fixture = try SupervisorFixture()
    let attempts = try (0..<20).map { try fixture.start("sleep 0.05; echo \($0); exit \($0)") }
    for (number, attempt) in attempts.enumerated() {
      #expect(try fixture.end(of: attempt).exitCode == Int32(number))
      #expect(fixture.text(attempt, .output) == "\(number)\n")
    }
  }
}
