import Messages
import Units

extension StateMachine {
  func getEvent(_ request: GetEventRequest, _ visibility: Visibility) throws(Failure) -> QueryStep {
    if request.event.hasPrefix("#") {
      guard let offset = UInt64(request.event.dropFirst()), offset > 0 else {
        throw .field("event", .idInvalid, "'\(request.event)' is no offset, as '#42'")
      }
      guard offset >= events.first else {
        throw Failure(
          .outOfRange, .offsetTrimmed, "events before #\(events.first) were trimmed",
          metadata: [Failure.Entry("first_offset", "\(events.first)")])
      }
      return .read(
        [.get(Keys.key(.event, offset))],
        QueryRun { found throws(Failure) in
          guard let record = found.first?.first,
            let event = EventRecord(offset: offset, record.value),
            let shown = visibility.view(of: Rendering.event(event))
          else { throw .notFound("event", "#\(offset)") }
          return .answer(shown.encoded())
        })
    }
    let id = try queriedID(request.event, "event", "event")
    return .read(
      [.get(Keys.key(.eventIndex, id.index.rawValue))],
      QueryRun { found throws(Failure) in
        guard let range = EventReads.range(found.first) else {
          throw .gone("event", id)
        }
        return .read(
          [range],
          QueryRun { found throws(Failure) in
            for record in found.first ?? [] {
              if let event = EventReads.event(record), event.id == id,
                let shown = visibility.view(of: Rendering.event(event))
              {
                return .answer(shown.encoded())
              }
            }
            throw .gone("event", id)
          })
      })
  }

  func listEvents(_ request: ListEventsRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    if !request.name.isEmpty, let refusal = Names.refuse(pattern: request.name, "name") {
      return .refused(refusal)
    }
    let page = try Page(
      of: listName("events"), request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: [
        "name", "source", "key", .init("system", .flag), .init("time", .time), "headers.",
        "labels.",
      ], path: request.name + (request.source.isEmpty ? "" : "\u{0}\(request.source)"))
    var list = EventList(
      request: request, page: page, visibility, first: events.first, last: events.next - 1)
    if !request.source.isEmpty {
      list.sources = Set([request.source] + jobNames(ofModule: request.source))
    }
    return list.step(from: page.after)
  }

  /// The source of a handler's events is its job.
  private func jobNames(ofModule name: String) -> [String] {
    guard let id = modules.place(ofName: name).map({ modules.modules[$0].id }) else { return [] }
    return jobs.order.filter { jobs[job: $0].module == id }.map { jobs[job: $0].name }
  }
}

/// A list of events that is being read.
private struct EventList: Sendable {
  var request: ListEventsRequest
  var page: Page
  var visibility: Visibility
  var first: UInt64
  var last: UInt64
  /// Empty for any.
  var sources: Set<String> = []
  private var found: [Event] = []
  private var scanned: UInt64 = 0
  private var rounds = 0
  private var work = 0
  private var room = Page.mostBytes

  init(
    request: ListEventsRequest, page: Page, _ visibility: Visibility, first: UInt64, last: UInt64
  ) {
    self.visibility = visibility
    self.request = request
    self.page = page
    self.first = first
    self.last = last
  }

  private var isFiltered: Bool {
    !page.filter.terms.isEmpty || !request.name.isEmpty || !request.source.isEmpty
      || visibility.isLimited
  }
  private var limit: Int { isFiltered ? 1_000 : page.size }

  /// `after` is the offset of the last event that was examined, 0 for none.
  func step(from after: UInt64) -> QueryStep {
    var range = Keys.Range(
      lower: Keys.key(.event, first), upper: Keys.key(.event, last + 1))
    if after > 0 {
      if page.isDescending {
        range.upper = Keys.key(.event, max(after, first))
      } else {
        range.lower = Keys.key(.event, min(after, last) + 1)
      }
    }
    return .read(
      [.scan(range, reversed: page.isDescending, limit: limit, bytes: 4 << 20)],
      QueryRun { found in
        var list = self
        return list.addMatches(found.first ?? [])
      })
  }

  private mutating func addMatches(_ records: [StoreRecord]) -> QueryStep {
    rounds += 1
    var at: UInt64 = 0
    for record in records {
      guard let event = EventReads.event(record) else { continue }
      if at > 0, work >= Filter.mostWorkElsewhere { return answer(next: at) }
      scanned += 1
      at = event.offset
      guard isWanted(event), var message = visibility.view(of: Rendering.event(event)) else {
        continue
      }
      if request.omitPayloads { message.payload = [] }
      room -= message.payload.count + 1_000
      if room < 0, !found.isEmpty {
        return answer(next: page.isDescending ? at + 1 : at - 1)
      }
      found.append(message)
      if found.count == page.size { return answer(next: isAtEnd(at) ? 0 : at) }
    }
    if at == 0 || isAtEnd(at) { return answer(next: 0) }
    return rounds < 4 ? step(from: at) : answer(next: at)
  }

  private func isAtEnd(_ offset: UInt64) -> Bool {
    page.isDescending ? offset <= first : offset >= last
  }

  private mutating func isWanted(_ event: EventRecord) -> Bool {
    if !request.name.isEmpty && !EventPattern.matches(request.name, event.name) { return false }
    if !sources.isEmpty && !sources.contains(event.source) { return false }
    return page.filter.matches(work: &work) { field in
      switch field {
      case "name": return .text(event.name)
      case "source": return .text(event.source)
      case "key": return .text(event.key)
      case "system": return .flag(event.source == StateMachine.systemSource)
      case "time": return .time(event.time)
      default:
        // `headers.KEY`, or its older name `labels.KEY`.
        let key = field.drop { $0 != "." }.dropFirst()
        return event.headers.first { $0.key == key }.map { .text($0.value) } ?? .none
      }
    }
  }

  private func answer(next: UInt64) -> QueryStep {
    var response = ListEventsResponse(events: found)
    response.firstOffset = first
    response.lastOffset = last
    response.nextPageToken = next == 0 ? "" : page.token(next)
    if next != 0 && found.count < page.size {
      response.note = ListNote(stoppedEarly: true, scanned: scanned)
    }
    return .answer(response.encoded())
  }
}

/// Reads of events.
enum EventReads {
  /// The scan of an entry's events, from the index record of that entry.
  static func range(_ found: [StoreRecord]?) -> StoreRead? {
    guard let record = found?.first else { return nil }
    var reader = RecordReader(record.value)
    let first = reader.number()
    let count = reader.number()
    guard !reader.isDamaged, count > 0, count <= 65_535 else { return nil }
    return .scan(
      Keys.Range(lower: Keys.key(.event, first), upper: Keys.key(.event, first + count)),
      reversed: false, limit: Int(count), bytes: 16 << 20)
  }

  static func event(_ record: StoreRecord) -> EventRecord? {
    Keys.number(record.key).flatMap { EventRecord(offset: $0, record.value) }
  }
}
