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
