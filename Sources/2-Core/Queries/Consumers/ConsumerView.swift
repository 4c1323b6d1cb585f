import Definitions
import Messages
public import StateMachine
public import Units

/// The statistics of a consumer that metrics and alerts use.
public struct ConsumerStatistics: Hashable, Sendable {
  public var name = ""
  public var lag: UInt64 = 0
  public var inFlight: UInt64 = 0
  public var deadLetters: UInt64 = 0
  public var acknowledged: UInt64 = 0
  public var redeliveries: UInt64 = 0
  public var lost: UInt64 = 0
  public var isPaused = false
  public var oldestPending: Instant?
  public var cutTime: Instant?
  public var lastDelivery: Instant?
  /// The job that handles the consumer's events. Empty if clients fetch them.
  public var job = ""
  var isJobDeleted = false
  public var laggingAfter = ConsumerDefinition.defaultLaggingAfter

  public init() {}

  /// Whether the oldest pending event is too old. Age is used because a count means nothing without
  /// the consumer's rate. A paused consumer never counts as lagging, because the pause is
  /// deliberate.
  public func isLagging(at now: Instant) -> Bool {
    !isPaused && oldestPending.map { now - $0 > laggingAfter } == true
  }
}

extension Rendering {
  static func consumer(_ machine: StateMachine, _ state: ConsumerState) -> Consumer {
    let statistics = machine.statistics(of: state)
    var message = state.definition.message
    message.id = text(state.id)
    message.acknowledgedOffset = state.acknowledgedOffset
    message.deliveredOffset = min(state.progress.delivered, state.progress.next - 1)
    message.lag = statistics.lag
    message.counting = machine.isCounting(state)
    message.inFlight = UInt32(statistics.inFlight)
    message.deadLetters = statistics.deadLetters
    message.expiredDeadLetters = state.progress.expiredLetters
    message.oldestPendingTime = statistics.oldestPending
    message.cutTime = statistics.cutTime
    message.acknowledged = statistics.acknowledged
    message.redeliveries = statistics.redeliveries
    message.coalesced = state.progress.coalesced
    message.lost = statistics.lost
    message.lastDeliveryTime = statistics.lastDelivery
    message.waiting = machine.waiting(state)?.rawValue ?? ""
    return message
  }
}

extension StateMachine {
  public func consumerStatistics() -> [ConsumerStatistics] {
    consumers.resources.all.map(statistics)
  }

  /// Returns the newest offset if an empty delivery plan would mean that the consumer has read all
  /// events. Otherwise returns nil.
  public func liveOffset(ofConsumer id: RecordID) -> UInt64? {
    guard let index = consumers.resources.index(of: id), obstacle(at: consumers[index]) == nil,
      readAhead(index, lacking: consumers[index].credit) > 0
    else { return nil }
    return events.next - 1
  }

  fileprivate func isCounting(_ consumer: ConsumerState) -> Bool {
    consumer.progress.counted < events.next
  }

  fileprivate func statistics(of consumer: ConsumerState) -> ConsumerStatistics {
    let (window, progress) = (consumer.window, consumer.progress)
    var statistics = ConsumerStatistics()
    statistics.name = consumer.name
    statistics.lag = consumer.lag
    statistics.inFlight = UInt64(window.inFlight)
    statistics.deadLetters = UInt64(consumer.deadLetters.count)
    statistics.acknowledged = progress.acknowledged
    statistics.redeliveries = progress.redeliveries
    statistics.lost = progress.lost
    statistics.isPaused = consumer.definition.isPaused
    statistics.lastDelivery = progress.lastDelivery
    statistics.job = consumer.definition.message.job
    statistics.isJobDeleted =
      !statistics.job.isEmpty && jobs.slot(of: consumer.definition.job) == nil
    statistics.laggingAfter = consumer.definition.laggingAfter
    // Replayed events are ignored, because they are old by nature and would raise an alert
    // immediately.
    statistics.oldestPending =
      window.inOrder.first.flatMap { window[$0]?.event.time }
      ?? (progress.backlog > 0 ? progress.backlogTime : nil)
    if let oldest = statistics.oldestPending, let age = eventAge(of: consumer.definition.matcher) {
      statistics.cutTime = oldest + age
    }
    return statistics
  }

