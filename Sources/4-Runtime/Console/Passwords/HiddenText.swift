import Masking
import Messages

/// A stored text that a form shows with its passwords hidden. An edit keeps the passwords that the
/// user does not change.
struct HiddenText: Sendable {
  /// Thrown for a marker that cannot be matched to exactly one stored value. Saving it would lose a
  /// password.
  private struct StrayMarker: Error {}

  let stored: String
  let shown: String

  func restoring(_ edited: String, field: String) throws(Failure) -> String {
    guard edited != shown else { return stored }
    var json: (edited: JSON, shown: JSON, stored: JSON)?
    if let shown = try? JSON(parsing: shown), let stored = try? JSON(parsing: stored),
      edited.contains(Masker.marker)
    {
      do { json = (try JSON(parsing: edited), shown, stored) } catch {
        throw error.failure(field: field)
      }
    }
    do {
      if let json { return try Self.restore(json.edited, json.shown, json.stored).encoded }
      return try Self.restore(items: Self.lines(edited), Self.lines(shown), Self.lines(stored))
        .compactMap(\.text).joined(separator: "\n")
    } catch {
      throw Self.stray(in: field)
    }
  }

  /// Also rejects a marker that the user has moved here from another value.
  func restoringStrictly(_ edited: String, field: String) throws(Failure) -> String {
    guard stored == shown else { return try restoring(edited, field: field) }
    guard edited.contains(Masker.marker), !shown.contains(Masker.marker) else { return edited }
    throw Self.stray(in: field)
  }

  private static func stray(in field: String) -> Failure {
    .field(
      field, .fieldInvalid,
      """
      \(Masker.marker) stands for a hidden value, which can only be kept if you leave the \
      surrounding text unchanged: enter the actual value instead
      """)
  }

  private static func lines(_ text: String) -> [JSON] {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { .string(String($0)) }
  }

  private static func restore(_ edited: JSON, _ shown: JSON?, _ stored: JSON?) throws -> JSON {
    if edited == shown, let stored { return stored }
    switch (edited, shown, stored) {
    case (.object(let members), .object(let shown)?, .object(let stored)?):
      let known = Dictionary(zip(shown, stored).map { ($0.key, ($0.value, $1.value)) }) {
        first, _ in first
      }
      return .object(
        try members.map {
          JSON.Member($0.key, try restore($0.value, known[$0.key]?.0, known[$0.key]?.1))
        })
    case (.array(let items), .array(let shown)?, .array(let stored)?):
      return .array(try restore(items: items, shown, stored))
    default:
      if shown == nil || shown != stored, edited.encoded.contains(Masker.marker) {
        throw StrayMarker()
      }
      return edited
    }
  }

  /// Restores the passwords in a list. Items may be reordered, but an edited item is recognized
  /// only if it is the only change.
  private static func restore(items: [JSON], _ shown: [JSON], _ stored: [JSON]) throws -> [JSON] {
    guard shown.count == stored.count else { return try items.map { try restore($0, nil, nil) } }
    let places = Dictionary(grouping: shown.indices) { shown[$0] }
    let edited = items.indices.filter { $0 >= shown.count || items[$0] != shown[$0] }
    if items.count == shown.count, edited.count == 1, places[items[edited[0]]] == nil {
      return try items.indices.map { try restore(items[$0], shown[$0], stored[$0]) }
    }
    let head = zip(items, shown).prefix { $0 == $1 }.count
    let tail = zip(items[head...].reversed(), shown[head...].reversed()).prefix { $0 == $1 }.count
    let changed = head..<items.count - tail
    var restored = items
    for (item, indices) in Dictionary(grouping: items.indices, by: { items[$0] }) {
      let values = try places[item]?.map { stored[$0] } ?? [restore(item, nil, nil)]
      // Items that look alike but hide different values can be told apart only if none may have moved.
      let isInPlace = values.count == indices.count && !indices.contains { changed.contains($0) }
      guard isInPlace || Set(values).count == 1 else { throw StrayMarker() }
      for (number, index) in indices.enumerated() {
        restored[index] = values[number % values.count]
      }
    }
    return restored
  }
}

extension Field {
  /// Returns the field with `hide` applied to its initial text.
  func hiding(_ hide: (String) -> String) -> Field {
    var field = self
    field.initial = hide(initial)
    guard field.initial != initial else { return self }
    field.hiddenText = HiddenText(stored: initial, shown: field.initial)
    field.hint = "\(hint) Leave \(Masker.marker) unchanged to keep a hidden value.".trimmed
    return field
  }
}
