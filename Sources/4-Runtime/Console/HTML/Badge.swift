import Messages

/// Shows a state as an icon and a label, so that colour is never the only indicator.
enum Badge {
  enum Look: String, CaseIterable {
    case done, running, waiting, coming, failed, warning, quiet, paused
  }

  /// - Parameter state: a label, or the API name of a state or a reason.
  static func html(_ state: String, _ look: Look) -> HTML {
    let (name, word) = (look.rawValue, DisplayName.of(state))
    return """
      <span class="badge \(name)"><svg aria-hidden="true"><use href="#i-\(name)"/></svg>\(word)</span>
      """
  }

  /// Returns the badge for the API name of a state, such as that of an execution, an attempt or an
  /// operation.
  static func html(state name: String) -> HTML { html(name, look(of: name)) }

  static func html(_ state: some WireEnum) -> HTML {
    state.rawValue == 0 ? "" : html(state: state.word)
  }

  private static func look(of state: String) -> Look {
    switch state {
    case "COMPLETED", "SUCCEEDED", "ENABLED", "ACTIVE": .done
    case "RUNNING": .running
    case "PENDING", "DELAYED", "BLOCKED", "DRAINING": .waiting
    case "FAILED", "TIMEOUT": .failed
    case "EXPIRED", "LOST", "MEMORY": .warning
    case "DISABLED", "PAUSED", "DRAINED": .paused
    default: .quiet
    }
  }

  static let shapes: HTML = """
    <svg class="shapes" aria-hidden="true">\
    <symbol id="i-done" viewBox="0 0 12 12"><path d="M2 6.5 5 9.5 10.5 3"/></symbol>\
    <symbol id="i-running" viewBox="0 0 12 12"><path d="M3 2v8l7-4z"/></symbol>\
    <symbol id="i-waiting" viewBox="0 0 12 12"><circle cx="6" cy="6" r="4"/></symbol>\
    <symbol id="i-coming" viewBox="0 0 12 12"><path d="m4 2 4 4-4 4"/></symbol>\
    <symbol id="i-failed" viewBox="0 0 12 12"><path d="m2.5 2.5 7 7m0-7-7 7"/></symbol>\
    <symbol id="i-warning" viewBox="0 0 12 12"><path d="M6 1.5 11 10H1z"/></symbol>\
    <symbol id="i-only" viewBox="0 0 12 12"><path d="M1 2h10L7 6.5V10L5 9V6.5z"/></symbol>\
    <symbol id="i-quiet" viewBox="0 0 12 12"><path d="M2 6h8"/></symbol>\
    <symbol id="i-paused" viewBox="0 0 12 12"><path d="M4 2v8m4-8v8"/></symbol></svg>
    """
}

extension WireEnum {
  /// The value's name in the API, or its number if this build does not know the value.
  var word: String { protoName ?? "\(rawValue)" }
}
