import Messages
import Units

/// An event type: the declared properties of the events that match a name or a pattern.
struct EventTypeState: StoredResource, Hashable {
  static let keyKind = Keys.Kind.eventType
  static let kind = Refusal.ResourceKind.eventType
  static let defaultHardCap: UInt64 = 1 << 30

  var id = RecordID.none
  var version: UInt64 = 1
  /// The name and the fields that users set.
  var definition: EventType
  /// The module that declared the type. Empty if a request created it.
  var module = ""
  /// Whether a request has changed the type. An edited type outlives its module.
  var isEdited = false
  var creator: String
  var created: Instant
  var updated: Instant

  init(name: String, creator: String, at time: Instant) {
    definition = EventType(name: name)
    self.creator = creator
    (created, updated) = (time, time)
  }

  var name: String { definition.name }

  /// Whether the type's events are exempt from the cluster's retention.
  var hasRule: Bool { definition.retention != nil || definition.consumersWin }

  /// The hard cap in bytes, or nil unless `consumers_win` is set.
  var hardCap: UInt64? {
    guard definition.consumersWin else { return nil }
    return definition.hardCapBytes == 0 ? EventTypeState.defaultHardCap : definition.hardCapBytes
  }

  /// The retention limits. They stay below the hard cap, or else a type would remain full after its
  /// consumers have caught up.
  var bound: Volume {
    var bound = Volume(
      count: definition.retention?.count ?? 0, bytes: definition.retention?.bytes ?? 0)
    if let hardCap { bound.bytes = bound.bytes == 0 ? hardCap / 2 : min(bound.bytes, hardCap - 1) }
    return bound
  }

  func age(_ settings: MachineSettings) -> TimeSpan {
    definition.retention?.age ?? settings.eventAge
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(version)
    record.blob(definition.encoded())
    record.text(module)
    record.flag(isEdited)
    record.text(creator)
    record.time(created)
    record.time(updated)
    return record.bytes
  }

  init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.id = id
    version = record.number()
    guard let definition = try? EventType(decoding: record.blob()) else { return nil }
    self.definition = definition
    module = record.text()
    isEdited = record.flag()
    creator = record.text()
    created = record.time()
    updated = record.time()
    if record.isDamaged { return nil }
  }
}

extension MachineSettings {
  var eventAge: TimeSpan { .milliseconds(Int64(clamping: keepEvents)) }
}
