import Cron
import Foundation
import GRPC
import Messages
import Testing
import Units

/// Tests the fields whose effect `InteropTests/fields` cannot observe on its single node.
@Suite struct ClusterFieldTests {
  @Test func statusZonesAndReplacement() async throws {
    let cluster = try await ServiceCluster.start()
    for (isLocal, answering) in [(true, 1), (false, 3)] {
      try await cluster.eventually("\(answering) reports in the status") {
        let status: ClusterStatus = try await cluster.ask(
          0, Methods.ClusterService.getStatus, GetStatusRequest(local: isLocal))
        return status.members.count { $0.uptime != nil } == answering
      }
    }
    let utc = Bytes(try Data(contentsOf: URL(filePath: "/usr/share/zoneinfo/UTC")))
    let new = try ZoneBundle(release: "2099a", zones: [("UTC", utc)]).encoded
    let _: UpdateZonesResponse = try await cluster.ask(
      0, Methods.ClusterService.updateZones, UpdateZonesRequest(bundle: new, force: true))
    let old = try ZoneBundle(release: "1999a", zones: [("UTC", utc)]).encoded
    for (force, isDryRun) in [(false, false), (true, true), (true, false)] {
      let request = UpdateZonesRequest(bundle: old, force: force, validateOnly: isDryRun)
      let answer = try await cluster.call(0, Methods.ClusterService.updateZones, request)
      #expect(answer.code == (force ? .ok : .failedPrecondition), "\(answer.text)")
      let zones: ZoneData = try await cluster.ask(0, Methods.ClusterService.getZones, Empty())
      #expect((zones.release == "1999a") == (force && !isDryRun))
    }
    try await checkReplacement(cluster)
    try await cluster.stop()
  }

  private func checkReplacement(_ cluster: ServiceCluster) async throws {
    let method = Methods.ClusterService.replaceMember
    var request = ReplaceMemberRequest(member: "n3", address: "127.0.0.1:9", name: "n4")
    request.expectedConfigurationIndex = 1
    #expect(try await cluster.call(0, method, request).code == .aborted)
    request.expectedConfigurationIndex = 0
    for isDryRun in [true, false] {
      request.validateOnly = isDryRun
      let answer: ReplaceMemberResponse = try await cluster.ask(0, method, request)
      let newcomer = answer.member.map { "\($0.name) \($0.address) \($0.replaces)" }
      #expect(newcomer == (isDryRun ? nil : "n4 127.0.0.1:9 3"))
    }
  }
}
