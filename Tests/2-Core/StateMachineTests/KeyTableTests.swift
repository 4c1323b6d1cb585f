import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

extension SingleNode {
  /// Reads the response to a deferred command, as the leader does.
  func resolved(_ outcome: CommandOutcome) -> CommandOutcome {
    guard case .deferred(let deferred) = outcome else { return outcome }
    return deferred.resolve(deferred.reads.map(read))
  }

  func knownKeys(_ query: Query) -> [KnownKey] {
    guard case .success(let bytes) = self.query(query) else { return [] }
    return KnownKey.list(bytes)
  }

  fileprivate func nextProposal(after outcome: CommandOutcome) throws -> Command? {
    guard case .deferred(.possibleRepeat(let possible)) = resolved(outcome) else { return nil }
    return try machine.nextProposal(for: possible, possible.lookup.reads.map(read))
  }
}

/// The compact table of idempotency keys. `KeyCollisionTests` covers the leader's part.
@Suite struct KeyTableTests {
  /// All of these keys have the same fingerprint.
  private func enqueue(_ key: UInt64, ttl: UInt16 = 0) -> Command {
    var header = CommandHeader(.enqueue, principal: "ann", trace: "trace")
    header.origin = "host"
    header.idempotency = .init(scope: Hash128(high: key, low: 7), body: .zero)
    header.idempotency?.ttl = ttl
    return Command(header, body: EnqueueRequest(job: "a").encoded())
  }

  private func node(version: UInt32 = StateMachine.newestVersion) -> SingleNode {
    var node = SingleNode(version: version)
    _ = node.job("a")
    return node
  }

  @Test(arguments: [UInt32(0x7FFF_F000), 0xFFFF_F000])
  func queuesMatchAModelWhileTheyGrowShrinkAndWrapAround(firstSerial: UInt32) {
    var random = SeededGenerator(seed: UInt64(firstSerial))
    var (queue, ids) = (FingerprintQueue(firstSerial: firstSerial), RecordIDQueue())
    var serials: [UInt64: [Int]] = [:]
    var allIDs: [RecordID] = []
    var (floor, mismatches) = (0, 0)
    for target in [5, 0, 5_000, 100, 1_000, 0] {
      while queue.count != target {
        let fingerprint = random.below(3_000) &* 0x1_0000_0001
        if queue.count == 0 || (random.below(5) > 0) == (queue.count < target) {
          let id = RecordID((allIDs.last?.rawValue ?? 0) + random.below(1 << random.below(40)))
          serials[fingerprint, default: []].insert(allIDs.count, at: 0)
          allIDs.append(id)
          queue.append(fingerprint)
          ids.append(id)
        } else {
          if ids[0] != allIDs[floor] { mismatches += 1 }
          queue.removeFirst()
          ids.removeFirst()
          floor += 1
        }
        let expected = serials[fingerprint, default: []].map { $0 - floor }.filter { $0 >= 0 }
        if queue.indexes(of: fingerprint) != expected { mismatches += 1 }
        if queue.contains(fingerprint, hash: fingerprint.hashValue) == expected.isEmpty {
          mismatches += 1
        }
      }
      for index in stride(from: 0, to: target, by: 37) where ids[index] != allIDs[floor + index] {
        mismatches += 1
      }
      let bounds = (target / 4)...(target / 3 + 1)
      #expect(mismatches == 0 && bounds.contains(queue.bucketCount))
    }
  }

  @Test func restartsChangeNoDecision() throws {
    var (node, restarted, random) = (node(), node(), SeededGenerator(seed: 1))
    var commands: [Command] = []
    for round in 0..<150 {
      commands.append(enqueue(random.below(60), ttl: random.below(2) == 0 ? 120 : 300))
      let pause: TimeSpan =
        round % 5 == 0 ? .seconds(30) : .milliseconds(Int64(1 + random.below(60)))
      let outcomes = node.apply(commands, after: pause)
      if round % 7 == 0 { restarted.machine = try restarted.reloaded() }
      #expect(restarted.apply(commands, after: pause) == outcomes)
      commands = try outcomes.compactMap(node.nextProposal)
    }
    #expect(restarted.machine.digest == node.machine.digest && node.machine.freedKeys > 20)
    try node.expectSameAfterRestart()
  }

