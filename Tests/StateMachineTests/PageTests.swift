import Messages
import Testing
import Units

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

  @Test func filterOnLabelsStopsEarlyAndSaysSo() throws {
    let page = try Page(10, "", "labels.a = b", "create_time", fields: ["labels."])
    let selected = page.select(1..<9_000, key: { UInt64($0) }, { _ in Count() }, { _, _ in .none })
    #expect(selected.note == ListNote(stoppedEarly: true, scanned: 5_000))
    #expect(selected.token == page.token(5_000))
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
