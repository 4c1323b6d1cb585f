import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// The reasons, notes and statistics of requests are kept.
@Suite struct ReportedDetailsTests {
  private func running() throws -> (SingleNode, Grant) {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.enqueue("a")
    let handler = HandlerName(name: "run", version: "2.1", bundle: "b0")
    let hello = Hello(name: "w", handlers: [handler], capacity: 1)
    let opened = node.send(.openSession, OpenSessionRequest(hello: hello))
    let text = opened.message(OpenSessionResponse.self)?.welcome?.session ?? ""
    let grants = node.dispatch([try #require(RecordID(text: text))])
    return (node, try #require(grants.first))
  }

  private func shown(_ id: RecordID, _ node: SingleNode) throws -> Execution {
    let outcome = node.query(.getExecution, GetExecutionRequest(execution: id.text))
    return try #require(outcome.message(Execution.self))
  }

  private func payloads(_ name: String, _ node: SingleNode) -> String {
    let page = node.query(.listEvents, ListEventsRequest(name: name))
    let events = page.message(ListEventsResponse.self)?.events ?? []
    return events.map { String(decoding: $0.payload, as: UTF8.self) }.joined()
  }

  @Test func failureKeepsItsReport() throws {
    var (node, grant) = try running()
    let report = AttemptReport(
      duration: .seconds(3), cpuTime: .seconds(2), peakMemoryBytes: 7,
      unenforced: Array(repeating: String(repeating: "x", count: 300), count: 20), logBytes: 5,
      logDroppedBytes: 1)
    let fail = Fail(
      execution: grant.execution.text, token: grant.token.rawValue, signal: 9, report: report,
      reason: "KILLED")
    node.send(.fail, FailExecutionRequest(fail: fail), session: grant.session)
    let attempt = try #require(shown(grant.execution, node).attempts.first)
    #expect(attempt.exitCode == 137)
    #expect(attempt.signal == 9 && attempt.reason == "KILLED" && attempt.handlerVersion == "2.1")
    #expect(attempt.handlerDuration == .seconds(3) && attempt.cpuTime == .seconds(2))
    #expect(attempt.peakMemoryBytes == 7 && attempt.logBytes == 5 && attempt.logDroppedBytes == 1)
    #expect(attempt.unenforced.map(\.utf8.count) == Array(repeating: 256, count: 16))
    try node.expectSameAfterRestart()
  }

  @Test func firstReasonOfACancelStays() throws {
    var (node, grant) = try running()
    let expected = "wrong rack"
    for reason in ["", "wrong rack", "later"] {
      node.send(
        .cancelExecution, CancelExecutionRequest(execution: grant.execution.text, reason: reason))
      try node.expectSameAfterRestart()
    }
    #expect(try node.reloaded().cancelNote(of: grant.execution) ?? "" == expected)
    node.fail(grant, .cancelled)
    #expect(try shown(grant.execution, node).cancelReason == expected)
    #expect(payloads("execution.cancelled", node).contains("wrong rack"))
  }

  @Test func cancelAfterTheTimeoutEndsTheRetries() throws {
    var (node, grant) = try running()
    node.tick(after: grant.timeout + .seconds(1))
    node.send(.cancelExecution, CancelExecutionRequest(execution: grant.execution.text))
    try node.expectSameAfterRestart()
    node.fail(grant, .timeout)
    let execution = try shown(grant.execution, node)
    #expect(execution.state == .cancelled)
    #expect(execution.attempts.map(\.outcome) == [.timeout])
  }

  @Test func secondDrainChangesWhatItNames() throws {
    var (node, grant) = try running()
    node.send(.drainWorker, DrainWorkerRequest(worker: "w", note: "new disk"))
    let second = node.send(.drainWorker, DrainWorkerRequest(worker: "w", deadline: .seconds(60)))
    let worker = try #require(second.message(Worker.self))
    let deadline = node.clock + .seconds(60)
    #expect(worker.drain == WorkResponse.Drain(deadlineTime: deadline, note: "new disk"))
    #expect(node.output.leaderEffects.contains(.sessionDrained(grant.session, deadline: deadline)))
    #expect(worker.handlers == [HandlerName(name: "run", version: "2.1", bundle: "b0")])
    #expect(try node.reloaded().allSessions == node.machine.allSessions)
    let resumed = node.send(.drainWorker, DrainWorkerRequest(worker: "w", undo: true))
    #expect(resumed.message(Worker.self)?.drain == nil)
  }

  @Test func closeGivesItsReasonToItsAttempts() throws {
    var (node, grant) = try running()
    node.send(.closeSession, CloseSessionRequest(reason: "reboot"), session: grant.session)
    #expect(try shown(grant.execution, node).attempts.map(\.reason) == ["reboot"])
    #expect(payloads("worker.disconnected", node).contains("reboot"))
  }

  @Test func auditEventHasTheNote() throws {
    var record = AuditRecord(principal: "ann", origin: "h", method: "DrainWorker", subject: "w")
    let plain = record
    record.note = "new disk"
    let command = AuditCommand(decoding: AuditCommand([record, plain]).encoded()[...])
    #expect(command?.records.map { $0.message(.none).note } == ["new disk", ""])
  }

  @Test func disabledJobHasNoNextRun() throws {
    var node = SingleNode()
    _ = node.job("a") { $0.schedule = "0 2 * * *" }
    let schedule = try #require(node.machine.schedule(named: "a/default"))
    let due = NextDue(
      schedule: schedule.id, number: schedule.number, decided: schedule.decided,
      next: node.clock + .hours(1), problem: "")
    node.propose(
      .setNextDue, NextDueCommand(zones: node.machine.zones.hash, items: [due]).encoded())
    #expect(node.shownJob("a")?.nextRunTime != nil)
    node.send(.disableJob, DisableJobRequest(job: "a"))
    #expect(node.shownJob("a")?.nextRunTime == nil)
  }

  @Test func nobodyPassesForTheRuntime() throws {
    var node = SingleNode()
    let listeners = [("own", "execution.failed"), ("family", "execution.*"), ("all", "*.failed")]
      .map { #"{"name":"\#($0)","event":"\#($1)","handler":"a.sh"}"# }
    _ = DeployTests.deploy(&node, "1.0.0", listeners: listeners.joined(separator: ","))
    func started(by name: String) -> [String] {
      let request = PublishEventsRequest(events: [EventDraft(name: name)])
      let answer = node.send(.publishEvents, request, principal: "carillon")
      let ids = answer.message(PublishEventsResponse.self)?.items.first?.executions ?? []
      return ids.compactMap { RecordID(text: $0).flatMap(node.machine.liveExecution)?.job }.sorted()
    }
    #expect(started(by: "execution.failed") == ["all"])
    #expect(started(by: "execution.reviewed") == ["family"])
    #expect(payloads("listener.stopped", node).contains("NOT_FROM_RUNTIME"))
    let page = node.query(.listEvents, ListEventsRequest(name: "execution.failed"))
    #expect(page.message(ListEventsResponse.self)?.events.map(\.system) == [false])
  }
}
