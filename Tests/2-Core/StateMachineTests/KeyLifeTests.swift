import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Idempotency keys with short lives, and the reserve for operators.
@Suite struct KeyLifetimeTests {
  private func command(
    _ kind: CommandKind, _ request: some WireMessage, key: String, ttl: UInt16 = 0
  ) -> Command {
    var header = CommandHeader(kind, principal: "ann")
    header.idempotency = CommandHeader.Idempotency(
      principal: "ann", method: "\(kind)", key: key, body: request.encoded())
    header.idempotency?.ttl = ttl
    return Command(header, body: request.encoded())
  }

  private func enqueue(_ key: String, ttl: UInt16 = 0) -> Command {
    command(.enqueue, EnqueueRequest(job: "a"), key: key, ttl: ttl)
  }

  private func disable(_ key: String, ttl: UInt16 = 0) -> Command {
    command(.disableJob, DisableJobRequest(job: "a"), key: key, ttl: ttl)
  }

  private func limit(_ keys: UInt64, _ node: inout SingleNode) {
    var settings = Settings()
    settings.idempotencyKeys = keys
    node.send(
      .updateSettings, UpdateSettingsRequest(settings: settings, updateMask: ["idempotency_keys"]))
  }

  private func node() -> SingleNode {
    var node = SingleNode()
    _ = node.job("a")
    return node
  }

  @Test(arguments: [
    (UInt16(1), Int64(120)), (120, 120), (121, 300), (3_600, 3_600), (21_601, 86_400), (0, 86_400),
  ])
  func keyLivesAtLeastAsLongAsItsClientAsks(ttl: UInt16, life: Int64) throws {
    var node = node()
    // An older key with a longer life must not hold it back.
    node.apply([enqueue("long"), enqueue("k", ttl: ttl)])
    try node.expectSameAfterRestart()
    node.machine = try node.reloaded()
    #expect(node.apply([enqueue("k")], after: .seconds(life))[0].isDeferred)
    #expect(node.apply([enqueue("k")])[0].isSuccess)
    #expect(node.apply([enqueue("long")])[0].isDeferred == (life < 86_400))
  }

  @Test(arguments: Sample.oneIn(4, of: UInt64(1)...8))
  func everyRepeatGetsItsOwnAnswerFromSharedRecords(seed: UInt64) throws {
    var (node, random) = (node(), SeededGenerator(seed: seed))
    let commands = (0..<200).map { number in
      switch random.below(seed * 10) {
      case 0: command(.enqueue, EnqueueRequest(job: "missing\(number)"), key: "\(number)")
      case 1: enqueue("\(number)", ttl: 120)
      case 2: command(.enableJob, EnableJobRequest(job: "a"), key: "\(number)")
      default: enqueue("\(number)")
      }
    }
    func resolved(_ outcomes: some Sequence<CommandOutcome>) -> [CommandOutcome?] {
      outcomes.map {
        // A refusal is not stored, so the repeated call is refused afresh.
        guard case .deferred(let repeated) = $0 else { return $0.isSuccess ? nil : $0 }
        return repeated.resolve(repeated.reads.map(node.read))
      }
    }
    let outcomes = node.apply(commands + commands)
    let first = Array(outcomes.prefix(200))
    #expect(resolved(outcomes.suffix(200)) == first)
    try node.expectSameAfterRestart()
    node.machine = try node.reloaded()
    let later = node.apply(commands)
    #expect(resolved(later) == first)
    node.tick(after: .minutes(3))
    try node.expectSameAfterRestart()
    node.tick(after: .hours(24))
    #expect(KeepingTests.count(node, [.idempotency, .answer]) == 0)
  }

  @Test func keysOfAnEntryShareRecords() {
    var node = node()
    node.apply((0..<130).map { enqueue("\($0)") })
    #expect(KeepingTests.count(node, [.idempotency, .answer]) == 2 * 3)
  }

  @Test func settingBoundsEveryLife() {
    var node = node()
    node.apply([enqueue("k", ttl: 3_600)])
    var settings = Settings()
    settings.idempotencyAge = .minutes(3)
    node.send(
      .updateSettings, UpdateSettingsRequest(settings: settings, updateMask: ["idempotency_age"]))
    node.tick(after: .minutes(3))
    #expect(node.machine.keyUsage.count == 0)
  }

  @Test func repeatSkipsItsChecksOnlyInTheFirstHalfOfItsOwnLife() throws {
    var node = node()
    let key = try #require(enqueue("k", ttl: 120).header.idempotency)
    node.apply([enqueue("k", ttl: 120)])
    let query = try #require(node.machine.knownKeysQuery(for: [key.scope]))
    #expect(node.knownKeys(query).map(\.trustedUntil) == [node.clock + .seconds(60)])
  }

  @Test func quietClusterRemovesAllExpiredKeys() throws {
    var node = node()
    node.apply((0..<700).map { disable("\($0)", ttl: 120) })
    var ticks = 0
    while let time = node.machine.soonestWakeUp, ticks < 5 {
      #expect(node.machine.needsTick(at: time) && !node.machine.needsTick(at: node.clock))
      node.tick(after: time - node.clock)
      try node.expectSameAfterRestart()
      ticks += 1
    }
    #expect(ticks == 2 && KeepingTests.count(node, [.idempotency, .answer]) == 0)
  }

  @Test func operatorsPassAFullTableAlsoFarAboveItsLimit() throws {
    var node = node()
    node.apply((0..<10).map { enqueue("\($0)") })
    limit(2, &node)
    #expect(node.apply([enqueue("new", ttl: 120)])[0].reason == .idempotencyWindowFull)
    #expect(node.apply([disable("d")])[0].isSuccess)
    node.send(.enableJob, EnableJobRequest(job: "a"))
    try node.expectSameAfterRestart()
    #expect(node.apply([disable("d")])[0].isDeferred && node.shownJob("a")?.enabled == true)
  }

  @Test func reserveIsBoundedAndLongKeysLeaveThatOfShortOnes() {
    var node = node()
    node.apply([enqueue("first")])
    limit(1, &node)
    let maximum = StateMachine.maxReservedKeys
    for number in 1..<maximum {
      node.machine.idempotency.insert(
        Hash128(of: Bytes("\(number)".utf8)), in: RecordID(UInt64(number)), KeyLane().reserve,
        at: node.clock)
    }
    let outcomes = node.apply([disable("last"), disable("more"), disable("short", ttl: 130)])
    #expect(outcomes.map(\.reason) == [nil, .idempotencyWindowFull, nil])
  }
}
