import Definitions

/// The names of the system events. They are used to keep the events of clients and handlers from
/// passing for system events.
package enum RuntimeEvents {
  /// Maps the first part of a system event's name to the possible last parts.
  private static let endings: [String: [String]] = [
    "cluster": ["recovered", "released", "restored"],
    "consumer": ["created", "deleted", "moved", "paused", "resumed", "updated"],
    "execution": [
      "approval_wanted", "approved", "cancelled", "completed", "expired", "failed", "late",
      "refused", "timeout",
    ],
    "freeze": ["ended", "started"],
    "job": [
      "created", "deleted", "disabled", "enabled", "failing", "late", "recovered", "slow", "stale",
      "updated",
    ],
    "listener": ["stopped"],
    "module": ["applied", "deleted", "disabled", "enabled"],
    "node": ["added", "announced", "removed", "updated"],
    "operation": ["ended", "started"],
    "queue": ["paused", "resumed", "updated"],
    "schedule": [
      "created", "deleted", "fired", "missed", "paused", "resumed", "skipped", "unreadable",
      "updated",
    ],
    "settings": ["updated"],
    "worker": ["connected", "disconnected", "draining", "lost", "resumed"],
    "zones": ["updated"],
  ]

  /// The names of all system events, sorted.
  package static let names: [String] = endings.flatMap { first, last in
    last.map { "\(first).\($0)" }
  }
  .sorted()

  static func contains(_ name: String) -> Bool {
    guard let dot = name.utf8.firstIndex(of: UInt8(ascii: ".")) else { return false }
    return endings[String(name[..<dot])]?.contains(String(name[name.utf8.index(after: dot)...]))
      ?? false
  }
}

extension StateMachine {
  /// Whether the listener is meant for system events, and this event merely has the name of one. A
  /// pattern that begins with a wildcard is meant for all events.
  func isImitation(_ event: EventRecord, for listener: Listener) -> Bool {
    version.follows(settled: .runtimeEventsAreProtected)
      && event.source != StateMachine.systemSource
      && listener.pattern.utf8.first != UInt8(ascii: "*") && RuntimeEvents.contains(event.name)
  }

  /// Returns the source for an event that does not specify one. A job or a principal may have the
  /// same name as the system source, in which case the name gets a prefix.
  func defaultSource(_ name: String, kind: String) -> String {
    name == StateMachine.systemSource ? "\(kind):\(name)" : name
  }
}
