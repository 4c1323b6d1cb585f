package import Definitions
package import Messages
package import Units

/// An event type: the declared properties of the events that match a name or a pattern.
package struct EventTypeState: StoredResource, Hashable {
  package static let keyKind = Keys.Kind.eventType
  package static let kind = Refusal.ResourceKind.eventType
  static let defaultHardCap: UInt64 = 1 << 30

  package var id = RecordID.none
  package var version: UInt64 = 1
  /// The name and the fields that users set.
  package var definition: EventType
  /// The module that declared the type. Empty if a request created it.
  package var module = ""
  /// Whether a request has changed the type. An edited type outlives its module.
  var isEdited = false
  package var creator: String
  package var created: Instant
  package var updated: Instant

  package init(name: String, creator: String, at time: Instant) {
    definition = EventType(name: name)
    self.creator = creator
    (created, updated) = (time, time)
  }

  package var name: String { definition.name }

  /// Whether the type's events are exempt from the cluster's retention.
  package var hasRule: Bool { definition.retention != nil || definition.consumersWin }

  /// The hard cap in bytes, or nil unless `consumers_win` is set.
  package var hardCap: UInt64? {
    guard definition.consumersWin else { return nil }
    return definition.hardCapBytes == 0 ? EventTypeState.defaultHardCap : definition.hardCapBytes
  }

  /// The retention limits. They stay below the hard cap, or else a type would remain full after its
  /// consumers have caught up.
  package var bound: Volume {
    var bound = Volume(
      count: definition.retention?.count ?? 0, bytes: definition.retention?.bytes ?? 0)
    if let hardCap { bound.bytes = bound.bytes == 0 ? hardCap / 2 : min(bound.bytes, hardCap - 1) }
    return bound
  }

  package func age(_ settings: MachineSettings) -> TimeSpan {
    definition.retention?.age ?? settings.eventAge
  }

  package func encoded() -> Bytes {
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

  package init?(_ id: RecordID, _ bytes: Bytes) {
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
  package var eventAge: TimeSpan { .milliseconds(Int64(clamping: keepEvents)) }
}
