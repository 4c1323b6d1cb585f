import Messages
import Units

/// The list of a run's parts, with their states and with bars that show when they waited and ran.
///
/// A large group of parts has a filter by state and is shown in pages, with problems first. In the query,
/// `show` is the state, `row` is the first row, and `list` is the group's parent unless that is the run.
struct PartList {
  static let maxRows = 100
  /// A group of up to this size has no filter, and is shown even if the selection is elsewhere.
  static let maxSmallGroup = 12
  /// The width of a bar's track, in the units of its paths.
  private static let width: Int64 = 1_000

  private let parts: RunParts
  private let input: Parameters
  private let now: Instant
  private let page: Link
  /// The parts whose own parts must be shown.
  private let open: Set<Int>
  private let origin: Instant
  private let end: Instant

  init(_ parts: RunParts, _ input: Parameters, now: Instant) {
    (self.parts, self.input, self.now) = (parts, input, now)
    page = ["list", "show", "row"].reduce(Link.execution(parts.execution.id)) {
      $0.with($1, input[$1])
    }
    let paged = parts.nodes.firstIndex { !$0.id.isEmpty && $0.id == input["list"] }
    open = Set(parts.route(to: parts.selected) + parts.route(to: paged))
    let starts = parts.nodes.filter { !$0.kept }.compactMap { $0.execution?.createTime }
    (origin, end) = (starts.min() ?? now, parts.execution.endTime ?? now)
  }

  var html: HTML {
    guard let noun = parts.nodes.first?.plural else { return "" }
    var capacity = Self.maxRows - parts.below(nil).count
    let all = row(FlowNode(execution: parts.execution), "All \(noun.lowercased())", at: nil)
    return """
      <nav id="lanes" aria-label="\(noun)">\(all)\(group(below: nil, &capacity))</nav>
      """
  }

  /// - Parameter capacity: the number of rows that remain for groups that need not be shown.
  private func group(below parent: Int?, _ capacity: inout Int) -> HTML {
    var (shown, before, after) = (parts.below(parent), HTML(), HTML())
    if shown.count > Self.maxSmallGroup { (before, after) = narrow(&shown, below: parent) }
    let rows = shown.map { index -> HTML in
      let (node, count) = (parts.nodes[index], parts.below(index).count)
      let fits = count <= min(capacity, Self.maxSmallGroup) && !node.kept
      guard count > 0, fits || open.contains(index) else { return row(node, node.title, at: index) }
      capacity -= count
      return """
        \(row(node, node.title, at: index))\
        <div data-key="below \(index)">\(group(below: index, &capacity))</div>
        """
    }
    return HTML([before] + rows + [after])
  }

  /// Reduces a large group to one page. Returns its filter and the links to its other pages.
  private func narrow(_ shown: inout [Int], below parent: Int?) -> (HTML, HTML) {
    let list = parent.map { parts.nodes[$0].id } ?? ""
    let query = input["list"] == list ? input : Parameters()
    let view = page.with("list", list).with("part", parts.key(parts.selected)).with("row", "")
    let chosen = FlowNode.Phase(rawValue: query["show"].uppercased())
    let groups = Dictionary(grouping: shown) { parts.nodes[$0].phase }
    let phases = FlowNode.Phase.allCases.filter { groups[$0] != nil || $0 == chosen }
      .sorted { $0.urgency < $1.urgency }
    let tabs = phases.map { phase -> (HTML, Link, Bool) in
      (
        "\(Badge.html(phase.rawValue, phase.look)) \((groups[phase]?.count ?? 0).grouped)",
        view.with("show", phase.rawValue.lowercased()), phase == chosen
      )
    }
    let all: (HTML, Link, Bool) = (
      "All \(shown.count.grouped)", view.with("show", ""), chosen == nil
    )
    let selection = shown.filter(open.contains)
    if chosen != nil || shown.count > Self.maxRows || parts.nodes[shown[0]].step.isEmpty {
      shown = (chosen.map { [$0] } ?? phases).flatMap { groups[$0] ?? [] }
    }
    let total = shown.count
    let first = Int(query["row"]).flatMap { shown.indices.contains($0) ? $0 : nil } ?? 0
    shown = Array(shown[first...].prefix(Self.maxRows))
    let (last, filtered) = (first + shown.count, view.with("show", query["show"]))
    let pager = HTML.line(
      "\((first + 1).grouped)–\(last.grouped) of \(total.grouped)",
      first == 0 ? nil : .link("Previous", filtered.with("row", "\(max(0, first - Self.maxRows))")),
      last == total ? nil : .link("Next", filtered.with("row", String(last))))
    shown = selection.filter { !shown.contains($0) } + shown
    return (
      .tabs("States in \(parent.map { parts.nodes[$0].title } ?? "this run")", [all] + tabs),
      total > Self.maxRows ? #"<p class="hint">\#(pager)</p>"# : ""
    )
  }

  private func row(_ node: FlowNode, _ title: String, at index: Int?) -> HTML {
    let (key, look) = (parts.key(index), node.phase.look.rawValue)
    let isCurrent = index == parts.selected
    let count = index == nil ? 0 : node.execution?.children ?? 0
    let note = node.canary ? "canary" : count > Self.maxSmallGroup ? count.grouped : ""
    // A bar and a duration belong only to work that this run has started.
    let age = node.kept || node.execution?.startTime == nil ? nil : node.execution?.age(at: now)
    let state = node.kept && !node.treatedAsDone ? "Reused" : node.stateLabel
    return """
      <a class="lane \(look)" data-key="\(index ?? -1)" href="\(page.with("part", key))"\
      \(if: isCurrent, #" aria-current="true""#)><span><svg role="img"><title>\(node.stateLabel)\
      </title><use href="#i-\(look)"/></svg> <bdi>\(title)</bdi> \(HTML.muted(.text(note)))</span>\
      <svg viewBox="0 0 \(Self.width) 1" preserveAspectRatio="none" aria-hidden="true">\(bar(node))\
      </svg> <span>\(age?.brief ?? state)</span></a>
      """
  }

  private func bar(_ node: FlowNode) -> HTML {
    guard !node.kept, let one = node.execution, let created = one.createTime else { return "" }
    func offset(_ time: Instant?) -> Int64 {
      let unit = max(1, (end - origin).microseconds / Self.width)
      return min(Self.width, max(0, ((time ?? end) - origin).microseconds / unit))
    }
    // A parent of children has no start of its own before they have ended.
    let started = one.startTime ?? (one.isOnlyParent ? created : nil)
    let (from, to) = (offset(started ?? one.endTime), offset(one.endTime))
    let wait: HTML =
      #"<path class="wait" d="M\#(offset(created)) 0H\#(from)v1H\#(offset(created))"/>"#
    // A part that took no time must still be visible.
    let start = min(from, Self.width - 16)
    return started == nil
      ? wait : #"\#(wait)<path d="M\#(start) 0H\#(max(to, start + 16))v1H\#(start)"/>"#
  }
}
