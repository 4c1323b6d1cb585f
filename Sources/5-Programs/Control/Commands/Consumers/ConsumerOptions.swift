internal import Messages

/// The flags of `consumer create` and `consumer update`, with one row for each field.
enum ConsumerOptions: FlagTable {
  static let type = MessageType(Consumer.self)

  static let rows = EventFilterOptions.rows + delivery

  private static let delivery: [FlagRow] = [
    FlagRow(
      "mode", "mode",
      """
      Which events are delivered in order: all of them (strict), those with the same key (keyed, the \
      default), or none (free).
      """),
    FlagRow(
      "max_in_flight", "max-in-flight",
      "The maximum number of unacknowledged deliveries. Default: 1,000."),
    FlagRow(
      "max_deliveries", "max-deliveries",
      """
      The number of delivery attempts before an event becomes a dead letter. Default: 10, or 1 \
      with --job.
      """),
    FlagRow(
      "acknowledge_timeout", "ack-timeout",
      "Deliver an event again if it is not acknowledged within this time. Default: 30s."),
    FlagRow(
      "backoff.backoff", "backoff",
      "How the retry delay changes after each rejection. Default: exponential."),
    FlagRow(
      "backoff.delay", "retry-delay", "The retry delay after the first rejection. Default: 1s."),
    FlagRow("backoff.max_delay", "retry-max-delay", "The maximum retry delay. Default: 5m."),
    JobOptions.multiplierRow("backoff.multiplier_permille"),
    FlagRow(
      "backoff.jitter_percent", "retry-jitter",
      "The random variation of each retry delay in percent, from 0 to 100.",
      valueName: "percent"),
    FlagRow(
      "job", "job",
      "Run this job for each event. The event is acknowledged when the execution completes.",
      valueName: "name", completion: Completion.jobs),
    FlagRow(
      "coalesce", "coalesce", "Deliver only the newest waiting event of each key."),
    FlagRow(
      "reenter", "max-reentries",
      """
      With --job: how many times the job may run again for events that its own run caused, directly or \
      indirectly.
      """
    ),
    FlagRow(
      "lagging_after", "lagging-after",
      "Report the consumer as lagging when a pending event is older than this. Default: 10m."),
    FlagRow("description", "description", "A description of the consumer."),
    FlagRow(
      "labels", "label", "A label for the consumer. Can be repeated.", clearFlag: "no-labels"),
  ]
}