  fileprivate func waiting(_ consumer: ConsumerState) -> ConsumerObstacle? {
    if let obstacle = obstacle(at: consumer) { return obstacle }
    guard let index = consumers.resources.index(of: consumer.id) else { return nil }
    if !consumers.acceptsDeadLetter(index) { return .deadLettersFull }
    if consumer.credit == 0 { return .inFlightLimit }
    if consumer.window.areSuspectsWaiting { return .suspectInFlight }
    return consumers.capacity(index) == 0 && consumer.window.ready.isEmpty ? .windowFull : nil
  }

  // MARK: Queries

  func shownConsumer(_ text: String, _ visibility: Visibility) -> Int? {
    consumers.resources.index(nameOrID: text).flatMap {
      visibility.shows(name: consumers[$0].name) ? $0 : nil
    }
  }

  /// Also counts the events that were published since the leader's last backlog count.
  func getConsumer(_ request: GetConsumerRequest, _ visibility: Visibility, now: Instant)
    -> QueryStep
  {
    guard let index = shownConsumer(request.consumer, visibility) else {
      return .refused(.notFound(.consumer, name: request.consumer))
    }
    let counted = Rendering.consumer(self, consumers[index])
    let countedStatistics = statistics(of: consumers[index])
    let age = eventAge(of: consumers[index].definition.matcher)
    let scan = EventScan(
      consumers[index].progress.counted..<events.next, maxMatches: .max, maxBytes: .max,
      where: consumers[index].definition.test)
    return scan.run { scan in
      var message = counted
      message.lag += UInt64(scan.matches.count)
      message.counting = !scan.rest.isEmpty
      if message.oldestPendingTime == nil, let oldest = scan.matches.first?.time {
        (message.oldestPendingTime, message.cutTime) = (oldest, age.map { oldest + $0 })
      }
      var statistics = countedStatistics
      statistics.oldestPending = message.oldestPendingTime
      message.lagging = statistics.isLagging(at: now)
      return .answer(message.encoded())
    }
  }

  func listConsumers(_ request: ListConsumersRequest, _ visibility: Visibility, now: Instant)
    throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      of: "consumers", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: [
        "name", .init("mode", .oneOf(["STRICT", "KEYED", "FREE"])), "job", .init("paused", .flag),
        .init("lag", .number), .init("dead_letters", .number), .init("lost", .number), "creator",
        .init("lagging", .flag), .init("create_time", .time), "labels.",
      ])
    let selected = page.select(
      consumers.resources.all, key: { $0.id.rawValue },
      isShown: { visibility.shows(name: $0.name) },
      { consumer in
        var message = Rendering.consumer(self, consumer)
        message.lagging = statistics(of: consumer).isLagging(at: now)
        return message
      },
      { consumer, field in
        switch field {
        case "name": .text(consumer.name)
        case "mode": .text(consumer.window.mode.protoName ?? "")
        case "job": .text(consumer.definition.message.job)
        case "paused": .flag(consumer.definition.isPaused)
        case "lag": .number(consumer.lag)
        case "lagging": .flag(statistics(of: consumer).isLagging(at: now))
        case "dead_letters": .number(UInt64(consumer.deadLetters.count))
        case "lost": .number(consumer.progress.lost)
        case "creator": .text(consumer.definition.message.creator)
        case "create_time": .time(consumer.definition.message.createTime ?? .epoch)
        default: label(field, consumer.definition.message.labels)
        }
      })
    return .answer(
      ListConsumersResponse(consumers: selected.messages, nextPageToken: selected.token).encoded())
  }
}

extension ConsumerDefinition {
  /// Tests whether an event belongs to the consumer. A job does not receive `listener.stopped`
  /// events, because each could stop the job and publish another one, in an endless loop.
  package var test: EventScan.Test {
    { [matcher, hasJob = job != .none] event, work in
      !(hasJob && (event.isStopNote || event.isPing && !matcher.asksForPings))
        && matcher.matches(event, work: &work)
    }
  }
}
