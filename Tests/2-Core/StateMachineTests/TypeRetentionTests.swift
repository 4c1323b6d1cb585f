import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct TypeRetentionTests {
  private func kept(_ node: SingleNode, _ names: String...) -> [Int] {
    names.map { node.eventRecords(named: $0).count }
  }

  /// How many records the next step reads.
  private func readsOfStep(_ node: SingleNode) -> Int {
    var planner = RetentionPlanner()
    var (step, count) = (planner.begin(node.machine, now: node.clock), 0)
    while case .read(let reads, let run) = step {
      let found = reads.map(node.read)
      count += found.joined().count
      step = run.resume(found)
    }
    return count
  }

  @Test func clusterWithoutTypesStoresNothingForThem() {
    var node = SingleNode.retaining()
    node.set(events: .init(count: 3))
    node.emit(["a"], times: 10)
    node.clean()
    #expect(kept(node, "a") == [3])
    #expect(node.records(.eventSeries).isEmpty && node.records(.eventByType).isEmpty)
  }

  @Test func typesKeepShorterAndLongerThanTheCluster() throws {
    var node = SingleNode.retaining()
    node.emit(["long.a", "short", "plain"], times: 300)
    node.declare("long.*", keep: .init(age: .hours(1_000)))
    node.declare("long.a")
    node.declare("short", keep: .init(age: .hours(1)))
    node.declare("execution.*", keep: .init(count: 1))
    for _ in 0..<3 { try node.run("a") }
    node.tick(after: .hours(2))
    node.clean()
    #expect(kept(node, "long.a", "short", "plain", "execution.completed") == [300, 0, 300, 1])
    try node.checkEventLedger()
    node.tick(after: .hours(200))
    node.clean()
    #expect(kept(node, "long.a", "plain", "execution.completed") == [300, 0, 0])
    #expect(readsOfStep(node) < 5)
    let last = try #require(node.eventRecords(named: "long.a").last)
    #expect(node.query(.getEvent, GetEventRequest(event: last.id.text)).isSuccess)
    node.undeclare("long.*")
    node.clean()
    #expect(node.records(.event).isEmpty)
    try node.checkEventLedger()
  }

  @Test func clustersBoundWaitsUntilExemptEventsAreCounted() throws {
    var node = SingleNode.retaining()
    node.emit(["plain"], times: 20)
    for _ in 0..<3 { node.emit(["own"], times: 800) }
    node.set(events: .init(count: 11))
    node.declare("own", keep: .init(bytes: 2_000))
    #expect(node.shownType("own")?.warnings.count == 1)
    node.clean()
    #expect(kept(node, "plain", "settings.updated") == [10, 1])
    #expect((1_900...2_000).contains(node.shownType("own")?.bytes ?? 0))
    try node.checkEventLedger()
  }

  @Test(arguments: [false, true])
  func stepUnderWayYieldsToANewRuleOrConsumer(isConsumer: Bool) throws {
    var node = SingleNode.retaining()
    node.declare(EventType(name: "vm.*", retention: .init(count: 1), consumersWin: true))
    node.clean()
    node.emit(["vm.a"], times: 5)
    var planner = RetentionPlanner()
    let planned = node.plan(&planner).command
    if isConsumer {
      node.createConsumer { _ in }
      node.send(.seekConsumer, SeekConsumerRequest(consumer: "c", to: .offset(0)))
    } else {
      node.declare("vm.a", keep: .init(count: 9))
    }
    node.apply([try #require(planned)])
    node.clean()
    #expect(kept(node, "vm.a") == [5])
    try node.checkEventLedger()
  }

  @Test func consumerIsToldWhatEitherRuleTook() {
    var node = SingleNode.consuming()
    node.set(events: .init(count: 2))
    node.declare("vm.a", keep: .init(count: 1))
    node.emit(["vm.a", "vm.b"], times: 5)
    node.clean()
    let response = node.fetchResponse()
    #expect(response.gap?.count == 7)
    #expect(response.deliveries.count + node.fetch().count == 3)
  }

  @Test func consumersWinUpToTheCap() throws {
    var node = SingleNode.retaining()
    node.createConsumer { _ in }
    node.declare(EventType(name: "vm.*", hardCapBytes: 2_048, consumersWin: true))
    node.emit(["vm.a"], times: 100)
    node.clean()
    #expect(kept(node, "vm.a") == [100] && readsOfStep(node) < 8)
    #expect(node.emit(["vm.a"]).failure?.code == .resourceExhausted)
    _ = node.enqueue("a")
    let grants = node.dispatch([node.session()])
    let report = node.complete(try #require(grants.first)) {
      $0.events = [EventDraft(name: "vm.a")]
    }
    #expect(report.failure?.code == .failedPrecondition && report.failure?.retryAfter == nil)
    #expect(node.drainConsumer().count == 100)
    node.clean()
    #expect(node.emit(["vm.a"]).isSuccess)
    try node.checkEventLedger()
  }

  @Test func runtimesEventsAreCutAtTheCap() throws {
    var node = SingleNode.retaining()
    node.createConsumer { $0.filter = EventFilter(includeSystem: true) }
    node.declare(EventType(name: "execution.*", hardCapBytes: 1_024, consumersWin: true))
    for _ in 0..<20 { try node.run("a") }
    node.clean()
    #expect((800...1_024).contains(node.shownType("execution.*")?.bytes ?? 0))
  }

  @Test func heldTypesDoNotStarveAnother() {
    var node = SingleNode.consuming()
    let held = (0..<2 * TypeTrim.maxTypesPerStep).map { "vm.t\($0)" }
    for name in held {
      node.declare(EventType(name: name, retention: .init(count: 1), consumersWin: true))
    }
    node.declare("busy", keep: .init(count: 1))
    node.emit(held, times: 2)
    node.emit(["busy"], times: 700)
    node.clean()
    #expect(kept(node, "busy", "vm.t0") == [1, 2])
  }

  @Test func stepsGrowWithTheLoad() {
    var node = SingleNode.retaining()
    node.declare("busy", keep: .init(count: 10))
    node.clean()
    var planner = RetentionPlanner()
    for _ in 0..<4 {
      node.emit(["busy"], times: 900)
      if let command = node.plan(&planner).command { node.apply([command]) }
    }
    #expect(kept(node, "busy")[0] < 500)
  }

  @Test func consumerLearnsTheShortestAgeOfItsEvents() throws {
    var node = SingleNode()
    node.declare(EventType(name: "vm.*", consumersWin: true))
    node.declare("vm.ping", keep: .init(age: .hours(1)))
    node.declare("bill.*", keep: .init(age: .hours(999)))
    node.declare("execution.*", keep: .init(age: .seconds(1)))
    let cases: [(String, TimeSpan?)] = [
      ("vm.a", nil), ("vm.*", .hours(1)), ("bill.*", .hours(999)), ("bill.**", .hours(168)),
    ]
    for (name, age) in cases {
      #expect(
        node.machine.eventAge(of: try EventMatcher(EventFilter(names: [name]), field: "")) == age)
    }
    #expect(node.machine.eventAge(of: try EventMatcher(nil, field: "")) == .hours(1))
  }

  /// Types come, change and go between the reads of a step and its command.
  @Test(arguments: Sample.oneIn(3, of: UInt64(1)...6))
  func sumsStayExactUnderRandomChanges(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    func pick<Item>(_ items: [Item]) -> Item {
      items[Int.random(in: items.indices, using: &random)]
    }
    let names = ["a.x", "a.y", "a.x.z", "b.x", "c"]
    let rules: [Retention.Rule?] = [
      nil, nil, .init(count: 6), .init(bytes: 400), .init(age: .hours(30)), .init(age: .hours(900)),
    ]
    var (node, planner) = (SingleNode.retaining(), RetentionPlanner())
    for round in 1...120 {
      let planned = pick([true, true, false]) ? node.plan(&planner).command : nil
      let type = EventType(
        name: pick(["a.x", "c", "a.*", "a.**", "*.x", "**"]), retention: pick(rules))
      switch pick(Array(0..<9)) {
      case 0: node.declare(type)
      case 1: node.redeclare(type)
      case 2: node.undeclare(type.name)
      case 3: node.set(events: type.retention)
      case 4: node.tick(after: .hours(40))
      case 5: node.machine = try node.reloaded()
      default: node.emit((0..<6).map { _ in pick(names) })
      }
      if let planned { node.apply([planned]) }
      guard round % 15 == 0 else { continue }
      node.clean()
      try node.checkEventLedger()
      checkRules(node)
    }
  }

  private func checkRules(_ node: SingleNode) {
    let (types, settings) = (node.machine.eventTypes, node.machine.settings)
    let all = node.records(.event).compactMap(EventReads.event)
    for (index, events) in Dictionary(grouping: all, by: { types.ruleIndex(for: $0.name) }) {
      let type = index.map { types.resources[$0] }
      let bytes: Int = events.reduce(0) { $0 + $1.encoded().count }
      let volume = Volume(count: UInt64(events.count), bytes: UInt64(bytes))
      let excess = volume.excess(over: type?.bound ?? settings.eventBound)
      #expect(excess.isZero)
      #expect(events[0].time >= node.clock - (type?.age(settings) ?? settings.eventAge))
    }
  }
}
