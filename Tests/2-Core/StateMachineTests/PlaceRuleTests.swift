import Messages
import Testing
import Units

@testable import Definitions
@testable import Queries
@testable import StateMachine

/// The rules "Place" and "Files".
@Suite struct PlaceRuleTests {
  private var bench = FlowBench()

  init() { bench.results["find"] = "[1,2]" }

  @Test(arguments: [
    ("x:find", "a a a", "a a a"), ("x=plain:find", "a a a", "a b a"),
    ("x=sub:find", "a a a a", "a b b a"),
    ("x for-each=/results/find", "a a a a", "a b a a"),
    ("x=plain for-each=/results/find", "a a a a", "a b a a"),
    ("x=sub for-each=/results/find parallel=1", "a a a a a a", "a b b a a a"),
    ("x:find spread", "a b a", "a b a"), ("x=plain:find on=role=lb", "a lb a", "a lb a"),
    ("x=placed:find", "a b a", "a b a"), ("x=placed:find spread=false", "a a a", "a a a"),
    ("x=handler:find", "a b a", "a b a"),
  ])
  func aPartLeavesTheRunsHostOnlyIfItSaysSo(step: String, hosts: String, withoutEdition: String)
    throws
  {
    for (edition, expected) in [(UInt32?(2027), hosts), (nil, withoutEdition)] {
      var bench = bench
      bench.edition = edition
      try bench.define("plain")
      try bench.define("placed") { $0.placement = Placement(required: "role != lb") }
      try bench.define("sub", ["one", "two:one"])
      bench.node.singleTryJobs("handler")
      #expect(try bench.define("f", ["find", step, "last:x"]).isSuccess)
      _ = try bench.start()
      try bench.run()
      #expect(bench.hosts == expected)
    }
  }

  @Test(arguments: [2027, nil] as [UInt32?])
  mutating func aJobWithoutAPlacementInheritsThatOfTheFlow(edition: UInt32?) throws {
    bench.edition = edition
    try bench.define("plain")
    try bench.define("sub", ["one=plain"])
    try bench.define("f", ["x=plain", "y=sub:x"]) {
      $0.placement = Placement(required: "role = lb")
    }
    let preview = PreviewRunRequest(request: EnqueueRequest(job: "f"))
    let plan = bench.node.query(.previewRun, preview).message(RunPlan.self)
    #expect(plan?.parts.map(\.placement) == Array(repeating: ["role = lb"], count: 4))
    _ = try bench.start()
    try bench.run()
    #expect(bench.hosts == "lb lb")
  }

  @Test(arguments: [("x spread", 2027), ("x for-each=/payload/list", nil)] as [(String, UInt32?)])
  mutating func aCommandThatSpreadsKeepsTheFlowsPlacement(step: String, edition: UInt32?) throws {
    bench.edition = edition
    try bench.define("f", [step]) { $0.placement = Placement(required: "role = lb") }
    _ = try bench.start(#"{"list":[1]}"#)
    try bench.run()
    #expect(bench.hosts == "lb")
  }

  @Test(arguments: ["undo", "undo=plain", "undo=sub"])
  mutating func aCleanupStepRunsWhereItsWorkRanHoweverItIsWritten(cleanup: String) throws {
    try bench.define("plain")
    try bench.define("sub", ["one"])
    try bench.define("f", ["x on=role=web", "\(cleanup) when=always undoes=x"])
    _ = try bench.start()
    try bench.run()
    #expect(bench.hosts == "a a")
  }

  @Test(arguments: [(false, false), (true, false), (true, true)])
  mutating func aRunMovesOnlyIfItAndItsSubFlowMay(outer: Bool, inner: Bool) throws {
    try bench.define("sub", ["stop", "start:stop retries=1 retry-delay=20s"]) { $0.mayMove = inner }
    try bench.define("f", ["x=sub"]) { $0.mayMove = outer }
    let id = try bench.start()
    bench.failing = ["start"]
    try bench.run()
    bench.failing = []
    bench.lose("a")
    for _ in 0..<40 { bench.node.tick(after: .seconds(10)) }
    try bench.run()
    #expect(
      [bench.hosts, bench.end(id)] == (inner ? ["b", "completed"] : ["", "failed HOST_AWAY"]))
  }

  @Test mutating func aStepThatTheRunsHostCanNeverRunFailsSoon() throws {
    try bench.define("far") { $0.placement = Placement(required: "role = lb") }
    try bench.define("f", ["x", "y=far:x spread=false"])
    let id = try bench.start()
    try bench.run()
    for _ in 0..<6 { bench.node.tick(after: .seconds(5)) }
    try bench.run()
    #expect(bench.end(id) == "failed HOST_UNSUITABLE")
  }

