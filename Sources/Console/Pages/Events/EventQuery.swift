import Messages
import Units

/// What the address of the list of events asks for.
struct EventQuery {
  private static let fields = [
    "name", "source", "key", "system", "time", "headers", "labels", "offset", "payload",
    "createdAt",
  ]
  private static let maxRounds = 8
  /// The node reads so many events at a time anyway.
  private static let seekPrecision: UInt64 = 1_000

  private let input: Parameters
  private let job: String
  /// The typed text as a filter.
  let typed: String
  let time: TimeWindow

  init(_ visit: RequestContext) {
    input = visit.input
    time = TimeWindow(input, now: visit.now)
    let (bar, search) = (SearchBar(input), TypedSearch(input["filter"], fields: EventQuery.fields))
    typed =
      search.isFilter
      ? search.filter(offset: bar.offset)
      : FilterText.words(search.words, in: ["name", "source", "key"])
    // The runtime's events about a job have its name as their key.
    let (source, key) = (
      FilterText.term("source", bar.jobName), FilterText.term("key", bar.jobName)
    )
    job = source.isEmpty ? "" : "\(source) OR (\(key) AND system = true)"
  }

  var name: String { input["name"].trimmed }
  var module: String { input["module"].trimmed }
  var isDelayed: Bool { input["delayed"] == "true" }
  var isOldestFirst: Bool { input["order"] == "time" }

  /// Whoever names events wants them, also if they are the runtime's.
  var includesSystem: Bool { input["system"] == "true" || !name.isEmpty && !name.hasPrefix("*") }

  /// In the terms that subscriptions and replays know, which have no module.
  var selection: EventFilter {
    EventFilter(
      names: name.isEmpty ? [] : [name], source: input["source"].trimmed, key: input["key"].trimmed,
      predicate: FilterText.all([job, typed]), includeSystem: includesSystem)
  }

  /// Those of the controls.
  var terms: [String] {
    [
      FilterText.term("source", selection.source), FilterText.term("key", selection.key), job,
      includesSystem ? "" : "system = false",
    ] + time.terms("time")
  }

  /// Offsets around the chosen times, as filter terms: the node seeks by offset, but not by time. Later
  /// pages get them from their address, since a page token belongs to its filter.
  func offsets(_ visit: RequestContext) async throws -> String {
    guard input["page"].isEmpty else { return input["page.offsets"] }
    guard !isDelayed, time.problem == nil else { return "" }
    var terms: [String] = []
    if let start = time.start { terms.append("offset >= \(try await seek(start, visit).before)") }
    if let end = time.end, end < visit.now {
      terms.append("offset <= \(try await seek(end, visit).after)")
    }
    return FilterText.all(terms)
  }

  private func seek(_ time: Instant, _ visit: RequestContext) async throws -> (
    before: UInt64, after: UInt64
  ) {
    func first(from offset: UInt64) async throws -> ListEventsResponse {
      try await visit.read(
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
      // A narrowed role may see nothing nearby. The bounds so far still hold.
      if list.events.isEmpty, !list.nextPageToken.isEmpty { break }
      if let found = list.events.first?.time, found < time {
        before = middle
      } else {
        after = middle
      }
    }
    return (before, after)
  }

  /// Most events are the runtime's, so one call may find few others. It goes on for a moment.
  func read(_ listing: inout Listing, _ visit: RequestContext) async throws -> ListEventsResponse {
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
          delayed: isDelayed), visit)
      list.events = earlier.events + list.events
      if let note = earlier.note {
        list.note?.scanned += note.scanned
        // The stream goes on from where the first call began.
        list.lastOffset = earlier.lastOffset
      }
      guard list.note?.stoppedEarly == true, Instant.now < deadline else { break }
    }
    return list
  }
}
