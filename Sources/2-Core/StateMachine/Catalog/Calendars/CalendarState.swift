package import Definitions
public import Messages
public import Units

/// A calendar: a set of days and windows that schedules share.
public struct CalendarState: StoredResource, Hashable, Sendable {
  package static let keyKind = Keys.Kind.calendar
  package static let kind = Refusal.ResourceKind.calendar
  static let maxCount = 200

  public internal(set) var id = RecordID.none
  public internal(set) var definition: Calendar
  public let days: CalendarDays

  init(_ definition: Calendar, id: RecordID = .none) throws(Refusal) {
    days = try CalendarDays(definition.days, "calendar.days")
    (self.id, self.definition) = (id, definition)
  }

  package init?(_ id: RecordID, _ bytes: Bytes) {
    guard let stored = try? CalendarState(Calendar(decoding: bytes), id: id) else { return nil }
    self = stored
  }

  public var name: String { definition.name }
  package var version: UInt64 { definition.version }

  package var message: Calendar {
    var message = definition
    message.id = Rendering.text(id)
    return message
  }

  package func encoded() -> Bytes { definition.encoded() }
}
