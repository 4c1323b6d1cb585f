import Messages
import Testing
import Units

@testable import Definitions
@testable import StateMachine

@Suite struct ParsedManifestTests {
  private static let first = #"{"event":"a.b","handler":"on.sh"}"#
  private static let second = #"{"event":"c.d","handler":"on.sh"}"#

  /// Only the leader has the cache, so any difference would make the nodes diverge.
  @Test(arguments: [StateMachine.newestVersion, StateMachine.oldestVersion])
  func cacheChangesNoResultOfApply(parsedAt version: UInt32) {
    let job = #"{"name":"a","command":"true"}"#
    let manifests = [
      ModuleTests.manifest("1", listeners: Self.first),
      // The names of these listeners depend on the previous deploy.
      ModuleTests.manifest("2", listeners: "\(Self.second),\(Self.first)"),
      ModuleTests.manifest("3", handlers: job),
      ModuleTests.manifest("4", handlers: "\(job),\(job)"),
      ModuleTests.manifest("5", handlers: #"{"nmae":"a"}"#),
    ]
    var (leader, follower) = (SingleNode(), SingleNode())
    for manifest in manifests { leader.machine.cache(ParsedManifest(manifest, at: version)) }
    for manifest in manifests {
      let outcomes = (ModuleTests.apply(&leader, manifest), ModuleTests.apply(&follower, manifest))
      #expect(outcomes.0 == outcomes.1)
      #expect(leader.machine.digest == follower.machine.digest)
    }
    #expect(leader.machine.modules.modules.map(\.release) == ["3"])
  }

  @Test func cacheIsBounded() {
    var machine = SingleNode().machine
    for number in 0..<20 {
      machine.cache(ParsedManifest(ModuleTests.manifest("\(number)"), at: machine.version))
    }
    #expect(machine.parsedManifests.count == StateMachine.maxParsedManifests)
  }
}
