import Messages
import Units

/// Maps each label to the sessions that have it, so that `host = db1` does not have to be compared
/// with a thousand workers.
struct LabelIndex: Sendable {
  private var sessions: [Hash128: [RecordID]] = [:]

  /// The key of the sessions that have no labels from an added host.
  static let noHostLabels = key("", "")

  static func key(_ name: String, _ value: String) -> Hash128 {
    Hash128(of: Bytes(name.utf8) + [0] + value.utf8)
  }

  mutating func add(_ session: SessionState) {
    for key in LabelIndex.keys(of: session) {
      let index = sessions[key]?.lowerBound { $0 < session.id } ?? 0
      sessions[key, default: []].insert(session.id, at: index)
    }
  }

  mutating func remove(_ session: SessionState) {
    for key in LabelIndex.keys(of: session) {
      sessions[key]?.removeAll { $0 == session.id }
      if sessions[key]?.isEmpty == true { sessions[key] = nil }
    }
  }

  /// Returns the sessions that have at least one of the labels, sorted by id.
  func sessions(withOneOf keys: [Hash128]) -> [RecordID] {
    if keys.count == 1 { return sessions[keys[0]] ?? [] }
    return Set(keys.flatMap { sessions[$0] ?? [] }).sorted()
  }

  private static func keys(of session: SessionState) -> Set<Hash128> {
    Set(
      session.allLabels.map { key($0.key, $0.value) } + [
        key(SessionState.hostKey, session.hostLabel)
      ] + (session.hostLabels.isEmpty ? [noHostLabels] : []))
  }
}
