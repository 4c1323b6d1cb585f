import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

/// `Job.at_boot`.
@Suite struct BootTests {
  /// Connects a worker, and returns what starts then.
  private func connect(
    _ node: inout SingleNode, _ host: String, boot: String, at time: Instant? = nil,
    user: String = "a"
  ) -> [String] {
    let able = Capabilities(features: ["launch"], users: [user], bootId: boot, bootTime: time)
    node.send(.setCapabilities, able, session: node.worker(on: host))
    return node.placeAll()
  }

  @Test func runsOnceForEachBootOfEachHost() throws {
    var node = SingleNode()
    let before = node.machine.time
    _ = node.job("all") { $0.atBoot = true }
    _ = node.job("one") { ($0.atBoot, $0.placement) = (true, Placement(required: "host = h")) }
    _ = node.job("plain")
    #expect(connect(&node, "h", boot: "1", at: before) == [])
    #expect(connect(&node, #"new "\"#, boot: "7", at: node.machine.time) == [#"all@new "\"#])
    #expect(connect(&node, "h", boot: "2") == ["all@h", "one@h"])
    try node.continueReloaded()
    #expect(connect(&node, "h", boot: "2") == [])
    // Another machine of that name.
    #expect(connect(&node, "h", boot: "1") == [])
    node.worker(on: "h") { $0.capabilities?.bootId = "3" }
    #expect(node.placeAll() == ["all@h", "one@h"])
  }

  @Test func aRunThatStillWaitsServesTheNextBoot() throws {
    var node = SingleNode()
    _ = node.job("a") { $0.atBoot = true }
    #expect(connect(&node, "h", boot: "1") == [])
    node.worker(on: "h") { $0.capabilities?.bootId = "2" }
    try node.continueReloaded()
    #expect(connect(&node, "h", boot: "3") == ["a@h"])
    #expect(connect(&node, "h", boot: "4") == ["a@h"])
  }

  @Test(arguments: [(1, []), (3, ["a@h"])] as [(Int64, [String])])
  func aRestoreRepeatsNoBootFromBeforeTheLoss(bootHour: Int64, started: [String]) {
    var node = SingleNode()
    _ = node.job("a") { $0.atBoot = true }
    #expect(connect(&node, "h", boot: "1") == [])
    let backup = node.clock
    let member = MemberRecord(node: NodeID(4), name: "n4", address: "x:4")
    let restore = RecoverCommand(
      .restore, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(1),
      member: member,
      done: backup + .hours(4), note: "", holds: true)
    node.propose(.recover, restore.encoded())
    node.send(
      .release, ReleaseRequest(rerunRunning: true, lossTime: backup + .hours(2)), after: .hours(4))
    #expect(connect(&node, "h", boot: "2", at: backup + .hours(bootHour)) == started)
  }

  @Test func jobThatIsEnabledAfterTheBootWaitsForTheNext() {
    var node = SingleNode()
    _ = node.job("a") { ($0.atBoot, $0.enabled) = (true, false) }
    #expect(connect(&node, "h", boot: "1") + connect(&node, "h", boot: "2") == [])
    node.send(.enableJob, EnableJobRequest(job: "a"))
    #expect(connect(&node, "h", boot: "2") == [])
    #expect(connect(&node, "h", boot: "3") == ["a@h"])
  }

  @Test func eachWorkerOfAHostStartsWhatItCanRun() {
    var node = SingleNode()
    for user in ["a", "b"] { _ = node.job(user) { ($0.atBoot, $0.user) = (true, user) } }
    #expect(connect(&node, "h", boot: "1") + connect(&node, "h", boot: "2") == ["a@h"])
    #expect(connect(&node, "h", boot: "2", user: "*") == ["b@h"])
  }
}
