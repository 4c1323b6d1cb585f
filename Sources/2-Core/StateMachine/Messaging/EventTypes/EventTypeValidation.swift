import Definitions
import Messages
import Units

/// Reads the fields that users set on an event type.
enum EventTypeValidation {
  static let minHardCap: UInt64 = 1_024

  private static let fields = [
    "description", "schema", "retention", "hard_cap_bytes", "consumers_win", "owner", "labels",
  ]

  /// An empty mask replaces all fields.
  static func merge(_ new: EventType, into type: inout EventTypeState, mask: [String])
    throws(Refusal)
  {
    var merged = type.definition
    var rule = merged.retention ?? Retention.Rule()
    for path in mask.isEmpty ? fields : mask {
      switch path {
      case "description": merged.description = new.description
      case "schema": merged.schema = new.schema
      case "retention": rule = new.retention ?? Retention.Rule()
      case "retention.age": rule.age = new.retention?.age
      case "retention.count": rule.count = new.retention?.count ?? 0
      case "retention.bytes": rule.bytes = new.retention?.bytes ?? 0
      case "hard_cap_bytes": merged.hardCapBytes = new.hardCapBytes
      case "consumers_win": merged.consumersWin = new.consumersWin
      case "owner": merged.owner = new.owner
      case "labels": merged.labels = new.labels
      default: throw .notUpdatable(.eventType, path: path)
      }
    }
    if !merged.consumersWin, !mask.isEmpty, !mask.contains("hard_cap_bytes") {
      merged.hardCapBytes = 0
    }
    if rule.age == .zero { rule.age = nil }
    merged.retention = rule == Retention.Rule() ? nil : rule
    type.definition = merged
    try check(type)
  }

  private static func check(_ type: EventTypeState) throws(Refusal) {
    let given = type.definition
    try Bounds.check(text: given.description, "event_type.description")
    try Bounds.check(text: given.owner, "event_type.owner", EmitterDeclaration.maxOwnerBytes)
    try Bounds.check(labels: given.labels, "event_type.labels")
    _ = try Bounds.check(
      span: given.retention?.age, "event_type.retention.age", RetentionValidation.maxAge)
    guard given.schema.count <= JobValidation.maxSchemaBytes else {
      throw .tooLarge(
        "event_type.schema", bytes: UInt64(given.schema.count),
        maximum: UInt64(JobValidation.maxSchemaBytes))
    }
    let isValid =
      type.hardCap.map { $0 >= minHardCap && $0 > given.retention?.bytes ?? 0 }
      ?? (given.hardCapBytes == 0)
    guard isValid else { throw .badHardCap }
  }
}
