import Messages
import Units

/// A timeline of one day's scheduled runs. Each hour has a link with a count. Each module has a
/// lane, or each job does if all jobs are in one module.
struct Timeline {
  private typealias Items = [ForecastResponse.Item]

  private static let maxLanes = 16
  /// Runs within this many seconds share one mark.
  private static let markSeconds: Int64 = 900

  let day: ForecastDay
  let jobs: [String: JobSummary]
  /// The time at which the list below the timeline starts.
  let chosen: Instant?
  let link: (Instant) -> Link

  /// The hours of the day, counted from 1970. There are 25, unless the day starts on the hour.
  private var hours: Range<Int64> { day.start.seconds / 3_600..<(day.end.seconds + 3_599) / 3_600 }

  var html: HTML {
    guard !day.items.isEmpty else { return "" }
    let byHour = Dictionary(grouping: day.items) { $0.due.seconds / 3_600 }
    let links = hours.map { hour($0, count: byHour[$0]?.count ?? 0) }
    let axis = hours.map {
      "<span>\(if: ($0 - hours.lowerBound) % 6 == 1, clock($0))</span>" as HTML
    }
    return """
      <div class="card timeline" id="timeline" data-hours="\(hours.count)"><span \
      class="corner">Runs per hour</span><nav \
      aria-label="Hours">\(links)</nav>\(lanes.map(lane))<div class="clock" \
      aria-hidden="true">\(axis)</div><p class="legend"><span class="running">scheduled (the \
      width shows the typical duration)</span><span class="failed">share of failing \
      jobs</span><span class="quiet">will not run</span></p></div>
      """
  }

  private func clock(_ hour: Int64) -> HTML {
    let time = Instant(seconds: hour * 3_600)
    let text = String(time.stamp.dropFirst(11).prefix(5))
    return
      #"<time datetime="\#(time.stamp)" data-format="clock" title="\#(time.utc)">\#(text)</time>"#
  }

  private func hour(_ hour: Int64, count: Int) -> HTML {
    let isCut = day.cutTime.map { $0.seconds / 3_600 <= hour } == true
    let isChosen = chosen.map { $0.seconds / 3_600 } == hour
    let statistic: HTML = isCut ? "?" : count == 0 ? "0" : "<b>\(count.grouped)</b>"
    return """
      <a \
      href="\(link(Instant(seconds: hour * 3_600)))#total"\(if: isChosen, #" aria-current="true""#)>\(clock(hour)) \
      \(statistic)<span class="unseen"> scheduled</span></a>
      """
  }

  private var lanes: [(key: String, value: Items)] {
    var groups = Dictionary(grouping: day.items) { jobs[$0.job]?.module ?? "" }
    let noun = groups.count == 1 ? "job" : "module"
    if groups.count == 1 { groups = Dictionary(grouping: day.items, by: \.job) }
    let all = groups.sorted { $0.key < $1.key }
    guard all.count > Self.maxLanes else { return all }
    let rest = all.dropFirst(Self.maxLanes - 1)
    return all.prefix(Self.maxLanes - 1) + [(rest.count.of("more \(noun)"), rest.flatMap(\.value))]
  }

  private func lane(_ name: String, _ items: Items) -> HTML {
    let name = name.isEmpty ? "no module" : name
    let groups = Dictionary(grouping: items) { $0.due.seconds / Self.markSeconds }
    let slots = groups.keys.sorted()
    let limits = slots.dropFirst().map { $0 * Self.markSeconds } + [hours.upperBound * 3_600]
    let marks = zip(slots, limits).map { mark(groups[$0] ?? [], before: $1) }
    return #"<span title="\#(name)">\#(name)</span><svg aria-hidden="true">\#(marks)</svg>"#
  }

  /// - Parameter limit: the time of the next mark in seconds, which the count's label must not
  ///   cover.
  private func mark(_ items: Items, before limit: Int64) -> HTML {
    guard let due = items.map(\.due).min() else { return "" }
    let running = items.filter {
      !$0.skipped && $0.outlook != .excluded && $0.outlook != .suspended
    }
    let failing = running.count { jobs[$0.job]?.failingSince != nil }
    let look: Badge.Look = running.isEmpty ? .quiet : .running
    let length = max(600, (items.compactMap(\.usualDuration).max()?.milliseconds ?? 0) / 1_000)
    let left = due.seconds - hours.lowerBound * 3_600
    func bar(_ look: Badge.Look, height: Int) -> HTML {
      """
      <rect class="\(look.rawValue)" x="\(share(left))" y="\(20 - height)" width="\(share(length))" \
      height="\(height)"/>
      """
    }
    let names = Set(items.map(\.job)).sorted()
    let more = names.count > 6 ? " and \(names.count - 6) more" : ""
    let count: HTML = #"<text x="\#(share(left + length))" dx="3" y="16">\#(items.count)</text>"#
    return """
      <a href="\(link(due))#total" tabindex="-1">\
      <title>\(names.prefix(6).joined(separator: ", "))\(more)</title>\
      \(bar(look, height: 16))\
      \(if: failing > 0, bar(.failed, height: max(2, 16 * failing / items.count)))\
      \(if: items.count > 1 && due.seconds + length + 1_500 < limit, count)</a>
      """
  }

  /// Converts seconds to a percentage of the axis.
  private func share(_ seconds: Int64) -> String {
    "\(Double(min(seconds, 90_000) * 10_000 / Int64(hours.count * 3_600)) / 100)%"
  }
}
