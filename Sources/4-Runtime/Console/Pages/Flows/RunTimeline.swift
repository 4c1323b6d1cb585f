import Messages
import Units

/// Bars that show when the parts of a run waited and ran. Its size is bounded, because a large number
/// of parts is drawn in groups.
struct RunTimeline {
  /// The maximum number of parts that get a row of their own.
  static let maxRows = 40
  private static let maxGroups = 20
  private static let maxInnerRows = 60
  /// The number of bars in the row of a group.
  private static let maxLanes = 4
  /// The width of the time axis, in the units of the paths.
  private static let width: Int64 = 1_000

  private struct Bar {
    var created: Instant
    /// Nil if the part has only waited.
    var started: Instant?
    var ended: Instant
    var phase: FlowNode.Phase
  }

  private struct Row {
    var label: HTML
    var state: String
    var bars: [Bar]
    var isInner = false
  }

  private let now: Instant
  private var rows: [Row] = []

  /// - Parameter inner: the parts of some of the members, by the ID of the member.
  init(_ members: [FlowNode], inner: [String: [FlowNode]], now: Instant) {
    self.now = now
    guard members.count <= Self.maxRows else {
      rows = groups(of: members, maxCount: Self.maxGroups)
      return
    }
    var room = Self.maxInnerRows
    for member in members {
      rows.append(row(member))
      let parts = member.kept ? [] : inner[member.id] ?? []
      let below = parts.count <= 12 ? parts.map(row) : groups(of: parts, maxCount: 6)
      guard below.count <= room else { continue }
      room -= below.count
      rows += below.map { Row(label: $0.label, state: $0.state, bars: $0.bars, isInner: true) }
    }
  }

  private func bar(_ node: FlowNode) -> Bar? {
    guard !node.kept, let execution = node.execution, let created = execution.createTime else {
      return nil
    }
    // A parent of children has no start of its own before they have ended.
    let started = execution.startTime ?? (execution.isOnlyParent ? created : nil)
    return Bar(
      created: created, started: started, ended: max(created, execution.endTime ?? now),
      phase: node.phase)
  }

  private func row(_ node: FlowNode) -> Row {
    Row(
      label: node.linkedTitle, state: node.kept ? "Reused" : node.stateLabel,
      bars: bar(node).map { [$0] } ?? [])
  }

  /// Returns rows for consecutive waves, or for consecutive parts if there are no waves.
  private func groups(of nodes: [FlowNode], maxCount: Int) -> [Row] {
    let waves = Dictionary(grouping: nodes.indices.filter { !nodes[$0].kept }) { nodes[$0].wave }
      .sorted { $0.key < $1.key }.map(\.value)
    let units = waves.count > 1 ? waves : (waves.first ?? []).map { [$0] }
    return Self.split(units, into: maxCount).map { group in
      let indexes = Array(group.joined())
      let members = indexes.map { nodes[$0] }
      let (first, last) = (members[0], members[members.count - 1])
      let label: HTML =
        waves.count == 1
        ? "\(first.noun)s \((indexes[0] + 1).grouped)–\((indexes[indexes.count - 1] + 1).grouped)"
        : first.wave == last.wave ? .text(first.waveName) : "Waves \(first.wave)–\(last.wave)"
      let phases = members.map(\.phase)
      let state = FlowNode.Phase.allCases.compactMap { phase -> String? in
        let count = phases.count { $0 == phase }
        return count == 0 ? nil : "\(count.grouped) \(DisplayName.of(phase.rawValue).lowercased())"
      }
      let lanes = Self.split(members.compactMap(bar), into: Self.maxLanes)
      return Row(label: label, state: state.joined(separator: ", "), bars: lanes.map(Self.merged))
    }
  }

  private static func split<Item>(_ items: [Item], into maxCount: Int) -> [[Item]] {
    let size = max(1, (items.count + maxCount - 1) / maxCount)
    return stride(from: 0, to: items.count, by: size).map { Array(items[$0...].prefix(size)) }
  }

