import Messages

/// Shows the hosts of a fleet run by wave, or a large number of children. Problems are listed
/// first, followed by one cell for each member.
struct HostGrid {
  static let maxCells = 1_000
  /// The maximum number of cells with names. More cells are drawn as squares, so that they fit on a
  /// screen.
  static let maxNamedCells = 240
  private static let maxListed = 15

  let parent: String
  let nodes: [FlowNode]
  /// The query: `show` selects a phase, `names` requests names instead of squares, and `from` is
  /// the index of the first cell.
  var input = Parameters()

  private var page: Link { .execution(parent) }

  var html: HTML {
    let phase = FlowNode.Phase(rawValue: input["show"].uppercased())
    let chosen = phase == nil ? nodes : nodes.filter { $0.phase == phase }
    let parts = stride(from: 0, to: chosen.count, by: Self.maxCells)
    let first = parts.first { String($0) == input["from"] } ?? 0
    let (isLarge, wantsNames) = (chosen.count > Self.maxNamedCells, !input["names"].isEmpty)
    let view = page.with("show", phase?.rawValue.lowercased() ?? "")
    let ranges = parts.map { start -> (HTML, Link, Bool) in
      (
        "\((start + 1).grouped)–\(min(start + Self.maxCells, chosen.count).grouped)",
        view.with("names", wantsNames ? "true" : "").with("from", String(start)), start == first
      )
    }
    let other = HTML.link(
      wantsNames ? "Hide names" : "Show names",
      view.with("from", first == 0 ? "" : String(first)).with("names", wantsNames ? "" : "true"))
    return """
      \(Self.alerts(chosen, of: parent))\
      \(if: ranges.count > 1, .tabs("Parts of the grid", ranges))\
      <p class="hint" data-key="view">\(if: isLarge, other) \
      <a class="skip" href="#after-\(parent)">Skip the grid</a></p>\
      \(cells(chosen.dropFirst(first).prefix(Self.maxCells), asSquares: isLarge && !wantsNames))\
      <span id="after-\(parent)" tabindex="-1"></span>
      """
  }

  /// Returns one row for each cause, because many hosts usually fail for the same few reasons.
  private static func alerts(_ nodes: [FlowNode], of parent: String) -> HTML {
    let causes = Dictionary(grouping: nodes.filter { [.failed, .away].contains($0.phase) }) {
      $0.away ? "" : $0.stateText + ($0.execution?.failedPart?.text ?? $0.execution?.error ?? "")
    }.sorted {
      ($0.key.isEmpty ? 0 : 1, $1.value.count, $0.key) < (
        $1.key.isEmpty ? 0 : 1, $0.value.count, $1.key
      )
    }
    var table = Table("causes-\(parent)", ["State", .init("Name", .named), .init("Reason", .wide)])
    for (_, group) in causes.prefix(maxListed) {
      let names = group.prefix(group[0].away ? 3 * maxListed : 5).map {
        $0.id.isEmpty
          ? HTML.excerpt($0.title) : .link($0.title, Link.execution(parent).with("part", $0.id))
      }
      let rest = group.count - names.count
      let more = HTML.link(
        "and \(rest.grouped) more",
        Link.execution(parent).with("show", group[0].phase.rawValue.lowercased()).with(
          "names", "true"))
      table.add(
        group[0].title + group[0].id,
        [
          group[0].badge,
          #"<div class="names">\#(HTML(names, separator: ", ")) \#(if: rest > 0, more)</div>"#,
          group[0].why,
        ])
    }
    let rest = causes.count - maxListed
    return table.isEmpty
      ? ""
      : #"\#(table.html)\#(if: rest > 0, #"<p class="hint">And \#(rest.of("other cause")).</p>"#)"#
  }

  private func cells(_ shown: ArraySlice<FlowNode>, asSquares: Bool) -> HTML {
    let waves = Dictionary(grouping: shown, by: \.wave).sorted { $0.key < $1.key }
    // With very many waves, their labels would add nothing to the order of the cells.
    let hasWaves = nodes.first?.wave != nodes.last?.wave && waves.count <= Self.maxNamedCells
    let domain = Self.commonDomain(nodes.map(\.host))
    func group(_ members: some Sequence<FlowNode>) -> HTML {
      HTML(members.map { cell($0, String($0.title.dropLast(domain.count)), isSquare: asSquares) })
    }
    let groups: [HTML] =
      !hasWaves
      ? ["<p>\(group(shown))</p>"]
      : waves.map {
        let isNumber = asSquares && $0 > 0 && !$1[0].canary
        return "<p><b>\(isNumber ? String($0) : $1[0].waveName)</b>\(group($1))</p>"
      }
    return #"<div class="hosts\#(if: asSquares, " squares")" data-key="hosts">\#(groups)</div>"#
  }

  private func cell(_ node: FlowNode, _ name: String, isSquare: Bool) -> HTML {
    let (look, text) = (node.phase.look.rawValue, isSquare ? "" : name)
    let title = isSquare || node.id.isEmpty ? "\(name) \(node.stateLabel)" : node.stateLabel
    guard !node.id.isEmpty else {
      return #"<i role="img" class="\#(look)" title="\#(title)">\#(text)</i>"#
    }
    return
      #"<a href="\#(page.with("part", node.id))" class="\#(look)" title="\#(title)">\#(text)</a>"#
  }

  /// Returns the domain that all host names end with, such as `.example.org`, or an empty string.
  static func commonDomain(_ hosts: [String]) -> Substring {
    let domain = hosts.first?.drop { $0 != "." } ?? ""
    let isCommon = hosts.allSatisfy { $0.hasSuffix(domain) && $0.count > domain.count }
    return isCommon && domain.last?.isLetter == true ? domain : ""
  }
}
