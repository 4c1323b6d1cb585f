import Testing

@testable import Storage

@Suite struct DirectoryOwnershipTests {
  private func judge(
    as user: UInt32, _ entries: (path: String, owner: UInt32, isUsable: Bool)...
  ) -> String {
    let ownership = DirectoryOwnership(
      entries.map { .init(path: $0.path, owner: $0.owner, isUsable: $0.isUsable) }, user: user
    ) { [0: "root", 1: "carillon"][$0] ?? String($0) }
    return switch ownership {
    case .fine: "fine"
    case .doubtful(let sentence): "warns: " + sentence
    case .unusable(let sentence, let isCertain): (isCertain ? "refuses: " : "may fail: ") + sentence
    }
  }

  @Test func eachCaseHasItsWayOut() {
    #expect(judge(as: 1, ("/d", 1, true), ("/d/log", 1, true)) == "fine")
    // A volume of root that the group may write to, as Kubernetes mounts it.
    #expect(judge(as: 1, ("/d", 0, true), ("/d/log", 1, true)) == "fine")
    #expect(
      judge(as: 7, ("/d", 1, false))
        == "refuses: /d belongs to carillon, but this node runs as 7: start the node as carillon, or run "
        + "'chown -R 7 /d' as root")
    #expect(
      judge(as: 1, ("/d", 1, true), ("/d/log/1", 0, false))
        == "may fail: /d/log/1 belongs to root, but this node runs as carillon: run 'chown -R "
        + "carillon: /d' as root")
    #expect(
      judge(as: 1, ("/d", 1, true), ("/d/LOCK", 0, false)).hasPrefix("refuses: /d/LOCK belongs"))
    #expect(judge(as: 1, ("/d", 1, true), ("/d/identity", 0, true)).hasPrefix("warns: /d/identity"))
    #expect(
      judge(as: 0, ("/d", 1, true)).hasPrefix("warns: /d belongs to carillon, but this node"))
    #expect(judge(as: 1, ("/d", 1, false)).contains("chmod -R u+rwX /d"))
  }
}
