import Foundation
import GRPC
import TestKit
import Testing

/// Runs the commands of `docs/operate/nodes.md` against real nodes.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct MembershipPageTests {
    @Test func commandsOfThePageSucceed() async throws {
      let page = try ManualPage("operate/nodes")
      #expect(page.blocks.count == 6)
      let directory = try TemporaryDirectory()
      let parts = try await page.run(
        in: directory.path, ports: 6, within: .seconds(120), isSecure: true)
      #expect(parts[1].contains("n4 (#4) is announced at"))
      #expect(parts[1].contains("n4 (#4) is now a voter") && parts[1].contains("would be removed"))
      #expect(parts[1].contains("member n4 removed   voters n1 "))
      #expect(parts[2].contains(") is now at 127."))
      #expect(parts[3].contains("#5"))
      #expect(parts[4].contains("n1 is the leader") && parts[4].contains("member n2 removed"))
      #expect(parts[5].contains("all 2 members have the same state"))
      #expect(parts[5].components(separatedBy: "have the same state").count == 3)
    }
  }
}
