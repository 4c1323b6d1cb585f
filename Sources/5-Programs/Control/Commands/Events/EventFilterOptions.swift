internal import Messages

/// The flags that select events, for a replay and for a consumer.
enum EventFilterOptions: FlagTable {
  static let type = MessageType(ReplayEventsRequest.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "filter.names", "events", "Select only events with this name or pattern. Can be repeated.",
      valueName: "pattern", completion: EventType.completion, clearFlag: "all-events"),
    FlagRow("filter.source", "source", "Select only events from this source."),
    FlagRow("filter.key", "key", "Select only events with this key."),
    FlagRow(
      "filter.predicate", "filter",
      "Select only events that match this filter, such as 'payload.size > 10'.",
      valueName: "filter"),
    FlagRow(
      "filter.include_system", "system", "Include the system events that Carillon itself publishes."
    ),
  ]
}
