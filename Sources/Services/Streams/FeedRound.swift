internal import StateMachine
internal import Units

/// Finds the receivers of some items of a feed, in steps of bounded work, on any thread.
struct FeedRound: Sendable {
  /// Rights may change before the event is sent, so there is a verdict for each way to see it.
  struct Receiver: Sendable {
    var id: UInt64
    var matchesWhole = true
    var matchesRedacted = true
  }

  struct Match: Sendable {
    var item: StoredEvents.Item
    /// Empty unless the item is an event.
    var response: Bytes = []
    var receivers: [Receiver] = []
  }

  private var items: ArraySlice<StoredEvents.Item>
  private let filters: EventFilters
  /// Those that are left of the first item.
  private var candidates: ArraySlice<UInt64>?

  /// What a message counts, so that a step leaves the event loop a thousand to send at most.
  private static let workToSend = EventPage.maxWork / 1_000

  init(_ items: [StoredEvents.Item], _ filters: EventFilters) {
    self.items = items[...]
    self.filters = filters
  }

  var isDone: Bool { items.isEmpty }

  mutating func step(maxWork: Int) -> [Match] {
    var (matches, work): ([Match], Int) = ([], 0)
    while work < maxWork, let item = items.first {
      var match = Match(item: item)
      var event: EventRecord?
      if case .event(let record) = item { event = record }
      var rest = candidates ?? (event.map(filters.subscribers) ?? filters.ids)[...]
      let redacted = event.flatMap(Visibility.redacted)
      while work < maxWork, let id = rest.popFirst() {
        var receiver = Receiver(id: id)
        if let event, let matcher = filters.predicates[id] {
          receiver.matchesWhole = matcher.matches(event, work: &work)
          receiver.matchesRedacted =
            redacted.map { matcher.matches($0, work: &work) } ?? receiver.matchesWhole
        }
        guard receiver.matchesWhole || receiver.matchesRedacted else { continue }
        match.receivers.append(receiver)
        work += FeedRound.workToSend + (event?.payload.count ?? 0) / 128
      }
      candidates = rest.isEmpty ? nil : rest
      if rest.isEmpty { items.removeFirst() }
      if match.receivers.isEmpty { continue }
      match.response = event?.subscribeResponse() ?? []
      matches.append(match)
    }
    return matches
  }
}