  @Test func secondProposalKeepsItsHeaderAndFindsARetryThatOvertookIt() throws {
    var node = node()
    let outcome = node.apply([enqueue(1), enqueue(2, ttl: 120)])[1]
    var second = try #require(try node.nextProposal(after: outcome))
    let outcomes = node.apply([second, second])
    #expect(outcomes[0].isSuccess && node.resolved(outcomes[1]) == outcomes[0])
    second.header.idempotency?.checkedThrough = .none
    #expect(second == enqueue(2, ttl: 120))
  }

  @Test func collidingKeyMayExpireBeforeItIsRead() throws {
    var node = node()
    let outcome = node.apply([enqueue(1, ttl: 120), enqueue(2)])[1]
    node.tick(after: .minutes(3))
    let second = try #require(try node.nextProposal(after: outcome))
    node.apply([second, enqueue(2), second])
    #expect(node.machine.counts.created == 2)
  }

  @Test(arguments: [Keys.Kind.idempotency, .answer])
  func lostRecordDoesNotLetARepeatRunAgain(kind: Keys.Kind) {
    var node = node()
    let outcome = node.apply([enqueue(1), enqueue(1)])[1]
    node.store = node.store.filter { $0.key[0] != kind.rawValue }
    #expect(throws: Failure.self) { try node.nextProposal(after: outcome) }
  }

  @Test func queriesDoNotMistakeACollisionForARetry() throws {
    var node = node()
    node.apply([enqueue(1)])
    let other = try #require(enqueue(2).header.idempotency)
    let query = try #require(node.machine.knownKeysQuery(for: [other.scope]))
    #expect(node.knownKeys(query).isEmpty)
    #expect(node.query(Query(.keyedAnswer, other.encoded())) == .success([0]))
  }

  @Test(arguments: [UInt32(2), 8, 9], [false, true])
  func keysOfEarlierVersionsSurviveTheUpgrade(version: UInt32, restarts: Bool) throws {
    var node = node(version: version)
    // The old versions compared whole keys, so these have different fingerprints.
    let commands = (1...3).map { (key: UInt64) in
      var command = enqueue(key)
      command.header.idempotency = .init(scope: Hash128(high: key, low: key), body: .zero)
      return command
    }
    let first = node.apply(commands)
    #expect(node.machine.counts.created == 3)
    if restarts { node.machine = try node.reloaded() }
    node.raiseVersion(to: 12)
    try node.expectSameAfterRestart()
    let again = node.apply(commands)
    #expect(again.map(node.resolved) == first)
    node.tick(after: .hours(24))
    #expect(KeepingTests.count(node, [.idempotency, .answer]) == 0)
  }

  @Test func keysOfATenthOfASecondExpireWithTheLastOne() {
    var node = node()
    for key in ["1", "2"] { node.send(.enqueue, EnqueueRequest(job: "a"), key: key) }
    node.tick(after: .hours(24))
    #expect(node.machine.keyUsage.count == 2)
    node.tick(after: .microseconds(1))
    #expect(node.machine.keyUsage.count == 0)
  }

  @Test(
    arguments: [(1, 12, 64), (1, 13, 64), (2, 12, 8), (9, 12, 8)] as [(UInt32, UInt32, UInt64)])
  func onlyANewClusterOrAResetGetsTheHigherLimit(from: UInt32, to: UInt32, millions: UInt64) throws
  {
    var node = SingleNode(version: from)
    node.raiseVersion(to: to)
    node.machine = try node.reloaded()
    #expect(node.machine.keyUsage.limit == millions * 1_000_000)
    node.send(
      .updateSettings, UpdateSettingsRequest(settings: Settings(), updateMask: ["idempotency_keys"])
    )
    #expect(node.machine.keyUsage.limit == 64_000_000)
  }
}