  @Test(arguments: [2027, nil] as [UInt32?])
  mutating func aCleanupItemRunsWhereTheSameItemRan(edition: UInt32?) throws {
    bench.edition = edition
    try bench.define(
      "f",
      [
        "find", "lock for-each=/results/find spread",
        "unlock when=always undoes=lock for-each=/results/find",
      ])
    _ = try bench.start()
    try bench.run()
    let places = ["lock", "unlock"].map { step in
      Set(bench.attempts.filter { $0.lease.step == step }.map { "\($0.host)\($0.lease.item)" })
    }
    #expect(places[0] == places[1] && Set(places[0].map(\.first)).count == 2)
  }

  @Test mutating func aCleanupJobRunsWhereAJobWithTheSamePlacementRan() throws {
    try bench.define("placed") { $0.placement = Placement(required: "role != lb") }
    try bench.define("f", ["lock=placed", "unlock=placed when=always undoes=lock"])
    _ = try bench.start()
    try bench.run()
    #expect(bench.hosts == "a a")
  }

  @Test(arguments: ["kept", "forgotten", "deselected"])
  mutating func aRequeueReturnsToItsHostOrRepeatsTheWorkElsewhere(host: String) throws {
    try bench.define("sub", ["stop"])
    try bench.define("f", ["x=sub", "start:x"])
    let id = try bench.start()
    bench.failing = ["start"]
    try bench.run()
    bench.failing = []
    if host != "deselected" { bench.lose("a") }
    if host == "forgotten" { _ = bench.node.forget("a") }
    if host == "deselected" {
      bench.node.edit("f", "placement") { $0.placement = Placement(required: "host = b") }
    }
    #expect(try bench.requeue(id).plan == (host == "kept" ? "" : "x:hostGone"))
    #expect(try bench.run() == (host == "kept" ? "" : "stop start"))
    bench.join("a")
    #expect(try bench.run() == (host == "kept" ? "start" : ""))
  }

  @Test(
    arguments: [(2027, "", 3), (2027, "share-workspace", 1), (nil, "", 1)]
      as [(UInt32?, String, Int)])
  mutating func eachRunOfAFlowHasItsOwnWorkspace(edition: UInt32?, option: String, count: Int)
    throws
  {
    bench.edition = edition
    try bench.define("plain") { $0.workspace = true }
    try bench.define("sub", ["one", "two:one"]) { $0.workspace = true }
    try bench.define("f", ["find", "job=plain:find", "x=sub for-each=/results/find \(option)"]) {
      $0.workspace = true
    }
    _ = try bench.start()
    try bench.run()
    let names = bench.attempts.map { $0.lease.launch?.sharedWorkspace?.id ?? "" }
    #expect(Set(names).count == count && !names.contains("") && bench.hosts == "a a a a a a")
    #expect(try bench.lease("job").launch?.sharedWorkspace?.id == names[0])
  }

  @Test(arguments: [
    ("true", "completed"), ("cp $CARILLON_WORKSPACE/* /srv", "failed NO_WORKSPACE"),
  ])
  mutating func aStepThatLeavesTheHostHasNoWorkspace(command: String, end: String) throws {
    try bench.define("f", ["x", "far:x on=role=web -- \(command)"]) { $0.workspace = true }
    let id = try bench.start()
    try bench.run()
    #expect(bench.end(id) == end)
    #expect(
      bench.attempts.allSatisfy { $0.lease.launch?.outsideWorkspace == ($0.lease.step == "far") })
  }

  @Test(arguments: [(true, "a b"), (false, "b b")])
  func aRunKeepsItsRulesOnceItHasBegun(hasBegun: Bool, hosts: String) throws {
    var bench = FlowBench(SingleNode(version: 11))
    bench.edition = nil
    try bench.define("plain")
    try bench.define("f", ["x=plain", "y:x"]) { $0.placement = Placement(required: "host = b") }
    _ = bench.node.enqueue("f") { $0.delay = hasBegun ? nil : .minutes(1) }
    try bench.node.settleFlows()
    bench.node.propose(.raiseVersion, RaiseVersionCommand(MachineVersion.v12.rawValue).encoded())
    bench.node.tick(after: .minutes(1))
    try bench.run()
    #expect(bench.hosts == hosts)
  }
}
