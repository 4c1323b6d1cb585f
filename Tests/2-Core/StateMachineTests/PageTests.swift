import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct PageTests {
  @Test(arguments: ["create_time", "create_time desc"])
  func pageCostsWhatItExamines(order: String) throws {
    let first = try Page(10, "", "", order, fields: [])
    let page = try Page(10, first.token(1_000_001), "", order, fields: [])
    var keysRead = 0
    let selected = page.select(
      1..<1_000_000,
      key: { number in
        keysRead += 1
        return UInt64(2 * number)
      }, { Count(count: UInt64(2 * $0)) }, { _, _ in .none })
    #expect(selected.messages.first?.count == (page.isDescending ? 1_000_000 : 1_000_002))
    #expect(selected.messages.count == 10 && keysRead < 40)
  }

  /// Each value has 32 characters, and no term matches.
  @Test(arguments: [
    ("name:x", 1, "n", 0, UInt64(20_000)), ("name=x", 64, "n", 0, 521), ("name:x", 64, "n", 0, 521),
    ("name:x", 1, "ж", 0, 1_516), ("name=x", 1, "ж", 0, 20_000), ("labels.a=x", 1, "n", 80, 5_000),
    ("labels.a=x", 1, "n", 256 << 10, 128),
  ])
  func costlyFilterStopsEarlyAndSaysSo(
    term: String, terms: Int, letter: String, storedBytes: Int, examined: UInt64
  ) throws {
    let filter = Array(repeating: term, count: terms).joined(separator: " OR ")
    let page = try Page(10, "", filter, "create_time", fields: ["name", "labels."])
    let value = String(repeating: letter, count: 32)
    let selected = page.select(
      1..<30_000, key: { UInt64($0) }, storedBytes: { _ in storedBytes }, { _ in Count() },
      { _, _ in .text(value) })
    #expect(selected.note == ListNote(stoppedEarly: true, scanned: examined))
    #expect(selected.token == page.token(examined))
  }

  @Test func countsFollowSuspensionAndDeletion() throws {
    var node = SingleNode.withTwoTeams()
    func check(jobs: Int, schedules: Int) throws {
      var restarted = node
      restarted.machine = try node.reloaded()
      for node in [node, restarted] {
        let jobList = node.query(.listJobs, ListJobsRequest()).message(ListJobsResponse.self)
        #expect(jobList?.jobs.count == jobs && jobList?.counts.first?.count == UInt64(jobs))
        let list = node.query(.listSchedules, ListSchedulesRequest())
          .message(ListSchedulesResponse.self)
        #expect(
          list?.schedules.count == schedules && list?.counts.first?.count == UInt64(schedules))
      }
    }
    let enqueued = node.enqueue("ours")
    node.send(.disableModule, DisableModuleRequest(module: "ours"))
    try check(jobs: 2, schedules: 1)
    node.send(.cancelExecution, CancelExecutionRequest(execution: enqueued?.text ?? ""))
    try check(jobs: 1, schedules: 1)
    node.send(.enableModule, EnableModuleRequest(module: "ours"))
    try check(jobs: 2, schedules: 2)
    node.send(.applyModule, SingleNode.module("ours", job: "other"))
    try check(jobs: 2, schedules: 2)
    node.send(.disableModule, DisableModuleRequest(module: "ours"))
    node.send(.deleteModule, DeleteModuleRequest(module: "ours"))
    try check(jobs: 1, schedules: 1)
  }
}
