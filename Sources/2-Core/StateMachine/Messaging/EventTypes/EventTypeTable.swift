import Definitions
import Messages
package import Units

/// The event types, with lookups for the types that apply to an event.
package struct EventTypeTable: Sendable {
  /// The maximum number of types that requests can create. Manifests may exceed it, because they
  /// have their own limits.
  static let maxCount = 10_000
  /// The maximum number of types with a wildcard. Each event is compared with all of them.
  static let maxPatterns = 256

  package private(set) var resources = ResourceTable<EventTypeState>()
  /// The patterns of the types that have a wildcard, and of the types that have a retention rule.
  /// Both lists start with the most specific.
  private(set) var patterns: [TypePattern] = []
  package private(set) var rules: [TypePattern] = []
  /// False until `adoptEmitters` has found nothing to do. The flag only avoids repeating that
  /// search, so it is not stored.
  var hasAllEmitters = false

  package var isEmpty: Bool { resources.all.isEmpty }

  package subscript(name: String) -> EventTypeState? {
    resources.index(named: name).map { resources[$0] }
  }

  /// Returns the index of an event's most specific type among those that satisfy `isWanted`.
  package func index(
    for name: String, where isWanted: (EventTypeState) -> Bool = { _ in true }
  ) -> Int? {
    guard !isEmpty, name.utf8.count <= ReportRules.maxEventNameBytes else { return nil }
    if let index = resources.index(named: name), isWanted(resources[index]) { return index }
    for pattern in patterns where EventPattern.matches(pattern.text, name) {
      if let index = resources.index(named: pattern.text), isWanted(resources[index]) {
        return index
      }
    }
    return nil
  }

  /// Returns the index of the type whose retention rule applies to an event, or nil if the
  /// cluster's rule applies.
  package func ruleIndex(for name: String) -> Int? {
    rules.isEmpty ? nil : index(for: name) { $0.hasRule }
  }

  /// Returns the types that count an event: the most specific type, and the type whose retention
  /// rule applies.
  package func counting(_ name: String) -> [RecordID] {
    guard let own = index(for: name) else { return [] }
    guard !resources[own].hasRule, let other = ruleIndex(for: name) else {
      return [resources[own].id]
    }
    return [resources[own].id, resources[other].id]
  }

  mutating func put(_ type: EventTypeState, _ output: inout ApplyOutput) {
    if let index = resources.index(of: type.id) {
      unlist(resources[index])
      resources[index] = type
      resources.write(index, &output)
    } else {
      resources.insert(type, &output)
    }
    list(type)
  }

  mutating func remove(_ type: EventTypeState, _ output: inout ApplyOutput) {
    guard let index = resources.index(of: type.id) else { return }
    unlist(resources[index])
    resources.remove(at: index, &output)
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    guard resources.load(key, value), let type = resources.all.last else { return false }
    list(type)
    return true
  }

  var memoryLines: [String] {
    isEmpty ? [] : resources.memoryLines + ["patterns \(patterns.map(\.text)) \(rules.map(\.text))"]
  }

  private mutating func list(_ type: EventTypeState) {
    let new = TypePattern(type.name)
    if new.hasWildcard { patterns.insert(new, at: patterns.lowerBound(where: { $0 < new })) }
    if type.hasRule { rules.insert(new, at: rules.lowerBound(where: { $0 < new })) }
  }

  private mutating func unlist(_ type: EventTypeState) {
    let old = TypePattern(type.name)
    if old.hasWildcard { patterns.remove(at: patterns.lowerBound(where: { $0 < old })) }
    if type.hasRule { rules.remove(at: rules.lowerBound(where: { $0 < old })) }
  }
}
