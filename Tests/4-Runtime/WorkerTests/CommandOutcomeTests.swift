import Sandbox
import Testing

@testable import Worker

/// How the end of a command is judged and worded.
@Suite struct CommandOutcomeTests {
  private func endReport(_ exit: HandlerExit, printing text: String = "") -> EndReport? {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { ($0.isCommand, $0.keepsBackground, $0.successExitCodes) = (true, true, [24]) }
    worker.write(5, .output, text)
    worker.step(.report(.ended(exit)))
    if worker.endReports.isEmpty { worker.acceptLogs() }
    return worker.endReports.first
  }

  @Test(
    arguments: [
      (.exited, 0, 0, nil), (.exited, 24, 0, nil), (.exited, 2, 0, "exit code 2"),
      (.exited, -1, 24, "killed by signal 24"), (.timedOut, 24, 0, "timed out after"),
    ] as [(HandlerEndReason, Int32, Int32, String?)])
  func onlyAnOwnExitWithASuccessCodeCompletes(
    _ reason: HandlerEndReason, _ code: Int32, _ signal: Int32, _ error: String?
  ) throws {
    let exit = HandlerExit(attempt: 5, reason: reason, exitCode: code, signal: signal)
    let report = try #require(endReport(exit))
    #expect(report.failure.map { String($0.error.prefix(error?.count ?? 0)) } == error)
    #expect(report.exitCode == (error == nil ? code : 0))
  }

  @Test(arguments: [false, true])
  func theLogSaysHowToKeepTheProcessesOfALocalCommand(isLaunched: Bool) {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { ($0.isCommand, $0.isLaunched) = (true, isLaunched) }
    let exit = HandlerExit(attempt: 5, reason: .exited, exitCode: 0, signal: 0, survivorsKilled: 1)
    worker.step(.report(.ended(exit)))
    #expect(worker.lines.map { $0.text.hasSuffix("on the job or the step)") } == [!isLaunched])
  }

  @Test(
    arguments: [(0, "sleep (pid 7); use 'wait'"), (24, "or keepBackground"), (2, "exit code 2")]
      as [(Int32, String)])
  func killedProcessesOfTheSessionFailTheAttempt(code: Int32, error: String) throws {
    let exit = HandlerExit(
      attempt: 5, reason: .exited, exitCode: code, signal: 0, survivorsKilled: 1,
      cutOff: ProcessList(count: 1, names: ["sleep (pid 7)"]))
    let failure = try #require(endReport(exit)?.failure)
    #expect(failure.outcome == .failed && failure.error.contains(error))
  }

  @Test func waitingForBackgroundProcessesIsNoOutput() throws {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { $0.isCommand = true }
    worker.step(
      .report(.waiting(attempt: 5, processes: ProcessList(count: 1, names: ["sleep (pid 7)"]))))
    worker.step(.report(.ended(HandlerExit(attempt: 5, reason: .exited, exitCode: 0, signal: 0))))
    worker.acceptLogs()
    let usage = try #require(worker.endReports.first).usage
    #expect(usage.logBytes > 0 && usage.hasNoOutput)
  }

  @Test(arguments: ["", "hello\n"])
  func messagesOfTheWorkerAreNoOutput(_ text: String) throws {
    let kept = ProcessList(count: 1, names: ["gpg-agent (pid 7)"])
    let exit = HandlerExit(attempt: 5, reason: .exited, exitCode: 0, signal: 0, kept: kept)
    let usage = try #require(endReport(exit, printing: text)).usage
    #expect(usage.logBytes > text.utf8.count && usage.hasNoOutput == text.isEmpty)
  }
}
