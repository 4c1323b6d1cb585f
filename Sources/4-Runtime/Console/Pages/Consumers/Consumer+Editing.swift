import Messages
import Units

extension Consumer: EditableResource {
  typealias Row = FormRow<Consumer>

  static let noun = "consumer"
  static let home = Link.consumers
  static let nameHint = "Use lower-case letters, digits, dots, dashes and underscores."
  static let orders: KeyValuePairs<Mode, String> = [
    .keyed: "Keyed: in order within each key", .strict: "Strict: one at a time, in order",
    .free: "Free: in any order",
  ]

  var deletion: HTML {
    """
    The consumer's position and its \(deadLetters.of("dead letter")) are deleted permanently. \
    It is \(lag.of("event")) behind.
    """
  }

  var editing: HTML { "The consumer keeps its position." }

  static func rows(for stored: Consumer?) -> [Row] {
    let all: [[Row]] = [
      Row.namesAndPredicate, stored == nil ? startRows : [], generalRows,
      Row.origin.under("Source and key"), deliveryRows.under("Delivery and retries"),
    ]
    // A job cannot be added to an existing consumer or removed from it.
    let idle = stored.map { $0.job.isEmpty ? ["job", "reenter"] : ["acknowledge_timeout"] } ?? []
    return all.joined().filter { !idle.contains($0.path) }
  }

  private static let startRows: [Row] = [
    Row(
      "start_offset", "from",
      { _ in
        Field(
          "start_offset", "Start offset", .number,
          hint: "1 is the oldest stored event. Default: the next event that is published.")
      }
    ) { values, consumer throws(Failure) in
      let offset: UInt64? = try values.number("start_offset")
      consumer.start = offset.map { .startOffset(max(1, $0)) }
    },
    Row("start_time", "since", { _ in Field("start_time", "Start time", .moment) }) {
      values, consumer throws(Failure) in
      guard consumer.start == nil else {
        throw .field(
          "start_time", .fieldInvalid, "enter either a start offset or a start time, not both")
      }
      consumer.start = try values.moment("start_time").map { .startTime($0) }
    },
  ]

  private static let generalRows: [Row] = [
    .choice("mode", \.mode, "mode", "Ordering", orders, usual: .keyed),
    .text(
      "job", \.job, "job", "Job",
      hint: "A job to run for each event. Leave empty if a program fetches the events."),
    .text("description", \.description, "description", "Description", .lines(2)),
    .labels("labels", \.labels, "label", "Labels", hint: "Enter one KEY=VALUE per line."),
  ]

  private static let deliveryRows: [Row] = [
    .number(
      "max_in_flight", \.maxInFlight, "max-in-flight", "Max events in flight",
      hint: "Default: 1,000."),
    .number(
      "max_deliveries", \.maxDeliveries, "max-deliveries", "Max delivery attempts",
      hint:
        "After this many attempts, an event becomes a dead letter. Default: 10, or 1 with a job."),
    .duration(
      "acknowledge_timeout", \.acknowledgeTimeout, "ack-timeout", "Acknowledgement timeout",
      hint: "An event that is not acknowledged in time is delivered again. Default: 30s."),
    .choice(
      "backoff.backoff", \.backoff.orEmpty.backoff, "backoff", "Backoff",
      [.exponential: "Exponential", .fixed: "Fixed"], usual: .exponential),
    .duration(
      "backoff.delay", \.backoff.orEmpty.delay, "retry-delay", "First retry delay",
      hint: "Default: 1s."),
    .duration(
      "backoff.max_delay", \.backoff.orEmpty.maxDelay, "retry-max-delay", "Max retry delay",
      hint: "Default: 5m."),
    .multiplier("backoff.multiplier_permille", \.backoff.orEmpty.multiplierPermille),
    .number(
      "backoff.jitter_percent", \.backoff.orEmpty.jitterPercent, "retry-jitter", "Jitter in percent"
    ),
    .duration(
      "lagging_after", \.laggingAfter, "lagging-after", "Lag alert threshold",
      hint: "The overview shows an alert if a pending event is older than this. Default: 10m."),
    .flag("coalesce", \.coalesce, "coalesce", "Deliver only the latest pending event for each key"),
    .number(
      "reenter", \.reenter, "max-reentries", "Max re-entries",
      hint: "How many times one chain of events may trigger this consumer's job again."),
  ]

  static func find(_ context: RequestContext) async throws -> Consumer {
    try await context.read(
      Methods.ConsumerService.getConsumer, GetConsumerRequest(consumer: context.name))
  }

  func create(_ context: RequestContext) async throws {
    try await context.perform(
      Methods.ConsumerService.createConsumer, CreateConsumerRequest(consumer: self))
  }

  func update(_ mask: [String], version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.ConsumerService.updateConsumer,
      UpdateConsumerRequest(consumer: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.ConsumerService.deleteConsumer,
      DeleteConsumerRequest(consumer: name, expectedVersion: version))
  }
}
