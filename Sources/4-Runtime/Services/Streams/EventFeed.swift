internal import DequeModule
internal import Messages
internal import Node
internal import Queries
internal import StateMachine

/// Delivers new events to the node's subscribers that have read all earlier events. Each event is
/// read and encoded once, and an index of the filters finds its subscribers.
///
/// A node has two feeds. The feed for filters with predicates works off the event loop, and does
/// not delay the other feed when it falls behind.
final class EventFeed {
  private let node: Node
  private let hasPredicates: Bool
  /// The rounds run one at a time, which keeps each subscriber's events in order. There is one
  /// round for the most recently read page, and one for each subscriber that is catching up.
  private var rounds: Deque<(round: FeedRound, only: UInt64?, done: () -> Void)> = []
  /// The value of `next` when subscribers were last offered a progress mark.
  private var marked: UInt64 = 0
  private var subscribers: [UInt64: Subscriber] = [:]
  private var filters = EventFilters()
  private var lastID: UInt64 = 0
  /// The next offset to read.
  private var next: UInt64 = 0
  /// The most recently read items, which serve subscribers that are slightly behind. Otherwise,
  /// when a thousand clients subscribe at once, each would read the same pages to catch up with the
  /// feed.
  private var recent: Deque<StoredEvents.Item> = []
  private var recentBytes = 0
  /// `recent` holds every item from this offset onward.
  private var recentFrom: UInt64 = 0
  private var watch: WatchID?
  private var isReading = false
  private var hasNewEvents = false

  init(_ node: Node, hasPredicates: Bool) {
    self.node = node
    self.hasPredicates = hasPredicates
  }

  private static let pageSize = 200
  private static let recentItemLimit = 1_000
  private static let recentByteLimit = 2 << 20

  /// Adds a subscriber that has received everything before `offset`. The subscriber calls `start`
  /// when it is ready for events.
  ///
  /// - Parameter end: the end of the log, if the subscriber has just reached it. Only such a
  ///   subscriber may start an idle feed, or later subscribers would have to wait while the feed
  ///   reads the first one's history.
  /// - Returns: the subscriber's ID, or nil if it must read by itself because it is too far behind
  ///   or the node has reached its limit of watchers.
  func join(_ subscriber: Subscriber, from offset: UInt64, end: UInt64?) -> UInt64? {
    if subscribers.isEmpty && !isReading {
      guard let end else { return nil }
      next = end
      marked = end
      recent = []
      recentBytes = 0
      recentFrom = end
    }
    guard offset >= recentFrom else { return nil }
    if watch == nil {
      watch = node.watchEvents { [weak self] _, _ in
        self?.hasNewEvents = true
        self?.readNext()
      }
      guard watch != nil else { return nil }
      // Events committed since the subscriber read the log were announced before this watch
      // existed.
      hasNewEvents = true
    }
    lastID += 1
    subscribers[lastID] = subscriber
    filters.insert(lastID, subscriber.matcher)
    return lastID
  }

  /// Sends a newly joined subscriber the items that the feed has already read, starting at
  /// `offset`.
  func start(_ id: UInt64, from offset: UInt64) {
    guard let matcher = subscribers[id]?.matcher else { return }
    let missed = recent.reversed().prefix { $0.offsets.upperBound > offset }
    var own = EventFilters()
    if !missed.isEmpty { own.insert(id, matcher) }
    run(FeedRound(missed.reversed(), own), only: id) { [self, next] in
      subscribers[id]?.sendLiveMark(before: max(next, offset))
    }
    readNext()
  }

  func leave(_ id: UInt64) {
    guard let subscriber = subscribers.removeValue(forKey: id) else { return }
    filters.remove(id, subscriber.matcher)
    guard subscribers.isEmpty, let watch else { return }
    node.unwatch(watch)
    self.watch = nil
    hasNewEvents = false
  }

  private func readNext() {
    guard !isReading, hasNewEvents, !subscribers.isEmpty else { return }
    isReading = true
    hasNewEvents = false
    let query = StoredEvents.query(from: next, limit: EventFeed.pageSize)
    node.query(query, .stale, for: nil) { [self] answer in
      switch answer.result {
      case .failure(let failure):
        isReading = false
        for id in filters.ids { subscribers[id]?.fail(failure, answer.position) }
      case .success(let bytes): distribute(StoredEvents(bytes))
      }
    }
  }

  private func distribute(_ page: StoredEvents) {
    let items = Array(page)
    // Set this before the delivery, during which subscribers may leave and join again.
    next = items.last?.offsets.upperBound ?? next
    for item in items { keep(item) }
    hasNewEvents = hasNewEvents || next < page.end
    run(FeedRound(items, filters)) { [self, lastID] in
      if next - marked >= Subscriber.markSpacing {
        marked = next
        // Subscribers that joined later have not caught up yet.
        for (id, subscriber) in subscribers where id <= lastID {
          subscriber.sendProgress(before: next)
        }
      }
      isReading = false
      readNext()
    }
  }

  private func keep(_ item: StoredEvents.Item) {
    recent.append(item)
    recentBytes += item.size
    while recent.count > EventFeed.recentItemLimit || recentBytes > EventFeed.recentByteLimit {
      let first = recent.removeFirst()
      recentBytes -= first.size
      recentFrom = first.offsets.upperBound
    }
  }

  // MARK: Rounds

  private func run(_ round: FeedRound, only id: UInt64? = nil, done: @escaping () -> Void) {
    guard hasPredicates, !round.isDone else {
      var round = round
      deliver(round.step(maxWork: .max))
      return done()
    }
    rounds.append((round, id, done))
    if rounds.count == 1 { continueRounds() }
  }

  private func continueRounds() {
    while let id = rounds.first?.only, subscribers[id] == nil { rounds.removeFirst() }
    guard let round = rounds.first?.round else { return }
    node.runInBackground { () -> (FeedRound, [FeedRound.Match]) in
      var round = round
      let matches = round.step(maxWork: EventPage.maxWork)
      return (round, matches)
    } then: { [self] round, matches in
      deliver(matches)
      rounds[0].round = round
      if round.isDone || subscribers.isEmpty {
        let done = rounds[0].done
        done()
        rounds.removeFirst()
      }
      continueRounds()
    }
  }

  private func deliver(_ matches: [FeedRound.Match]) {
    for match in matches {
      for receiver in match.receivers { subscribers[receiver.id]?.deliver(match, as: receiver) }
    }
  }
}

extension StoredEvents.Item {
  /// The approximate size in memory.
  fileprivate var size: Int {
    if case .event(let event) = self { return event.payload.count + 512 }
    return 64
  }
}
