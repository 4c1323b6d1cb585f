import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct SettingsHistoryTests {
  @Test(arguments: [(0, 1), (6, 7), (130, 101)])
  func pagesHaveTheNewestVersions(changes: Int, kept: Int) throws {
    var node = SingleNode()
    let depths = (0...changes).map { UInt32(32 + $0) }
    for depth in depths {
      node.send(
        .updateSettings,
        UpdateSettingsRequest(settings: Settings(chainDepth: depth), updateMask: ["chain_depth"]))
    }
    var request = ListSettingsHistoryRequest(pageSize: 7)
    var found: [UInt32] = []
    repeat {
      let page = try #require(
        node.query(.listSettingsHistory, request).message(ListSettingsHistoryResponse.self))
      #expect((1...7).contains(page.settings.count))
      found += page.settings.map(\.chainDepth)
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
    #expect(found == depths.suffix(kept).reversed())
    let stored = node.store.keys.filter { $0.first == Keys.Kind.earlierSettings.rawValue }
    #expect(stored.count == kept - 1)
  }
}
