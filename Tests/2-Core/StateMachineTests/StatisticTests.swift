import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct StatisticsTests {
  @discardableResult
  private func run(_ node: inout SingleNode, _ job: String, seconds: Int64, fails: Bool = false)
    throws -> String
  {
    _ = node.enqueue(job)
    let grant = try #require(node.dispatch([node.machine.allSessions[0].id]).first)
    node.clock = node.clock + .seconds(seconds) - .milliseconds(1)
    #expect((fails ? node.fail(grant) : node.complete(grant)).isSuccess)
    return grant.execution.text
  }

  private func node() -> SingleNode {
    var node = SingleNode()
    for name in ["a", "b"] { _ = node.job(name) { $0.retry = RetryPolicy(retries: 0) } }
    _ = node.session()
    return node
  }

  @Test func jobShowsItsLastSuccessItsLastFailureAndTheMedianOfFive() throws {
    var node = node()
    var success = ""
    for seconds in [90, 90, 1, 2, 200, 3, 4] as [Int64] {
      success = try run(&node, "a", seconds: seconds)
    }
    let failure = try run(&node, "a", seconds: 50, fails: true)
    node.machine = try node.reloaded()
    let job = try #require(node.query(.getJob, GetJobRequest(job: "a")).message(Job.self))
    #expect(job.usualDuration == .seconds(3) && job.lastSuccess?.execution == success)
    #expect(job.lastFailure == EndedExecution(execution: failure, endTime: node.clock))
  }

  @Test func outcomesAreCountedByMinuteForADay() throws {
    var node = node()
    let start = Instant(seconds: node.clock.seconds)
    func minutes(_ job: String = "") -> [[Int64]]? {
      node.query(.listOutcomes, ListOutcomesRequest(job: job)).message(ListOutcomesResponse.self)?
        .minutes.map {
          [
            (($0.startTime ?? .epoch) - start).milliseconds / 60_000, Int64($0.completed),
            Int64($0.failed),
          ]
        }
    }
    #expect(minutes() == [])
    try run(&node, "a", seconds: 1)
    try run(&node, "b", seconds: 1, fails: true)
    node.tick(after: .hours(2))
    try run(&node, "a", seconds: 1)
    try run(&node, "a", seconds: 60)
    node.machine = try node.reloaded()
    #expect(minutes() == [[0, 1, 1], [120, 1, 0], [121, 1, 0]])
    #expect(
      minutes("a") == [[0, 1, 0], [120, 1, 0], [121, 1, 0]] && minutes("b") == [[0, 0, 1]])
    node.tick(after: .hours(23))
    #expect(minutes() == [[120, 1, 0], [121, 1, 0]] && minutes("b") == [] && minutes("c") == nil)
  }
}
