import Messages
import TestKit
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct RandomFlowTests {
  @Test(arguments: Sample.oneIn(4, of: UInt64(1)...4))
  func everyFlowEndsAndLeavesNothing(seed: UInt64) throws {
    var (node, random) = (SingleNode(seed: seed), SeededGenerator(seed: seed))
    func pick<Item>(_ items: [Item]) -> Item? {
      items.isEmpty ? nil : items[Int(random.next() % UInt64(items.count))]
    }
    for host in ["h1", "h2", "h3"] { node.worker(on: host) }
    node.singleTryJobs("a", "b")
    _ = node.job("all") {
      $0.target = Target(mode: .all, wave: 2, wavePause: .seconds(1), stopAfter: 2)
    }
    node.flowJob("inner", ["a": [], "all": ["a"]]) { $0.concurrency = Concurrency(limit: 2) }
    node.flowJob("outer", ["inner": [], "a": [], "b": ["a", "inner"]])
    node.stepJob(
      "fan", ["list", "b job /results/list parallel=1", "c:list optional", "undo failure"])
    node.stepJob("hosts", ["out on=host=h1", "fan:out job", "in always on=host=h1"]) {
      ($0.target, $0.concurrency) = (
        Target(mode: .all, wavePercent: 50, canary: 1), Concurrency(limit: 1)
      )
    }
    let jobs = ["a", "a", "b", "all", "inner", "outer", "fan", "hosts"]
    func ids(_ kind: Keys.Kind) -> [RecordID] {
      node.store.keys.filter { $0[0] == kind.rawValue }.compactMap(Keys.id).sorted()
    }
    var (grants, rejected, tops) = ([Grant](), [Grant](), [RecordID]())
    // It is never loaded again, so it shows what a restart changes.
    var twin = node
    for step in 0..<300 {
      var request = EnqueueRequest(job: pick(jobs) ?? "")
      request.childPolicy = pick(Execution.ChildPolicy.allCases) ?? .unspecified
      if request.job == "a" { request.children = [EnqueueRequest(job: pick(jobs) ?? "")] }
      if step % 5 == 0 { request.delay = .seconds(2) }
      if step % 7 == 0 { request.startByTime = node.clock + .seconds(30) }
      switch pick(Array(0..<22)) ?? 0 {
      case 20:
        node.send(
          .updateJob,
          UpdateJobRequest(
            job: Job(name: request.job, description: "\(step)"), updateMask: ["description"]))
      case 21 where step % 3 == 0: node.send(.disableJob, DisableJobRequest(job: request.job))
      case 21: for job in jobs { node.send(.enableJob, EnableJobRequest(job: job)) }
      case 0, 1:
        if step % 2 == 0 { request.dedupKey = "key" }
        if let id = node.enqueue("", { $0 = request }), !tops.contains(id) { tops.append(id) }
      case 2:
        request.parent = pick(ids(.live))?.text ?? ""
        node.send(.enqueue, request)
      case 3:
        node.send(.cancelExecution, CancelExecutionRequest(execution: pick(ids(.live))?.text ?? ""))
      case 4, 5: if let id = node.repeatFlow(pick(tops)).id { tops.append(id) }
      case 6: node.deleteEnded(pick(ids(.finished))?.text ?? "")
      case 7: node.tick(after: pick([.seconds(2), .seconds(200)]) ?? .zero)
      case 8:
        node.send(
          .closeSession, CloseSessionRequest(session: pick(node.machine.allSessions)?.id.text ?? "")
        )
        node.worker(on: pick(["h1", "h2", "h3"]) ?? "")
      case 9 where step > 200:
        node.send(.deleteJob, DeleteJobRequest(job: "b", liveExecutions: .cancel))
      case let action:
        grants += node.dispatch(node.machine.allSessions.map(\.id))
        guard let index = pick(Array(grants.indices)) else { break }
        let grant = grants.remove(at: index)
        request.parent = grant.execution.text
        if action < 12 {
          node.fail(grant)
        } else {
          let outcome = node.complete(grant, result: "[1,2]") {
            $0.enqueues = action == 12 ? [request] : []
          }
          // A report with a rejected enqueue leaves its attempt running.
          if !outcome.isSuccess { rejected.append(grant) }
        }
      }
      try #require(node.machine.flowViolations == [], "step \(step)")
      try #require(node.machine.requestViolations == [], "step \(step)")
      if step % 60 == 30 { try node.continueReloaded() }
    }
    for round in 0..<400 where node.machine.executions.count > 0 {
      // The handlers that were left running have timed out by now, but commands have no time limit.
      for grant in grants + rejected where round == 10 { node.complete(grant) }
      // A step that names its host waits for that host indefinitely, as any placed job does.
      if round == 200 { node.worker(on: "h1") }
      // A cleanup step waits for the host of its work until that host is forgotten.
      for host in ["h2", "h3"] where round == 20 {
        node.send(.forgetHost, ForgetHostRequest(host: host))
      }
      for job in jobs { node.send(.enableJob, EnableJobRequest(job: job)) }
      for grant in node.dispatch(node.machine.allSessions.map(\.id)) { node.complete(grant) }
      node.tick(after: .minutes(6))
    }
    let left = ids(.live).compactMap(node.machine.liveExecution)
    #expect(left.map { "\($0.job) \($0.id) below \($0.parent): \($0.waiting?.detail ?? "")" } == [])
    #expect(node.flowRecordCount > 0)
    #expect(node.machine.jobs.versions.allSatisfy { $0.live == 0 } && node.machine.dedup.count == 0)
    for id in ids(.finished) { node.deleteEnded(id.text) }
    #expect(node.flowRecordCount == 0 && node.machine.flows.bytes == 0)
    for entry in node.log.dropFirst(twin.log.count) { twin.apply(entry: entry) }
    #expect(twin.machine.digest == node.machine.digest)
  }
}
