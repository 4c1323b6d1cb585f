import Messages
import Units

/// A month of a schedule's times, in its time zone. Each day shows its worst state, and can be selected.
struct TimeCalendar {
  static let parameter = "day"
  private static let monthNames = [
    "January", "February", "March", "April", "May", "June", "July", "August", "September",
    "October",
    "November", "December",
  ]

  let schedule: Schedule
  private let first: CivilDate
  private let days: [ListScheduledTimesResponse.Day]

  /// Reads the month in the URL. The default is that of the oldest owed time, or else of the newest time.
  /// Returns nil while the cluster is being upgraded, and keeps no states yet.
  init?(of schedule: Schedule, _ context: RequestContext) async throws {
    func list(month: String = "", owed: Bool = false) async throws -> ListScheduledTimesResponse? {
      try await context.readIfServed(
        Methods.ScheduleService.listScheduledTimes,
        ListScheduledTimesRequest(
          pageSize: owed ? 1_000 : 1, schedule: schedule.id, owedOnly: owed, month: month))
    }
    var month = context.input["month"]
    if month.isEmpty {
      let row = try? await list(owed: schedule.owedTimes > 0)?.times.last
      month = String(
        ((row?.owed == true ? row?.localFirst : row?.localLast) ?? context.now.description).prefix(
          7))
    }
    guard let days = try? await list(month: month)?.days,
      let start = days.first.flatMap({ Instant(stamp: $0.date + "T00:00:00Z") })
    else { return nil }
    (self.schedule, self.days) = (schedule, days)
    first = CivilDate(daysSinceEpoch: start.seconds / 86_400)
  }

  /// - Parameter isRunnable: false for a watched job, which the cluster cannot start.
  func html(isRunnable: Bool, _ context: RequestContext) -> HTML {
    let isSelectable = isRunnable && context.may(.operator)
    func neighbour(_ day: Int64) -> Link {
      schedule.link.with("month", String(Instant(seconds: day * 86_400).description.prefix(7)))
    }
    let weekdays: [HTML] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"].map { "<b>\($0)</b>" }
    let blanks = [HTML](repeating: "<i></i>", count: Int((first.daysSinceEpoch + 3) % 7))
    let cells = days.enumerated().map { index, day in
      cell(
        index + 1, day, isSelectable: isSelectable && day.range?.startTime ?? .epoch < context.now)
    }
    let month = String(days[0].date.prefix(7))
    let actions: HTML = """
      <p class="actions"><input type="hidden" name="month" value="\(month)">\
      <button class="button" formaction="\(schedule.link / "run-days")">Run…</button>\
      <button class="button" formaction="\(schedule.link / "dismiss")">Dismiss…</button>\
      <span class="hint">These apply to the selected days, or to everything that is owed.</span></p>
      """
    let (before, after) = (first.daysSinceEpoch - 1, first.daysSinceEpoch + 31)
    return """
      <form class="time-calendar" id="times" method="get" action="\(schedule.link / "run-days")">\
      <nav aria-label="Months">\(HTML.link("‹ Earlier", neighbour(before)))\
      <b>\(Self.monthNames[first.month - 1]) \(String(first.year))</b>\
      \(HTML.link("Later ›", neighbour(after)))</nav>\
      <div class="days">\(weekdays)\(blanks)\(cells)</div>\(isSelectable ? actions : "")</form>
      """
  }

  private func cell(_ number: Int, _ day: ListScheduledTimesResponse.Day, isSelectable: Bool)
    -> HTML
  {
    let look: Badge.Look =
      switch day.state {
      case .open: .running
      case .done: .done
      case .failed: .failed
      case .missed: .warning
      default: .quiet
      }
    let word = day.count == 0 ? "" : DisplayName.of(day.state.word)
    let owed = day.owed == 0 ? "" : day.count == 1 ? "owed" : "\(day.owed.grouped) owed"
    let summary = [day.date, word, owed].filter { !$0.isEmpty }.joined(separator: ", ")
    let box: HTML = """
      <input type="checkbox" name="\(Self.parameter).\(day.date)" aria-label="\(summary)">
      """
    let state: HTML = """
      <svg aria-hidden="true"><use href="#i-\(look.rawValue)"/></svg><span>\(word)</span><small>\(owed)</small>
      """
    return """
      <label class="\(day.count == 0 ? "blank" : look.rawValue)\(if: day.owed > 0, " owed")" \
      title="\(summary)">\(isSelectable ? box : "")<em>\(String(number))</em>\(day.count == 0 ? "" : state)</label>
      """
  }
}
