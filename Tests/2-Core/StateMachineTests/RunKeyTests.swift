import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// A copy of a node stands for a backup.
@Suite struct RunKeyTests {
  private static let features = ["commands", "launch", "launcher:http", "outputs"]

  private func scheduled(
    version: UInt32 = StateMachine.newestVersion,
    _ define: (inout SingleNode) -> Void = Self.request
  ) -> SingleNode {
    var node = SingleNode(version: version)
    for host in ["h1", "h2"] { node.worker(on: host) { $0.capabilities?.features = Self.features } }
    define(&node)
    let schedule = Schedule(name: "s", job: "a", timing: .cron("* * * * *"))
    #expect(node.send(.createSchedule, CreateScheduleRequest(schedule: schedule)).isSuccess)
    return node
  }

  private static func request(_ node: inout SingleNode) {
    node.singleTryJobs("a") { ($0.handler, $0.command, $0.launcher) = ("", "call", "http") }
  }

  /// Fires the schedule at a fixed time, whatever the node has done before.
  private func fire(_ node: inout SingleNode) {
    node.fireSchedule(after: SingleNode().clock + .minutes(1) - node.clock)
  }

  /// Runs everything, and returns the keys of the parts by their names.
  private func keys(_ node: inout SingleNode, result: String = "1") throws -> [String: Set<String>]
  {
    var keys: [String: Set<String>] = [:]
    while case let parts = try node.startParts(), !parts.isEmpty {
      for (name, grant) in parts {
        keys[name, default: []].insert(try node.flowLease(grant).launch?.idempotencyKey ?? "")
        node.complete(grant, result: result)
      }
    }
    return keys
  }

  @Test func keyDependsOnlyOnTheScheduleAndTheTime() throws {
    var node = scheduled()
    var restored = node
    restored.edit("a", "description") { $0.description = "shifts the IDs" }
    var otherCluster = scheduled {
      Self.request(&$0)
      $0.clock = $0.clock + .seconds(1)
    }
    fire(&node)
    fire(&restored)
    fire(&otherCluster)
    let first = try keys(&node)
    #expect(first["call"]?.first?.count == 32)
    #expect(try keys(&restored) == first)
    #expect(try keys(&otherCluster) != first)
    node.fireSchedule()
    let second = try keys(&node)
    #expect(second != first && second["call"]?.first?.count == 32)
  }

  @Test func everyPartOfANestedFlowHasItsOwnKeyInAnyOrderOfItems() throws {
    var node = scheduled {
      $0.stepJob("inner", ["list", "each:list /results/list"]) { $0.launcher = "http" }
      $0.stepJob("a", ["first", "inner:first job"]) {
        ($0.launcher, $0.target) = ("http", Target(mode: .all))
      }
    }
    var restored = node
    restored.singleTryJobs("shifts-ids")
    fire(&node)
    fire(&restored)
    let first = try keys(&node, result: "[1,2,1]")
    #expect(Set(first.values.joined()).count == 10)
    #expect(try keys(&restored, result: "[2,1,1]") == first)
  }

  @Test func requeueAndTriggerLeaveTheKeyToTheWorker() throws {
    var node = scheduled()
    fire(&node)
    let grant = try #require(try node.startParts().first).grant
    node.fail(grant)
    #expect(node.repeatFlow(grant.execution).id != nil)
    #expect(try keys(&node) == ["call": [""]])
    node.send(
      .triggerSchedule, TriggerScheduleRequest(schedule: node.machine.allSchedules[0].id.text))
    #expect(try keys(&node) == ["call": [""]])
  }

  @Test func backfillDoesNotReuseTheKeyOfItsScheduledTime() throws {
    var node = scheduled()
    let (schedule, past) = (node.machine.allSchedules[0], node.clock - .hours(1))
    var spec = OperationSpec(.backfill)
    (spec.backfill.schedule, spec.backfill.overlap) = (schedule.id, .bufferAll)
    (spec.backfill.start, spec.backfill.end) = (past, past + .minutes(2))
    node.propose(.startBackfill, StartOperationCommand(spec, Tally(complete: 2)).encoded())
    let id = try #require(node.machine.operations.running.first)
    var step = OperationStepCommand(for: try #require(node.machine.operations[id]))
    (step.dueTimes, step.scheduleVersion) = ([past], schedule.number)
    node.propose(.operationStep, step.encoded())
    #expect(try keys(&node) == ["call": [""]])
  }

  @Test func runFromBeforeTheUpgradeKeepsTheWorkersKey() throws {
    var node = scheduled(version: 10)
    // The workers of that release ignore the key.
    let old = node.worker(on: "old") {
      $0.capabilities?.features = [LauncherName.feature(of: "http")]
    }
    fire(&node)
    node.raiseVersion(to: 12)
    node.send(.closeSession, CloseSessionRequest(session: old.text), session: old)
    #expect(try keys(&node) == ["call": [""]])
    node.fireSchedule()
    #expect(try keys(&node)["call"]?.first?.count == 32)
  }

  @Test func runHasNoKeyThatAnOldWorkerWouldIgnore() throws {
    var node = scheduled()
    node.worker(on: "old") { $0.capabilities?.features = Self.features.dropLast() }
    fire(&node)
    #expect(try keys(&node) == ["call": [""]])
  }
}
