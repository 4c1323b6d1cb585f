import Messages
import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct AttemptUsageTests {
  private let exit = HandlerExit(
    attempt: 5, reason: .memory, exitCode: -1, signal: 9, cpu: .seconds(1), wall: .seconds(2),
    peakMemory: .mebibytes(260))

  private func sent(by worker: SimulatedWorker) -> Fail? {
    if case .fail(let fail) = worker.endReports.first?.message { fail } else { nil }
  }

  @Test func reportsUsageAndNamesTheMemoryLimit() throws {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { $0.memoryLimit = .mebibytes(256) }
    worker.step(.report(.ended(exit)))
    let fail = try #require(sent(by: worker))
    #expect(fail.outcome == .memory && fail.error.contains("memory limit of 256 MiB"))
    #expect(
      fail.report
        == AttemptReport(
          duration: .seconds(2), cpuTime: .seconds(1), peakMemoryBytes: 260 << 20,
          unenforced: ["network"]))
  }

  @Test func reportsNoUsageOfAHandlerThatNeverStarted() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.step(.report(.refused(attempt: 5, message: "no such file")))
    #expect(sent(by: worker)?.report == AttemptReport())
  }

  @Test func listsOnlyLimitsThatTheAttemptHas() {
    let host = [SupervisorReport.memoryLimit + " (sampled)", "network"]
    var grant = Grant(execution: "E", token: 5, number: 1)
    #expect(AttemptUsage(exit, of: grant, unenforcedByHost: host).unenforced == ["network"])
    grant.limits = [.memory]
    #expect(
      AttemptUsage(exit, of: grant, unenforcedByHost: host).unenforced == host)
  }
}
