import Messages
import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct AttemptTests {
  @Test func fetchesABundleOnceForAllWaitingAttempts() {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { $0.bundle = "b" }
    #expect(worker.actions == [.fetch(bundle: "b")])
    worker.lease(6) { $0.bundle = "b" }
    #expect(worker.actions.isEmpty)
    worker.step(.bundleReady("b"))
    #expect(Set(worker.started) == [5, 6])
  }

  @Test func retriesABundleUnlessItIsDamaged() {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { $0.bundle = "b" }
    worker.step(.bundleFailed("b", message: "no route", isFinal: false))
    #expect(worker.endReports.isEmpty)
    worker.run(200)
    #expect(worker.actions.contains(.fetch(bundle: "b")))
    worker.step(.bundleFailed("b", message: "hash differs", isFinal: true))
    #expect(worker.endReports.first?.failure?.reason == "BUNDLE_CORRUPT")
    #expect(worker.credit == 2)
  }

  /// If the newest attempt is gone, another one must fetch the bundle again. Otherwise the rest
  /// would wait forever.
  @Test(arguments: [5, 6] as [UInt64])
  func fetchesAgainForTheRemainingAttempt(_ removed: UInt64) {
    var worker = SimulatedWorker.connected(capacity: 3)
    worker.lease(5) { $0.bundle = "b" }
    worker.lease(6) { $0.bundle = "b" }
    worker.step(.bundleFailed("b", message: "no route", isFinal: false))
    worker.step(.cancel(token: removed, reason: "", grace: nil, isVoid: true))
    worker.run(200)
    #expect(worker.actions.count { $0 == .fetch(bundle: "b") } == 1)
    worker.step(.bundleReady("b"))
    #expect(worker.started == [11 - removed])
  }

  @Test func cancelsAnAttemptThatWaitsForItsBundle() {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { $0.bundle = "b" }
    worker.step(.cancel(token: 5, reason: "by ada", grace: nil, isVoid: false))
    #expect(worker.endReports.first?.failure?.outcome == .cancelled)
    worker.step(.bundleReady("b"))
    #expect(worker.started.isEmpty)
  }

  /// Reason, exit code, signal and last line of standard error; then the expected outcome and
  /// message.
  @Test(
    arguments: [
      (.exited, 3, 0, "", .failed, "exit code 3"),
      (.exited, 1, 0, "ValueError: no", .failed, "ValueError: no"),
      (.exited, -1, 11, "", .failed, "killed by signal 11"),
      (.timedOut, -1, 15, "busy", .timeout, "timed out after 300s"),
      (
        .memory, -1, 9, "", .memory,
        "out of memory: the worker's host ran out of memory, and one of the job's processes was killed"
      ),
      (.cpu, -1, 24, "", .failed, "the job exceeded its CPU time limit"),
      (
        .leaseLost, -1, 9, "", .interrupted,
        "interrupted because the worker could not renew its lease in time"
      ),
    ] as [(HandlerEndReason, Int32, Int32, String, Outcome, String)])
  func reportsOutcomeAndError(
    _ reason: HandlerEndReason, _ code: Int32, _ signal: Int32, _ line: String, _ outcome: Outcome,
    _ sentence: String
  ) {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .error, line + "\n\n")
    worker.end(5, reason, code: code, signal: signal)
    #expect(worker.actions.contains(.clear(token: 5)))
    worker.answer(1)
    let failure = worker.endReports.first?.failure
    #expect(failure?.outcome == outcome)
    #expect(failure?.error == sentence)
    #expect(failure?.exitCode == (signal == 0 ? code : nil))
  }

  @Test func completesWithResultAndEvents() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .result, "{\"n\":")
    worker.write(5, .events, "{\"name\":\"vm.created\",\"key\":\"k\",\"pay")
    worker.write(5, .events, "load\": {\"a\": [1, 2]} }\n\n")
    worker.write(5, .result, "1}\n")
    worker.end(5)
    let endReport = worker.endReports.first
    #expect(endReport?.failure == nil)
    #expect(endReport?.result == Bytes("{\"n\":1}".utf8))
    let event = EmittedEvent(
      name: "vm.created", key: "k", payload: Bytes("{\"a\":[1,2]}".utf8), line: 1)
    #expect(endReport?.events == [event])
  }

  @Test(arguments: [
    ("nonsense", "", "not valid JSON"), ("", "{\"nam\":\"x\"}", "line 1 on descriptor 4"),
    ("", "{}\n", "expected one of"), ("", "{\"name\":1}\n", "name must be a string"),
    ("", "{\"progress\":101}\n", "from 0 to 100"),
  ])
  func failsIfItsReportIsInvalid(_ result: String, _ events: String, _ sentence: String) {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .result, result)
    worker.write(5, .events, events)
    worker.end(5)
    worker.acceptLogs()
    #expect(worker.endReports.first?.failure?.error.contains(sentence) == true)
  }

  @Test func publishesNoEventsOfAFailedAttempt() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .events, "{\"name\":\"vm.created\"}\n{\"retry_after\":1.5}\n")
    worker.end(5, code: 1)
    #expect(worker.endReports.first?.events.isEmpty == true)
    #expect(worker.endReports.first?.failure?.retryRequest == .retryAfter(.milliseconds(1_500)))
  }

  @Test func snoozesWithExitCodeZero() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .events, "{\"snooze\":60}")
    worker.end(5)
    #expect(worker.endReports.first?.failure?.outcome == .snoozed)
    #expect(worker.endReports.first?.failure?.retryRequest == .snooze(.seconds(60)))
  }

  /// Otherwise the attempt would be repeated again and again, and nobody would see the wrong line.
  @Test func failsInsteadOfSnoozingAfterAnInvalidLine() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .events, "{\"snooz\":60}\n{\"snooze\":60}")
    worker.end(5)
    worker.acceptLogs()
    #expect(worker.endReports.first?.failure?.outcome == .failed)
    #expect(worker.endReports.first?.failure?.retryRequest == nil)
  }

  @Test func readsATimeSpanWithAUnit() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .events, "{\"retry_after\":\"2m\"}\n")
    worker.end(5, code: 1)
    #expect(worker.endReports.first?.failure?.retryRequest == .retryAfter(.minutes(2)))
  }

  @Test func failsWithAResultThatIsTooLarge() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .result, "[")
    worker.end(5, droppedResult: 9)
    worker.acceptLogs()
    #expect(worker.endReports.first?.failure?.reason == "RESULT_TOO_LARGE")
    #expect(worker.endReports.first?.failure?.retryRequest == .final)
    #expect(worker.endReports.first?.result.isEmpty == true)
  }

  @Test func terminatesTheHandlerThenReportsTheCancellation() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.step(.cancel(token: 5, reason: "by ada", grace: .seconds(3), isVoid: false))
    #expect(worker.commands == [.terminate(attempt: 5, grace: .seconds(3))])
    #expect(worker.endReports.isEmpty)
    worker.end(5, .terminated, code: 0)
    #expect(worker.endReports.first?.failure?.outcome == .cancelled)
    #expect(worker.endReports.first?.failure?.error == "by ada")
  }

  @Test func reportsATimeoutOfTheServerAsTimeout() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.step(.cancel(token: 5, reason: "timeout", grace: nil, isVoid: false))
    worker.end(5, .terminated, code: -1, signal: 15)
    #expect(worker.endReports.first?.failure?.outcome == .timeout)
  }

  @Test func killsAVoidLeaseWithoutAReport() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .output, "line\n")
    worker.step(.cancel(token: 5, reason: "", grace: .seconds(9), isVoid: true))
    #expect(worker.commands == [worker.killCommand(5)])
    worker.run(1_000)
    #expect(worker.changes.isEmpty)
    worker.end(5, .terminated)
    #expect(worker.changes.isEmpty)
  }

  @Test func endsAnAttemptWithoutProgress() {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { $0.progressTimeout = .seconds(2) }
    worker.run(1_500)
    worker.write(5, .output, "alive\n")
    worker.run(1_900)
    #expect(!worker.commands.contains(.terminate(attempt: 5, grace: .seconds(10))))
    worker.run(200)
    #expect(worker.commands.contains(.terminate(attempt: 5, grace: .seconds(10))))
    worker.end(5, .terminated)
    worker.acceptLogs()
    #expect(worker.endReports.first?.failure?.outcome == .timeout)
    #expect(worker.endReports.first?.failure?.reason == "NO_PROGRESS")
  }

  @Test func sendsLinesInOnePart() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .output, "one\ntwo\nthr")
    #expect(worker.lines.isEmpty)
    worker.run(100)
    #expect(worker.lines.map(\.text) == ["one", "two"])
    #expect(worker.lines.map(\.offset) == [0, 4])
    worker.write(5, .output, "ee")
    worker.end(5)
    #expect(worker.lines.map(\.text) == ["three"])
    #expect(worker.lines.map(\.offset) == [8])
    guard case .log(let part) = worker.changes.first else {
      Issue.record("no lines: \(worker.changes)")
      return
    }
    #expect(part.isLast)
  }

  @Test func sendsTheNewestProgressOnly() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .events, "{\"progress\":1}\n")
    #expect(worker.changes.count == 1)
    worker.write(5, .events, "{\"progress\":2}\n{\"progress\":3,\"message\":\"m\"}\n")
    #expect(worker.changes.isEmpty)
    worker.answer(1)
    #expect(
      worker.changes == [
        .progress(execution: "E5", token: 5, Progress(percent: 3, message: "m", line: 3))
      ])
  }

  @Test func resendsAnEndAfterATransientRefusal() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.end(5)
    worker.answer(1, WorkerInput.Refusal(code: 14, reason: "NO_LEADER", message: ""))
    #expect(worker.endReports.isEmpty)
    worker.run(200)
    #expect(worker.endReports.map(\.token) == [5])
    #expect(worker.messages.first?.sequence == 1)
  }

  @Test func reportsAFailureIfItsCompletionIsRefused() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .events, "{\"name\":\"a\"}\n\n{\"name\":\"no.such\"}\n")
    worker.end(5)
    worker.answer(
      1,
      WorkerInput.Refusal(
        code: 9, reason: "EVENT_UNDECLARED", message: "events[1].name: nobody declared it",
        field: "events[1].name"))
    let failure = worker.endReports.first?.failure
    #expect(failure?.reason == "EVENT_UNDECLARED" && failure?.retryRequest == .final)
    #expect(failure?.error == "line 3 on descriptor 4: name: nobody declared it")
    #expect(worker.endReports.first?.events.isEmpty == true)
  }

  /// If the cluster accepts no end at all, the execution stays RUNNING until its timeout.
  @Test func reducesTheReportEachTimeItIsRefused() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .events, "{\"retry_after\":5}\n")
    worker.end(5, code: 3)
    let refusal = WorkerInput.Refusal(code: 12, reason: "UNIMPLEMENTED", message: "?")
    var reports: [EndReport] = []
    for sequence in 1...9 as ClosedRange<UInt64> {
      reports += worker.endReports
      if worker.state.attempts.isEmpty { break }
      worker.answer(sequence, refusal)
    }
    #expect(reports.count == 3 && Set(reports).count == 3)
    #expect(reports.first?.failure?.retryRequest == .retryAfter(.seconds(5)))
    #expect(reports.dropFirst().first?.failure?.error == "exit code 3")
    #expect(reports.last?.failure?.outcome == .failed)
    #expect(worker.state.changes.isEmpty)
  }

  @Test func lastAttemptIgnoresAttemptsThatUsedNoRetry() {
    let leases = (3...5).map { Lease(attempt: $0, maxAttempts: 3, uncountedAttempts: 2) }
    #expect(leases.map(\.isLastAttempt) == [false, false, true])
  }

  @Test func failureWhoseResultIsRefusedStaysFinal() {
    let failure = EndReport.Failure(outcome: .failed, error: "no", retryRequest: .final)
    let report = EndReport(execution: "e", token: 5, failure: failure, result: Bytes("1".utf8))
    let refusal = WorkerInput.Refusal(code: 12, reason: "", message: "", field: "fail.result")
    #expect(report.reduced(after: refusal) == EndReport(execution: "e", token: 5, failure: failure))
  }

  @Test(arguments: [RetryRequest.final, .retryAfter(.seconds(5)), .snooze(.seconds(5))])
  func failureWhoseOutputsAreRefusedKeepsEverythingElse(request: RetryRequest) {
    let failure = EndReport.Failure(outcome: .failed, error: "no", retryRequest: request)
    let plain = EndReport(execution: "e", token: 5, failure: failure, result: Bytes("1".utf8))
    var report = plain
    report.outputs = [Label("a", "b")]
    let refusal = WorkerInput.Refusal(
      code: 3, reason: "", message: "", field: "fail.report.outputs")
    #expect(report.reduced(after: refusal) == plain)
  }

  /// The request for a later retry was invalid. The error must say so, since the next attempt comes
  /// too soon.
  @Test func addsTheInvalidLineToTheExitCodesError() throws {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .events, "{\"retry_after\":\"5\"}\n")
    worker.end(5, code: 3)
    worker.acceptLogs()
    let error = try #require(worker.endReports.first?.failure?.error)
    #expect(error.hasPrefix("exit code 3; line 1 on descriptor 4: "), "\(error)")
  }

  @Test func failsAnAttemptWhoseProgressIsRefused() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.write(5, .events, "{\"progress\":1}\n")
    worker.answer(1, WorkerInput.Refusal(code: 3, reason: "FIELD_INVALID", message: "no"))
    worker.end(5)
    worker.acceptLogs()
    #expect(worker.endReports.first?.failure?.error == "line 1 on descriptor 4: no")
  }

  @Test func dropsAnEndWithAStaleToken() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.end(5)
    worker.answer(1, WorkerInput.Refusal(code: 9, reason: "TOKEN_STALE", message: ""))
    #expect(worker.changes.isEmpty)
    #expect(worker.state.attempts.isEmpty)
  }

  @Test func reportsAttemptsOfAKilledSupervisorAsLost() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.step(.supervisorEnded)
    #expect(worker.actions.contains(.restartSupervisor))
    // The end is reported only once it is certain that nothing of the attempt runs.
    #expect(worker.endReports.isEmpty)
    worker.step(.report(.ready(enforced: [], unenforced: [])))
    #expect(worker.endReports.first?.failure?.outcome == .lost)
    #expect(worker.commands.first == .lease(until: worker.state.leaseUntil))
  }

  @Test func refusesStrictLimitsThatTheHostCannotEnforce() {
    var worker = SimulatedWorker.connected()
    worker.lease(5) { ($0.isStrict, $0.limits) = (true, [.cpu]) }
    #expect(worker.started.isEmpty)
    #expect(worker.endReports.first?.failure?.reason == "ISOLATION")
    worker.lease(6) { $0.isStrict = true }
    #expect(worker.started.count == 1)
  }
}
