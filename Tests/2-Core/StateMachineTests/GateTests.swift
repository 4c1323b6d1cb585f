import Messages
import TestKit
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct GateTests {
  private var node = SingleNode()
  private let session: RecordID

  init() {
    session = node.session(capacity: 1_000)
    node.send(.createPool, CreatePoolRequest(pool: Pool(name: "db", units: 3)))
    node.send(.createPool, CreatePoolRequest(pool: Pool(name: "net", units: 1)))
  }

  @discardableResult
  private mutating func add(_ job: String, _ keys: String) -> [RecordID] {
    keys.compactMap { key in node.enqueue(job) { $0.payload = Bytes(#"{"k":"\#(key)"}"#.utf8) } }
  }

  private mutating func start(_ credits: Int = 100) -> [Grant] {
    node.dispatch([session], credits: credits)
  }

  private func keys(_ grants: [Grant]) -> String {
    grants.compactMap { node.machine.liveExecution($0.execution) }
      .map { $0.concurrencyKey + $0.fairnessKey }.joined()
  }

  private func reason(_ id: RecordID) -> Waiting.Reason? {
    node.machine.liveExecution(id)?.waiting?.reason
  }

  @Test mutating func closedKeysAreOutOfSightAndHoldNoOtherBack() throws {
    _ = node.job("a") { $0.concurrency = Concurrency(limitPerKey: 2, keyPointer: "/k") }
    let ids = add("a", "xxxxyxz")
    let first = start()
    #expect(keys(first) == "xxyz" && reason(ids[2]) == .keyLimit)
    #expect(node.machine.jobs.ready.queues.isEmpty)
    let queue = node.query(.getQueue, GetQueueRequest(queue: "default")).message(Queue.self)
    #expect(queue?.depths.map { "\($0.reason) \($0.count)" } == ["KEY_LIMIT 3"])
    try node.continueReloaded()
    _ = node.complete(first[0])
    #expect(start().map(\.execution) == [ids[2]])
    let wider = Job(name: "a", concurrency: Concurrency(limitPerKey: 3, keyPointer: "/k"))
    node.send(.updateJob, UpdateJobRequest(job: wider, updateMask: ["concurrency"]))
    #expect(start().map(\.execution) == [ids[3]])
  }

  @Test mutating func applyIgnoresGrantsBeyondALimit() {
    _ = node.job("a") { $0.pools = [PoolClaim(pool: "db", units: 2)] }
    let pairs = add("a", "xx").map { GrantCommand.Pair(execution: $0, session: session) }
    _ = node.propose(.grant, GrantCommand(pairs: pairs).encoded())
    #expect(node.machine.counts.running == 1)
  }

  @Test mutating func rateSurvivesARestartAndWakesTheLeader() throws {
    _ = node.job("a") { $0.rate = RateLimit(permits: 6, period: .minutes(1), burst: 2) }
    let ids = add("a", "xxxx")
    #expect(start().count == 2 && reason(ids[2]) == .rate)
    try node.continueReloaded()
    #expect(node.machine.soonestWakeUp == node.machine.time + .seconds(10))
    node.tick(after: .seconds(9))
    #expect(start().isEmpty)
    node.tick(after: .seconds(1))
    #expect(start().count == 1)
    node.tick(after: .seconds(30))
    #expect(node.machine.gates.buckets.isEmpty)
  }

  @Test mutating func backlogKeepsARateThatGetsAPointer() {
    _ = node.job("a") { $0.rate = RateLimit(permits: 1) }
    let ids = add("a", "xyz")
    let keyed = Job(name: "a", rate: RateLimit(permits: 1, keyPointer: "/k"))
    node.send(.updateJob, UpdateJobRequest(job: keyed, updateMask: ["rate"]))
    #expect(start().count == 1 && reason(ids[1]) == .rate)
    node.tick(after: .seconds(1))
    #expect(start().count == 1)
  }

  @Test mutating func depthOfAKeyCountsPendingBatches() throws {
    let queue = Queue(name: "default", depthLimitPerKey: 1_002)
    node.send(.updateQueue, UpdateQueueRequest(queue: queue))
    _ = node.job("a") { $0.fairnessPointer = "/k" }
    let item = EnqueueRequest(job: "a", payload: Bytes(#"{"k":"x"}"#.utf8))
    _ = try node.batch(Array(repeating: item, count: 1_001))
    #expect(add("a", "xxy").count == 2)
    node.tick(after: .milliseconds(5))
    try node.expectSameAfterRestart()
    let moved = Job(name: "a", fairnessPointer: "/other")
    node.send(.updateJob, UpdateJobRequest(job: moved, updateMask: ["fairness_pointer"]))
    try #require(!node.machine.batches.isEmpty)
    try node.expectSameAfterRestart()
    while !node.machine.batches.isEmpty { node.tick(after: .milliseconds(5)) }
    #expect(node.machine.gates.uncreated.isEmpty)
  }

  @Test mutating func replacedKeyIsComparedByItsBytes() throws {
    _ = node.job("a") {
      ($0.fairnessPointer, $0.deduplication) = ("/k", Deduplication(conflict: .replace, key: "all"))
    }
    #expect(Set(add("a", "\u{E9}e\u{301}")).count == 1)
    try node.expectSameAfterRestart()
  }

  @Test(arguments: [1, 8]) mutating func sharesFollowWeights(_ credits: Int) {
    _ = node.job("a")
    for (key, weight) in [("x", 1), ("y", 3)] {
      for _ in 0..<20 {
        _ = node.enqueue("a") { ($0.fairnessKey, $0.fairnessWeight) = (key, UInt32(weight)) }
      }
    }
    let grants = (0..<8 / credits).flatMap { _ in start(credits) }
    #expect(keys(grants) == "yyxyyyxy")
  }

  @Test mutating func newKeysDoNotStarveAnOldOne() {
    _ = node.job("a") { $0.fairnessPointer = "/k" }
    add("a", "xxxxxxxx")
    let grants = "abcdefghij".flatMap { key in
      add("a", "\(key)")
      return start(1)
    }
    #expect(keys(grants).count { $0 == "x" } >= 3)
  }

  @Test(arguments: [["db=3"], ["db", "net"]])
  mutating func largeClaimIsNotPassedForEver(_ claims: [String]) {
    _ = node.job("small") { $0.pools = [PoolClaim(pool: "db")] }
    _ = node.job("other") { $0.pools = [PoolClaim(pool: "net")] }
    _ = node.job("large") { $0.pools = claims.compactMap(PoolClaim.init(text:)) }
    let small = add("small", "xxxxxxxxxx")
    add("other", "xxxxxxxxxx")
    var running = start()
    add("large", "x")
    for round in 0..<4 {
      _ = node.complete(running.removeFirst())
      running += start()
      if round == 0 { #expect(reason(small[3]) == .pool) }
    }
    #expect(running.contains { $0.jobName == "large" })
  }

  @Test mutating func groupsOfOneJobTakeTurns() {
    _ = node.job("a")
    for _ in 0..<5 {
      _ = node.enqueue("a") { $0.fairnessKey = "x" }
      _ = node.enqueue("a") { $0.pools = [PoolClaim(pool: "db")] }
    }
    let plain = add("a", "xxxxx")
    let started = (0..<6).flatMap { _ in start(1) }
    #expect(started.count { plain.contains($0.execution) } == 2)
  }

  @Test mutating func storedAnswerDoesNotCountCancelledOnes() throws {
    _ = node.job("a")
    node.send(.cancelExecution, CancelExecutionRequest(execution: add("a", "xxx")[1].text))
    var restarted = node
    try restarted.continueReloaded()
    node.send(.executeJob, ExecuteJobRequest(job: "a"), key: "k")
    restarted.send(.executeJob, ExecuteJobRequest(job: "a"), key: "k")
    #expect(node.machine.digest == restarted.machine.digest)
  }

  @Test(arguments: Sample.oneIn(3, of: UInt64(1)...6))
  mutating func nothingExceedsALimitOrIdlesBesideRoom(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    func draw(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }
    node.send(.updateQueue, UpdateQueueRequest(queue: Queue(name: "default", concurrencyPerKey: 3)))
    _ = node.job("a") {
      $0.concurrency = Concurrency(limitPerKey: 1)
      $0.rate = RateLimit(permits: 5, keyPointer: "/k")
    }
    _ = node.job("b") { $0.pools = [PoolClaim(pool: "db")] }
    var (running, ids) = ([Grant](), [RecordID]())
    for step in 0..<300 {
      switch draw(8) {
      case 0, 1:
        if !running.isEmpty {
          let grant = running.remove(at: draw(running.count))
          _ = draw(3) == 0 ? node.fail(grant) : node.complete(grant)
        }
      case 2: node.tick(after: .milliseconds(150))
      case 3 where !ids.isEmpty:
        node.send(.cancelExecution, CancelExecutionRequest(execution: ids[draw(ids.count)].text))
      default:
        let id = node.enqueue(draw(3) == 0 ? "b" : "a") {
          ($0.concurrencyKey, $0.fairnessKey) = ("c\(draw(8))", ["", "x", "y"][draw(3)])
          ($0.payload, $0.priority) = (Bytes(#"{"k":\#(draw(3))}"#.utf8), UInt32(4 + draw(2)))
        }
        ids.append(try #require(id))
      }
      guard step % 5 == 0 else { continue }
      let free = [FreeSession(session: session, credits: 100)]
      while case let pairs = node.machine.readyWork(for: free), !pairs.isEmpty {
        let granted = start()
        try #require(granted.count == pairs.count)
        running += granted
      }
      let views = running.compactMap { node.machine.liveExecution($0.execution) }
      let held = views.filter { $0.job == "a" }.map(\.concurrencyKey)
      #expect(Set(held).count == held.count && views.count - held.count <= 3)
      #expect(views.count { $0.fairnessKey == "x" } <= 3)
      #expect(!ids.contains { reason($0) == .behind || reason($0) == .noCapacity })
      if step % 50 == 0 { try node.expectSameAfterRestart() }
    }
  }
}
