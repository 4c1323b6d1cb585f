internal import Messages
internal import Units

/// Formats events and event filters.
enum EventText {
  static func published(_ name: String, _ item: PublishEventsResponse.Item) -> String {
    if item.duplicate {
      return "duplicate of event \(name) #\(item.offset), so nothing was published"
    }
    return "event \(name) #\(item.offset)"
      + (item.executions.isEmpty ? "" : ", started \(item.executions.joined(separator: ", "))")
  }

  /// Formats a delivery as one line that starts with its mark. The payload is never truncated,
  /// because it may not be delivered again.
  static func line(_ delivery: Delivery) -> String {
    let event = delivery.event ?? Event()
    let parts = [
      delivery.mark.text, event.time.map(TimeText.precise) ?? "", event.name, event.key,
      event.replayed ? "(replayed)" : "", delivery.count > 1 ? "(delivery \(delivery.count))" : "",
      JSONLine.payload(event.payload),
    ]
    return LogText.printable(parts.filter { !$0.isEmpty }.joined(separator: "  "))
  }

  /// Describes a filter, as in `vm.*, host.* where payload.size > 10`.
  static func selection(_ filter: EventFilter?) -> String {
    let filter = filter ?? EventFilter()
    let terms = [("source", filter.source), ("key", filter.key)].filter { !$0.1.isEmpty }
    let condition = FilterText.all(terms.map { FilterText.term($0.0, $0.1) } + [filter.predicate])
    return (filter.names.isEmpty ? "all" : filter.names.joined(separator: ", "))
      + (filter.includeSystem ? " (including system events)" : "")
      + (condition.isEmpty ? "" : " where \(condition)")
  }
}
