/// A valid event name or pattern, split into parts for comparison. More specific patterns sort
/// first: at the first part that differs, a word comes before `*`, and `*` comes before `**`.
package struct TypePattern: Sendable, Hashable, Comparable {
  private enum Part: Hashable, Comparable {
    case dot, colon
    case word(String)
    case one
    case rest
  }

  package let text: String
  private let parts: [Part]

  private static let runtime = RuntimeEvents.names.map { TypePattern($0) }

  package init(_ text: String) {
    self.text = text
    var parts: [Part] = []
    for segment in text.utf8.split(separator: UInt8(ascii: ".")) {
      let words = segment.split(separator: UInt8(ascii: ":"), omittingEmptySubsequences: false)
      for (index, bytes) in words.enumerated() {
        if !parts.isEmpty { parts.append(index == 0 ? .dot : .colon) }
        let word = String(decoding: bytes, as: UTF8.self)
        let isRest = word == "**" && index == words.count - 1
        parts.append(word == "*" ? .one : isRest ? .rest : .word(word))
      }
    }
    self.parts = parts
  }

  package static func < (left: TypePattern, right: TypePattern) -> Bool {
    left.parts.lexicographicallyPrecedes(right.parts)
  }

  var hasWildcard: Bool { parts.contains { $0 == .one || $0 == .rest } }

  /// The names of the system events that the pattern matches.
  package var runtimeNames: [String] { TypePattern.runtime.filter(overlaps).map(\.text) }

  /// Whether the pattern is specifically for system events. A pattern that begins with a wildcard
  /// is for all events.
  package var isSystem: Bool {
    parts.first != .one && parts.first != .rest && !runtimeNames.isEmpty
  }

  /// Whether any name matches both patterns.
  package func overlaps(_ other: TypePattern) -> Bool {
    for (own, theirs) in zip(parts, other.parts) {
      if own == .rest || theirs == .rest { return true }
      if own != theirs, own != .one, theirs != .one { return false }
    }
    return parts.count == other.parts.count
  }

  /// Whether this pattern matches every name that `other` matches.
  package func includes(_ other: TypePattern) -> Bool {
    for (own, theirs) in zip(parts, other.parts) {
      if own == .rest { return true }
      if theirs == .rest || own != .one && own != theirs { return false }
    }
    return parts.count == other.parts.count
  }
}
