import Messages
import Units

/// A filter over worker labels, such as `rack = b4 AND cores >= 16`. It compares bytes rather than
/// Unicode characters, so it is safe to use in apply.
public struct LabelSelector: Sendable {
  let text: String
  private let filter: Filter
  /// Every matching worker has at least one of these labels. Nil if the selector requires no
  /// specific value.
  let indexedLabels: [Hash128]?

  static let maxBytes = 2_048

  /// Returns nil for a text without terms, which selects all workers.
  init?(_ text: String, _ field: String) throws(Refusal) {
    try Bounds.check(text: text, field, LabelSelector.maxBytes)
    guard let filter = try? Filter(parsing: text, fields: [.anyLabel]) else {
      throw .badSelector(field, text: text)
    }
    guard !filter.isEmpty else { return nil }
    self.text = text
    self.filter = filter
    let groups = filter.requiredGroups.filter { terms in
      terms.allSatisfy { $0.op == .equal && !$0.isNegated && !$0.text.isEmpty }
    }
    let narrowest = groups.first { $0[0].field == SessionState.hostKey } ?? groups.first
    indexedLabels = narrowest?.map { LabelIndex.key($0.field, $0.text) }
  }

  /// The host that the selector requires, if it names exactly one.
  var onlyHost: String? {
    filter.requiredGroups.filter { $0.count == 1 }.joined().first {
      $0.field == SessionState.hostKey && $0.op == .equal && !$0.isNegated
    }?.text
  }

  /// The hosts that the selector requires, alone or as alternatives.
  var namedHosts: [String] {
    filter.requiredGroups.joined().filter {
      $0.field == SessionState.hostKey && $0.op == .equal && !$0.isNegated
    }.map(\.text)
  }

  /// The terms that keep hosts out, such as `host != a` and `NOT group.db = true`.
  var exclusions: [Filter.Term] {
    func terms(in expression: Filter.Expression, isNegated: Bool) -> [Filter.Term] {
      switch expression {
      case .term(let term): isNegated != (term.isNegated != (term.op == .notEqual)) ? [term] : []
      case .not(let inner): terms(in: inner, isNegated: !isNegated)
      case .all(let parts), .any(let parts): parts.flatMap { terms(in: $0, isNegated: isNegated) }
      }
    }
    return terms(in: filter.expression, isNegated: false)
  }

  /// The keys of the labels that the selector tests.
  var keys: [String] { filter.terms.map(\.field) }

  static func check(_ placement: Placement?, _ field: String) throws(Refusal) {
    _ = try PlacementRule(placement, field)
  }

  /// Returns a description of the syntax error in a selector, or nil if it is valid.
  public static func problem(of text: String) -> String? {
    do {
      _ = try Filter(parsing: text, fields: [.anyLabel])
      return nil
    } catch {
      return error.violations.first?.description ?? error.message
    }
  }

  /// Returns whether a worker matches. A missing label counts as empty, and only whole numbers can
  /// be compared by order.
  func matches(_ session: borrowing SessionState) -> Bool {
    let (labels, host, name) = (session.allLabels, session.hostLabel, session.name)
    return filter.verdict { term in
      var value = term.field == SessionState.hostKey ? host : labels.value(of: term.field)
      if value.isEmpty, term.field == SessionState.nameKey { value = name }
      if term.op == .equal || term.op == .notEqual || term.op == .has { return .bytes(value) }
      return UInt64(value).map { .number($0) } ?? .none
    } == true
  }
}

extension SessionState {
  static let hostKey = "host"
  /// The key with which the placement of a step names the worker that has its workspace.
  static let nameKey = "carillon_workspace_worker"

  /// The worker's own labels, after those of its host that they do not replace.
  var allLabels: [Label] {
    guard !hostLabels.isEmpty else { return labels }
    let own = labels.map(\.key)
    return hostLabels.filter { !own.hasBytes(of: $0.key) } + labels
  }

  /// The value of the label `host`, which every worker has.
  public var hostLabel: String {
    let own = labels.value(of: SessionState.hostKey)
    return !own.isEmpty ? own : host.isEmpty ? name : host
  }
}

extension [Label] {
  func value(of key: String) -> String {
    last { $0.key.utf8.elementsEqual(key.utf8) }?.value ?? ""
  }
}
