internal import Messages
internal import Units

/// Events as people read them.
enum EventText {
  static func published(_ name: String, _ item: PublishEventsResponse.Item) -> String {
    if item.duplicate { return "a repeat of event \(name) #\(item.offset); no other is published" }
    return "event \(name) #\(item.offset)"
      + (item.executions.isEmpty ? "" : ", started \(item.executions.joined(separator: ", "))")
  }

  /// One line, which begins with its mark. The payload is whole, since it may not be delivered again.
  static func line(_ delivery: Delivery) -> String {
    let event = delivery.event ?? Event()
    let parts = [
      delivery.mark.text, event.time.map(TimeText.precise) ?? "", event.name, event.key,
      event.replayed ? "(replayed)" : "", delivery.count > 1 ? "(delivery \(delivery.count))" : "",
      JSONLine.payload(event.payload),
    ]
    return LogText.printable(parts.filter { !$0.isEmpty }.joined(separator: "  "))
  }

  /// `vm.*, host.* where payload.size > 10`.
  static func selection(_ filter: EventFilter?) -> String {
    let filter = filter ?? EventFilter()
    let terms = [("source", filter.source), ("key", filter.key)].filter { !$0.1.isEmpty }
    let condition = FilterText.all(terms.map { FilterText.term($0.0, $0.1) } + [filter.predicate])
    return (filter.names.isEmpty ? "all" : filter.names.joined(separator: ", "))
      + (filter.includeSystem ? " (also the runtime's own)" : "")
      + (condition.isEmpty ? "" : " where \(condition)")
  }
}
