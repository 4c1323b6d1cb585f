import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

@Suite struct TargetTests {
  private var node = SingleNode()
  private var workers: [RecordID] = []

  init() {
    for number in 1...4 {
      workers.append(node.worker(on: "h\(number)", ["rack": "r\(number % 2)"]))
    }
  }

  @Test mutating func wavesStopAndARequeueGoesOnInsideAStep() throws {
    node.singleTryJobs("plan", "report")
    node.singleTryJobs("patch") {
      $0.target = Target(mode: .all, wave: 2, wavePause: .seconds(9), stopAfter: 1)
    }
    node.flowJob("f", ["plan": [], "patch": ["plan"], "report": ["patch"]])
    let id = node.enqueue("f")
    try node.runRound()
    #expect(try node.runRound(failing: ["h2"]) == ["h1(plan)", "h2(plan)"])
    #expect(node.flowNodes(id).first { $0.step == "patch" }?.execution?.endReason == "STOPPED")
    _ = node.repeatFlow(id)
    #expect(try node.runRound() == ["h2(plan)", "h3(plan)"])
    #expect(try node.runRound() == [])
    node.tick(after: .seconds(9))
    #expect(try node.runRound() == ["h4(plan)"])
    #expect(try node.runRound() == ["report(,h1,h2,h3,h4)"])
  }

  @Test mutating func hostsThatAreAwayAreNamedAndThenForgotten() throws {
    node.singleTryJobs("patch") { $0.target = Target(mode: .all) }
    for index in [0, 1] {
      node.send(.closeSession, CloseSessionRequest(session: workers[index].text))
    }
    let id = node.enqueue("patch")
    #expect(node.flowTop(id).waiting?.detail.hasSuffix("away: h1, h2") == true)
    node.send(.closeSession, CloseSessionRequest(session: workers[2].text))
    node.worker(on: "h2")
    #expect(try node.runRound() == ["h2", "h4"])
    for _ in 0..<2 { node.tick(after: .minutes(5)) }
    #expect(node.flowTop(id).error == "2 of 4 hosts failed: h3 (away), h1 (away)")
    node.tick(after: .hours(24))
    let next = node.enqueue("patch")
    #expect(node.flowNodes(next).map(\.host) == ["", "h2", "h4"])
  }

  @Test mutating func requestChoosesHosts() throws {
    node.singleTryJobs("patch")
    node.worker(on: "h1", ["rack": "r1"])
    for (count, hosts) in [(2, ["h1", "h3"]), (3, [])] as [(UInt32, [String])] {
      let id = node.enqueue("patch") {
        ($0.target, $0.placement) = (
          Target(mode: .count, count: count), Placement(required: "rack = r1")
        )
      }
      #expect(try node.runRound() == hosts)
      #expect(node.flowTop(id).endReason == (hosts.isEmpty ? "NO_HOSTS" : ""))
    }
  }

  @Test mutating func manifestSetsHowLongHostsCount() throws {
    node.applyJob(#""handler":"f.sh","target":{"waitForHost":"10s","seenWithin":"1m"}"#)
    for worker in workers.prefix(2) {
      node.send(.closeSession, CloseSessionRequest(session: worker.text), after: .minutes(2))
    }
    let id = node.enqueue("f")
    try node.runRound()
    node.tick(after: .seconds(10))
    #expect(node.flowTop(id).error == "1 of 3 hosts failed: h2 (away)")
  }

  @Test mutating func requestChangesTheTargetOfItsJob() throws {
    node.singleTryJobs("patch") { $0.target = Target(mode: .all) }
    for (target, run) in [(Target(mode: .one), "patch"), (Target(wave: 1), "h1")] {
      node.send(.executeJob, ExecuteJobRequest(job: "patch", target: target))
      #expect(try node.runRound() == [run])
    }
  }

  @Test mutating func oneApprovalCoversAllHosts() throws {
    node.singleTryJobs("patch") {
      ($0.target, $0.approval) = (Target(mode: .all), Approval(by: .operator))
    }
    let id = node.enqueue("patch")
    #expect(try node.runRound() == [])
    #expect(node.flowNodes(id).count == 5)
    node.send(.approveExecution, ApproveExecutionRequest(execution: id?.text ?? ""))
    #expect(try node.runRound().count == 4)
    node.flowJob("f", ["patch": []])
    let top = node.enqueue("f")
    #expect(node.flowNodes(top).map(\.host) == ["", "", "h1", "h2", "h3", "h4"])
  }

  @Test mutating func largeTargetTakesAFewEntries() {
    for number in 5...1_000 { node.worker(on: "h\(number)") }
    node.singleTryJobs("patch") { $0.target = Target(mode: .all) }
    _ = node.enqueue("patch")
    #expect(node.machine.executions.count <= StateMachine.flowWorkPerEntry)
    for _ in 0..<2 { node.tick(after: .milliseconds(1)) }
    #expect(node.machine.executions.count == 1_001)
  }
}
