internal import Messages

/// The flags that select events, for a replay and for a consumer.
enum EventFilterOptions: FlagTable {
  static let type = MessageType(ReplayEventsRequest.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "filter.names", "events", "Only events of this name or pattern; may be repeated.",
      valueName: "pattern", completion: EventType.completion, clearFlag: "all-events"),
    FlagRow("filter.source", "source", "Only events of this source."),
    FlagRow("filter.key", "key", "Only events with this key."),
    FlagRow(
      "filter.predicate", "filter", "Only events that match, as in 'payload.size > 10'.",
      valueName: "filter"),
    FlagRow("filter.include_system", "system", "Whether the runtime's own events are included."),
  ]
}
