import Definitions
import Messages
public import StateMachine
public import Units

extension StateMachine {
  private static let eventTypeFields: [Filter.Field] = [
    "name", "module", "owner", "creator", .init("system", .flag), .init("consumers_win", .flag),
    .init("count", .number), .init("bytes", .number), "labels.",
  ]

  /// Placeholder types for the system events. Each is shown until a user creates a type with the
  /// same name.
  private static let builtInTypes = RuntimeEvents.names.map { name in
    var type = EventTypeState(name: name, creator: "", at: .epoch)
    type.version = 0
    type.definition.owner = StateMachine.systemSource
    return type
  }

  func getEventType(_ request: GetEventTypeRequest, _ visibility: Visibility) -> QueryStep {
    let text = request.eventType
    guard !text.isEmpty else { return .refused(.required("event_type")) }
    let stored = eventTypes.resources.index(nameOrID: text).map { eventTypes.resources[$0] }
    guard
      let type = stored.flatMap({ visibility.shows($0) ? $0 : nil })
        ?? StateMachine.builtInTypes.first(where: { $0.name == text })
    else { return .refused(.notFound(.eventType, name: text)) }
    return withFirstOffsets([described(type, EventTypeView(self, visibility))]) { $0[0].encoded() }
  }

  func listEventTypes(_ request: ListEventTypesRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    var page = try Page(
      of: "eventTypes", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: StateMachine.eventTypeFields)
    let view = EventTypeView(self, visibility)
    page.size = min(page.size, max(1, Filter.maxWork / max(1, view.work)))
    // The built-in types sort as the oldest, with keys below all ids.
    let (builtIn, stored) = (StateMachine.builtInTypes, eventTypes.resources.all)
    func item(_ index: Int) -> EventTypeState {
      index < 0 ? builtIn[-index - 1] : stored[index]
    }
    let selected = page.select(
      -builtIn.count..<stored.count,
      key: { $0 < 0 ? UInt64(builtIn.count + $0 + 1) : stored[$0].id.rawValue },
      isShown: { index in
        index < 0
          ? eventTypes[item(index).name].map { visibility.shows($0) } != true
          : visibility.shows(stored[index])
      }, { described(item($0), view) }, { value($1, of: item($0)) })
    return withFirstOffsets(selected.messages) { [token = selected.token] in
      ListEventTypesResponse(eventTypes: $0, nextPageToken: token).encoded()
    }
  }

  private func value(_ field: String, of type: EventTypeState) -> Filter.Value {
    switch field {
    case "name": .text(type.name)
    case "module": .text(type.module)
    case "owner": .text(type.owner)
    case "creator": .text(type.creator)
    case "system": .flag(TypePattern(type.name).isSystem)
    case "consumers_win": .flag(type.definition.consumersWin)
    case "count": .number(eventLedger[type.id].volume.count)
    case "bytes": .number(eventLedger[type.id].volume.bytes)
    default: label(field, type.definition.labels)
    }
  }

  /// Adds the descriptions and warnings, which a command's stored response must not contain.
  private func described(_ type: EventTypeState, _ view: EventTypeView) -> EventType {
    var message = view.message(type)
    if let entry = RuntimeCatalog.entries[type.name] {
      if message.description.isEmpty { message.description = entry.description }
      if message.schema.isEmpty { message.schema = entry.schema }
    }
    if !eventLedger[type.id].uncounted.isEmpty {
      message.warnings = [
        "stored events are still being counted, so count and bytes may be too low"
      ]
    }
    return message
  }

  private func withFirstOffsets(
    _ types: [EventType], answer: @escaping @Sendable ([EventType]) -> Bytes
  ) -> QueryStep {
    let counted = types.indices.filter { types[$0].count > 0 }
    let reads = counted.map { index in
      eventLedger[RecordID(text: types[index].id) ?? .none]
        .read(events.first..<events.next, limit: 1)
    }
    return QueryStep.read(reads[...], perRound: RetentionStep.maxScans) { found in
      var types = types
      for (index, records) in zip(counted, found) {
        types[index].firstOffset = records.first.flatMap(EventSeries.Entry.init)?.offset ?? 0
      }
      return .answer(answer(types))
    }
  }
}

extension Visibility {
  fileprivate func shows(_ type: EventTypeState) -> Bool {
    shows(name: type.name) || !type.module.isEmpty && shows(module: type.module)
  }
}

/// The schema that the payloads of an event type must satisfy.
public struct EventSchema: Sendable {
  public var type: String
  public var id: RecordID
  public var version: UInt64
  public var source: Bytes
}

/// The event types, as publishers, consumers and retention see them.
extension StateMachine {
  public var hasEventTypes: Bool { !eventTypes.isEmpty }

  public func schema(ofEvent name: String) -> EventSchema? {
    guard let index = eventTypes.index(for: name, where: { !$0.definition.schema.isEmpty }) else {
      return nil
    }
    let type = eventTypes.resources[index]
    return EventSchema(
      type: type.name, id: type.id, version: type.version, source: type.definition.schema)
  }

  /// Returns the pairs of this type and another in which the narrower type's retention can delete
  /// events that the wider type protects with `consumers_win`.
  public func unprotectedTypes(beside name: String, consumersWin: Bool) -> [(
    narrow: String, wide: String
  )] {
    let own = TypePattern(name)
    return eventTypes.rules.compactMap { other in
      guard other != own, other.overlaps(own), (other < own) == consumersWin,
        (eventTypes[other.text]?.hardCap == nil) == consumersWin
      else { return nil }
      return consumersWin ? (other.text, name) : (name, other.text)
    }
  }

  /// Returns the lowest age at which retention removes matching events, or nil if `consumers_win`
  /// protects all of them.
  func eventAge(of matcher: EventMatcher) -> TimeSpan? {
    guard !eventTypes.rules.isEmpty else { return settings.eventAge }
    var ages: [TimeSpan] = []
    selecting: for wanted in matcher.typePatterns {
      for rule in eventTypes.rules where rule.overlaps(wanted) {
        guard let type = eventTypes[rule.text],
          !rule.isSystem || matcher.coversAny(ofRuntime: rule.runtimeNames)
        else { continue }
        if type.hardCap == nil { ages.append(type.age(settings)) }
        if rule.includes(wanted) { continue selecting }
      }
      ages.append(settings.eventAge)
    }
    return ages.min()
  }
}

extension EventMatcher {
  var typePatterns: [TypePattern] {
    (filter.names.isEmpty ? ["**"] : filter.names).map { TypePattern($0) }
  }

  func coversAny(ofRuntime names: [String]) -> Bool {
    names.contains { covers(name: $0, isSystem: true) }
  }
}
