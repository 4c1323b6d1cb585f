import Messages
import Units

/// How many executions ended when, as bars that link to them.
struct OutcomeChart {
  private static let height: UInt64 = 64

  private let isDay: Bool
  private let step: Timeout
  private let count: Int
  let start: Instant

  /// The last hour, or with `?range=day` the last day.
  init(_ visit: Visit) {
    isDay = visit.input["range"] == "day"
    (step, count) = isDay ? (.minutes(30), 48) : (.minutes(1), 60)
    let last = visit.now.microseconds / step.microseconds
    start = Instant(microseconds: (last - Int64(count) + 1) * step.microseconds)
  }

  static func section(job: String = "", _ visit: Visit) async throws -> HTML {
    let chart = OutcomeChart(visit)
    guard
      let outcomes: ListOutcomesResponse = try await visit.readIfServed(
        Methods.ExecutionService.listOutcomes, ListOutcomesRequest(job: job, startTime: chart.start)
      )
    else { return "" }
    let ranges = HTML.tabs(
      "Range",
      [
        ("Hour", visit.here.with("range", ""), !chart.isDay),
        ("Day", visit.here.with("range", "day"), chart.isDay),
      ])
    return .section(
      chart.isDay ? "Ended per half hour" : "Ended per minute", aside: ranges,
      chart.html(outcomes.minutes, FilterText.term("job", job)))
  }

  private struct Bar {
    var completed: UInt64 = 0
    var failed: UInt64 = 0
    var cancelled: UInt64 = 0

    var all: UInt64 { completed + failed + cancelled }
    var text: String {
      "\(completed.grouped) completed, \(failed.grouped) failed, \(cancelled.grouped) cancelled"
    }

    mutating func add(_ minute: ListOutcomesResponse.Minute) {
      completed += minute.completed
      failed += minute.failed + minute.timeout + minute.expired
      cancelled += minute.cancelled
    }
  }

  func html(_ minutes: [ListOutcomesResponse.Minute], _ scope: String) -> HTML {
    var (bars, total) = ([Bar](repeating: Bar(), count: count), Bar())
    for minute in minutes {
      guard let time = minute.startTime, time >= start else { continue }
      bars[min(count - 1, Int((time - start).microseconds / step.microseconds))].add(minute)
      total.add(minute)
    }
    guard total.all > 0 else { return #"<p class="empty">Nothing has ended in this time.</p>"# }
    let most = max(1, bars.map(\.all).max() ?? 0)
    let shapes = bars.indices.filter { bars[$0].all > 0 }.map { shape(bars[$0], $0, most, scope) }
    func sum(_ count: UInt64, _ look: String, _ word: String, _ state: String) -> HTML {
      let since = FilterText.term("end_time", start.stamp, ">=")
      let number = HTML.count(count, .executions(where: scope, state, since))
      return #"<span class="key \#(look)">\#(number) \#(word)</span>"#
    }
    let sums = [
      sum(total.completed, "done", "completed", "state = COMPLETED"),
      sum(total.failed, "failed", "failed", FilterText.unsuccessful),
      sum(total.cancelled, "quiet", "cancelled", "state = CANCELLED"),
    ]
    // The sums say the same to screen readers and keyboards, without sixty stops.
    return """
      <svg class="chart" viewBox="0 0 \(count * 10) \(OutcomeChart.height)" preserveAspectRatio="none" \
      aria-hidden="true">\(shapes)</svg><p class="axis">\(HTML.time(start))\
      <span>highest \(most.grouped)</span><span>now</span></p>\
      <p class="keys">\(sums)</p>
      """
  }

  private func shape(_ bar: Bar, _ place: Int, _ most: UInt64, _ scope: String) -> HTML {
    let from = start + step * Int64(place)
    let target = Link.executions(
      where: scope, FilterText.term("end_time", from.stamp, ">="),
      FilterText.term("end_time", (from + step).stamp, "<"))
    var (top, parts) = (OutcomeChart.height, HTML())
    for (count, look) in [
      (bar.failed, "failed"), (bar.cancelled, "quiet"), (bar.completed, "done"),
    ]
    where count > 0 {
      // One failure among thousands must still show.
      let size = min(top, max(2, count * (OutcomeChart.height - 4) / most))
      top -= size
      parts +=
        #"<rect class="\#(look)" x="\#(place * 10 + 1)" y="\#(top)" width="8" height="\#(size)"/>"#
    }
    return #"<a href="\#(target)" tabindex="-1"><title>\#(bar.text)</title>\#(parts)</a>"#
  }
}
