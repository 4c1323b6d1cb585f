import TestKit
import Testing
import Units

@testable import FaultLab

/// How scenario files are read, and how mistakes in them are reported.
struct ScenarioTests {
  private func parse(_ text: String) throws -> Scenario {
    try Scenario(parsing: text, path: "dir/some.scenario")
  }

  @Test(arguments: [("40ms", 40.0), ("40ms + 4 writes", 50)])
  func limitGrowsWithTheMedianLatency(text: String, bound: Double) throws {
    let scenario = try parse("load enqueue 5/s\nexpect gap-p50 <= \(text)")
    var statistics = Statistics()
    statistics.latencyP50 = 2.5
    #expect(scenario.limits.map { $0.bound(in: statistics) } == [bound])
  }

  @Test func readsEveryKindOfStatement() throws {
    let scenario = try parse(
      """
      # A comment.
      about    the leader dies   # and another
      nodes    5
      network  namespaces
      tries    7
      warm-up  1.5s
      length   3s
      load     enqueue 500/s
      load     workers 2
      at 2s    heal
      at 0s    cut leader -> followers
      at 500ms lose 20% n1 <-> clients
      expect   gap-p99 <= 150ms
      expect   lost    = 0
      """)
    #expect(scenario.name == "some")
    #expect(scenario.about == "the leader dies")
    #expect(scenario.nodes == 5)
    #expect(scenario.network == .namespaces)
    #expect(scenario.tries == 7)
    #expect(scenario.warmUp == .milliseconds(1_500))
    #expect(scenario.loads == [.enqueue(rate: 500), .workers(2, holding: .zero, dying: .zero)])
    #expect(
      scenario.steps.map(\.action) == [
        .cut(.leader, .followers, bothWays: false),
        .lose(percent: 20, .node(0), .clients, bothWays: true), .heal,
      ])
    #expect(scenario.steps.map(\.line) == [11, 12, 10])
    #expect(scenario.limits.map(\.statistic) == [.gapP99, .lost])
    #expect(scenario.limits[0].maximum == 150)
  }

  struct Refusal: CustomTestStringConvertible, Sendable {
    var line: String
    var says: String
    var testDescription: String { line }
  }

  static let refusals: [Refusal] = [
    Refusal(line: "at 0s kil leader", says: "did you mean 'kill'"),
    Refusal(line: "at 0s explode leader", says: "'explode' is not a fault or an action"),
    Refusal(line: "at 0s", says: "missing action: use one of kill"),
    Refusal(line: "at soon kill leader", says: "invalid duration 'soon'"),
    Refusal(line: "at 10 kill leader", says: "invalid duration '10'"),
    Refusal(line: "at -1s kill leader", says: "invalid duration '-1s'"),
    Refusal(line: "at 1e9h kill leader", says: "invalid duration '1e9h'"),
    Refusal(line: "at 0s kill laeder", says: "did you mean 'leader'"),
    Refusal(line: "at 0s kill n9", says: "n9 does not exist: the scenario has 3 nodes"),
    Refusal(line: "at 0s kill leader now", says: "unexpected word 'now'"),
    Refusal(line: "at 0s cut n1 to n2", says: "invalid arrow 'to'"),
    Refusal(line: "at 0s cut n1 -> n2", says: "needs 'network namespaces'"),
    Refusal(line: "at 0s delay 5ms n1 -> n2", says: "needs 'network proxies'"),
    Refusal(line: "at 0s power-cut all", says: "needs 'disk ext4 SIZE'"),
    Refusal(line: "at 0s fill-disk n1", says: "needs 'disk memory SIZE'"),
    Refusal(line: "at 0s clock n1 1h", says: "invalid clock offset '1h'"),
    Refusal(line: "at 0s failpoint n1 log.written", says: "invalid failpoint 'log.written'"),
    Refusal(line: "at 0s failpoint n1 log.sinced:2=kill", says: "did you mean 'log.synced'"),
    Refusal(line: "at 0s failpoint n1 log.synced:0=kill", says: "invalid hit number '0'"),
    Refusal(line: "at 0s failpoint n1 log.synced:abc=kill", says: "invalid hit number 'abc'"),
    Refusal(line: "at 0s failpoint n1 log.synced:=kill", says: "invalid hit number ''"),
    Refusal(line: "at 0s failpoint n1 log.synced:1:2=kill", says: "invalid hit number '1:2'"),
    Refusal(line: "at 0s failpoint n1 log.synced:1=die", says: "invalid failpoint action 'die'"),
    Refusal(line: "at 0s failpoint n1 log.synced=stall:abc", says: "invalid stall 'stall:abc'"),
    Refusal(line: "at 0s failpoint n1 log.synced=stall:0", says: "invalid stall 'stall:0'"),
    Refusal(line: "at 0s cut n1 -> n1", says: "a link needs two different ends"),
    Refusal(line: "at 0s random kill,boom every 1s..2s for 9s", says: "'boom' is not a fault"),
    Refusal(line: "at 0s random kill every 2s..1s for 9s", says: "invalid range of durations"),
    Refusal(
      line: "at 0s random cut,stall every 1s..2s for 9s",
      says: "'cut' needs 'network namespaces', but 'stall' needs 'network proxies'"),
    Refusal(
      line: "at 0s random fill-disk,power-cut every 1s..2s for 9s",
      says: "'fill-disk' needs 'disk memory', but 'power-cut' needs 'disk ext4'"),
    Refusal(
      line: "at 0s random power-cut every 1s..2s for 9s", says: "needs 'disk ext4 SIZE'"),
    Refusal(line: "at 0s \u{1B}[31mkill leader", says: "'\\u{1b}[31mkill' is not a fault"),
    Refusal(line: "at 0s transfer n9", says: "n9 does not exist: the scenario has 3 nodes"),
    Refusal(line: "at 0s transfer followers", says: "cannot transfer leadership to 'followers'"),
    Refusal(line: "at 0s transfer n1 n2", says: "unexpected word 'n2'"),
    Refusal(line: "at 0s transfer to n1", says: "'to' is not a node"),
    Refusal(line: "at 0s clock n1 +500ms", says: "+500ms is too small to be measured"),
    Refusal(line: "at 0s drift n1 1.0", says: "invalid clock rate '1.0'"),
    Refusal(line: "at 0s corrupt n1 foo", says: "'foo' is not a file class; use one of log"),
    Refusal(line: "at 0s fail-disk n1 twice", says: "unexpected word 'twice'"),
    Refusal(line: "at 0s corrupt n1 logs", says: "did you mean 'log'"),
    Refusal(line: "at 0s corrupt n1 log rot", says: "'rot' is not a kind of damage"),
    Refusal(line: "at 0s corrupt n1 log zeros 2", says: "unexpected word '2'"),
    Refusal(line: "at 0s random swallow every 1s..2s for 9s", says: "needs 'network proxies'"),
    Refusal(
      line: "at 0s random power-cut-all every 1s..2s for 9s", says: "needs 'disk ext4 SIZE'"),
    Refusal(line: "at 0s add", says: "needs an earlier 'remove'"),
    Refusal(line: "load enqueue 500", says: "invalid rate '500'"),
    Refusal(line: "load enqueue 0/s", says: "invalid rate '0/s'"),
    Refusal(line: "load workers 2 holding 2m", says: "'holding' must be at most 1m"),
    Refusal(line: "load workers 2 for 1s", says: "unexpected word 'for'"),
    Refusal(line: "nodes 0", says: "invalid number of nodes '0': use 1 to 7"),
    Refusal(line: "disk ext4 1MiB", says: "too small"),
    Refusal(line: "expect gap-p98 <= 5ms", says: "did you mean 'gap-p99'"),
    Refusal(line: "expect gap-p99 = 5ms", says: "invalid operator '=' for 'gap-p99': use '<='"),
    Refusal(line: "expect gap-p99 <= 5ms + 4", says: "use '+ 4 writes'"),
    Refusal(line: "expect gap-p99 <= 5", says: "invalid duration '5'"),
    Refusal(line: "load workers 2 dying 2s", says: "expected 'every'"),
    Refusal(line: "load workers 2 dying every 1ms", says: "must be at least 200ms"),
    Refusal(line: "at 0s start victim", says: "'victim' is not defined yet"),
    Refusal(line: "nods 3", says: "did you mean 'nodes'"),
  ]

  @Test(arguments: refusals)
  func errorNamesFileLineAndMistake(_ refusal: Refusal) throws {
    let error = #expect(throws: LabError.self) { try parse("# first\n\n\(refusal.line)\n") }
    let text = try #require(error).description
    #expect(text.hasPrefix("dir/some.scenario, line 3: "), "\(text)")
    #expect(text.contains(refusal.says), "\(text)")
    #expect(error?.code == .data)
  }

  @Test func victimIsANodeOfAnEarlierStep() throws {
    let error = #expect(throws: LabError.self) {
      try parse("load enqueue 5/s\nnetwork namespaces\nat 0s cut leader -> victim")
    }
    #expect(try #require(error).description.contains("'victim' is not defined yet"))
    let scenario = try parse("load enqueue 5/s\nat 0s kill n2\nat 1s start victim")
    #expect(scenario.steps.map(\.action) == [.kill(.node(1)), .start(.victim)])
  }

  @Test func readLoadNeedsAnEnqueueLoad() throws {
    #expect(throws: LabError.self) { try parse("load read 5/s\nload publish 5/s") }
    #expect(try parse("load read 5/s\nload closed 1").loads.count == 2)
  }

  @Test func consumersNeedAPublisher() throws {
    #expect(throws: LabError.self) { try parse("load consumers\nload enqueue 5/s") }
    #expect(try parse("load consumers\nload publish 5/s").loads == [.consumers, .publish(rate: 5)])
  }

  @Test func transferGoesToOneNodeOrLetsTheLeaderChoose() throws {
    let scenario = try parse(
      "load enqueue 5/s\nat 0s transfer\nat 1s transfer n2\nat 2s transfer follower")
    #expect(
      scenario.steps.map(\.action) == [
        .transfer(to: nil), .transfer(to: .node(1)), .transfer(to: .follower),
      ])
    // In a cluster that the harness did not start, nodes have other names.
    #expect(scenario.steps.map(\.action.worksFromOutside) == [true, false, false])
    // A transfer to a named node only prepares the steps after it, so statistics count from those.
    #expect(scenario.steps.map(\.action.placesLeader) == [false, true, true])
  }

  @Test func readsDiskFaults() throws {
    let scenario = try parse(
      "load enqueue 5/s\nat 0s fail-disk n1\nat 1s fail-disk n1 once\nat 2s corrupt n2 manifest cut\n"
        + "at 3s corrupt n2 log")
    #expect(
      scenario.steps.map(\.action) == [
        .failDisk(.node(0), isOnce: false), .failDisk(.node(0), isOnce: true),
        .corrupt(.node(1), .manifest, .cut), .corrupt(.node(1), .log, .bit),
      ])
  }

  @Test func linkHasOneDirectionOrBoth() throws {
    let scenario = try parse(
      "load enqueue 5/s\nnetwork proxies\nat 0s stall n1 -> n2\nat 1s stall n1 <-> n2")
    #expect(
      scenario.steps.map(\.action) == [
        .proxy(.stall, .node(0), .node(1), bothWays: false),
        .proxy(.stall, .node(0), .node(1), bothWays: true),
      ])
    let packets = try parse(
      "load enqueue 5/s\nnetwork namespaces\nat 0s lose 5% n1 -> n2\nat 1s flap n1 -> n2 every 1s")
    #expect(
      packets.steps.map(\.action) == [
        .lose(percent: 5, .node(0), .node(1), bothWays: false),
        .flap(.node(0), .node(1), bothWays: false, every: .seconds(1)),
      ])
  }

  @Test func refusesFaultsThatNoNodeCouldRepair() throws {
    let wipes = [
      ("at 0s wipe n1", "network namespaces", "'wipe' needs 'network loopback'"),
      ("at 0s random kill,wipe every 1s..2s for 9s", "network namespaces", "'wipe' needs 'network"),
      ("at 0s random kill,wipe every 1s..2s for 9s", "nodes 2", "'wipe' needs three nodes"),
      ("at 0s random replace every 1s..2s for 9s", "nodes 1", "'replace' needs three nodes"),
    ]
    for (step, line, says) in wipes {
      let error = #expect(throws: LabError.self) { try parse("load enqueue 5/s\n\(line)\n\(step)") }
      let text = try #require(error).description
      #expect(text.contains("line 3: \(says)"), "\(text)")
    }
    #expect(throws: Never.self) {
      try parse(
        "load enqueue 5/s\nnodes 2\nat 0s random kill,power-cut every 1s..2s for 9s\ndisk ext4 1GiB"
      )
    }
  }

  @Test func randomUpgradeNeedsTheNextBuild() throws {
    let scenario = try parse(
      "load enqueue 5/s\nat 0s random kill every 1s..2s for 9s\n"
        + "at 1s random kill,rolling-upgrade every 1s..2s for 9s\nat 2s rolling-upgrade")
    #expect(scenario.steps.map(\.action.upgrades) == [false, true, true])
  }

  @Test func acceptsWindowsLineEnds() throws {
    let scenario = try parse("# one\r\nabout two\r\n\r\nload enqueue 5/s\r\nat 0s heal\r\n")
    #expect(scenario.about == "two")
    #expect(scenario.loads == [.enqueue(rate: 5)])
    #expect(scenario.steps.map(\.line) == [5])
    let error = #expect(throws: LabError.self) { try parse("tries 1\r\nnods 3\r\n") }
    #expect(error?.description.contains("line 2: 'nods' is not a statement") == true)
  }

  @Test func errorShortensALongWord() {
    let error = #expect(throws: LabError.self) {
      try parse("at 0s " + String(repeating: "x", count: 5_000))
    }
    let text = error?.description ?? ""
    #expect(text.contains("xxx…' is not a fault"), "\(text)")
    #expect(text.prefix { $0 != "…" }.count < 120, "\(text)")
  }

  @Test func refusesBinaryAndOversizedFiles() throws {
    let folder = try TemporaryDirectory()
    try System.write("tries 1\n\u{0}\n", to: "\(folder.path)/a.scenario")
    try System.write(String(repeating: "# x\n", count: 300_000), to: "\(folder.path)/b.scenario")
    for (name, says) in [("a", "it is not a text file"), ("b", "it is larger than 1 MiB")] {
      let error = #expect(throws: LabError.self) {
        try Scenario(path: "\(folder.path)/\(name).scenario")
      }
      #expect(error?.code == .data)
      #expect(error?.description.hasSuffix(says) == true)
    }
  }

  @Test func readsHowWorkersHoldLeasesAndDie() throws {
    let scenario = try parse("load workers 3 holding 1.5s\nexpect leases-lost = 0")
    #expect(scenario.loads == [.workers(3, holding: .milliseconds(1_500), dying: .zero)])
    #expect(
      try parse("load workers 3 holding 20ms dying every 2s").loads == [
        .workers(3, holding: .milliseconds(20), dying: .seconds(2))
      ])
    #expect(
      try parse("load workers 1 dying every 200ms").loads == [
        .workers(1, holding: .zero, dying: .milliseconds(200))
      ])
    #expect(scenario.limits.map(\.statistic) == [.leasesLost])
  }

  @Test func refusesAScenarioWithoutALoad() {
    let error = #expect(throws: LabError.self) { try parse("") }
    #expect(error?.description.hasPrefix("dir/some.scenario: the scenario has no load") == true)
  }

  @Test func refusesARepeatedStatement() {
    let error = #expect(throws: LabError.self) { try parse("tries 2\nlength 1s\ntries 3") }
    #expect(error?.description.hasSuffix("only once, and already appears in line 1") == true)
  }

  @Test func everyScenarioOfTheRepositoryIsValid() throws {
    let found = Session.scenarios(in: Repository.path("cluster/scenarios"))
    #expect(found.count >= 20)
    for (name, path) in found {
      let scenario = try Scenario(path: path)
      #expect(scenario.name == name)
      #expect(!scenario.about.isEmpty, "\(name)")
      #expect(!scenario.limits.isEmpty, "\(name)")
    }
  }

  @Test func suggestsTheNearestScenario() throws {
    let error = #expect(throws: LabError.self) {
      try Session.read(["leader-kil"], folder: Repository.path("cluster/scenarios"))
    }
    #expect(error?.code == .noInput)
    #expect(error?.description.contains("did you mean 'leader-kill'?") == true)
  }
}
