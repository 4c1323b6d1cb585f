import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Every round of these tests continues with a machine that is loaded from the store.
@Suite struct RunLimitTests {
  private var node = SingleNode()
  private let perKey = Concurrency(limitPerKey: 1)

  init() {
    node.worker(on: "h1")
    for (name, units) in [("one", 1), ("other", 1), ("two", 2)] as [(String, UInt32)] {
      node.send(.createPool, CreatePoolRequest(pool: Pool(name: name, units: units)))
    }
  }

  private mutating func flow(_ name: String, _ steps: [String], _ pool: String, units: UInt32 = 1) {
    let outcome = node.stepJob(name, steps) { $0.pools = [PoolClaim(pool: pool, units: units)] }
    #expect(outcome.failure == nil)
  }

  private mutating func plain(_ name: String, _ pool: String, units: UInt32 = 1) {
    node.singleTryJobs(name) { $0.pools = [PoolClaim(pool: pool, units: units)] }
  }

  private mutating func enqueue(_ jobs: String...) {
    for job in jobs { #expect(node.enqueue(job) != nil) }
  }

  private mutating func start(_ name: String) throws -> Grant {
    let parts = try node.startParts()
    try #require(parts.map(\.name) == [name])
    return parts[0].grant
  }

  private mutating func expectEnd(
    _ rounds: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let seen = try node.runToEnd()
    #expect(seen == rounds, sourceLocation: sourceLocation)
    #expect(
      node.machine.flows.isEmpty && node.machine.gateLines.isEmpty, sourceLocation: sourceLocation)
  }

