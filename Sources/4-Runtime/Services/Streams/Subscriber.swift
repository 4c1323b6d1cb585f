internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `Subscribe`: streams events from an offset, a time or the present, without a gap
/// between past and new events.
///
/// A subscriber reads history by itself, and joins the feed as soon as the feed holds its next
/// event. If it cannot keep up, it leaves the feed and continues reading by itself.
final class Subscriber {
  private let call: NodeCall
  private let node: Node
  private let feed: EventFeed
  private let turns: ReadTurns
  private let request: SubscribeRequest
  let matcher: EventMatcher
  private var gaps: GapReport
  /// The last offset that a sent message covered.
  private var lastSent: UInt64 = 0
  /// The next offset to send, or nil until it is known.
  private var next: UInt64?
  /// The watch for new events, which is muted while the subscriber is in the feed.
  private var watch: WatchID?
  /// The subscriber's ID in the feed.
  private var feedID: UInt64?
  private var isReading = false
  private var hasNewEvents = true
  private var isOver = false
  private var hasSentLiveMark = false
  /// The newest offset at the time when the call arrived.
  private var end: UInt64 = 0
  /// The end of the log, if the last read reached it.
  private var reachedEnd: UInt64?

  /// A progress mark is sent after this many offsets without a message.
  static let markSpacing: UInt64 = 1_000

  private var startTime: Instant? {
    if case .startTime(let time)? = request.start { time } else { nil }
  }

  init(
    _ request: SubscribeRequest, _ matcher: EventMatcher, _ call: NodeCall, _ node: Node,
    _ feed: EventFeed, _ turns: ReadTurns
  ) {
    self.request = request
    self.matcher = matcher
    self.turns = turns
    gaps = GapReport(listsEachHole: matcher.matchesAll)
    self.call = call
    self.node = node
    self.feed = feed
  }

