import Definitions
import Messages
import Units

extension StateMachine {
  mutating func createEventType(
    _ request: CreateEventTypeRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.eventType else { throw .required("event_type") }
    try Bounds.check(text: given.name, "event_type.name", ReportRules.maxEventNameBytes)
    if let refusal = Names.refuse(pattern: given.name, "event_type.name") { throw refusal }
    var type = EventTypeState(name: given.name, creator: command.principal, at: time)
    try EventTypeValidation.merge(given, into: &type, mask: [])
    try eventTypes.resources.checkNew(type.name, maxCount: EventTypeTable.maxCount)
    if TypePattern(type.name).hasWildcard, eventTypes.patterns.count >= EventTypeTable.maxPatterns {
      throw .tooManyTypePatterns(count: eventTypes.patterns.count)
    }
    if !request.validateOnly {
      type.id = entry.nextID()
      replaceEventType(nil, with: type, &output)
    }
    return answer(.eventType(type, principal: command.principal), &output)
  }

  mutating func updateEventType(
    _ request: UpdateEventTypeRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.eventType else { throw .required("event_type") }
    let old = try eventType(given.nameOrID, "event_type.name", request.expectedVersion)
    var type = old
    try EventTypeValidation.merge(given, into: &type, mask: request.updateMask)
    if type != old, !request.validateOnly {
      type.version += 1
      type.updated = time
      type.isEdited = true
      replaceEventType(old, with: type, &output)
    }
    return answer(.eventType(type, principal: command.principal), &output)
  }

  mutating func deleteEventType(
    _ request: DeleteEventTypeRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let type = try eventType(request.eventType, "event_type", request.expectedVersion)
    if let module = modules.modules.first(where: { $0.declaredEvents.contains(type.name) }) {
      throw .eventTypeInUse(type.name, module: module.name)
    }
    if !request.validateOnly { replaceEventType(type, with: nil, &output) }
    return answer(output) { Empty().encoded() }
  }

  private func eventType(_ text: String, _ field: String, _ version: UInt64) throws(Refusal)
    -> EventTypeState
  {
    if eventTypes[text] == nil, RuntimeEvents.contains(text) { throw .builtInEventType(text) }
    return eventTypes.resources[
      try eventTypes.resources.find(text, field: field, expecting: version)]
  }

  // MARK: Rights

  func scope(eventType text: String, isNew: Bool = false) -> CommandScope {
    let known = isNew ? nil : eventTypes.resources.index(nameOrID: text)
    let name = known.map { eventTypes.resources[$0].name } ?? text.prefix(bytes: 256)
    var items = scopeItems(eventType: name)
    (items[0].name, items[0].isLookedUp) = (text, !isNew)
    return CommandScope(items, subject: name)
  }

  /// A rule that covers system events requires a cluster-wide right, because it can remove the
  /// history of everyone's jobs.
  func scopeItems(eventType name: String) -> [CommandScope.Item] {
    let targets: [AccessTarget] =
      [AccessTarget(name: name)] + (TypePattern(name).runtimeNames.isEmpty ? [] : [.cluster])
    return targets.map {
      CommandScope.Item(kind: .eventType, name: name, target: $0, isLookedUp: false)
    }
  }
}

extension EventType {
  var nameOrID: String { name.isEmpty ? id : name }
}
