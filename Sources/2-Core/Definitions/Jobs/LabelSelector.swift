import Messages
package import Units

/// A filter over worker labels, such as `rack = b4 AND cores >= 16`. It compares bytes rather than
/// Unicode characters, so it is safe to use in apply.
public struct LabelSelector: Sendable {
  package let text: String
  package let filter: Filter
  /// Every matching worker has at least one of these labels. Nil if the selector requires no
  /// specific value.
  package let indexedLabels: [Hash128]?

  static let maxBytes = 2_048
  package static let hostKey = "host"

  /// Returns the key under which `LabelIndex` lists the workers with a label.
  package static func key(_ name: String, _ value: String) -> Hash128 {
    Hash128(of: Bytes(name.utf8) + [0] + value.utf8)
  }

  /// Returns nil for a text without terms, which selects all workers.
  package init?(_ text: String, _ field: String) throws(Refusal) {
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
    let narrowest = groups.first { $0[0].field == LabelSelector.hostKey } ?? groups.first
    indexedLabels = narrowest?.map { LabelSelector.key($0.field, $0.text) }
  }

  /// The host that the selector requires, if it names exactly one.
  package var onlyHost: String? {
    filter.requiredGroups.filter { $0.count == 1 }.joined().first {
      $0.field == LabelSelector.hostKey && $0.op == .equal && !$0.isNegated
    }?.text
  }

  /// The hosts that the selector requires, alone or as alternatives.
  package var namedHosts: [String] {
    filter.requiredGroups.joined().filter {
      $0.field == LabelSelector.hostKey && $0.op == .equal && !$0.isNegated
    }.map(\.text)
  }

  /// The terms that keep hosts out, such as `host != a` and `NOT group.db = true`.
  package var exclusions: [Filter.Term] {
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
  package var keys: [String] { filter.terms.map(\.field) }

  static func check(_ placement: Placement?, _ field: String) throws(Refusal) {
    guard let placement else { return }
    _ = try LabelSelector(placement.required, "\(field).required")
    _ = try LabelSelector(placement.preferred, "\(field).preferred")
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
}

extension [Label] {
  package func value(of key: String) -> String {
    last { $0.key.utf8.elementsEqual(key.utf8) }?.value ?? ""
  }
}
