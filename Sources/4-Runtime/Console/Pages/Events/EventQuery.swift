import Messages
import Units

/// The query in the URL of the events list.
struct EventQuery {
  private static let fields = [
    "name", "source", "key", "system", "time", "headers", "labels", "offset", "payload",
    "createdAt",
  ]
  private static let maxRounds = 8
  /// The search for an offset stops at this precision, because the node reads this many events at a
  /// time anyway.
  private static let seekPrecision: UInt64 = 1_000

  private let input: Parameters
  private let job: String
  /// The typed text, converted to a filter.
  let typed: String
  let time: TimeWindow

  init(_ context: RequestContext) {
    input = context.input
    time = TimeWindow(input, now: context.now)
    let (bar, search) = (SearchBar(input), TypedSearch(input["filter"], fields: EventQuery.fields))
    typed =
      search.isFilter
      ? search.filter(offset: bar.offset)
      : FilterText.words(search.words, in: ["name", "source", "key"])
    // System events about a job have the job's name as their key.
    let (source, key) = (bar.jobTerm("source"), bar.jobTerm("key"))
    job = source.isEmpty ? "" : "\(source) OR (\(key) AND system = true)"
  }

  var name: String { input["name"].trimmed }
  var module: String { input["module"].trimmed }
  var isDelayed: Bool { input["delayed"] == "true" }
  var isOldestFirst: Bool { input["order"] == "time" }

  /// Whether system events are listed. A search by name includes them automatically.
  var includesSystem: Bool { input["system"] == "true" || !name.isEmpty && !name.hasPrefix("*") }

  /// The query as a filter for subscriptions and replays, which cannot select by module.
  var selection: EventFilter {
    EventFilter(
      names: name.isEmpty ? [] : [name], source: input["source"].trimmed, key: input["key"].trimmed,
      predicate: FilterText.all([job, typed]), includeSystem: includesSystem)
  }

  /// The filter terms from the page's controls.
  var terms: [String] {
    [
      FilterText.term("source", selection.source), FilterText.term("key", selection.key), job,
      includesSystem ? "" : "system = false",
    ] + time.terms("time")
  }

  /// Returns filter terms for the offsets around the chosen times, because the node can seek by
  /// offset but not by time. Later pages take them from the URL, because a page token is valid only
  /// with the same filter.
  func offsets(_ context: RequestContext) async throws -> String {
    guard input["page"].isEmpty else { return input["page.offsets"] }
    guard !isDelayed, time.problem == nil else { return "" }
    var terms: [String] = []
    if let start = time.start { terms.append("offset >= \(try await seek(start, context).before)") }
    if let end = time.end, end < context.now {
      terms.append("offset <= \(try await seek(end, context).after)")
    }
    return FilterText.all(terms)
  }

  private func seek(_ time: Instant, _ context: RequestContext) async throws -> (
    before: UInt64, after: UInt64
  ) {
    func first(from offset: UInt64) async throws -> ListEventsResponse {
      try await context.read(
        Methods.EventService.listEvents,
        ListEventsRequest(
          pageSize: 1, filter: "offset >= \(offset)", orderBy: "create_time asc", omitPayloads: true
        ))
    }
    let all = try await first(from: .max)
    var (before, after) = (all.firstOffset, all.lastOffset)
    while before + EventQuery.seekPrecision < after {
      let middle = before + (after - before) / 2
      let list = try await first(from: middle)
      // A scoped role may see no events near this offset. The current bounds are still valid.
      if list.events.isEmpty, !list.nextPageToken.isEmpty { break }
      if let found = list.events.first?.time, found < time {
        before = middle
      } else {
        after = middle
      }
    }
    return (before, after)
  }

  /// Reads one page of events. Most events are system events, so a single call may find few others;
  /// the search then continues for a short time.
  func read(_ listing: inout Listing, _ context: RequestContext) async throws -> ListEventsResponse
  {
    var list = ListEventsResponse(nextPageToken: listing.pageToken)
    let deadline = Instant.now + .milliseconds(150)
    for _ in 0..<EventQuery.maxRounds {
      let earlier = list
      list = try await listing.read(
        Methods.EventService.listEvents,
        ListEventsRequest(
          pageSize: Listing.pageSize - UInt32(earlier.events.count),
          pageToken: earlier.nextPageToken, filter: listing.filter,
          orderBy: isOldestFirst ? "create_time asc" : "", name: name, source: module,
          delayed: isDelayed), context)
      list.events = earlier.events + list.events
      if let note = earlier.note {
        list.note?.scanned += note.scanned
        // The live stream must continue from the offset at which the first call began.
        list.lastOffset = earlier.lastOffset
      }
      guard list.note?.stoppedEarly == true, Instant.now < deadline else { break }
    }
    return list
  }
}