  /// Returns a bar that spans all of `bars`, in the colour of the one that most needs attention.
  private static func merged(_ bars: [Bar]) -> Bar {
    bars.dropFirst().reduce(bars[0]) { all, bar in
      Bar(
        created: min(all.created, bar.created),
        started: [all.started, bar.started].compactMap { $0 }.min(),
        ended: max(all.ended, bar.ended),
        phase: bar.phase.urgency < all.phase.urgency ? bar.phase : all.phase)
    }
  }

  /// Returns a round duration of which four cover `duration`, so that a live axis rarely changes.
  static func tick(for duration: TimeSpan) -> TimeSpan {
    let seconds: [Int64] = [1, 2, 3, 5, 10, 15, 20, 30, 45]
    let ticks: [TimeSpan] =
      [5, 10, 25, 50, 100, 150, 250, 500].map { (count: Int64) in .milliseconds(count) }
      + seconds.map { .seconds($0) } + seconds.map { .seconds($0 * 60) }
      + [1, 2, 3, 6, 12].map { (count: Int64) in .seconds(count * 3_600) }
    let days = duration.microseconds / (4 * 86_400_000_000) + 1
    return ticks.first { $0.microseconds * 4 >= duration.microseconds } ?? .seconds(days * 86_400)
  }

  var html: HTML {
    let bars = rows.flatMap(\.bars)
    guard let origin = bars.map(\.created).min(), let end = bars.map(\.ended).max() else {
      return ""
    }
    let tick = Self.tick(for: end - origin).microseconds
    func offset(_ time: Instant) -> Int64 {
      min(Self.width, max(0, (time - origin).microseconds / (4 * tick / Self.width)))
    }
    func path(_ look: String, _ from: Instant, _ to: Instant, lane: Int) -> HTML {
      // A part that took no time must still be visible.
      let length = max(look == "wait" ? 0 : 4, offset(to) - offset(from))
      let start = min(offset(from), Self.width - length)
      return length == 0
        ? "" : #"<path class="\#(look)" d="M\#(start) \#(lane)h\#(length)v1H\#(start)"/>"#
    }
    let lanes = rows.enumerated().map { index, row -> HTML in
      let paths = row.bars.enumerated().map { lane, bar -> HTML in
        let wait = path("wait", bar.created, bar.started ?? bar.ended, lane: lane)
        guard bar.started != nil || bar.phase == .failed else { return wait }
        return wait + path(bar.phase.look.rawValue, bar.started ?? bar.ended, bar.ended, lane: lane)
      }
      let start = row.bars.compactMap(\.started).min()
      let time = start.flatMap { start in row.bars.map(\.ended).max().map { ($0 - start).brief } }
      let note = time ?? (row.state.first?.isNumber == true ? "" : row.state)
      return """
        <div class="lane\(if: row.isInner, " inner")" data-key="\(index)"><span>\(row.label)</span>\
        <svg viewBox="0 0 \(Self.width) \(max(1, row.bars.count))" preserveAspectRatio="none" \
        role="img"><title>\(row.state)</title>\(paths)</svg><span>\(note)</span></div>
        """
    }
    let axis = (0..<Int64(4)).map {
      "<span>\(TimeSpan.microseconds($0 * tick).exact)</span>" as HTML
    }
    let phases = FlowNode.Phase.allCases.filter { phase in
      bars.contains { $0.phase == phase && ($0.started != nil || phase == .failed) }
    }
    let keys = phases.map {
      #"<span class="key \#($0.look.rawValue)">\#(DisplayName.of($0.rawValue))</span>"# as HTML
    }
    return .section(
      "Timeline", aside: .muted("From \(HTML.exactTime(origin))"),
      """
      <div class="card gantt">\(lanes)<div class="x-axis">\(axis)</div><div class="keys">\
      <span class="key wait">Waiting or retrying</span>\(keys)</div></div>
      """)
  }
}
