import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Bundles arrive in chunks, and a module switches to another version in one entry.
@Suite struct ModuleTests {
  static let size = BundleChunkCommand.chunkBytes

  static func chunk(
    _ node: inout SingleNode, _ whole: Bytes, _ number: Int, named: ContentHash? = nil
  ) -> CommandOutcome {
    let piece = Bytes(whole.dropFirst(number * size).prefix(size))
    return node.propose(
      .putBundleChunk,
      BundleChunkCommand(
        bundle: named ?? ContentHash(of: whole), chunk: UInt32(number),
        isLast: (number + 1) * size >= whole.count, bytes: piece
      ).encoded())
  }

  static func bundle(_ byte: UInt8, _ count: Int = 2 * size + 5) -> Bytes {
    Bytes(repeating: byte, count: count)
  }

  static func manifest(
    _ release: String, handlers: String = #"{"name":"sync","handler":"sync.sh"}"#,
    listeners: String = ""
  ) -> Bytes {
    Bytes(
      (#"{"name":"m","version":"\#(release)","capabilities":{"jobs":{"handlers":["#
        + handlers + #"]},"events":{"listeners":["# + listeners + "]}}}").utf8)
  }

  @discardableResult
  static func apply(
    _ node: inout SingleNode, _ manifest: Bytes, _ bundle: Bytes? = nil
  ) -> CommandOutcome {
    var request = ApplyModuleRequest(manifest: manifest, enable: true)
    if let bundle { request.bundle = ContentHash(of: bundle).description }
    return node.send(.applyModule, request)
  }

  @Test(
    arguments: [
      ("60", 60_000), ("\"60s\"", 60_000_000), ("\"1h30m\"", 5_400_000_000), ("\"60\"", nil),
      ("0", nil), ("\"0s\"", nil), ("1.5", nil), ("\"31d\"", nil), ("true", nil),
    ] as [(String, Int64?)])
  func timeoutIsInMillisecondsOrHasAUnit(_ value: String, _ microseconds: Int64?) throws {
    let handler = #"{"name":"sync","handler":"sync.sh","timeout":\#(value)}"#
    let manifest = try? Manifest(parsing: ModuleTests.manifest("1", handlers: handler))
    #expect(manifest?.handlers.first?.definition.timeout.microseconds == microseconds)
  }

  // MARK: Bundles

  @Test func interruptedUploadContinuesAtTheMissingChunk() throws {
    var node = SingleNode()
    let whole = ModuleTests.bundle(1)
    let hash = ContentHash(of: whole)
    #expect(ModuleTests.chunk(&node, whole, 0).isSuccess)
    // A gap is refused, and the refusal says where to continue.
    guard let gap = ModuleTests.chunk(&node, whole, 2).failure else {
      Issue.record("a gap was accepted")
      return
    }
    #expect(gap.reason == .logGap)
    #expect(gap.metadata.contains { $0.key == "received" && $0.value == "\(ModuleTests.size)" })
    // A module cannot use half a bundle.
    #expect(ModuleTests.apply(&node, ModuleTests.manifest("1"), whole).reason == .bundleUnknown)
    // The upload continues after a restart or with another leader. Chunks that come again change
    // nothing.
    var restarted = node
    restarted.machine = try node.reloaded()
    for number in [0, 1, 2] { #expect(ModuleTests.chunk(&restarted, whole, number).isSuccess) }
    let index = try #require(restarted.machine.modules.bundle(hash))
    #expect(restarted.machine.modules.bundles[index].isComplete)
    #expect(restarted.machine.modules.bundles[index].size == UInt64(whole.count))
    #expect(ModuleTests.apply(&restarted, ModuleTests.manifest("1"), whole).isSuccess)
    #expect(try restarted.reloaded().memoryLines == restarted.machine.memoryLines)
  }

  @Test func bundleWithAnotherHashIsDeletedWhole() throws {
    var node = SingleNode()
    let whole = ModuleTests.bundle(1)
    let other = ContentHash(of: ModuleTests.bundle(2))
    for number in 0..<2 {
      #expect(ModuleTests.chunk(&node, whole, number, named: other).isSuccess)
    }
    #expect(ModuleTests.chunk(&node, whole, 2, named: other).reason == .bundleCorrupt)
    #expect(node.machine.modules.bundle(other) == nil)
    #expect(KeepingTests.count(node, [.bundle, .bundleChunk]) == 0)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func shortChunkBeforeTheLastIsRefused() {
    var node = SingleNode()
    let hash = ContentHash(of: [1])
    let command = BundleChunkCommand(bundle: hash, chunk: 0, isLast: false, bytes: [1])
    #expect(node.propose(.putBundleChunk, command.encoded()).reason == .fieldInvalid)
    #expect(node.output.changes.isEmpty)
  }

  // MARK: Switching

  @Test func newVersionAppliesToWaitingExecutionsOnly() throws {
    var node = SingleNode()
    let (old, new) = (ModuleTests.bundle(1), ModuleTests.bundle(2))
    for whole in [old, new] {
      for number in 0..<3 { _ = ModuleTests.chunk(&node, whole, number) }
    }
    ModuleTests.apply(&node, ModuleTests.manifest("1"), old)
    let session = node.session()
    _ = node.enqueue("sync")
    let running = try #require(node.dispatch([session]).first)
    #expect(running.bundle == ContentHash(of: old))
    let waiting = try node.newExecution("sync")
    #expect(ModuleTests.apply(&node, ModuleTests.manifest("2"), new).isSuccess)
    // The old bundle is kept for the running execution.
    #expect(node.machine.modules.bundle(ContentHash(of: old)) != nil)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    let next = try #require(node.dispatch([session]).first)
    #expect(next.execution == waiting && next.bundle == ContentHash(of: new))
    #expect(node.complete(running).isSuccess)
    // It is kept for a rollback, and deleted with the last version that names it.
    #expect(node.machine.modules.bundle(ContentHash(of: old)) != nil)
    for release in 3..<9 { ModuleTests.apply(&node, ModuleTests.manifest("\(release)"), new) }
    #expect(node.machine.modules.bundle(ContentHash(of: old)) == nil)
    #expect(KeepingTests.count(node, [.bundleChunk]) == 3)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  /// Executions of a job without a module keep the version that they were created with.
  @Test func onlyRetriesOfAModulesJobUseItsNewestVersion() throws {
    var node = SingleNode()
    ModuleTests.apply(&node, ModuleTests.manifest("1"))
    #expect(node.job("own").isSuccess)
    let session = node.session()
    for job in ["sync", "own"] { _ = node.enqueue(job) }
    let first = node.dispatch([session])
    ModuleTests.apply(
      &node, ModuleTests.manifest("2", handlers: #"{"name":"sync","handler":"other.sh"}"#))
    let update = UpdateJobRequest(
      job: Job(name: "own", handler: "other"), updateMask: ["handler"])
    #expect(node.send(.updateJob, update).isSuccess)
    for grant in first { node.fail(grant) }
    node.tick(after: .hours(1))
    let second = node.dispatch([session])
    #expect(second.map(\.attempt) == [2, 2])
    #expect(Set(second.map(\.handler)) == ["other.sh", "run"])
  }

  @Test func disabledModuleHasNoSchedulesAndListenersUntilItIsEnabled() throws {
    var node = SingleNode()
    let manifest = ModuleTests.manifest(
      "1", handlers: #"{"name":"sync","handler":"s.sh","schedule":"* * * * *"}"#,
      listeners: #"{"event":"vm.*","handler":"on.sh"}"#)
    #expect(ModuleTests.apply(&node, manifest).isSuccess)
    #expect(node.machine.allSchedules.map(\.isActive) == [true])
    let session = node.session()
    _ = node.enqueue("sync")
    let running = try #require(node.dispatch([session]).first)
    #expect(node.send(.disableModule, DisableModuleRequest(module: "m")).isSuccess)
    #expect(node.machine.allSchedules.map(\.isActive) == [false])
    #expect(node.machine.soonestWakeUp.map { $0 > node.clock + .seconds(100) } ?? true)
    let before = node.machine.counts.created
    node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "vm.created")]))
    #expect(node.machine.counts.created == before)
    #expect(node.send(.enqueue, EnqueueRequest(job: "sync")).reason == .notFound)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    #expect(node.complete(running).isSuccess, "what ran ends by itself")
    #expect(node.send(.enableModule, EnableModuleRequest(module: "m")).isSuccess)
    #expect(node.machine.allSchedules.map(\.isActive) == [true])
    node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "vm.created")]))
    #expect(node.machine.counts.created == before + 1)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  // MARK: Listeners

