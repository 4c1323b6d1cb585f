import MessageSchema
import Messages
import Units

/// Reads a JSON body into a draft. A null counts as an absent field, except as a payload or a result.
struct BodyReader {
  let encoder: FieldEncoder
  /// Whether the request is a PATCH, in which null resets any field.
  var isPatch = false

  /// The maximum number of elements in a list or a map. The node's own limits are lower.
  static let maxElements = 100_000

  /// - Parameter prefix: The path of the object, with a trailing dot.
  func read(
    _ object: JSONSlice, as type: MessageType, into draft: Draft, prefix: String = ""
  ) throws(Failure) {
    if type.hasReadValues { draft.readValues = try readValues(of: object, prefix: prefix) }
    var parts = object.parts
    var seen: [Spelling] = []
    var payloads: [(spelling: Spelling, value: JSONSlice, place: Place)] = []
    while let (key, value) = parts.nextMember() {
      if type.hasReadValues, key == ReadValues.name { continue }
      let place = Place(prefix: prefix, name: key)
      guard let spelling = type.spellings[key] else {
        let names = type.fields.filter { !$0.options.isOutputOnly }.map(\.jsonName)
        throw place.failure(
          "\(type.shortName) has no such field; valid fields: "
            + (names.isEmpty ? "none" : names.joined(separator: ", ")))
      }
      guard !seen.contains(where: { $0 === spelling }) else {
        throw place.failure("the field is given more than once")
      }
      seen.append(spelling)
      guard value.kind != .null || spelling.field.options.holdsNull && !isPatch else { continue }
      if spelling.field.kind == .json {
        payloads.append((spelling, value, place))
      } else {
        try read(value, as: spelling, into: draft.holder(of: spelling, at: place), at: place)
      }
    }
    // Payloads are read last, because their content type may come after them.
    for (spelling, value, place) in payloads {
      // A null must not create the only element of a list, because the body may also give the whole
      // list.
      if value.kind == .null, let list = spelling.parents.first, !draft.hasChild(list) { continue }
      try readPayload(value, as: spelling, into: draft.holder(of: spelling, at: place), at: place)
    }
  }

  /// Returns the object's `asRead` member. It is read first, because it may come after the fields
  /// that it affects.
  private func readValues(of object: JSONSlice, prefix: String) throws(Failure) -> ReadValues {
    var parts = object.parts
    while let (key, value) = parts.nextMember() {
      guard key == ReadValues.name, value.kind != .null else { continue }
      try require(.string, value, at: Place(prefix: prefix, name: key))
      return ReadValues(value.content)
    }
    return ReadValues()
  }

  private func read(
    _ value: JSONSlice, as spelling: Spelling, into draft: Draft, at place: Place
  ) throws(Failure) {
    let field = spelling.field
    if field.options.isRepeated {
      try draft.set(field, to: list(value, as: spelling, at: place), at: place)
    } else if field.kind == .map {
      try draft.set(field, to: map(value, as: field, at: place), at: place)
    } else if let type = encoder.schema.type(of: field) {
      try require(.object, value, at: place)
      try read(value, as: type, into: draft.child(field, at: place), prefix: "\(place).")
    } else {
      try draft.set(field, to: scalar(value, as: spelling, at: place), at: place)
    }
  }

  private func readPayload(
    _ value: JSONSlice, as spelling: Spelling, into draft: Draft, at place: Place
  ) throws(Failure) {
    let field = spelling.field
    let contentType = field.options.contentType.map { draft.text(ofField: $0) } ?? ""
    guard contentType.isEmpty || contentType == "application/json" else {
      if value.kind == .null { return }
      return try draft.set(field, to: scalar(value, as: spelling, at: place), at: place)
    }
    var bytes = Bytes()
    bytes.appendField(field.number, content: value.bytes)
    try draft.set(field, to: bytes, at: place)
  }

  private func scalar(
    _ value: JSONSlice, as spelling: Spelling, at place: Place
  ) throws(Failure) -> Bytes {
    let fits =
      switch spelling.field.kind {
      case .bool: value.kind == .bool
      case .int32, .uint32, .fixed32: value.kind == .number
      case .int64, .uint64, .fixed64: value.kind == .number || value.kind == .string
      default: value.kind == (spelling.isMilliseconds ? .number : .string)
      }
    guard fits else {
      throw place.failure("expected \(encoder.expectation(spelling)), found \(value.kind.rawValue)")
    }
    let text = value.kind == .number ? ScalarText.wholeNumber(value.content) : value.content
    return try encoder.encode(text, as: spelling, at: place)
  }

  private func list(
    _ array: JSONSlice, as spelling: Spelling, at place: Place
  ) throws(Failure) -> Bytes {
    try require(.array, array, at: place)
    let type = encoder.schema.type(of: spelling.field)
    var (parts, bytes, count) = (array.parts, Bytes(), 0)
    while let element = parts.next() {
      let here = Place(prefix: place.prefix, name: "\(place.name)[\(count)]")
      count += 1
      try checkCount(count, at: place)
      guard let type else {
        bytes += try scalar(element, as: spelling, at: here)
        continue
      }
      try require(.object, element, at: here)
      let draft = Draft()
      try read(element, as: type, into: draft, prefix: "\(here).")
      bytes.appendField(spelling.field.number, content: draft.encoded())
    }
    return bytes
  }

  private func map(_ object: JSONSlice, as field: Field, at place: Place) throws(Failure) -> Bytes {
    try require(.object, object, at: place)
    var parts = object.parts
    var entries: [(key: String, value: String)] = []
    while let (key, value) = parts.nextMember() {
      try require(.string, value, at: Place(prefix: "\(place).", name: key))
      entries.append((key, value.content))
      try checkCount(entries.count, at: place)
    }
    entries.sort { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    var bytes = Bytes()
    for (index, entry) in entries.enumerated() {
      guard index == 0 || !entries[index - 1].key.utf8.elementsEqual(entry.key.utf8) else {
        throw Place(prefix: "\(place).", name: entry.key).failure("the key is given more than once")
      }
      var encoded = Bytes()
      if !entry.key.isEmpty { encoded.appendField(1, content: entry.key.utf8) }
      if !entry.value.isEmpty { encoded.appendField(2, content: entry.value.utf8) }
      bytes.appendField(field.number, content: encoded)
    }
    return bytes
  }

  private func require(_ kind: JSONSlice.Kind, _ value: JSONSlice, at place: Place) throws(Failure)
  {
    guard value.kind != kind else { return }
    throw place.failure("expected \(kind.rawValue), found \(value.kind.rawValue)")
  }

  private func checkCount(_ count: Int, at place: Place) throws(Failure) {
    guard count > BodyReader.maxElements else { return }
    throw place.failure(
      "too many elements: the limit is \(BodyReader.maxElements)", .payloadTooLarge)
  }
}
