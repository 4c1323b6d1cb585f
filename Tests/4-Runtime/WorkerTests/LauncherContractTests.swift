import Messages
import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct LauncherContractTests {
  private func failure(
    _ outcome: String, code: Int32, _ end: HandlerEndReason = .exited, isLaunched: Bool = true,
    launchID: String = "abc"
  ) throws -> EndReport.Failure? {
    var worker = SimulatedWorker.connected()
    let lease = Lease(launch: Launch(launcher: "ssh", launchId: launchID))
    worker.lease(5) {
      ($0.isLaunched, $0.successExitCodes) = (isLaunched, [255])
      $0.repeatsLostLaunch = Grant(lease).repeatsLostLaunch
    }
    worker.write(5, .events, #"{"outcome": "\#(outcome)", "message": "why"}"# + "\n")
    let attempt = try #require(worker.state.attempts.first)
    return attempt.failure(
      HandlerExit(attempt: 5, reason: end, exitCode: code, signal: 0), clusterVersion: 12)
  }

  @Test func theLaunchersOutcomeReplacesTheExitCode() throws {
    let cases: [(String, Int32, Outcome)] = [
      ("not_started", 69, .failed), ("not_started", 0, .failed),
      ("disconnected", 0, .lost), ("unknown", 255, .lost), ("out_of_memory", 255, .memory),
      ("interrupted", 0, .lost),
    ]
    for (word, code, outcome) in cases {
      let found = try failure(word, code: code)
      #expect(found?.outcome == outcome && found?.exitCode == nil && found?.error == "why")
    }
    for word in ["disconnected", "interrupted"] {
      #expect(try failure(word, code: 255)?.outcome == .lost, "although 255 is a success code")
      let found = try failure(word, code: 52)
      #expect(found?.outcome == .lost && found?.exitCode == 52)
    }
    #expect(try failure("disconnected", code: 1, .timedOut)?.outcome == .timeout)
  }

  @Test(arguments: ["abc", ""])
  func onlyACurrentClusterReceivesTheStatusOfAFailedLogin(launchID: String) throws {
    let found = try failure("not_started", code: 255, launchID: launchID)
    #expect(found?.outcome == .failed && found?.exitCode == (launchID.isEmpty ? nil : 255))
  }

  @Test func anOlderClusterSeesALostConnectionAsAFailure() throws {
    let found = try failure("disconnected", code: 7, launchID: "")
    #expect(found?.outcome == .failed && found?.exitCode == 7)
  }

  @Test(
    arguments: [(nil, "OUTCOME_UNKNOWN"), (11, "OUTCOME_UNKNOWN"), (12, "INTERRUPTED")]
      as [(UInt32?, String)])
  func onlyAClusterThatKnowsInterruptionsReceivesOne(version: UInt32?, reason: String) {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { $0.isLaunched = true }
    #expect(worker.beats.count == 1)
    if let version { worker.step(.confirmed(beat: 1, machineVersion: version)) }
    worker.write(5, .events, #"{"outcome": "interrupted"}"# + "\n")
    worker.end(5, code: 52)
    if worker.endReports.isEmpty { worker.acceptLogs() }
    #expect(worker.endReports.map(\.failure?.reason) == [reason])
  }

  @Test func theStopOfAnAttemptReceivesTheKeyOfItsHost() {
    let key = Label("CARILLON_HOST_KEY", "ssh-ed25519 AAAA")
    let lease = Lease(launch: Launch(environment: [key], launcher: "ssh"))
    #expect(lease.forStop.launch?.environment == [key])
  }

  @Test func anInvalidOutcomeFailsTheAttempt() throws {
    #expect(try failure("fine", code: 0)?.error.contains("must be one of not_started") == true)
    #expect(try failure("unknown", code: 0, isLaunched: false)?.reason == "HANDLER_OUTPUT")
  }

  private func header(_ text: String) -> LauncherHeader {
    LauncherHeader(name: "x", start: Bytes(text.utf8.prefix(LauncherHeader.maxBytes)))
  }

  @Test(
    arguments: [
      ("# carillon-requires: ssh", []), ("# carillon-ends-within: soon", []),
      ("# carillon-supports: check new stop-on-host", ["x/stop-on-host"]),
      ("# carillon-ends-within: 0s", ["x/ends-0"]),
      ("# carillon-ends-within: 1500ms", ["x/ends-2"]),
    ] as [(String, [String])])
  func aLauncherHasOnlyTheTraitsThatItDeclares(line: String, traits: [String]) {
    #expect(header("#!/bin/sh\n\(line)\n").traits == traits)
  }

  @Test func aCorrectionNeverPointsToAnotherMachine() {
    let line = "\n# carillon-correctable: host_key"
    let old = [Label("host", "a"), Label("host_key", "1")]
    let (fixed, moved) = ([old[0], Label("host_key", "2")], [Label("host", "b"), old[1]])
    #expect(header(line).options(old, correctedBy: fixed) == fixed)
    for other in [moved, [fixed[1]], fixed + [Label("port", "23")]] {
      #expect(header(line).options(old, correctedBy: other) == old)
    }
    let padding = String(repeating: "#", count: LauncherHeader.maxBytes - line.count + 4)
    #expect(header(padding + line).options(old, correctedBy: moved) == old)
  }
}
