import Messages
import Testing
import Units

@testable import Console

struct RunPartsTests {
  /// Returns a run on many hosts, each with the same steps. The last step fails on one host.
  private func fleet(hosts: Int, steps: Int, failing: Int) -> [FlowNode] {
    func execution(_ id: String, fails: Bool) -> Execution {
      var one = Execution(id: id, state: fails ? .failed : .completed, job: "patch")
      (one.createTime, one.startTime) = (.epoch, .epoch + .seconds(4))
      one.endTime = .epoch + .seconds(9)
      return one
    }
    return (0..<hosts).flatMap { host -> [FlowNode] in
      let own = execution("H\(host)", fails: host == failing)
      return [FlowNode(execution: own, depth: 1, host: "h\(host)")]
        + (0..<steps).map { step in
          let one = execution("H\(host)S\(step)", fails: host == failing && step == steps - 1)
          return FlowNode(execution: one, depth: 2, step: "s\(step)")
        }
    }
  }

  private func list(_ nodes: [FlowNode], _ link: Link) -> String {
    let part = link.query["part"]
    let parts = RunParts(
      Execution(id: "R", state: .failed), nodes: nodes, selecting: part.isEmpty ? nil : part)
    return PartList(parts, link.query, now: .epoch + .seconds(9)).html.string
  }

  @Test(arguments: [(10_000, 0), (200, 5), (12, 12), (40, 100)])
  func theListIsBoundedAndSelectsTheFailure(hosts: Int, steps: Int) {
    let failing = hosts - 2
    let page = list(fleet(hosts: hosts, steps: steps, failing: failing), Link())
    #expect(page.ranges(of: #"<a class="lane"#).count <= 2 * PartList.maxRows + 1)
    let id = "H\(failing)" + (steps > 0 ? "S\(steps - 1)" : "")
    #expect(page.contains(#"part=\#(id)" aria-current"#))
  }

  @Test func aSelectionOnAnotherPageStaysInTheList() {
    let page = list(fleet(hosts: 300, steps: 2, failing: 0), Link().with("part", "h250/s1"))
    #expect(page.contains(#"part=H250S1" aria-current"#) && !page.contains("part=H251"))
  }

  @Test func thePagesOfAGroupShowEachPartOnce() {
    let nodes = fleet(hosts: 250, steps: 0, failing: 170)
    let shown = ["0", "100", "200"].flatMap { row in
      list(nodes, Link().with("part", "R").with("row", row)).split(separator: "<bdi>").dropFirst(2)
        .map { String($0.prefix { $0 != "<" }) }
    }
    #expect(shown.first == "h170" && shown.sorted() == nodes.map(\.host).sorted())
  }
}
