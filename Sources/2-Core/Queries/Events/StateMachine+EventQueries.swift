import Definitions
import Messages
package import StateMachine
import Units

extension StateMachine {
  func getEvent(_ request: GetEventRequest, _ visibility: Visibility) throws(Failure) -> QueryStep {
    if request.event.hasPrefix("#") {
      guard let offset = UInt64(request.event.dropFirst()), offset > 0 else {
        throw .field(
          "event", .idInvalid,
          "invalid event offset '\(request.event)': use '#' and a positive number, such as '#42'")
      }
      guard offset >= events.first else {
        throw Failure(
          .outOfRange, .offsetTrimmed,
          "events before #\(events.first) have been deleted by retention",
          metadata: [Failure.Entry("first_offset", "\(events.first)")])
      }
      let wasPublished = offset < events.next && !events.gaps.contains { $0.contains(offset) }
      // A caller that sees only some events must not be able to tell a hidden event from a deleted
      // one.
      let tellsRemoval = wasPublished && !visibility.isLimited
      return .read(
        [.get(Keys.key(.event, offset))],
        QueryRun { [first = events.first] found throws(Failure) in
          if found[0].isEmpty, tellsRemoval {
            throw Failure(
              .outOfRange, .offsetTrimmed, "event #\(offset) has been deleted by retention",
              metadata: [Failure.Entry("first_offset", "\(first)")])
          }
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
      of: "events", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: EventFields.all,
      path: request.name + (request.source.isEmpty ? "" : "\u{0}\(request.source)"))
    var list = EventList(
      request: request, page: page, visibility, first: events.first, last: events.next - 1)
    list.delayedCount = UInt64(delayedEventCount)
    if !request.source.isEmpty {
      list.sources = Set([request.source] + sources(ofModule: request.source))
    }
    return list.step(from: page.after)
  }
}

/// The state of an event listing in progress.
private struct EventList: Sendable {
  var request: ListEventsRequest
  var page: Page
  var visibility: Visibility
  var first: UInt64
  var last: UInt64
  /// The offsets that can match the filter.
  var offsets: Range<UInt64>
  /// The sources to match. Empty matches any source.
  var sources: Set<String> = []
  var delayedCount: UInt64 = 0
  private var found: [Event] = []
  private var scanned: UInt64 = 0
  private var rounds = 0
  private var work = 0
  private var room = Page.maxBytes

  init(
    request: ListEventsRequest, page: Page, _ visibility: Visibility, first: UInt64, last: UInt64
  ) {
    self.visibility = visibility
    self.request = request
    self.page = page
    self.first = first
    self.last = last
    offsets = first..<max(first, last + 1)
    for term in page.filter.requiredTerms where term.field == "offset" && !term.isNegated {
      guard let bound = UInt64(term.text).map({ min($0, last + 1) }) else { continue }
      if !term.op.holds(-1, 0) { offsets = offsets.clamped(to: bound..<UInt64.max) }
      if !term.op.holds(1, 0) { offsets = offsets.clamped(to: 0..<bound + 1) }
    }
  }

  private var isFiltered: Bool {
    !page.filter.terms.isEmpty || !request.name.isEmpty || !request.source.isEmpty
      || visibility.isLimited
  }
  private var limit: Int { isFiltered ? 1_000 : page.size }

  /// `after` is the offset of the last event that was examined, or 0 at the start.
  func step(from after: UInt64) -> QueryStep {
    var offsets = offsets
    if after > 0 {
      offsets = offsets.clamped(
        to: page.isDescending ? 0..<after : min(after, last) + 1..<UInt64.max)
    }
    guard !offsets.isEmpty else { return answer(next: 0) }
    let range = Keys.Range(
      lower: Keys.key(.event, offsets.lowerBound), upper: Keys.key(.event, offsets.upperBound))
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
      if at > 0, work >= Filter.maxWorkElsewhere { return answer(next: at) }
      scanned += 1
      at = event.offset
      guard let shown = selected(event) else { continue }
      var message = Rendering.event(shown)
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
    page.isDescending ? offset <= offsets.lowerBound : offset + 1 >= offsets.upperBound
  }

  private mutating func selected(_ event: EventRecord) -> EventRecord? {
    guard request.name.isEmpty || EventPattern.matches(request.name, event.name),
      sources.isEmpty || sources.contains(event.source), let shown = visibility.shown(event)
    else { return nil }
    return page.filter.matches(shown, work: &work) ? shown : nil
  }

  private func answer(next: UInt64) -> QueryStep {
    var response = ListEventsResponse(events: found)
    response.firstOffset = first
    response.lastOffset = last
    response.delayedCount = delayedCount
    response.nextPageToken = next == 0 ? "" : page.token(next)
    if next != 0 && found.count < page.size {
      response.note = ListNote(stoppedEarly: true, scanned: scanned)
    }
    return .answer(response.encoded())
  }
}

/// Helpers for reading events from the store.
package enum EventReads {
  /// Returns the scan for an entry's events, given that entry's index record.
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

  package static func event(_ record: StoreRecord) -> EventRecord? {
    Keys.number(record.key).flatMap { EventRecord(offset: $0, record.value) }
  }
}

/// A coalesced event carries the complete state, so a requeue must not apply it after a newer one. The
/// leader looks for a newer execution that has ended, and apply for one that is live.
extension RequeueSource {
  /// Reads the index entry of the newest execution that has handled a later event for the same key.
  package var successorRead: StoreRead? {
    guard let key = coalescingKey else { return nil }
    let later = Keys.Range(
      lower: ExecutionIndex.key(label: key.low, RecordID(execution.rawValue + 1)),
      upper: ExecutionIndex.key(label: key.low, RecordID(.max)))
    return .scan(later, reversed: true, limit: 1, bytes: 1 << 10)
  }
}
