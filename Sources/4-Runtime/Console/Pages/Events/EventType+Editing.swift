import Messages
import Units

extension EventType: EditableResource {
  static let noun = "event type"
  static let home = Link.eventTypes
  static let nameHint = "An event name, or a pattern such as vm.* or vm.**."

  var deletion: HTML {
    """
    The type's schema and retention rules no longer apply. Its \(count.of("stored event")) may \
    then expire earlier or later than before.
    """
  }

  var editing: HTML {
    "The schema applies only to new events. Retention rules also apply to stored events."
  }

  static func rows(for stored: EventType?) -> [FormRow<EventType>] {
    let general: [FormRow<EventType>] = [
      .text("description", \.description, "description", "Description", .lines(2)),
      .text(
        "owner", \.owner, "owner", "Owner",
        hint: "The person or team to contact about these events."),
      .json(
        "schema", \.schema, "schema", "Payload schema", 8,
        hint: "A JSON Schema. Events that do not match it are rejected."),
      .labels("labels", \.labels, "label", "Labels", hint: "Enter one KEY=VALUE per line."),
    ]
    let retention: [FormRow<EventType>] = [
      .duration(
        "retention.age", \.retention.orEmpty.age, "keep", "Keep events for",
        hint: "For example, 7d."),
      .number("retention.count", \.retention.orEmpty.count, "keep-count", "Max number of events"),
      .number("retention.bytes", \.retention.orEmpty.bytes, "keep-size", "Max size in bytes"),
      .flag(
        "consumers_win", \.consumersWin, "keep-for-consumers",
        "Keep events until all consumers have processed them"),
      .number(
        "hard_cap_bytes", \.hardCapBytes, "hard-cap", "Hard limit in bytes",
        hint: "If this much data is kept for consumers, new events are rejected."),
    ]
    return general + retention.under("Retention")
  }

  static func find(_ context: RequestContext) async throws -> EventType {
    try await context.read(
      Methods.EventService.getEventType, GetEventTypeRequest(eventType: context.name))
  }

  func create(_ context: RequestContext) async throws {
    try await context.perform(
      Methods.EventService.createEventType, CreateEventTypeRequest(eventType: self))
  }

  func update(_ mask: [String], version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.EventService.updateEventType,
      UpdateEventTypeRequest(eventType: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.EventService.deleteEventType,
      DeleteEventTypeRequest(eventType: name, expectedVersion: version))
  }
}
