internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Streams events from an offset, a time or now, without a gap between history and present:
/// `Subscribe`.
///
/// A subscriber reads history by itself and joins the feed as soon as the feed holds the next
/// event. If it cannot keep up, it leaves the feed and reads on from there.
final class Subscriber {
  private let call: NodeCall
  private let node: Node
  private let feed: EventFeed
  private let request: SubscribeRequest
  /// The next offset to send; nil until it is known.
  private var next: UInt64?
  /// Muted while the subscriber is in the feed.
  private var watch: WatchID?
  /// Its id in the feed.
  private var feedID: UInt64?
  private var isReading = false
  private var hasNewEvents = true
  private var isOver = false
  private var hasSentLiveMark = false
  /// The newest offset when the call arrived.
  private var end: UInt64 = 0
  /// Whether `next` follows the newest event, as of the last read.
  private var isAtEnd = false

  var filter: EventFilter? { request.filter }

  init(_ request: SubscribeRequest, _ call: NodeCall, _ node: Node, _ feed: EventFeed) {
    self.request = request
    self.call = call
    self.node = node
    self.feed = feed
  }

  /// Begins when `queue` has found the newest event: what was published before the call is never
  /// missed.
  func start(in queue: SubscriberQueue) {
    call.onCancel { [self] _ in
      close()
      call.release()
    }
    call.onWritable { [self] in readNext() }
    if case .offset(let offset)? = request.start { next = max(offset, 1) }
    watchEvents()
    guard let watch else {
      return fail(
        Failure(
          .resourceExhausted, .quotaExceeded, "too many callers subscribe at this node",
          retryAfter: .seconds(1)), .zero)
    }
    // It only keeps the place: `begin` looks for new events anyway.
    node.mute(watch)
    isReading = true
    queue.add { [self] in begin($0) }
  }

  private func begin(_ newest: SubscriberQueue.NewestEvent) {
    guard !isOver else { return }
    isReading = false
    // The read was for several subscribers.
    if let refusal = call.refusal { return fail(refusal, .zero) }
    if let watch { node.unwatch(watch) }
    watchEvents()
    switch newest.offset {
    case .failure(let failure): fail(failure, newest.position)
    case .success(let offset):
      end = offset
      if next == nil {
        if case .startTime? = request.start {
          next = 1
        } else {
          next = offset + 1
          isAtEnd = true
        }
      }
      readNext()
    }
  }

  // MARK: Reading alone

  private func watchEvents() {
    watch = node.watchEvents { [weak self] _, _ in
      self?.hasNewEvents = true
      self?.readNext()
    }
  }

  private func readNext() {
    guard !isReading, !isOver, hasNewEvents, feedID == nil, watch != nil, let from = next,
      call.isWritable
    else { return }
    hasNewEvents = false
    // The live mark promises everything that was published before the call.
    if !request.historyOnly, from > end, joinFeed(from: from) { return }
    isReading = true
    isAtEnd = false
    EventPage.read(from: from, at: node, for: call) { [self] result, position in
      guard !isOver else { return }
      switch result {
      case .failure(let failure): fail(failure, position)
      case .success(let page): send(page)
      }
    }
  }

  private func send(_ page: EventPage) {
    for item in page.items { sendIfWanted(item) }
    next = page.next
    isReading = false
    if request.historyOnly && (page.next > end || !page.hasMore) {
      close()
      return call.finish()
    }
    if page.hasMore {
      hasNewEvents = true
    } else {
      isAtEnd = true
      // If the feed cannot take the subscriber, it continues alone.
      if !joinFeed(from: page.next) && !hasNewEvents { sendLiveMark(before: page.next) }
    }
    readNext()
  }

  private func sendIfWanted(_ item: SubscribeResponse.Item) {
    if case .event(let event) = item,
      isBeforeStart(event) || !EventFilters.matches(event, request.filter)
        || request.historyOnly && event.offset > end
    {
      return
    }
    send(item)
  }

  /// Sent once, so that a client can tell a filter without matches from a delay.
  private func sendLiveMark(before offset: UInt64) {
    guard !hasSentLiveMark else { return }
    hasSentLiveMark = true
    send(.mark(SubscribeResponse.Mark(offset: offset - 1, live: true)))
  }

  private func isBeforeStart(_ event: Event) -> Bool {
    guard case .startTime(let start)? = request.start, let time = event.time else { return false }
    return time < start
  }

  // MARK: In the feed

  private func joinFeed(from offset: UInt64) -> Bool {
    guard let subscription = feed.join(self, from: offset, isAtEnd: isAtEnd) else { return false }
    feedID = subscription.id
    if let watch { node.mute(watch) }
    for item in subscription.missed { sendIfWanted(item) }
    next = subscription.next
    sendLiveMark(before: subscription.next)
    feed.start()
    return true
  }

  /// Sends a gap or an event that matches the filter.
  func deliver(_ item: SubscribeResponse.Item, encoded: Bytes) {
    let offset: UInt64
    switch item {
    case .event(let event):
      if isBeforeStart(event) { return }
      offset = event.offset
    case .gap(let gap): offset = gap.firstOffset
    case .mark: return
    }
    guard !isOver, let feedID, offset >= next ?? 0 else { return }
    if call.isWritable { return send(item, encoded: encoded) }
    feed.leave(feedID)
    self.feedID = nil
    next = offset
    isAtEnd = false
    if let watch { node.unwatch(watch) }
    watchEvents()
    hasNewEvents = true
  }

  // MARK: Ends

  /// Events are read for all subscribers alike, so this is where each gets only what it may see.
  private func send(_ item: SubscribeResponse.Item, encoded: Bytes? = nil) {
    var (item, encoded) = (item, encoded)
    if case .event(let event) = item, let visibility = node.visibility(for: call) {
      guard let shown = visibility.view(of: event) else { return }
      if visibility.redacts(event) { (item, encoded) = (.event(shown), nil) }
    }
    call.send(encoded ?? SubscribeResponse(item: item).encoded())
  }

  func fail(_ failure: Failure, _ position: LogPosition) {
    close()
    call.fail(failure, at: position)
  }

  private func close() {
    isOver = true
    if let feedID { feed.leave(feedID) }
    feedID = nil
    if let watch { node.unwatch(watch) }
    watch = nil
  }
}