  /// Starts once `queue` has found the newest event, so that events published before the call are
  /// never missed.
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
          .resourceExhausted, .quotaExceeded,
          "too many clients are subscribed on this node: try again later, or use another node",
          retryAfter: .seconds(1)), .zero)
    }
    // The watch only reserves a watcher slot, because `begin` looks for new events anyway.
    node.mute(watch)
    isReading = true
    queue.add { [self] in begin($0) }
  }

  private func begin(_ newest: SubscriberQueue.NewestEvent) {
    guard !isOver else { return }
    isReading = false
    // The read was shared by several subscribers, so it did not check this caller's permissions.
    if let refusal = call.refusal { return fail(refusal, .zero) }
    if let watch { node.unwatch(watch) }
    watchEvents()
    switch newest.offset {
    case .failure(let failure): fail(failure, newest.position)
    case .success(let offset):
      end = offset
      if let startTime { return seek(startTime) }
      if next == nil { reachedEnd = offset + 1 }
      begin(at: next ?? offset + 1)
    }
  }

  private func seek(_ time: Instant) {
    let times = EventSeekRequest([.epoch, time])
    read(Query(.eventOffsets, times.encoded())) { answer, _ in
      EventSeekRequest.offsets(answer)
    } then: { [self] offsets in
      // If no stored event is older, the caller may have wanted events that were trimmed, so that
      // gap is reported.
      begin(at: offsets[1] > offsets[0] ? offsets[1] : 1)
    }
  }

  private func begin(at offset: UInt64) {
    (next, lastSent, isReading) = (offset, offset - 1, false)
    readNext()
  }

  // MARK: Reading outside the feed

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
    // The live mark promises that everything published before the call has been sent.
    if !request.historyOnly, from > end, joinFeed(from: from) { return }
    let query = StoredEvents.query(
      from: from, before: request.historyOnly ? end + 1 : .max, limit: EventPage.maxEvents)
    read(query) { [matcher, startTime] answer, visibility in
      EventPage(StoredEvents(answer), matcher, since: startTime, visibility)
    } then: { [self] in
      send($0)
    }
  }

  /// Reads from this node, which may lag behind the leader, and runs `work` off the event loop.
  private func read<Value: Sendable>(
    _ query: Query, _ work: @escaping @Sendable (Bytes, Visibility?) -> Value,
    then: @escaping (Value) -> Void
  ) {
    isReading = true
    turns.add { [self] in
      guard !isOver else { return false }
      node.query(query, .stale, for: call) { [self] answer in
        guard !isOver, case .success(let bytes) = answer.result else {
          if !isOver, case .failure(let failure) = answer.result { fail(failure, answer.position) }
          return turns.finish()
        }
        let visibility = node.visibility(for: call)
        node.runInBackground {
          work(bytes, visibility)
        } then: { [self] value in
          if !isOver, let refusal = call.refusal { fail(refusal, .zero) }
          if !isOver { then(value) }
          turns.finish()
        }
      }
      return true
    }
  }

  private func send(_ page: EventPage) {
    for item in page.items {
      switch item {
      case .event(let offset, let response): send(response, upTo: offset)
      case .missing(let offsets, let cause): send(gaps.gaps(for: offsets, cause))
      }
    }
    sendProgress(before: page.next)
    guard !isOver else { return }
    (next, reachedEnd, isReading) = (page.next, page.end, false)
    if page.end == nil {
      hasNewEvents = true
    } else if request.historyOnly {
      close()
      return call.finish()
    } else if !joinFeed(from: page.next) && !hasNewEvents {
      // If the feed cannot take the subscriber, it continues reading by itself.
      sendLiveMark(before: page.next)
    }
    readNext()
  }

  // MARK: In the feed

  private func joinFeed(from offset: UInt64) -> Bool {
    guard let id = feed.join(self, from: offset, end: reachedEnd) else { return false }
    feedID = id
    if let watch { node.mute(watch) }
    feed.start(id, from: offset)
    return true
  }

  /// Sends a gap, or an event that matches the filter in the form that the caller may see.
  func deliver(_ match: FeedRound.Match, as receiver: FeedRound.Receiver) {
    let offsets = match.item.offsets.clamped(to: (next ?? 0)..<UInt64.max)
    guard !isOver, let feedID, !offsets.isEmpty else { return }
    guard call.isWritable else { return leaveFeed(feedID, at: offsets.lowerBound) }
    switch match.item {
    case .missing(_, let cause): send(gaps.gaps(for: offsets, cause))
    case .event(let event):
      if let startTime, event.time < startTime { return }
      // Events are read once for all subscribers, so each subscriber's permissions are applied
      // here.
      let visibility = node.visibility(for: call)
      if let visibility, visibility.shown(event) == nil { return }
      let redacted = visibility?.showsSessions == false ? Visibility.redacted(event) : nil
      guard redacted == nil ? receiver.matchesWhole : receiver.matchesRedacted else { return }
      send(redacted?.subscribeResponse() ?? match.response, upTo: event.offset)
    }
  }

  private func leaveFeed(_ id: UInt64, at offset: UInt64) {
    feed.leave(id)
    (feedID, next, reachedEnd) = (nil, offset, nil)
    if let watch { node.unwatch(watch) }
    watchEvents()
    hasNewEvents = true
  }

  // MARK: Messages

  /// Sends the live mark once, so that a client can distinguish a filter without matches from a
  /// delay.
  func sendLiveMark(before offset: UInt64) {
    guard !hasSentLiveMark else { return }
    hasSentLiveMark = true
    sendMark(before: offset, isLive: true)
  }

  func sendProgress(before offset: UInt64) {
    guard request.progressMarks, !isOver, call.isWritable, offset > lastSent,
      offset - lastSent > Subscriber.markSpacing
    else { return }
    sendMark(before: offset, isLive: false)
  }

  private func sendMark(before offset: UInt64, isLive: Bool) {
    send(gaps.holes(before: offset))
    let mark = SubscribeResponse.Mark(offset: offset - 1, live: isLive)
    send(SubscribeResponse(item: .mark(mark)).encoded(), upTo: mark.offset)
  }

  private func send(_ gaps: [SubscribeResponse.Gap]) {
    for gap in gaps { send(SubscribeResponse(item: .gap(gap)).encoded(), upTo: gap.lastOffset) }
  }

  private func send(_ response: Bytes, upTo offset: UInt64) {
    lastSent = offset
    call.send(response)
  }

  // MARK: Closing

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
