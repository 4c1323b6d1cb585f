internal import Definitions
internal import Queries
internal import StateMachine
internal import Units

/// A page of stored events, filtered and encoded for one subscriber. It is built off the event
/// loop.
struct EventPage: Sendable {
  enum Item: Sendable {
    case event(offset: UInt64, response: Bytes)
    case missing(Range<UInt64>, StoredEvents.Cause)
  }

  private(set) var items: [Item] = []
  /// The offset at which the next page starts.
  let next: UInt64
  /// The end of the log or of the requested range, if the page reaches it.
  let end: UInt64?

  static let maxEvents = 1_000
  /// About ten milliseconds of work, after which the thread is yielded to other subscribers.
  static let maxWork = 100_000

  init(_ stored: StoredEvents, _ matcher: EventMatcher, since: Instant?, _ visibility: Visibility?)
  {
    var (stored, work) = (stored, 0)
    while work < EventPage.maxWork, let item = stored.next() {
      switch item {
      case .missing(let offsets, let cause): items.append(.missing(offsets, cause))
      case .event(let event):
        guard event.time >= since ?? event.time,
          let shown = visibility == nil ? event : visibility?.shown(event),
          matcher.matches(shown, work: &work)
        else { continue }
        items.append(.event(offset: shown.offset, response: shown.subscribeResponse()))
      }
    }
    next = stored.position
    end = stored.hasMore ? nil : stored.end
  }
}
