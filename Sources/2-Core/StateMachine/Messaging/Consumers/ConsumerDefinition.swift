package import Definitions
package import Messages
package import Units

/// The user-defined settings of a consumer. The message is stored with its defaults filled in.
package struct ConsumerDefinition: Sendable {
  package var message: Consumer
  /// The job that receives the events. It is stored by id, so that a later job with the same name
  /// does not receive them.
  package var job = RecordID.none
  package let matcher: EventMatcher
  /// The people who moved the cursor, or replayed or requeued events, and the next offset at that time.
  var redeliveries: [(principal: String, end: UInt64)] = []

  static let maxInFlight: UInt32 = 10_000
  static let maxDuration = TimeSpan.hours(24)
  package static let defaultLaggingAfter = TimeSpan.minutes(10)
  static let maxLaggingAfter = TimeSpan.hours(24 * 366)

  package var isPaused: Bool { message.pause != nil }

  func requesters(ofEventAt offset: UInt64) -> [String] {
    [message.author] + redeliveries.filter { offset < $0.end }.map(\.principal)
  }

  /// The default is not stored, so a consumer's record may lack this field.
  package var laggingAfter: TimeSpan {
    message.laggingAfter.flatMap { $0 > .zero ? $0 : nil } ?? ConsumerDefinition.defaultLaggingAfter
  }

  var backoff: Backoff {
    var backoff = Backoff()
    backoff.kind = message.backoff?.backoff == .fixed ? .fixed : .exponential
    backoff.initial = message.backoff?.delay ?? .zero
    backoff.cap = message.backoff?.maxDelay ?? .zero
    backoff.jitterPercent = .init(clamping: message.backoff?.jitterPercent ?? 0)
    if let factor = message.backoff?.multiplierPermille, factor != 0 {
      backoff.multiplierPermille = factor
    }
    return backoff
  }

  /// Checks the fields that users set.
  init(validating given: Consumer) throws(Refusal) {
    matcher = try EventMatcher(given.filter, field: "consumer.filter")
    message = given
    try Bounds.check(text: given.description, "consumer.description")
    try Bounds.check(labels: given.labels, "consumer.labels")
    if case .unrecognized(let value) = given.mode {
      throw .unknownValue("consumer.mode", value: value)
    }
    for (field, value, max) in [
      ("max_in_flight", given.maxInFlight, ConsumerDefinition.maxInFlight),
      ("max_deliveries", given.maxDeliveries, 1_000_000), ("reenter", given.reenter, 1_000),
      ("backoff.jitter_percent", given.backoff?.jitterPercent ?? 0, 100),
    ] where value > max {
      throw .outOfRange("consumer.\(field)", value: Int64(value), minimum: 0, maximum: Int64(max))
    }
    for (field, duration) in [
      ("acknowledge_timeout", given.acknowledgeTimeout), ("backoff.delay", given.backoff?.delay),
      ("backoff.max_delay", given.backoff?.maxDelay),
    ] {
      _ = try Bounds.check(span: duration, "consumer.\(field)", ConsumerDefinition.maxDuration)
    }
    _ = try Bounds.check(
      span: given.laggingAfter, "consumer.lagging_after", ConsumerDefinition.maxLaggingAfter)
    try AttemptCheck.check(
      given.backoff?.multiplierPermille ?? 0, in: AttemptCheck.multipliers,
      "consumer.backoff.multiplier_permille")
    fillDefaults()
    try refuseIdleFields()
  }

  private mutating func fillDefaults() {
    if message.mode == .unspecified { message.mode = .keyed }
    if message.maxInFlight == 0 { message.maxInFlight = 1_000 }
    if message.maxDeliveries == 0 { message.maxDeliveries = message.job.isEmpty ? 10 : 1 }
    if message.job.isEmpty {
      let timeout = message.acknowledgeTimeout ?? .zero
      message.acknowledgeTimeout =
        timeout == .zero ? .seconds(30) : max(timeout, .milliseconds(100))
    }
    var backoff = message.backoff ?? RetryPolicy()
    let delay = backoff.delay ?? .seconds(1)
    if backoff.backoff == .unspecified { backoff.backoff = .exponential }
    backoff.delay = delay
    backoff.maxDelay = max(delay, backoff.maxDelay ?? .seconds(300))
    message.backoff = backoff
  }

  private func refuseIdleFields() throws(Refusal) {
    if message.backoff?.retries != nil {
      throw .meaningless("consumer.backoff.retries")
    }
    if message.backoff?.lostLimit != 0 { throw .meaningless("consumer.backoff.lost_limit") }
    if message.backoff?.finalExitCodes != [] {
      throw .meaningless("consumer.backoff.final_exit_codes")
    }
    if message.backoff?.onLost != .unspecified { throw .meaningless("consumer.backoff.on_lost") }
    if message.coalesce, message.mode != .keyed {
      throw .needsSetting("consumer.coalesce", setting: "mode = KEYED")
    }
    if message.job.isEmpty, message.reenter > 0 {
      throw .needsSetting("consumer.reenter", setting: "job")
    }
    if !message.job.isEmpty, message.acknowledgeTimeout != nil {
      throw .exclusive("consumer.acknowledge_timeout", other: "consumer.job")
    }
  }

  // MARK: Updates

  private static let writableFields = [
    "mode", "filter", "max_in_flight", "max_deliveries", "acknowledge_timeout", "backoff",
    "description", "job", "coalesce", "reenter", "labels", "lagging_after",
  ]

  /// Copies the fields that the mask names. An empty mask copies all fields that users can set.
  static func merge(_ new: Consumer, into old: Consumer, mask: [String]) throws(Refusal) -> Consumer
  {
    var merged = old
    var (filter, backoff) = (old.filter ?? EventFilter(), old.backoff ?? RetryPolicy())
    let (newFilter, newBackoff) = (new.filter ?? EventFilter(), new.backoff ?? RetryPolicy())
    for path in mask.isEmpty ? writableFields : mask {
      switch path {
      case "mode": merged.mode = new.mode
      case "filter": filter = newFilter
      case "filter.names": filter.names = newFilter.names
      case "filter.source": filter.source = newFilter.source
      case "filter.key": filter.key = newFilter.key
      case "filter.predicate": filter.predicate = newFilter.predicate
      case "filter.include_system": filter.includeSystem = newFilter.includeSystem
      case "max_in_flight": merged.maxInFlight = new.maxInFlight
      case "max_deliveries": merged.maxDeliveries = new.maxDeliveries
      case "acknowledge_timeout": merged.acknowledgeTimeout = new.acknowledgeTimeout
      case "backoff": backoff = newBackoff
      case "backoff.backoff": backoff.backoff = newBackoff.backoff
      case "backoff.delay": backoff.delay = newBackoff.delay
      case "backoff.max_delay": backoff.maxDelay = newBackoff.maxDelay
      case "backoff.jitter_percent": backoff.jitterPercent = newBackoff.jitterPercent
      case "backoff.multiplier_permille": backoff.multiplierPermille = newBackoff.multiplierPermille
      case "description": merged.description = new.description
      case "job": merged.job = new.job
      case "coalesce": merged.coalesce = new.coalesce
      case "reenter": merged.reenter = new.reenter
      case "labels": merged.labels = new.labels
      case "lagging_after": merged.laggingAfter = new.laggingAfter
      default: throw .notUpdatable(.consumer, path: path)
      }
    }
    (merged.filter, merged.backoff) = (filter, backoff)
    return merged
  }

  // MARK: Record

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.id(job)
    record.blob(message.encoded())
    for (principal, end) in redeliveries {
      record.text(principal)
      record.number(end)
    }
    return record.bytes
  }

  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    job = record.id()
    guard let message = try? Consumer(decoding: record.blob()), !record.isDamaged,
      let matcher = try? EventMatcher(message.filter, field: "")
    else { return nil }
    self.message = message
    self.matcher = matcher
    while !record.isAtEnd, !record.isDamaged {
      redeliveries.append((record.text(), record.number()))
    }
    if record.isDamaged { return nil }
  }
}

extension EventRecord {
  package var isStopNote: Bool { source == StateMachine.systemSource && name == "listener.stopped" }
}
