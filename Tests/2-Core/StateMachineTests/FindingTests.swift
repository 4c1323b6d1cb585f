import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Some fields accept a name or an ID. These tests check which of them a text stands for.
@Suite struct FindingTests {
  /// The ID in lower case, which is also a valid name.
  static func name(_ id: RecordID) -> String { id.text.lowercased() }

  @Test func scheduleNameTakesPrecedenceOverAnID() throws {
    var (node, _, _) = try ScheduleTests.node { _ in }
    _ = node.job("b")
    // Creates records until IDs contain letters, since only then this spelling differs from the ID.
    for number in 0..<10 { _ = node.job("j\(number)") }
    var late = Schedule(name: "late", job: "a")
    late.timing = .cron("0 0 * * *")
    let made = node.send(.createSchedule, CreateScheduleRequest(schedule: late))
    let first = try #require(made.message(Schedule.self).flatMap { RecordID(text: $0.id) })
    let name = FindingTests.name(first)
    var schedule = Schedule(name: name, job: "b")
    schedule.timing = .cron("0 0 * * *")
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).isSuccess)
    func job(_ text: String) -> String? {
      node.query(.getSchedule, GetScheduleRequest(schedule: text)).message(Schedule.self)?.job
    }
    #expect(job(name) == "b")
    // In the spelling in which it is printed it is the ID.
    #expect(job(first.text) == "a")
    let paused = node.send(.pauseSchedule, PauseScheduleRequest(schedule: name))
    #expect(paused.message(Schedule.self)?.job == "b")
  }

  @Test func moduleNameTakesPrecedenceOverAnID() {
    var table = ModuleTable()
    var first = ModuleState()
    // An ID with letters, so that its lower-case spelling differs from it.
    first.id = RecordID(index: LogIndex(10), position: 1)
    first.name = "first"
    var second = ModuleState()
    second.id = RecordID(index: LogIndex(11), position: 1)
    second.name = FindingTests.name(first.id)
    table.modules = [first, second]
    #expect(table.index(nameOrID: second.name) == 1)
    #expect(table.index(nameOrID: first.id.text) == 0)
    #expect(table.index(nameOrID: second.id.text) == 1)
    #expect(table.index(nameOrID: "first") == 0)
    // The name in a manifest is never read as an ID, since it must not replace another module.
    #expect(table.index(ofName: FindingTests.name(second.id)) == nil)
  }

  @Test func workerNameTakesPrecedenceOverAnIDInLowerCase() throws {
    var node = SingleNode()
    // Creates records until IDs contain letters, since only then this spelling differs from the ID.
    for number in 0..<10 { _ = node.job("j\(number)") }
    let first = node.session("w")
    let second = node.session(FindingTests.name(first))
    func id(_ text: String) -> String? {
      node.query(.getWorker, GetWorkerRequest(worker: text)).message(Worker.self)?.id
    }
    #expect(id(FindingTests.name(first)) == second.text)
    #expect(id(first.text) == first.text)
    #expect(id(FindingTests.name(second)) == second.text)
  }

  /// A name of 13 letters can be read as an ID, and its author has to recognize it.
  @Test func refusalOfAnUnknownIDQuotesItAsWritten() {
    var node = SingleNode()
    _ = node.job("a")
    let answers = [
      node.query(.getExecution, GetExecutionRequest(execution: "exportreports")),
      node.query(.listLogs, ListLogsRequest(execution: "exportreports")),
      node.query(.traceEvent, TraceEventRequest(id: "exportreports")),
      node.query(.listExecutions, ListExecutionsRequest(job: "exportreports")),
      node.send(.cancelExecution, CancelExecutionRequest(execution: "exportreports")),
    ]
    for answer in answers {
      #expect(answer.reason == .notFound)
      #expect(answer.failure?.metadata.last == Failure.Entry("name", "exportreports"))
    }
  }
}
