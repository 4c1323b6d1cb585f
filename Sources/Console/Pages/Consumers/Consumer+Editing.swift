import Messages
import Units

extension Consumer: EditableResource {
  typealias Row = FormRow<Consumer>

  static let noun = "consumer"
  static let home = Link.consumers
  static let nameHint = "Lower-case letters, digits, dots, dashes and underscores."
  static let orders: KeyValuePairs<Mode, String> = [
    .keyed: "Keyed: in order for each key", .strict: "Strict: one at a time, in order",
    .free: "Free: in any order",
  ]

  var deletion: HTML {
    """
    Its position and its \(deadLetters.of("dead letter")) are deleted for good. It is \
    \(lag.of("event")) behind.
    """
  }

  var editing: HTML { "It keeps its position." }

  static func rows(for stored: Consumer?) -> [Row] {
    let all: [[Row]] = [
      Row.namesAndPredicate, stored == nil ? startRows : [], generalRows,
      Row.origin.under("Source and key"), deliveryRows.under("Deliveries and waits"),
    ]
    // A job can be neither added nor removed.
    let idle = stored.map { $0.job.isEmpty ? ["job", "reenter"] : ["acknowledge_timeout"] } ?? []
    return all.joined().filter { !idle.contains($0.path) }
  }

  private static let startRows: [Row] = [
    Row(
      "start_offset", "from",
      { _ in
        Field(
          "start_offset", "Begin at offset", .number,
          hint: "1 is the oldest event that is stored. Empty is the next event.")
      }
    ) { values, consumer throws(Failure) in
      let offset: UInt64? = try values.number("start_offset")
      consumer.start = offset.map { .startOffset(max(1, $0)) }
    },
    Row("start_time", "since", { _ in Field("start_time", "Or at the time", .moment) }) {
      values, consumer throws(Failure) in
      guard consumer.start == nil else {
        throw .field("start_time", .fieldInvalid, "give an offset or a time, not both")
      }
      consumer.start = try values.moment("start_time").map { .startTime($0) }
    },
  ]

  private static let generalRows: [Row] = [
    .choice("mode", \.mode, "mode", "Order", orders, usual: .keyed),
    .text(
      "job", \.job, "job", "Job", hint: "It runs for each event. Without one, programs fetch them."),
    .text("description", \.description, "description", "Description", .lines(2)),
    .labels("labels", \.labels, "label", "Labels", hint: "KEY=VALUE, one a line."),
  ]

  private static let deliveryRows: [Row] = [
    .number(
      "max_in_flight", \.maxInFlight, "max-in-flight", "Most in flight", hint: "Empty is 1,000."),
    .number(
      "max_deliveries", \.maxDeliveries, "max-deliveries", "Most deliveries of an event",
      hint: "Then it is a dead letter. Empty is 10, or 1 with a job."),
    .duration(
      "acknowledge_timeout", \.acknowledgeTimeout, "ack-timeout", "Acknowledge within",
      hint: "Then the event is delivered again. Empty is 30s."),
    .choice(
      "backoff.backoff", \.backoff.orEmpty.backoff, "backoff", "Waits after rejections",
      [.exponential: "Double each time", .fixed: "Stay the same"], usual: .exponential),
    .duration(
      "backoff.delay", \.backoff.orEmpty.delay, "retry-delay", "First wait", hint: "Empty is 1s."),
    .duration(
      "backoff.max_delay", \.backoff.orEmpty.maxDelay, "retry-max-delay", "Longest wait",
      hint: "Empty is 5m."),
    .number(
      "backoff.multiplier_permille", \.backoff.orEmpty.multiplierPermille, "retry-multiplier",
      "Factor in thousandths", hint: "Empty is 2000: each wait is twice the last."),
    .number(
      "backoff.jitter_percent", \.backoff.orEmpty.jitterPercent, "retry-jitter", "Jitter in percent"
    ),
    .duration(
      "lagging_after", \.laggingAfter, "lagging-after", "Lagging after",
      hint: "The overview lists the consumer once a pending event is older. The default is 10m."),
    .flag("coalesce", \.coalesce, "coalesce", "Deliver only the newest waiting event of a key"),
    .number(
      "reenter", \.reenter, "reenter", "Returns of a chain",
      hint: "With a job: how often one chain of events may come back to it."),
  ]

  static func find(_ visit: RequestContext) async throws -> Consumer {
    try await visit.read(
      Methods.ConsumerService.getConsumer, GetConsumerRequest(consumer: visit.name))
  }

  func create(_ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.ConsumerService.createConsumer, CreateConsumerRequest(consumer: self))
  }

  func update(_ mask: [String], version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.ConsumerService.updateConsumer,
      UpdateConsumerRequest(consumer: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.ConsumerService.deleteConsumer,
      DeleteConsumerRequest(consumer: name, expectedVersion: version))
  }
}
