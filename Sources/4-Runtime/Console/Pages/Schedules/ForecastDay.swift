import Messages
import Units

/// The scheduled runs in a period of 24 hours. Schedules that run hourly or more often would hide
/// the others, so they are listed separately and excluded from the request to the node.
struct ForecastDay {
  private static let minFrequentPerDay = 24
  /// A search lists each run of its frequent schedules if their total does not exceed this number.
  private static let maxItemizedPerDay = 1_500
  /// A filter may have 64 terms and 4,096 bytes. These limits leave the rest for the user's own
  /// terms.
  private static let maxExclusions = 40
  private static let maxFilterBytes = 4_000

  let start: Instant
  var end: Instant { start + .hours(24) }
  /// The runs, sorted by time and then by schedule.
  private(set) var items: [ForecastResponse.Item] = []
  /// The frequent schedules, with the most frequent first.
  private(set) var frequent: [Schedule] = []
  /// Set if there were too many runs. The runs from this time on are missing.
  private(set) var cutTime: Instant?

  init(from start: Instant, _ catalog: inout ScheduleCatalog, _ context: RequestContext)
    async throws
  {
    self.start = start
    guard !catalog.schedules.isEmpty else { return }
    var rates: [String: Int] = [:]
    for text in Set(catalog.schedules.map(\.expression)) {
      rates[text] = ScheduleWords.timesPerDay(text, from: start)
    }
    func rate(_ schedule: Schedule) -> Int { rates[schedule.expression] ?? 1 }
    var apart = catalog.schedules.filter { rate($0) >= Self.minFrequentPerDay }
      .sorted { (rate($1), $0.path) < (rate($0), $1.path) }
    let isSearch = !catalog.listing.typed.isEmpty
    if isSearch, apart.count == catalog.schedules.count,
      apart.count == 1 || apart.map(rate).reduce(0, +) <= Self.maxItemizedPerDay
    {
      apart = []
    }
    frequent = apart.filter { [end] in
      $0.standstill.isEmpty && $0.nextRunTime ?? end < end && $0.endTime ?? end >= start
    }
    let wanted = Set(catalog.schedules.map(\.path)).subtracting(apart.map(\.path))
    guard !wanted.isEmpty else { return }
    try await read(
      wanted, filter: Self.filter(for: wanted, catalog, from: start), &catalog, context)
    items.sort { ($0.due, $0.schedule) < ($1.due, $1.schedule) }
  }

  /// Returns a filter that excludes as many unwanted schedules as fit, so that the node does not
  /// compute runs that would be dropped here.
  private static func filter(
    for wanted: Set<String>, _ catalog: ScheduleCatalog, from start: Instant
  )
    -> String
  {
    let shown = catalog.schedules.filter { wanted.contains($0.path) }
    var (filter, room) = (catalog.filter, maxExclusions)
    func add(_ term: String) {
      let longer = FilterText.all([filter, term])
      if longer.utf8.count <= maxFilterBytes { filter = longer }
    }
    let jobs = Set(shown.map(\.job))
    if jobs.count <= room * 3 / 4 {
      add(jobs.sorted().map { FilterText.term("job", $0) }.joined(separator: " OR "))
      room -= jobs.count
    }
    var loads = catalog.expressionCounts
    for schedule in shown { loads[schedule.expression] = nil }
    let heaviest = loads.map { ($1 * ScheduleWords.timesPerDay($0, from: start), $0) }.sorted(by: >)
    for (load, text) in heaviest.prefix(room) where load >= minFrequentPerDay {
      add(FilterText.term("expression", text, "!="))
    }
    return filter
  }

  private mutating func read(
    _ wanted: Set<String>, filter: String, _ catalog: inout ScheduleCatalog,
    _ context: RequestContext
  ) async throws {
    var request = ForecastRequest(
      range: TimeRange(startTime: start, endTime: end), filter: filter,
      pageSize: ScheduleCatalog.pageSize)
    for _ in 1...ScheduleCatalog.maxPages {
      let page: ForecastResponse = try await catalog.listing.read(
        Methods.ScheduleService.forecast, request, context)
      items += page.items.filter { wanted.contains($0.schedule) }
      request.pageToken = page.nextPageToken
      cutTime = page.nextPageToken.isEmpty ? nil : page.items.last?.due ?? start
      if cutTime == nil { return }
    }
  }
}
