import Node
import NodeTestKit
import TestKit
import Testing
import Units

@Suite struct StartCheckTests {
  private func refusal(_ options: NodeOptions) -> NodeEnd? {
    do { try StartCheck(options).checkData() } catch { return error }
    return nil
  }

  @Test func stateOfANewerMachineVersionIsRefused() async throws {
    let cluster = try await ServiceCluster.start(1) { $0.flushAge = .milliseconds(100) }
    var options = cluster.host.options("n1")
    #expect(refusal(options) == nil)
    options.machineVersion -= 1
    // The node keeps running, so the check sees only what it has flushed.
    try await eventually("a flushed state", within: .seconds(5)) { refusal(options) != nil }
    await cluster.nodes[0].stop()
    let end = try #require(refusal(options))
    #expect(end.code == .data)
    #expect(end.description.contains("only supports versions up to \(options.machineVersion)"))
    try await cluster.stop()
  }
}
