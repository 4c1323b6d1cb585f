import Messages

/// A message that selects events.
protocol EventSelection: WireMessage {
  var filter: EventFilter? { get set }
}

extension Consumer: EventSelection {}
extension ReplayEventsRequest: EventSelection {}

extension FormRow where Record: EventSelection {
  static var namesAndPredicate: [FormRow] {
    [
      list(
        "filter.names", \.filter.orEmpty.names, "events", "Events",
        hint: "Event names or patterns, such as vm.*, host.down. Default: all events."),
      text(
        "filter.predicate", \.filter.orEmpty.predicate, "filter", "Filter",
        hint: "For example, payload.size > 10."),
    ]
  }

  static var origin: [FormRow] {
    [
      text("filter.source", \.filter.orEmpty.source, "source", "Source"),
      text("filter.key", \.filter.orEmpty.key, "key", "Key"),
      flag(
        "filter.include_system", \.filter.orEmpty.includeSystem, "system",
        "Include system events"),
    ]
  }
}

extension HTML {
  /// Renders an event filter: its names, each linked to the matching events, and its conditions.
  static func selection(_ filter: EventFilter?) -> HTML {
    let filter = filter.orEmpty
    let all = Link.events.with("source", filter.source).with("key", filter.key)
      .with("filter", filter.predicate).with("system", filter.includeSystem ? "true" : "")
    let names = list(filter.names, maximum: 5) { link($0, all.with("name", $0)) }
    return """
      \(names.isEmpty ? link("all events", all) : names)\(if: filter.includeSystem, ", including system events")\
      \(if: !filter.condition.isEmpty, " where <code>\(excerpt(filter.condition, bytes: 400))</code>")
      """
  }
}

extension EventFilter {
  var condition: String {
    FilterText.all([FilterText.term("source", source), FilterText.term("key", key), predicate])
  }
}
