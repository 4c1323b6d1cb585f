import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct PoolRequestTests {
  private var node = SingleNode()

  init() { node.send(.createPool, CreatePoolRequest(pool: Pool(name: "db", units: 4))) }

  private mutating func resize(_ units: UInt32) -> CommandOutcome {
    node.send(
      .updatePool, UpdatePoolRequest(pool: Pool(name: "db", units: units), updateMask: ["units"]))
  }

  private mutating func push(_ keys: String) -> CommandOutcome {
    let handlers = #"{"name":"first","handler":"a"},{"name":"a","handler":"a",\#(keys)}"#
    let manifest = #"{"name":"m","capabilities":{"jobs":{"handlers":[\#(handlers)]}}}"#
    return node.send(.applyModule, ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true))
  }

  @Test(arguments: ["none", "db=5", "db db=2", "DB", "a b c d e f g h i"])
  mutating func badClaimsAreRefusedWithNothingMade(_ text: String) {
    let claims = text.split(separator: " ").compactMap { PoolClaim(text: String($0)) }
    #expect(node.job("plain").isSuccess)
    let job = Job(name: "a", handler: "run", pools: claims)
    let update = UpdateJobRequest(job: Job(name: "plain", pools: claims), updateMask: ["pools"])
    for outcome in [
      node.send(.createJob, CreateJobRequest(job: job)), node.send(.updateJob, update),
      node.send(.applyJobs, ApplyJobsRequest(jobs: [Job(name: "first", handler: "run"), job])),
      node.send(.enqueue, EnqueueRequest(job: "plain", pools: claims)),
      push(#""pools":[\#(claims.map(\.json).joined(separator: ","))]"#),
    ] {
      #expect(outcome.failure?.violations.first?.field.contains("pools") == true, "\(outcome)")
    }
    #expect(node.machine.jobs.count == 1 && node.machine.modules.modules.isEmpty)
  }

  @Test(arguments: ["a", ""])
  mutating func poolStaysLargeEnoughForItsClaims(_ owner: String) throws {
    let claims = [PoolClaim(pool: "db", units: 3)]
    #expect(node.job("a") { $0.pools = owner.isEmpty ? [] : claims }.isSuccess)
    _ = node.enqueue("a") { $0.pools = owner.isEmpty ? claims : [] }
    try node.continueReloaded()
    let refusal = PoolRefusal(
      .poolTooSmall, "db", units: 2, claim: 3, job: owner, field: "pool.units")
    #expect(resize(2) == .refused(.pool(refusal)))
    #expect(resize(3).isSuccess)
    #expect(
      node.send(.deletePool, DeletePoolRequest(pool: "db")).failure?.code == .failedPrecondition)
    node.send(.deleteJob, DeleteJobRequest(job: "a", liveExecutions: .cancel))
    node.tick(after: .seconds(1))
    #expect(node.send(.deletePool, DeletePoolRequest(pool: "db")).isSuccess)
    try node.expectSameAfterRestart()
  }

  @Test mutating func manifestReplacesAnOperatorsRateAsAWhole() {
    #expect(push(#""rate":{"permits":100,"period":"1m"}"#).isSuccess)
    let own = RateLimit(permits: 5, period: .seconds(1), burst: 9)
    node.send(.updateJob, UpdateJobRequest(job: Job(name: "a", rate: own), updateMask: ["rate"]))
    #expect(push(#""rate":{"permits":100,"period":"1m"},"concurrencyPerKey":2"#).isSuccess)
    #expect(node.shownJob("a")?.rate == own && node.shownJob("a")?.concurrency?.limitPerKey == 2)
    #expect(push(#""rate":{"permits":200,"period":"1m"}"#).isSuccess)
    #expect(node.shownJob("a")?.rate == RateLimit(permits: 200, period: .minutes(1)))
  }

  @Test(arguments: [
    (#""rate":{"burst":2}"#, "/rate/permits"),
    (#""rate":{"permits":1,"keyPointer":"a"}"#, "/rate/keyPointer"),
    (#""concurrencyPerKey":1,"concurrencyPointer":"a""#, "/concurrencyPointer"),
    (#""fairnessWeight":1001"#, "/fairnessWeight"), (#""pools":[{"units":1}]"#, "/pools/0/pool"),
  ])
  mutating func manifestsMistakeIsNamed(_ keys: String, _ field: String) {
    #expect(push(keys).failure?.violations.first?.field.hasSuffix(field) == true)
  }

  @Test(arguments: [Hold.Scope.key, .job, .queue, .pool])
  func holdIsSeenAndReleasedWithWhatItHolds(_ scope: Hold.Scope) throws {
    var node = SingleNode.withTwoTeams()
    node.grant("vic", .operator, Binding(queues: ["ours"]))
    node.grant("tom", .operator, Binding(queues: ["theirs"]))
    let create = CreatePoolRequest(pool: Pool(name: "db", units: 4))
    #expect(node.send(.createPool, create, principal: "vic").reason == .permissionDenied)
    node.send(.createPool, create)
    _ = node.enqueue("theirs") { ($0.pools, $0.concurrencyKey) = ([PoolClaim(pool: "db")], "k") }
    let session = node.session()
    let grant = try #require(node.dispatch([session]).first)
    for (principal, count) in [("tom", 1), ("vic", 0)] {
      let pool = node.query(.getPool, GetPoolRequest(pool: "db"), by: principal).message(Pool.self)
      #expect(pool?.unitsInUse == 1 && pool?.holders.count == count)
    }
    var fail = Fail(execution: grant.execution.text, token: grant.token.rawValue)
    fail.next = .hold(Hold(scope: scope, span: .hours(1)))
    #expect(node.send(.fail, FailExecutionRequest(fail: fail), session: session).isSuccess)
    node.tick(after: .seconds(2))
    #expect(node.dispatch([session]).isEmpty)

    func holds(_ principal: String) -> [HoldRecord] {
      node.query(.listHolds, ListHoldsRequest(), by: principal).message(ListHoldsResponse.self)?
        .holds ?? []
    }
    #expect(holds("vic").map(\.job) == (scope == .pool ? [""] : []))
    let release = ReleaseHoldRequest(hold: try #require(holds("tom").first).id)
    #expect(
      node.send(.releaseHold, release, principal: "vic").reason
        == (scope == .pool || scope == .queue ? .permissionDenied : .notFound))
    #expect(node.send(.releaseHold, release, principal: scope == .pool ? "ann" : "tom").isSuccess)
    #expect(node.dispatch([session]).count == 1)
  }
}