  /// A queue with new windows is closed until the leader has planned them.
  private mutating func setWindow(_ isSet: Bool) {
    let queue = Queue(
      name: "default", windows: isSet ? [ExclusionWindow(cron: "0 22 * * *", span: .hours(3))] : [])
    #expect(
      node.send(.updateQueue, UpdateQueueRequest(queue: queue, updateMask: ["windows"])).failure
        == nil)
  }

  @Test mutating func aKeyCountsWholeRunsAndHoldsBackNoOtherKey() throws {
    node.stepJob("f", ["a", "b:a", "c:a"]) { [perKey] in $0.concurrency = perKey }
    let ids = ["x", "x", "x", "y"].compactMap { key in node.enqueue("f") { $0.concurrencyKey = key }
    }
    try node.settleFlows()
    #expect(ids.map { node.machine.hasBegunFlow($0) } == [true, false, false, true])
    #expect(node.flowTop(ids[1]).waiting?.reason == .keyLimit)
    node.cancel(ids[1])
    try expectEnd("a a | b b c c | a | b c")
  }

  @Test mutating func raisingTheLimitOfAKeyBeginsWaitingRuns() throws {
    node.stepJob("f", ["a"]) { [perKey] in $0.concurrency = perKey }
    enqueue("f", "f", "f")
    node.edit("f", "concurrency") { $0.concurrency = Concurrency(limitPerKey: 2) }
    try expectEnd("a a | a")
  }

  @Test(arguments: [true, false])
  mutating func limitsAreHeldUntilTheCleanupOfACancelledRunIsOver(usesKey: Bool) throws {
    node.stepJob("f", ["a", "end always"]) { [perKey] in
      if usesKey { $0.concurrency = perKey } else { $0.pools = [PoolClaim(pool: "one")] }
    }
    let (first, second) = (node.enqueue("f"), node.enqueue("f"))
    let grant = try start("a")
    #expect(node.flowTop(second).waiting?.reason == (usesKey ? .keyLimit : .pool))
    node.cancel(first)
    node.fail(grant, .cancelled)
    try expectEnd("end | a | end")
  }

  @Test(arguments: [("one", "a=1 | a=2 | a=3"), ("two", "a=1 a=2 | a=3")])
  mutating func parallelPartsClaimMoreUnits(pool: String, rounds: String) throws {
    flow("f", ["a /payload/list"], pool)
    _ = node.enqueue("f") { $0.payload = Bytes(#"{"list":[1,2,3]}"#.utf8) }
    try expectEnd(rounds)
  }

  @Test mutating func jobStepsAndNestedFlowsBorrowTheUnitsOfTheirRun() throws {
    plain("j", "one")
    flow("g", ["x", "j:x job"], "one")
    flow("h", ["y", "z:y"], "one")
    flow("f", ["g job", "h job"], "one")
    enqueue("f", "j", "g")
    try expectEnd("x | j | y | z | j | x | j")
  }

  @Test mutating func aRunTakesTheLargestClaimOfItsStepsAtOnce() throws {
    plain("j", "two", units: 2)
    flow("f", ["a", "j:a job"], "two")
    enqueue("f", "f")
    try expectEnd("a | j | a | j")
  }

  @Test mutating func runsThatNeedEachOthersPoolsTakeTurns() throws {
    plain("j", "one")
    plain("k", "other")
    flow("f", ["a", "k:a job"], "one")
    flow("g", ["b", "j:b job"], "other")
    enqueue("f", "g")
    try expectEnd("a | k | b | j")
  }

  @Test mutating func aLargeClaimNeitherStarvesNorStopsTheRunThatItWaitsFor() throws {
    plain("j", "two", units: 2)
    flow("f", ["a", "b:a", "c:a"], "two")
    enqueue("f", "j", "f")
    try expectEnd("a | b c | j | a | b c")
  }

  @Test mutating func smallClaimsDoNotStarveARun() throws {
    plain("j", "two")
    flow("f", ["a"], "two", units: 2)
    enqueue("j")
    let grant = try start("j")
    enqueue("f", "j")
    #expect(try node.runToEnd() == "")
    node.complete(grant)
    try expectEnd("a | j")
  }

  @Test mutating func eachHostHoldsUnitsForAllItsSteps() throws {
    node.worker(on: "h2")
    node.stepJob("f", ["a", "b:a"]) {
      ($0.target, $0.pools, $0.concurrency) = (
        Target(mode: .all), [PoolClaim(pool: "one")], Concurrency(limit: 1)
      )
    }
    enqueue("f")
    try expectEnd("a@h1 | b@h1 | a@h2 | b@h2")
  }

  @Test mutating func aRunGivesUpItsUnitsIfAnEditCausesADeadlock() throws {
    flow("f", ["a"], "two")
    enqueue("f", "f")
    try node.settleFlows()
    node.edit("f", "pools") { $0.pools = [PoolClaim(pool: "two", units: 2)] }
    #expect(try node.runToEnd() == "")
    node.tick(after: .seconds(11))
    try expectEnd("a | a")
  }

  @Test(arguments: ["own", "busy"])
  mutating func anAddedRunExceedsItsKeyOnlyInADeadlock(key: String) throws {
    node.stepJob("f", ["a"]) { [perKey] in $0.concurrency = perKey }
    _ = node.enqueue("f") { $0.concurrencyKey = "own" }
    let grant = try start("a")
    _ = node.enqueue("f") { $0.concurrencyKey = "busy" }
    let child = node.enqueue("f") { ($0.concurrencyKey, $0.parent) = (key, grant.execution.text) }
    try node.settleFlows()
    #expect(child.map { node.machine.hasBegunFlow($0) } == (key == "own"))
  }

  @Test mutating func aWindowStopsOnlyTheHostsThatHaveNotStarted() throws {
    node.worker(on: "h2")
    node.stepJob("f", ["a", "b:a"]) {
      ($0.target, $0.pools) = (Target(mode: .all), [PoolClaim(pool: "one")])
    }
    enqueue("f")
    let grant = try start("a@h1")
    setWindow(true)
    node.complete(grant)
    #expect(try node.runToEnd() == "b@h1")
    setWindow(false)
    try expectEnd("a@h2 | b@h2")
  }

  @Test mutating func waitingSiblingsIgnoreAWindowButStepsElsewhereDoNot() throws {
    node.worker(on: "h2")
    flow("f", ["a", "b", "c:a,b on=host=h2"], "one")
    enqueue("f")
    let grant = try start("a")
    setWindow(true)
    node.complete(grant)
    #expect(try node.runToEnd() == "b")
    setWindow(false)
    try expectEnd("c")
  }

  @Test mutating func aRunRemainsAUserOfTheSecretsThatItsJobHasDropped() throws {
    node.stepJob("f", ["a"]) { $0.secrets = [SecretReference(name: "s")] }
    let id = node.enqueue("f")
    node.edit("f", "secrets") { _ in }
    #expect(node.machine.users(ofSecret: "s").map(\.user) == ["unfinished runs of job f"])
    node.cancel(id)
    try node.settleFlows()
    #expect(node.machine.users(ofSecret: "s").isEmpty)
  }

  @Test mutating func partsReferToThePayloadOfTheirRun() throws {
    let payload = Bytes(#"{"list":[1,2],"text":"\#(String(repeating: "x", count: 5_000))"}"#.utf8)
    node.stepJob("f", ["a /payload/list"])
    let id = node.enqueue("f") { $0.payload = payload }
    let grants = try node.startParts().map(\.grant)
    try #require(grants.count == 2)
    // One copy is the run's payload record, and the other is in the run's flow.
    #expect(node.store.values.count { $0.count > 5_000 } == 2)
    node.complete(grants[0])
    func payloads(_ node: SingleNode) -> [Bytes?] {
      grants.map {
        node.query(.getExecution, GetExecutionRequest(execution: $0.execution.text)).message(
          Execution.self)?.payload
      }
    }
    #expect(payloads(node) == [payload, payload])
    let list = node.query(.listExecutions, ListExecutionsRequest(includePayloads: true))
    #expect(
      list.message(ListExecutionsResponse.self)?.executions.map { $0.payload == payload } == [
        true, true, true, true,
      ])
    #expect(node.repeatFlow(grants[0].execution).id == nil)

    node.cancel(id)
    node.deleteEnded(id?.text ?? "")
    try node.settleFlows()
    #expect(payloads(node) == [[], payload])
    let slot = try #require(node.machine.executions.slot(of: grants[1].execution))
    #expect(try node.flowLease(node.machine.makeGrant(slot)).payload == payload)
  }

  @Test mutating func waitingRunNamesThePoolThatItLeavesToAnother() throws {
    flow("holder", ["a"], "two")
    flow("large", ["b"], "two", units: 2)
    node.stepJob("both", ["c"]) { $0.pools = ["one", "two"].map { PoolClaim(pool: $0, units: 1) } }
    enqueue("holder", "large")
    let id = node.enqueue("both")
    try node.settleFlows()
    #expect(node.flowTop(id).waiting?.on == ["two"])
  }

  /// Such a claim would hold back all later runs of the pool.
  @Test mutating func claimOfAQueuedRunCannotExceedItsPool() throws {
    flow("f", ["a"], "two")
    let ids = ([1, 2, 3] as [UInt32]).map { units in
      node.enqueue("f") { $0.pools = [PoolClaim(pool: "two", units: units)] }
    }
    #expect(ids.map { $0 != nil } == [true, true, false])
    let shrink = UpdatePoolRequest(pool: Pool(name: "two", units: 1), updateMask: ["units"])
    #expect(!node.send(.updatePool, shrink).isSuccess)
    try expectEnd("a | a")
  }
}
