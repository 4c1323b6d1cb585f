import Messages
import Units

/// Charts of a job's duration, by run and by day.
enum DurationCharts {
  private static let maxRuns = 12

  /// - Parameter stored: the executions that retention has not removed. Only these get a link.
  static func runs(_ runs: [JobSummary.Run], stored: [String]) -> HTML {
    let runs = Array(runs.suffix(maxRuns))
    guard !runs.isEmpty else { return "" }
    let longest = runs.compactMap(\.duration).max()
    var chart = Chart(columns: maxRuns, ChartScale(duration: longest ?? .zero))
    let signs: [RunOutcome: String] = [.failed: "×", .cancelled: "–"]
    for (index, run) in runs.enumerated() {
      let (outcome, value) = (RunOutcome(run.state), run.duration?.milliseconds ?? 0)
      let state = DisplayName.of(run.state.word)
      var bar = chart.stack(index, [(outcome.look, value)])
      if let sign = signs[outcome] {
        bar += chart.sign(index, sign, look: outcome.look, above: value)
      }
      chart.add(
        index, bar,
        title:
          "\(state), \(run.duration?.brief ?? "never started"), \(run.endTime?.utc ?? "")",
        target: stored.contains(run.execution) ? .execution(run.execution) : nil)
    }
    let keys = RunOutcome.allCases.reversed().map { outcome -> HTML in
      let count = runs.count { RunOutcome($0.state) == outcome }
      let sign = signs[outcome].map { " (\($0))" } ?? ""
      return count == 0 ? "" : Chart.key(outcome.look, "\(count) \(outcome.rawValue)\(sign)")
    }
    let ends = runs.compactMap(\.endTime)
    let spansDays = (ends.last ?? .epoch) - (ends.first ?? .epoch) > .hours(6 * 24)
    return .section(
      "Recent runs",
      chart.html(keys: keys + [longest.map { .muted("Longest: \($0.brief)") } ?? ""]) {
        let end = runs.dropFirst($0).first?.endTime
        guard spansDays, let stamp = end?.stamp else { return .time(end) }
        return #"<time datetime="\#(stamp)" data-format="day">\#(String(stamp.prefix(10)))</time>"#
      })
  }

  static func days(_ days: [ListJobDaysResponse.Day], scope: String, _ context: RequestContext)
    -> HTML
  {
    let isLong = context.input["range"] == ChartRange.Kind.months.rawValue
    let range = ChartRange(isLong ? .months : .month, now: context.now)
    let days = days.filter { $0.completed > 0 && range.index(of: $0.startTime) != nil }
    guard let shortest = days.compactMap(\.minDuration).min(),
      let longest = days.compactMap(\.maxDuration).max()
    else { return "" }
    var chart = Chart(columns: range.count, ChartScale(duration: longest))
    for day in days {
      guard let index = range.index(of: day.startTime), let mean = day.meanDuration else {
        continue
      }
      let (low, high) = (day.minDuration ?? mean, day.maxDuration ?? mean)
      chart.add(
        index,
        chart.spread(
          index, low: low.milliseconds, mean: mean.milliseconds, high: high.milliseconds),
        title: "\(range.name(index)): \(mean.brief)"
          + (low == high ? "" : ", from \(low.brief) to \(high.brief)"),
        target: .executions(where: scope, RunOutcome.completed.term, range.term(index)))
    }
    let keys = [
      Chart.key("mean", "average of completed runs"),
      days.contains { $0.completed > 1 } ? Chart.key("spread", "min to max") : "",
      .muted(shortest == longest ? .duration(longest) : "\(shortest.brief) to \(longest.brief)"),
    ]
    return .section("Duration per day", chart.html(keys: keys, label: range.label))
  }
}
