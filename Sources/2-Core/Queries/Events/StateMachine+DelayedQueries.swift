import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  /// Finds an event that is or was delayed. Its id does not identify the entry that published it.
  func findDelayed(
    _ text: String, otherwise: QueryStep, then next: @escaping @Sendable (EventRecord) -> QueryStep
  ) -> QueryStep {
    guard let id = RecordID(text: text) else { return otherwise }
    if let event = delayedEvents[id] { return next(event) }
    return .read(
      [.get(Keys.key(.eventOffset, id))],
      QueryRun { found in
        guard let record = found.first?.first else { return otherwise }
        var reader = RecordReader(record.value)
        return .read(
          [.get(Keys.key(.event, reader.number()))],
          QueryRun { $0.first?.first.flatMap(EventReads.event).map(next) ?? otherwise })
      })
  }

  /// Like `getEvent`, but also finds delayed events.
  func getAnyEvent(_ request: GetEventRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    let plain = try getEvent(request, visibility)
    return findDelayed(request.event, otherwise: plain) { event in
      visibility.view(of: Rendering.event(event)).map { .answer($0.encoded()) } ?? plain
    }
  }

  /// Lists delayed events from the store, where they are sorted by id, so that the filter does not
  /// run on the event loop.
  func listDelayedEvents(_ request: ListEventsRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    if !request.name.isEmpty, let refusal = Names.refuse(pattern: request.name, "name") {
      return .refused(refusal)
    }
    let page = try Page(
      of: "delayed events", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: EventFields.all, path: "\(request.name)\u{0}\(request.source)")
    let list = DelayedList(
      request: request, page: page, visibility: visibility,
      sources: request.source.isEmpty ? [] : [request.source] + sources(ofModule: request.source),
      empty: ListEventsResponse(
        firstOffset: events.first, lastOffset: events.next - 1,
        delayedCount: UInt64(delayedEvents.count)))
    return .read(list.reads, QueryRun { .answer(list.answer($0[0], last: $0[1].first).encoded()) })
  }
}

private struct DelayedList: Sendable {
  let request: ListEventsRequest
  let page: Page
  let visibility: Visibility
  /// The sources to match. Empty matches any source.
  let sources: [String]
  let empty: ListEventsResponse

  /// Reads the next records, and the very last record to detect the end of the list.
  var reads: [StoreRead] {
    var range = Keys.all(.delayedEvent)
    if page.after > 0 {
      let key = Keys.key(.delayedEvent, page.after)
      if page.isDescending { range.upper = key } else { range.lower = key + [0] }
    }
    return [
      .scan(range, reversed: page.isDescending, limit: 4_000, bytes: 2 << 20),
      .scan(range, reversed: !page.isDescending, limit: 1, bytes: 1),
    ]
  }

  func answer(_ records: [StoreRecord], last: StoreRecord?) -> ListEventsResponse {
    var response = empty
    var (scanned, work) = (0, 0)
    for record in records where response.events.count < page.size && work < Filter.maxWorkElsewhere
    {
      scanned += 1
      guard let event = EventRecord(offset: 0, record.value),
        request.name.isEmpty || EventPattern.matches(request.name, event.name),
        sources.isEmpty || sources.contains(event.source),
        var shown = visibility.view(of: Rendering.event(event)),
        page.filter.matches(event, work: &work)
      else { continue }
      if request.omitPayloads { shown.payload = [] }
      response.events.append(shown)
    }
    guard let key = records.prefix(scanned).last?.key, key != last?.key, let id = Keys.number(key)
    else { return response }
    response.nextPageToken = page.token(id)
    if response.events.count < page.size {
      response.note = ListNote(stoppedEarly: true, scanned: UInt64(scanned))
    }
    return response
  }
}
