import Messages
import Units

/// The fields of an item in a manifest's `emitters`, apart from the event's name and description.
struct EmitterDeclaration: Sendable, Hashable {
  var schema: Bytes = []
  var retention: Retention.Rule?
  var owner = ""

  static let keys = [
    ManifestKey(
      "schema", .json(maximum: JobValidation.maxSchemaBytes), "none",
      """
      A JSON Schema that the event's payloads must satisfy, regardless of who publishes the \
      event.
      """),
    ManifestKey(
      "retention", .object(.retentionRule), "the cluster's retention",
      "How long these events are kept, and how many of them."),
    ManifestKey(
      "owner", .text(maximum: EventTypeValidation.maxOwnerBytes), "the module's name",
      "The person or team to contact about the event."),
  ]

  init() {}

  init(_ item: ManifestObject) throws(Refusal) {
    if item.gives("schema") { schema = try item.json("schema") }
    owner = try item.text("owner") ?? ""
    guard let given = try item.object("retention") else { return }
    let rule = Retention.Rule(
      age: try given.duration("age", min: .milliseconds(1)),
      count: UInt64(try given.number("count") ?? 0), bytes: UInt64(try given.number("bytes") ?? 0))
    if rule != Retention.Rule() { retention = rule }
  }

  func write(to record: inout RecordWriter) {
    record.blob(schema)
    record.blob(retention?.encoded() ?? [])
    record.text(owner)
  }

  init(from record: inout RecordReader) {
    schema = record.blob()
    let rule = record.blob()
    if !rule.isEmpty {
      retention = try? Retention.Rule(decoding: rule)
      if retention == nil { record.fail() }
    }
    owner = record.text()
  }
}

extension ModuleState {
  /// The event names of the module's emitters, followed by those of its routes. A name may appear
  /// more than once.
  var declaredEvents: [String] { emitters.map(\.key) + routes.map(\.event) }

  /// Returns the manifest's declaration of an event, or nil if the manifest does not declare the
  /// event.
  func eventType(_ name: String) -> EventType? {
    var type = EventType(name: name, module: self.name, creator: appliedBy)
    guard let index = emitters.firstIndex(where: { $0.key == name }) else {
      return routes.contains { $0.event == name } ? type : nil
    }
    type.description = emitters[index].value
    if let declared = declarations.dropFirst(index).first {
      type.schema = declared.schema
      type.retention = declared.retention
      type.owner = declared.owner
    }
    return type
  }
}
