package import Messages
package import Units

/// The fields of an item in a manifest's `emitters`, apart from the event's name and description.
package struct EmitterDeclaration: Sendable, Hashable {
  package static let maxOwnerBytes = 256

  package var schema: Bytes = []
  package var retention: Retention.Rule?
  package var owner = ""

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
      "owner", .text(maximum: EmitterDeclaration.maxOwnerBytes), "the module's name",
      "The person or team to contact about the event."),
  ]

  package init() {}

  init(_ item: ManifestObject) throws(Refusal) {
    if item.gives("schema") { schema = try item.json("schema") }
    owner = try item.text("owner") ?? ""
    guard let given = try item.object("retention") else { return }
    let rule = Retention.Rule(
      age: try given.duration("age", min: .milliseconds(1)),
      count: UInt64(try given.number("count") ?? 0), bytes: UInt64(try given.number("bytes") ?? 0))
    if rule != Retention.Rule() { retention = rule }
  }

  package func write(to record: inout RecordWriter) {
    record.blob(schema)
    record.blob(retention?.encoded() ?? [])
    record.text(owner)
  }

  package init(from record: inout RecordReader) {
    schema = record.blob()
    let rule = record.blob()
    if !rule.isEmpty {
      retention = try? Retention.Rule(decoding: rule)
      if retention == nil { record.fail() }
    }
    owner = record.text()
  }
}
