import Messages
import Units

/// A chart of finished executions over time. Each bar links to its executions.
struct OutcomeChart {
  private let range: ChartRange
  private var bars: [[RunOutcome: Int64]]

  private init(_ range: ChartRange) {
    self.range = range
    bars = Array(repeating: [:], count: range.count)
  }

  /// - Parameter scope: the filter for the executions that `days` counts.
  /// - Parameter job: the job whose per-minute counts are read. It is empty for the whole cluster,
  ///   and nil if the scope has no such counts.
  static func section(
    _ days: ListJobDaysResponse, scope: String, minutesOf job: String?, _ context: RequestContext
  )
    async throws -> HTML
  {
    let kinds = ChartRange.Kind.allCases.filter { $0.isDaily || job != nil }
    // The overview shows last night. A job's short history would be a single bar among thirty days.
    let isOld = days.days.contains { context.now - ($0.startTime ?? context.now) > .hours(48) }
    let usual: ChartRange.Kind = job == nil || job != "" && isOld ? .month : .day
    let kind = kinds.first { $0.rawValue == context.input["range"] } ?? usual
    var chart = OutcomeChart(ChartRange(kind, now: context.now))
    var remark = HTML()
    if kind.isDaily {
      for day in days.days { chart.add(day.startTime, day.completed, day.failed, day.cancelled) }
      remark = .line(
        "Days are in UTC", days.note.map { "includes only the first \($0.scanned.of("job"))" })
    } else {
      let outcomes: ListOutcomesResponse? = try await context.readIfServed(
        Methods.ExecutionService.listOutcomes,
        ListOutcomesRequest(job: job ?? "", startTime: chart.range.start(of: 0)))
      guard let outcomes else { return "" }
      for one in outcomes.minutes {
        chart.add(
          one.startTime, one.completed, one.failed + one.timeout + one.expired, one.cancelled)
      }
    }
    let ranges = HTML.tabs(
      "Range", kinds.map { (.text($0.title), context.here.with("range", $0.rawValue), $0 == kind) })
    return .section(
      "Finished per \(chart.range.stepName)", aside: ranges, chart.html(scope, remark))
  }

  /// Returns whether the chart would add nothing to a job's recent runs. That is the case for a job that
  /// succeeds at most once a day, whose bars would all be equal.
  static func isUniform(_ days: [ListJobDaysResponse.Day]) -> Bool {
    days.allSatisfy { $0.completed <= 1 && $0.failed == 0 && $0.cancelled == 0 }
  }

  private mutating func add(
    _ time: Instant?, _ completed: UInt64, _ failed: UInt64, _ cancelled: UInt64
  ) {
    guard let index = range.index(of: time) else { return }
    for (outcome, count) in [
      (RunOutcome.completed, completed), (.failed, failed), (.cancelled, cancelled),
    ]
    where count > 0 {
      bars[index][outcome, default: 0] += Int64(clamping: count)
    }
  }

  private func html(_ scope: String, _ remark: HTML) -> HTML {
    let highest = bars.map { $0.values.reduce(0, +) }.max() ?? 0
    guard highest > 0 else {
      return #"<p class="empty">No executions finished in this period.</p>"#
    }
    var chart = Chart(columns: range.count, ChartScale(count: max(3, highest)))
    for (index, bar) in bars.enumerated() where !bar.isEmpty {
      let parts = RunOutcome.allCases.compactMap { outcome in bar[outcome].map { (outcome, $0) } }
      let text = parts.reversed().map { "\($1.grouped) \($0.rawValue)" }.joined(separator: ", ")
      chart.add(
        index, chart.stack(index, parts.map { ($0.look, $1) }),
        title: "\(range.name(index)): \(text)",
        target: .executions(where: scope, range.term(index)))
    }
    let since = FilterText.term("end_time", range.start(of: 0).stamp, ">=")
    let keys = RunOutcome.allCases.reversed().map { outcome -> HTML in
      let sum = bars.reduce(0) { $0 + $1[outcome, default: 0] }
      let number = HTML.count(sum, .executions(where: scope, outcome.term, since))
      return sum == 0 ? "" : Chart.key(outcome.look, "\(number) \(outcome.rawValue)")
    }
    return chart.html(keys: keys + [.muted(remark)], label: range.label)
  }
}
