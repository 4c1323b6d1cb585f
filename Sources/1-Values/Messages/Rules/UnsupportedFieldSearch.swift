internal import CWireMessages
internal import Units

/// Finds fields that a version does not support. A supported field costs one step and one table
/// lookup.
struct UnsupportedFieldSearch {
  let version: UInt16
  let limit: Int
  var mask: UpdateMask?
  var found: [UnsupportedField] = []
  private(set) var isMalformed = false

  init(version: UInt32, limit: Int) {
    self.version = MessageRules.comparable(version)
    self.limit = limit
  }

  /// - Parameter only: A bit set of the field numbers to check in this message.
  mutating func checkMessage(
    in bytes: Span<UInt8>, _ range: Range<Int>, _ message: UInt16, only: UInt128, depth: Int
  ) {
    guard depth <= Codec.depthLimit else {
      isMalformed = true
      return
    }
    var cursor = FieldCursor(range)
    while cursor.next(in: bytes) {
      let rule = carillon_rule_of_field(message, cursor.number)
      let isSupported = rule.since <= version && !rule.isDeleted(at: version)
      if isSupported && rule.kind < CARILLON_FIELD_ENUM { continue }
      if rule.has(CARILLON_FIELD_OUTPUT_ONLY) { continue }
      if only != .max && (cursor.number > 127 || only >> cursor.number & 1 == 0) { continue }
      if !isSupported {
        reportField(rule, cursor, in: bytes, message)
      } else if rule.kind == CARILLON_FIELD_ENUM {
        checkValues(rule, cursor, in: bytes, message)
      } else if cursor.wire == .bytes {
        let before = found.count
        let masked = depth == 1 ? mask?.fields(of: cursor.number) : nil
        checkMessage(in: bytes, cursor.contents, rule.type, only: masked ?? .max, depth: depth + 1)
        if found.count > before {
          prefix(from: before, rule, cursor, in: bytes, range.lowerBound, message)
        }
      }
      if isMalformed || found.count >= limit { return }
    }
    if cursor.isMalformed { isMalformed = true }
  }

  // MARK: Reporting

  private mutating func reportField(
    _ rule: carillon_field_rule, _ cursor: FieldCursor, in bytes: Span<UInt8>, _ message: UInt16
  ) {
    if rule.since == CARILLON_SINCE_UNKNOWN {
      found.append(UnsupportedField(path: "field \(cursor.number)", cause: .unknown))
      return
    }
    guard UnsupportedFieldSearch.isSet(rule, cursor),
      !isReplaced(rule, cursor, in: bytes, message)
    else { return }
    let cause: UnsupportedField.Cause =
      rule.isDeleted(at: version)
      ? .deleted(FieldNames.replacement(message, cursor.number)) : self.cause(rule.since)
    found.append(UnsupportedField(path: FieldNames.field(message, cursor.number), cause: cause))
  }

  private mutating func checkValues(
    _ rule: carillon_field_rule, _ cursor: FieldCursor, in bytes: Span<UInt8>, _ message: UInt16
  ) {
    guard cursor.wire == .bytes else {
      return checkValue(cursor.value, rule, cursor, in: bytes, message)
    }
    var packed = FieldCursor(cursor.contents)
    while let value = packed.varint(in: bytes), found.count < limit {
      checkValue(value, rule, cursor, in: bytes, message)
    }
  }

  @inline(__always)
  private mutating func checkValue(
    _ value: UInt64, _ rule: carillon_field_rule, _ cursor: FieldCursor, in bytes: Span<UInt8>,
    _ message: UInt16
  ) {
    // The decoder also uses only the lower 32 bits.
    let value = value & 0xFFFF_FFFF
    let since = carillon_since_of_value(rule.type, value)
    if since > version { reportValue(value, since, rule, cursor, in: bytes, message) }
  }

  private mutating func reportValue(
    _ value: UInt64, _ since: UInt16, _ rule: carillon_field_rule, _ cursor: FieldCursor,
    in bytes: Span<UInt8>, _ message: UInt16
  ) {
    if isReplaced(rule, cursor, in: bytes, message) { return }
    found.append(
      UnsupportedField(
        path: FieldNames.field(message, cursor.number), value: FieldNames.value(rule.type, value),
        cause: cause(since)))
  }

  private func cause(_ since: UInt16) -> UnsupportedField.Cause {
    switch Int(since) {
    case CARILLON_SINCE_NONE: .unsupported
    case CARILLON_SINCE_UNKNOWN: .unknown
    default: .newer(UInt32(since))
    }
  }

  /// Whether a decoded message would have the field set. Zero and empty values count as absent.
  private static func isSet(_ rule: carillon_field_rule, _ cursor: FieldCursor) -> Bool {
    let isNumber = rule.kind == CARILLON_FIELD_NUMBER || rule.kind == CARILLON_FIELD_ENUM
    if isNumber && cursor.wire == .bytes { return !cursor.contents.isEmpty }
    if rule.has(CARILLON_FIELD_EXPLICIT | CARILLON_FIELD_REPEATED) { return true }
    if isNumber { return cursor.value != 0 }
    return rule.kind != CARILLON_FIELD_TEXT || !cursor.contents.isEmpty
  }

  /// Whether a later field replaces this one: the same field again, or another member of its oneof.
  /// A list is therefore reported once.
  private func isReplaced(
    _ rule: carillon_field_rule, _ cursor: FieldCursor, in bytes: Span<UInt8>, _ message: UInt16
  ) -> Bool {
    var later = FieldCursor(cursor.position..<cursor.end)
    while later.next(in: bytes) {
      if later.number == cursor.number { return true }
      if rule.oneof != 0 && carillon_rule_of_field(message, later.number).oneof == rule.oneof {
        return true
      }
    }
    return false
  }

  // MARK: Paths

  /// Prepends the name of the containing field to the paths in `found`, starting at `position`.
  private mutating func prefix(
    from position: Int, _ rule: carillon_field_rule, _ cursor: FieldCursor, in bytes: Span<UInt8>,
    _ start: Int, _ message: UInt16
  ) {
    var name = FieldNames.field(message, cursor.number)
    if rule.has(CARILLON_FIELD_REPEATED) {
      var earlier = FieldCursor(start..<cursor.start)
      var index = 0
      while earlier.next(in: bytes) { if earlier.number == cursor.number { index += 1 } }
      name += "[\(index)]"
    }
    for position in position..<found.count {
      let path = found[position].path
      // A field without a name is separated by a colon from the names before it.
      found[position].path = name + (path.hasPrefix("field ") ? ": " : ".") + path
    }
  }
}

extension carillon_field_rule {
  /// Whether at least one of `flags` is set.
  @inline(__always)
  func has(_ flags: Int) -> Bool { Int(self.flags) & flags != 0 }

  @inline(__always)
  func isDeleted(at version: UInt16) -> Bool { until != 0 && version > until }
}

/// Looks up the proto's names and advice, for error messages.
enum FieldNames {
  static func replacement(_ message: UInt16, _ number: UInt64) -> String {
    guard let text = unsafe carillon_replacement_of_field(message, number) else { return "" }
    return unsafe String(cString: text)
  }

  static func field(_ message: UInt16, _ number: UInt64) -> String {
    guard let name = unsafe carillon_name_of_field(message, number) else { return "\(number)" }
    return unsafe String(cString: name)
  }

  static func value(_ type: UInt16, _ value: UInt64) -> String {
    guard let name = unsafe carillon_name_of_value(type, value) else {
      return "\(Int32(truncatingIfNeeded: value))"
    }
    return unsafe String(cString: name)
  }
}