  @Test func listenerStartsOnceForEachSystemEvent() throws {
    var node = SingleNode()
    ModuleTests.apply(
      &node,
      ModuleTests.manifest(
        "1", listeners: #"{"event":"execution.completed","handler":"on.sh","name":"on"}"#))
    let session = node.session()
    for _ in 0..<3 { _ = node.enqueue("sync") }
    while !node.dispatch([session]).isEmpty { for grant in node.grants { node.complete(grant) } }
    let own = node.events("execution.completed")
    let started = node.creationRecords.filter { $0.jobName == "on" }
    // Three events come from `sync` and three from `on` itself. The latter do not start `on` again,
    // and that is recorded.
    #expect(own.count == 6)
    #expect(started.count == 3)
    #expect(started.map(\.cause) == own.prefix(3).map(\.id).sorted())
    let stops = node.events("listener.stopped").map { String(decoding: $0.payload, as: UTF8.self) }
    #expect(stops.count == 3)
    #expect(stops.allSatisfy { $0.contains("REENTRY") && $0.contains(#""chain":["on"]"#) })
  }

  @Test func chainOfListenersEndsAtItsBudgetAndThatIsRecorded() throws {
    var node = SingleNode()
    var settings = Settings()
    settings.chainBudget = 7
    #expect(
      node.send(
        .updateSettings, UpdateSettingsRequest(settings: settings, updateMask: ["chain_budget"])
      ).isSuccess)
    ModuleTests.apply(
      &node, ModuleTests.manifest("1", listeners: #"{"event":"x.y","handler":"on.sh","name":"on"}"#)
    )
    let session = node.session()
    // One execution publishes ten events, each of which starts a listener.
    let root = try node.newExecution("sync")
    let grant = try #require(node.dispatch([session]).first)
    node.complete(grant) { $0.events = (0..<10).map { _ in EventDraft(name: "x.y") } }
    #expect(node.creationRecords.count { $0.jobName == "on" } == 7)
    let stops = node.events("listener.stopped").map { String(decoding: $0.payload, as: UTF8.self) }
    #expect(stops.count == 3)
    #expect(stops.allSatisfy { $0.contains("CHAIN_BUDGET") })
    #expect(node.machine.roots.created(under: root) == 7)
    // The budget is kept while any execution of the chain is live, also across restarts, and it
    // limits follow-ups too.
    var restarted = node
    restarted.machine = try node.reloaded()
    #expect(restarted.machine.memoryLines == node.machine.memoryLines)
    let child = try #require(restarted.dispatch([session]).first)
    let refused = restarted.complete(child) { $0.enqueues = [EnqueueRequest(job: "sync")] }
    #expect(refused.reason == .quotaExceeded)
    for grant in node.dispatch([session]) { node.complete(grant) }
    #expect(node.machine.roots.count == 0)
    #expect(KeepingTests.count(node, [.root]) == 0)
    // Another root has a budget of its own.
    node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "x.y")]))
    #expect(node.creationRecords.count { $0.jobName == "on" } == 8)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  @Test func seventeenthListenerOfASystemEventIsLeftOutAndRecorded() throws {
    var node = SingleNode()
    let listeners = (0..<18).map { #"{"event":"execution.completed","handler":"h\#($0).sh"}"# }
      .joined(separator: ",")
    #expect(ModuleTests.apply(&node, ModuleTests.manifest("1", listeners: listeners)).isSuccess)
    _ = node.enqueue("sync")
    node.complete(try #require(node.dispatch([node.session()]).first))
    #expect(node.creationRecords.count { $0.jobName != "sync" } == 16)
    let stop = try #require(node.events("listener.stopped").first)
    let text = String(decoding: stop.payload, as: UTF8.self)
    #expect(text.contains("TOO_MANY_LISTENERS") && text.contains(#""left_out":2"#))
    // A client's event is refused instead.
    let many = listeners.replacing("execution.completed", with: "x.y")
    #expect(ModuleTests.apply(&node, ModuleTests.manifest("2", listeners: many)).isSuccess)
    let refused = node.send(
      .publishEvents, PublishEventsRequest(events: [EventDraft(name: "x.y")]))
    #expect(refused.reason == .tooManyListeners)
  }
}
