import Messages
import Queries
import StateMachine
import Units

/// Drives runs attempt by attempt, for the scripts that check what has run, and where.
extension Leader {
  /// Defines a command job that is not retried.
  mutating func command(
    _ name: String, on selector: String = "", _ change: (inout Job) -> Void = { _ in }
  ) {
    job(name) {
      ($0.handler, $0.command, $0.retry) = ("", "true", RetryPolicy(retries: 0))
      if !selector.isEmpty { $0.placement = Placement(required: selector) }
      change(&$0)
    }
  }

  /// Starts the ready work, which must be exactly one attempt.
  mutating func startOne(file: String = #fileID, line: UInt = #line) -> Grant? {
    let grants = startReady()
    check(grants.count, is: 1, file: file, line: line)
    return grants.first
  }

  /// Runs all flows to their ends, and returns the executions in the order in which they ran.
  ///
  /// - Parameter outputs: the outputs that each step writes.
  @discardableResult
  mutating func runSteps(failing: Set<String> = [], outputs: [String: [Label]] = [:]) -> [Execution]
  {
    var ran: [Execution] = []
    for _ in 0..<30 {
      startReady()
      if running.isEmpty {
        tick(after: .seconds(2))
        if startReady().isEmpty { break }
      }
      for grant in running {
        let part = execution(grant.execution)
        let report = outputs[part.step].map { AttemptReport(outputs: $0) }
        ran.append(part)
        if failing.contains(part.step) {
          fail(grant) { $0.report = report }
        } else {
          complete(grant) { $0.report = report }
        }
      }
    }
    return ran
  }

  /// Requeues an execution, and returns the new one.
  ///
  /// - Parameter rule: the expected refusal, or nil if the requeue must be accepted.
  @discardableResult
  mutating func runAgain(
    _ id: RecordID, expecting rule: String? = nil, doneSteps: [String] = [], file: String = #fileID,
    line: UInt = #line
  ) -> RecordID {
    var command = RequeueCommand((requeue(id) ?? [])[...])
    if !doneSteps.isEmpty {
      var options = RequeueCommand.Options(isDryRun: false, keepsDefinition: false)
      options.origins = [.init(jobVersion: 1, before: .none)]
      (options.doneSteps, options.note) = (doneSteps, "done by hand")
      command?.options = options
    }
    let answer = expect(rule, .requeue, bytes: command?.encoded() ?? [], file: file, line: line)
    return Leader.id((try? RequeueExecutionsResponse(decoding: answer))?.items.first?.requeuedAs)
  }

  /// Passes the connection tests that are due, and returns their number.
  @discardableResult
  mutating func passHostTests(reporting result: String = "1 5") -> Int {
    startReady()
    let tests = running.filter { $0.handler == "host-tests" }
    for grant in tests { complete(grant) { $0.result = Scripts.json("\"\(result)\"") } }
    return tests.count
  }

  /// Removes the jobs and the workers, so that they do not take part in the rest of a script.
  mutating func clear() {
    let deletions = jobNames.map { DeleteJobRequest(job: $0, liveExecutions: .cancel).encoded() }
    sendAll(.deleteJob, deletions)
    endAttempts()
    for session in machine.allSessions { close(session.id) }
    finishSteps()
  }
}
