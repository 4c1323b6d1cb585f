package import Definitions
package import Messages
import Units

/// Maps each label to the sessions that have it, so that `host = db1` does not have to be compared
/// with a thousand workers.
struct LabelIndex: Sendable {
  private var sessions: [Hash128: [RecordID]] = [:]

  /// The key of the sessions that have no labels from an added host.
  static let noHostLabels = LabelSelector.key("", "")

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
      session.allLabels.map { LabelSelector.key($0.key, $0.value) } + [
        LabelSelector.key(LabelSelector.hostKey, session.hostLabel)
      ] + (session.hostLabels.isEmpty ? [noHostLabels] : []))
  }
}

extension LabelSelector {
  /// Returns whether a worker matches. A missing label counts as empty, and only whole numbers can
  /// be compared by order.
  package func matches(_ session: borrowing SessionState) -> Bool {
    let (labels, host, name) = (session.allLabels, session.hostLabel, session.name)
    return filter.verdict { term in
      var value = term.field == LabelSelector.hostKey ? host : labels.value(of: term.field)
      if value.isEmpty, term.field == SessionState.nameKey { value = name }
      if term.op == .equal || term.op == .notEqual || term.op == .has { return .bytes(value) }
      return UInt64(value).map { .number($0) } ?? .none
    } == true
  }
}

extension SessionState {
  /// The key with which the placement of a step names the worker that has its workspace.
  static let nameKey = "carillon_workspace_worker"

  /// The worker's own labels, after those of its host that they do not replace.
  package var allLabels: [Label] {
    guard !hostLabels.isEmpty else { return labels }
    let own = labels.map(\.key)
    return hostLabels.filter { !own.hasBytes(of: $0.key) } + labels
  }

  /// The value of the label `host`, which every worker has.
  public var hostLabel: String {
    let own = labels.value(of: LabelSelector.hostKey)
    return !own.isEmpty ? own : host.isEmpty ? name : host
  }
}
