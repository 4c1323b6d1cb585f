internal import Messages

/// The flags of `consumer create` and `consumer update`: one row for each field.
enum ConsumerOptions: FlagTable {
  static let type = MessageType(Consumer.self)

  static let rows = EventFilterOptions.rows + delivery

  private static let delivery: [FlagRow] = [
    FlagRow("mode", "mode", "What is in order: all events, those of a key (the default), or none."),
    FlagRow(
      "max_in_flight", "max-in-flight",
      "The most deliveries that await an acknowledgement (default: 1,000)."),
    FlagRow(
      "max_deliveries", "max-deliveries",
      "After so many an event is a dead letter (default: 10, or 1 with --job)."),
    FlagRow(
      "acknowledge_timeout", "ack-timeout",
      "Without an acknowledgement, an event is delivered again after this (default: 30s)."),
    FlagRow(
      "backoff.backoff", "backoff",
      "Whether the wait after a rejection doubles (the default) or stays."),
    FlagRow("backoff.delay", "retry-delay", "The wait after the first rejection (default: 1s)."),
    FlagRow("backoff.max_delay", "retry-max-delay", "The longest wait (default: 5m)."),
    FlagRow(
      "backoff.multiplier_permille", "retry-multiplier",
      JobOptions.row("retry.multiplier_permille").help,
      valueName: "permille"),
    FlagRow(
      "backoff.jitter_percent", "retry-jitter", "By how much a wait varies, 0 to 100.",
      valueName: "percent"),
    FlagRow(
      "job", "job", "Run this job for each event; a completed execution acknowledges it.",
      valueName: "name", completion: Completion.jobs),
    FlagRow(
      "coalesce", "coalesce", "Whether only the newest waiting event of a key is delivered."),
    FlagRow("reenter", "reenter", "With --job: how often one chain of events may come back to it."),
    FlagRow(
      "lagging_after", "lagging-after",
      "It is reported as lagging once a pending event is older than this (default: 10m)."),
    FlagRow("description", "description", "What it is for."),
    FlagRow("labels", "label", "A label of the consumer; may be repeated.", clearFlag: "no-labels"),
  ]
}
