import Messages
import Units

extension EventType: EditableResource {
  static let noun = "event type"
  static let home = Link.eventTypes
  static let nameHint = "An event's name, or a pattern such as vm.* or vm.**."

  var deletion: HTML {
    """
    Its schema and its retention stop applying. Its \(count.of("stored event")) may then be removed \
    sooner or later than before.
    """
  }

  var editing: HTML { "A schema applies to new events; a retention also to those that are stored." }

  static func rows(for stored: EventType?) -> [FormRow<EventType>] {
    let general: [FormRow<EventType>] = [
      .text("description", \.description, "description", "Description", .lines(2)),
      .text("owner", \.owner, "owner", "Owner", hint: "Whom to ask about it."),
      .json(
        "schema", \.schema, "schema", "Schema of the payload", 8,
        hint: "JSON Schema. An event that does not satisfy it is refused."),
      .labels("labels", \.labels, "label", "Labels", hint: "KEY=VALUE, one a line."),
    ]
    let retention: [FormRow<EventType>] = [
      .duration(
        "retention.age", \.retention.orEmpty.age, "keep", "Keep events for", hint: "Such as 7d."),
      .number("retention.count", \.retention.orEmpty.count, "keep-count", "Most events"),
      .number("retention.bytes", \.retention.orEmpty.bytes, "keep-size", "Most bytes"),
      .flag(
        "consumers_win", \.consumersWin, "consumers-win", "Keep events while a consumer needs them"),
      .number(
        "hard_cap_bytes", \.hardCapBytes, "hard-cap", "Hard cap in bytes",
        hint: "If consumers keep this much, publishing is refused."),
    ]
    return general + retention.under("Retention")
  }

  static func find(_ visit: RequestContext) async throws -> EventType {
    try await visit.read(
      Methods.EventService.getEventType, GetEventTypeRequest(eventType: visit.name))
  }

  func create(_ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.EventService.createEventType, CreateEventTypeRequest(eventType: self))
  }

  func update(_ mask: [String], version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.EventService.updateEventType,
      UpdateEventTypeRequest(eventType: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.EventService.deleteEventType,
      DeleteEventTypeRequest(eventType: name, expectedVersion: version))
  }
}
