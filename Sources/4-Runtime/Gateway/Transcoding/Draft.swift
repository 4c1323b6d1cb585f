import MessageSchema
import Messages
import Units

/// The location of a value in the request. It is formatted only when there is an error.
struct Place: CustomStringConvertible {
  /// The path before the name, with a trailing dot, such as `requests[3].retry.`.
  var prefix = ""
  var name: String

  var description: String { prefix + name.prefix(bytes: 80) }

  func failure(_ what: String, _ reason: Reason = .fieldInvalid) -> Failure {
    .field(description, reason, what)
  }
}

/// A request that is being assembled from the path, query, headers and body. Its encoding does not
/// depend on the order or spelling of the fields, so that the node recognizes a retry with an
/// idempotency key.
final class Draft {
  private struct Entry {
    let field: Field
    let place: Place
    /// The encoded field with its tag. It is empty for a default value.
    var encoded = Bytes()
    /// The draft of a nested message that is not complete yet, which is used instead of `encoded`.
    var child: Draft?
  }

  private var entries: [Entry] = []

  /// The `asRead` hashes of the resource that this draft represents or is a part of.
  var readValues = ReadValues()

  /// Sets a field. Setting it again to a different value is an error, unless one of the two values
  /// is the one that the client originally read.
  func set(_ field: Field, to encoded: Bytes, at place: Place) throws(Failure) {
    if let rival = rival(of: field) {
      // The client has switched to another member of a oneof, but left one spelling of the old
      // member in place.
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

  /// Returns the draft of the message in a field, or of the only element of a list.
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

  /// Returns the draft of the message that directly contains the spelling's field.
  func holder(of spelling: Spelling, at place: Place) throws(Failure) -> Draft {
    var draft = self
    for parent in spelling.parents { draft = try draft.child(parent, at: place) }
    return draft
  }

  func remove(_ field: Field) { entries.removeAll { $0.field === field } }

  /// Returns whether a field has a value other than its default.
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

  /// Returns the entry of another member of the field's oneof, if one is set.
  private func rival(of field: Field) -> Entry? {
    guard let group = field.options.group else { return nil }
    return entries.first { $0.field !== field && $0.field.options.group == group }
  }

  private static func contradiction(_ place: Place, _ earlier: Place) -> Failure {
    place.failure("this value contradicts \(earlier): remove one of them")
  }
}
