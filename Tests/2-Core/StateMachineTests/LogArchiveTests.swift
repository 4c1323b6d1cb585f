import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Moving logs to buckets, with every interruption between the steps of a round.
struct LogArchiveTests {
  private var node = SingleNode()
  /// The objects of all buckets, by URL.
  private var objects: [String: Bytes] = [:]
  private var down: Set<String> = []
  private var capacity = Int.max
  private var undeletable = ""
  private var lost: String?
  private var cluster = "first"

  init() {
    node.clean()
    _ = node.session()
    node.singleTryJobs("a", "b")
    let value = SealedValue(key: KeyID(1), box: Bytes(repeating: 1, count: 40)).encoded()
    for name in ["one", "two"] {
      node.send(.createSecret, CreateSecretRequest(secret: Secret(name: name, value: value)))
    }
  }

  private mutating func use(_ name: String, after: TimeSpan = .zero, adopts: Bool = false) {
    var bucket = LogBucket(url: name, secret: name, moveAfter: after)
    bucket.deleteInherited = adopts
    let request = UpdateSettingsRequest(
      settings: Settings(logBucket: bucket), updateMask: ["log_bucket"])
    #expect(node.send(.updateSettings, request).isSuccess)
  }

  @discardableResult
  private mutating func run(
    _ job: String = "a", chunks: Int = 1, bytes: Int = 2_000, fails: Bool = false
  )
    throws -> RecordID
  {
    let id = try node.newExecution(job)
    if job == "flow" { try node.settleFlows() }
    let grants = node.startAll()
    for number in 0..<chunks {
      let data = LogLines(lines: [LogLine(text: "\(number)" + String(repeating: "x", count: bytes))]
      )
      for grant in grants {
        var chunk = LogChunk(
          execution: grant.execution.text, offset: UInt64(number * bytes), data: data.encoded(),
          token: grant.token.rawValue)
        chunk.uncompressedBytes = UInt32(bytes)
        #expect(
          node.send(.appendLogs, AppendLogsRequest(chunk: chunk), session: grant.session).isSuccess)
      }
    }
    for grant in grants { if fails { node.fail(grant) } else { node.complete(grant) } }
    if job == "flow" { try node.settleFlows() }
    return id
  }

  private func answer(_ query: Query) throws -> Bytes {
    let bytes: Bytes? = if case .success(let bytes) = node.query(query) { bytes } else { nil }
    return try #require(bytes)
  }

  private mutating func delete(_ id: RecordID) throws {
    let body = try answer(Query(.deletion, GetExecutionRequest(execution: id.text).encoded()))
    #expect(node.propose(.deleteExecution, body).isSuccess)
  }

  private func plan(settled: UInt64 = 0) throws -> (round: LogRound, command: Command?) {
    let planned = LogRound(node.machine)
    var round = try #require(planned)
    let command = round.begin(
      try answer(LogRound.survey(settled: settled)), cluster: cluster, probes: true)
    return (round, command)
  }

  private mutating func apply(_ command: Command?) -> Bool {
    command.map { node.apply([$0])[0].isSuccess } ?? true
  }

  /// Performs the transfers, and returns the command that reports them.
  private mutating func transfer(_ round: LogRound) -> Command? {
    let errors = round.transfers.map { transfer -> String? in
      guard let url = round.locations[transfer.bucket]?.url, !down.contains(url) else {
        return "down"
      }
      if transfer.content != nil, objects.count >= capacity { return "full" }
      if "\(url)/\(transfer.object)" == undeletable { return "locked" }
      objects["\(url)/\(transfer.object)"] = transfer.deletes ? nil : transfer.content
      return nil
    }
    var round = round
    return round.finish(errors: errors)
  }

  private mutating func settle(settled: UInt64 = 0) throws {
    for _ in 0..<6 where LogRound(node.machine) != nil {
      let (round, command) = try plan(settled: settled)
      let isApplied = apply(command) && apply(transfer(round))
      #expect(isApplied)
    }
    try node.continueReloaded()
  }

  private func pages(_ id: RecordID, size: UInt32 = 1_000, tail: Bool = false, parts: Bool = false)
    throws -> [ListLogsResponse]
  {
    var request = ListLogsRequest(execution: id.text, pageSize: size, tail: tail, parts: parts)
    var (pages, fetched) = ([ListLogsResponse](), [ContentHash: Bytes]())
    for _ in 0..<200 where pages.last?.nextPageToken != "" {
      var query = Query(.listLogs, request.encoded())
      query.logBlocks = fetched
      let bytes = try answer(query)
      for block in LogBlock.wanted(by: bytes) {
        let url = node.machine.logLocations[block.bucket]?.url ?? ""
        let object = try #require(objects["\(url)/\(block.object)"])
        fetched[block.hash] = Bytes(object[block.offset...].prefix(block.size))
        if block.object == lost { fetched[block.hash] = block.substitute(saying: "lost") }
      }
      guard bytes.last == 0 else { continue }
      let page = try ListLogsResponse(decoding: Bytes(bytes.dropLast()))
      (pages, request.pageToken, fetched) = (pages + [page], page.nextPageToken, [:])
    }
    return pages
  }

  private var storedChunks: Int { node.records(.log).count { LogRecord($0.value) != nil } }
  private var failing: [String] {
    node.machine.alerts(at: node.machine.time).buckets.map(\.subject)
  }
  private var isClean: Bool {
    objects.isEmpty && node.machine.logArchive.buckets.allSatisfy { $0.objects == 0 }
      && [Keys.Kind.logBlock, .logQueue, .logTrash].allSatisfy { node.records($0).isEmpty }
  }

  @Test(arguments: [false, true])
  mutating func aLostObjectDoesNotHideTheOtherParts(tail: Bool) throws {
    node.flowJob("flow", ["a": [], "b": []])
    let id = try run("flow", chunks: 8, bytes: 9_000)
    use("one")
    try settle()
    lost = node.records(.logBlock).first.flatMap(LogBlock.decode)?.object
    let found = try pages(id, size: 5, tail: tail, parts: true)
    let texts = found.flatMap(\.lines).map(\.text)
    #expect(texts.count { $0.hasSuffix("x") } == 8)
    #expect(texts.contains("lost") && found.contains { $0.truncated })
  }

  @Test(arguments: ["a", "flow"])
  mutating func everyPageIsTheSameAfterTheMove(job: String) throws {
    node.flowJob("flow", ["a": [], "b": []])
    let id = try run(job, chunks: 8, bytes: 9_000)
    func all(_ test: Self) throws -> [ListLogsResponse] {
      try [(1, false), (2, true), (5, false), (5, true)].flatMap { (size: UInt32, tail: Bool) in
        try test.pages(id, size: size, tail: tail, parts: job == "flow")
      }
    }
    let before = try all(self)
    use("one")
    try settle()
    #expect(storedChunks == 0 && node.records(.logBlock).count == 3 * objects.count)
    #expect(try all(self) == before && before.count > 8)
    // A flow's logs belong to its steps, which are executions of their own.
    for owner in Set(node.records(.logBlock).compactMap { Keys.id($0.key) }) { try delete(owner) }
    node.clean()
    try settle()
    #expect(isClean)
  }

  @Test mutating func largeLogIsReadableBetweenItsObjects() throws {
    use("one")
    try settle()
    let id = try run(chunks: 3, bytes: 530_000)
    let before = try pages(id, tail: true)
    for left in [1, 0] {
      let (round, command) = try plan()
      _ = apply(command) && apply(transfer(round))
      let isSame = try pages(id, tail: true) == before
      #expect(storedChunks == left && isSame)
    }
  }

  @Test mutating func manyLogsShareTheBytesOfARound() throws {
    use("one")
    try settle()
    try run(chunks: 2, bytes: 270_000)
    for _ in 0..<31 { try run() }
    let (round, command) = try plan()
    _ = apply(command) && apply(transfer(round))
    #expect(objects.count == 32 && storedChunks == 1)
    try settle()
    #expect(storedChunks == 0 && node.records(.logQueue).isEmpty)
  }

  /// The second pass offers all blocks, as a node's cache does after an admin has read the log.
  @Test mutating func narrowedRoleGetsOnlyItsOwnMovedLogs() throws {
    node.flowJob("flow", ["a": [], "b": []])
    let ids = [try run("a"), try run("b"), try run("flow")]
    let enable = EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann"))
    #expect(node.send(.enableAccess, enable, principal: "anonymous").isSuccess)
    #expect(node.grant("vic", .viewer, Binding(names: ["a", "flow"])).isSuccess)
    func read(_ node: SingleNode, _ blocks: [ContentHash: Bytes]) -> [CommandOutcome] {
      ids.map {
        let request = ListLogsRequest(execution: $0.text, parts: $0 == ids[2])
        var query = Query(.listLogs, request.encoded())
        (query.principal, query.logBlocks) = ("vic", blocks)
        return node.query(query)
      }
    }
    let before = read(node, [:])
    use("one")
    try settle()
    #expect(storedChunks == 0 && before.map(\.reason) == [nil, .notFound, nil])
    #expect(read(node, [:])[1] == before[1] && read(node, [:])[0] != before[0])
    let cache = Dictionary(uniqueKeysWithValues: objects.values.map { (ContentHash(of: $0), $0) })
    #expect(read(node, cache) == before)
  }

  @Test mutating func jobsLoseTheirAccessToTheCredentials() {
    use("one")
    #expect(["one", "two"].map { node.machine.secrets[$0]?.definition.noJobs } == [true, false])
  }

  @Test(arguments: [("one", true), ("two", true), ("unused", false)])
  mutating func recreatedSecretOfTheClusterIsClosedToJobs(_ name: String, _ isClosed: Bool) {
    use("one")
    node.createChannel(NoticeChannel(name: "hook", urlSecret: "two"))
    let value = SealedValue(key: KeyID(1), box: Bytes(repeating: 2, count: 40)).encoded()
    node.send(.deleteSecret, DeleteSecretRequest(secret: name))
    let made = node.send(
      .createSecret, CreateSecretRequest(secret: Secret(name: name, value: value)))
    #expect(made.message(Secret.self)?.noJobs == isClosed)
  }

  @Test mutating func logsMoveWhenDueAndTinyOnesNever() throws {
    try delete(run())
    #expect(isClean && node.records(.logArchive).isEmpty)
    use("one", after: .minutes(10))
    for _ in 0..<20 { try run(bytes: 50) }
    try run()
    try run(fails: true)
    try settle()
    #expect(objects.isEmpty && node.records(.logQueue).count == 2)
    node.tick(after: .minutes(10))
    try settle()
    #expect(objects.count == 2 && storedChunks == 20)
  }

  @Test mutating func outageDelaysUploadsAndRetentionButLosesNothing() throws {
    use("one")
    try run()
    try run(chunks: 3)
    try settle()
    down = ["one"]
    node.set(Retention(completed: Retention.Rule(age: .minutes(1)), keepLast: 0))
    node.tick(after: .minutes(2))
    node.clean()
    let id = try run()
    try settle()
    #expect(failing == ["one"] && objects.count == 2 && storedChunks == 1)
    #expect(node.records(.logTrash).count == 3)
    down = []
    try settle()
    #expect(failing.isEmpty && objects.count == 1 && storedChunks == 0)
    try delete(id)
    try settle(settled: .max)
    #expect(isClean)
  }

  @Test mutating func deletionsFreeAFullBucket() throws {
    use("one")
    capacity = 1
    let old = try run()
    try settle()
    try run()
    try settle()
    #expect(failing == ["one"] && storedChunks == 1)
    try delete(old)
    try settle()
    #expect(objects.count == 1 && storedChunks == 0)
  }

  @Test mutating func undeletableObjectStopsNoUploads() throws {
    use("one")
    let old = try run()
    try settle()
    undeletable = try #require(objects.keys.first)
    try delete(old)
    try settle()
    try run()
    try settle()
    #expect(failing == ["one"] && objects.count == 2 && storedChunks == 0)
  }

  @Test mutating func formerAndCurrentBucketsAreUsersOfTheirSecrets() throws {
    use("one")
    try run()
    try settle()
    use("two")
    let users = ["one", "two"].flatMap { node.machine.users(ofSecret: $0).map(\.user) }
    #expect(users == ["log bucket one", "log bucket two"])
  }

  @Test(arguments: 0..<3)
  mutating func deletionDuringAnUploadLeavesNoObject(step: Int) throws {
    use("one")
    try settle()
    let id = try run()
    let (round, command) = try plan()
    if step == 0 { try delete(id) }
    _ = apply(command)
    if step == 1 { try delete(id) }
    _ = apply(transfer(round))
    if step == 2 { try delete(id) }
    #expect(objects.count == 1)
    try settle()
    #expect(isClean)
  }

  @Test mutating func requeueDuringAnUploadKeepsTheLog() throws {
    use("one")
    try settle()
    let id = try run(fails: true)
    let (before, (round, command)) = (try pages(id), try plan())
    _ = apply(command)
    let requeue = RequeueCommand(sources: [try KeepingTests.source(node, id)])
    #expect(node.propose(.requeue, requeue.encoded()).isSuccess)
    _ = apply(transfer(round))
    #expect(try pages(id) == before && storedChunks == 0)
  }

  @Test mutating func deposedLeaderHarmsNoLogAndLeavesNoObject() throws {
    use("one")
    try settle()
    let id = try run()
    let (before, late) = (try pages(id), try plan())
    _ = apply(late.command)
    let current = try plan()
    _ = apply(current.command)
    // This round wrongly takes both uploads for abandoned, and must not get to delete them.
    let hasty = try plan(settled: .max)
    _ = apply(transfer(current.round))
    let accepted = [apply(hasty.command), apply(transfer(late.round))]
    try settle()
    #expect(accepted == [false, false] && objects.count == 2)
    try settle(settled: node.machine.logArchive.revision)
    #expect(try pages(id) == before && objects.count == 1 && storedChunks == 0)
  }

  @Test(arguments: ["two", ""])
  mutating func formerBucketIsUsedUntilItIsEmpty(next: String) throws {
    use("one")
    let id = try run()
    let before = try pages(id)
    try settle()
    use(next)
    down = ["one"]
    let later = try run()
    try settle()
    #expect(try pages(id) == before && failing == ["one"] && storedChunks == (next == "" ? 1 : 0))
    down = []
    for each in [id, later] { try delete(each) }
    try settle()
    #expect(isClean && node.machine.logArchive.buckets.map(\.location.url).joined() == next)
  }

  @Test mutating func objectsOfARetiredBucketAreFoundInTheCurrentOne() throws {
    use("one")
    let id = try run()
    let before = try pages(id)
    try settle()
    use("two")
    objects = Dictionary(
      uniqueKeysWithValues: objects.map { ("two\($0.key.dropFirst(3))", $0.value) })
    node.send(.deleteSecret, DeleteSecretRequest(secret: "one"))
    #expect(try pages(id) == before)
    try delete(id)
    try settle()
    #expect(isClean)
  }

  private mutating func continueAsNewCluster(after cause: RecoverCommand.Cause) {
    let command = RecoverCommand(
      cause, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(1),
      member: MemberRecord(node: NodeID(4), name: "n4", address: "x:4"), done: .epoch, note: "",
      holds: false)
    node.propose(.recover, command.encoded())
    cluster += "-next"
  }

  /// A restored copy does not gain the original's objects by being recovered.
  @Test(arguments: [false, true])
  mutating func recoveredClusterDeletesTheObjectsThatItOwned(wasRestored: Bool) throws {
    use("one")
    let id = try run()
    try settle()
    if wasRestored { continueAsNewCluster(after: .restore) }
    continueAsNewCluster(after: .quorumLoss)
    try delete(id)
    try settle()
    #expect(objects.count == (wasRestored ? 1 : 0))
  }

  @Test mutating func onlyAnUnprovenBucketGetsAProbeThatWrites() throws {
    func probes(_ test: Self, nonce: UInt64) throws -> [String] {
      let planned = LogRound(test.node.machine)
      var round = try #require(planned)
      _ = round.begin([], cluster: "c", probes: true, nonce: nonce)
      return round.transfers.map { "\($0.object) \($0.content != nil) \($0.deletes)" }
    }
    use("one")
    try run()
    #expect(try probes(self, nonce: 1) == ["c/probe-1 true true"])
    try settle()
    #expect(try probes(self, nonce: 2) == ["c/probe-2 false false"])
    down = ["one"]
    try settle()
    #expect(try probes(self, nonce: 3) == ["c/probe-3 true true"] && failing == ["one"])
    use("two")
    try settle()
    #expect(try probes(self, nonce: 4) == ["c/probe-4 false false", "c/probe-4 false false"])
  }

  @Test mutating func restoredClusterDeletesInheritedObjectsOnlyWhenTold() throws {
    use("one", adopts: true)
    let id = try run()
    let before = try pages(id)
    try settle()
    let original = objects
    continueAsNewCluster(after: .restore)
    let own = try run()
    try settle()
    #expect(try pages(id) == before && objects.count == 2)
    for each in [id, own] { try delete(each) }
    try settle(settled: .max)
    #expect(objects == original)
    use("one", adopts: true)
    try settle()
    #expect(isClean)
  }

  @Test mutating func settingNeedsItsSecretAndSurvivesAnEarlierClient() {
    use("one")
    for secret in ["", "three"] {
      let settings = Settings(logBucket: LogBucket(url: "two", secret: secret))
      #expect(!node.send(.updateSettings, UpdateSettingsRequest(settings: settings)).isSuccess)
    }
    #expect(node.send(.updateSettings, UpdateSettingsRequest(settings: Settings())).isSuccess)
    #expect(node.machine.settings.logBucket.url == "one")
    let region = Settings(logBucket: LogBucket(region: "eu"))
    node.send(
      .updateSettings, UpdateSettingsRequest(settings: region, updateMask: ["log_bucket.region"]))
    #expect(node.machine.logLocations.values.map(\.region) == ["eu"])
  }
}
