import APISchema
import Messages
import Units

/// Where the caller wrote a value. Its text is only made for an error.
struct Place: CustomStringConvertible {
  /// What stands before the name, with its dot: `requests[3].retry.`.
  var prefix = ""
  var name: String

  var description: String { prefix + name.prefix(bytes: 80) }

  func failure(_ what: String, _ reason: Reason = .fieldInvalid) -> Failure {
    .field(description, reason, what)
  }
}

/// A request while it is put together from path, query, headers and body. Its encoding does not depend
/// on the order or the spelling of the fields, so a repeat with an idempotency key is recognized.
final class Draft {
  private struct Entry {
    let field: Field
    let place: Place
    /// The field with its tag; empty for a default.
    var encoded = Bytes()
    /// Instead, for a message that is not complete yet.
    var child: Draft?
  }

  private var entries: [Entry] = []

  /// Of the resource that this draft is, or is a part of.
  var readValues = ReadValues()

  /// Gives a field its value. Giving it another value a second time is a contradiction, unless one
  /// of the two is what the client has read.
  func set(_ field: Field, to encoded: Bytes, at place: Place) throws(Failure) {
    if let rival = rival(of: field) {
      // The client has chosen another member of a oneof, and left one spelling of the former.
      let isRead = readValues.contains(field, encoded)
      if isRead != readValues.contains(rival.field, rival.encoded) {
        if isRead { return }
        remove(rival.field)
      }
    }
    guard let earlier = try entry(of: field, at: place) else {
      return entries.append(Entry(field: field, place: place, encoded: encoded))
    }
    guard earlier.child == nil else { throw Draft.contradiction(place, earlier.place) }
    if earlier.encoded == encoded || readValues.contains(field, encoded) { return }
    guard readValues.contains(field, earlier.encoded) else {
      throw Draft.contradiction(place, earlier.place)
    }
    remove(field)
    entries.append(Entry(field: field, place: place, encoded: encoded))
  }

  /// Adds an element to a list.
  func append(_ encoded: Bytes, to field: Field, at place: Place) throws(Failure) {
    guard let index = entries.firstIndex(where: { $0.field === field }) else {
      return try set(field, to: encoded, at: place)
    }
    entries[index].encoded += encoded
  }

  /// The draft of the message in a field, or of the only element of a list.
  func child(_ field: Field, at place: Place) throws(Failure) -> Draft {
    if let rival = rival(of: field), readValues.contains(rival.field, rival.encoded) {
      remove(rival.field)
    }
    if let earlier = try entry(of: field, at: place) {
      guard let child = earlier.child else { throw Draft.contradiction(place, earlier.place) }
      return child
    }
    let child = Draft()
    child.readValues = readValues
    entries.append(Entry(field: field, place: place, child: child))
    return child
  }

  /// The draft that holds the field of a spelling.
  func holder(of spelling: Spelling, at place: Place) throws(Failure) -> Draft {
    var draft = self
    for parent in spelling.parents { draft = try draft.child(parent, at: place) }
    return draft
  }

  func remove(_ field: Field) { entries.removeAll { $0.field === field } }

  /// Whether a field has a value other than its default.
  func has(_ field: Field) -> Bool {
    entries.contains { $0.field === field && !$0.encoded.isEmpty }
  }

  func hasChild(_ field: Field) -> Bool {
    entries.contains { $0.field === field && $0.child != nil }
  }

  func text(ofField number: Int) -> String {
    entries.first { $0.field.number == number }.map { WireView($0.encoded).text(number) } ?? ""
  }

  func encoded() -> Bytes {
    entries.sort { $0.field.number < $1.field.number }
    var bytes = Bytes()
    for entry in entries {
      if let child = entry.child {
        bytes.appendField(entry.field.number, content: child.encoded())
      } else {
        bytes += entry.encoded
      }
    }
    return bytes
  }

  private func entry(of field: Field, at place: Place) throws(Failure) -> Entry? {
    if let rival = rival(of: field) { throw Draft.contradiction(place, rival.place) }
    return entries.first { $0.field === field }
  }

  /// The entry of another member of the field's oneof.
  private func rival(of field: Field) -> Entry? {
    guard let group = field.options.group else { return nil }
    return entries.first { $0.field !== field && $0.field.options.group == group }
  }

  private static func contradiction(_ place: Place, _ earlier: Place) -> Failure {
    place.failure("it contradicts \(earlier): leave one of them out")
  }
}
