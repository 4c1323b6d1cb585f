internal import Leader
internal import Queries
internal import StateMachine
internal import Units

/// Finds the receivers of a batch of feed items, in steps of limited work. It may run on any
/// thread.
struct FeedRound: Sendable {
  /// A subscriber's permissions may change before the event is sent, so the filter is evaluated for
  /// both the whole and the redacted event.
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
  /// The subscribers that remain to be checked for the first item.
  private var candidates: ArraySlice<UInt64>?

  /// The work charged per message, so that one step gives the event loop at most a thousand
  /// messages to send.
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
