internal import CWireMessages
internal import Units

/// Removes the fields of a message that a machine version does not store. It copies the bytes only
/// if there is something to remove.
struct FieldFilter {
  let version: UInt16
  /// Whether only the fields of later versions are removed. If so, human-readable text and fields
  /// that no version supports are kept.
  let dropsNewerOnly: Bool
  private(set) var isMalformed = false

  init(version: UInt16, dropsNewerOnly: Bool = false) {
    self.version = version
    self.dropsNewerOnly = dropsNewerOnly
  }

  private func isDropped(_ rule: carillon_field_rule) -> Bool {
    if dropsNewerOnly {
      return rule.since > version && rule.since < UInt16(CARILLON_SINCE_UNKNOWN)
    }
    return rule.since > version || rule.has(CARILLON_FIELD_WORDING)
  }

  /// Returns the filtered message, or nil if nothing has to be removed.
  mutating func kept(
    of bytes: Span<UInt8>, _ range: Range<Int>, _ message: UInt16, depth: Int
  ) -> Bytes? {
    guard depth <= Codec.depthLimit else {
      isMalformed = true
      return nil
    }
    var kept: Bytes?
    /// The position up to which all fields are processed.
    var done = range.lowerBound
    var cursor = FieldCursor(range)
    while cursor.next(in: bytes) {
      let rule = carillon_rule_of_field(message, cursor.number)
      let isDropped = isDropped(rule)
      var inner: Bytes?
      if !isDropped {
        guard rule.kind == CARILLON_FIELD_MESSAGE, cursor.wire == .bytes,
          carillon_rule_of_message(rule.type).newest > version
        else { continue }
        inner = self.kept(of: bytes, cursor.contents, rule.type, depth: depth + 1)
        if isMalformed { return nil }
        if inner == nil { continue }
      }
      var copy = kept ?? []
      kept = nil
      copy.append(from: bytes, done..<cursor.start)
      if let inner { copy.appendField(Int(cursor.number), content: inner) }
      kept = copy
      done = cursor.position
    }
    if cursor.isMalformed { isMalformed = true }
    kept?.append(from: bytes, done..<range.upperBound)
    return isMalformed ? nil : kept
  }
}

extension Bytes {
  fileprivate mutating func append(from bytes: Span<UInt8>, _ range: Range<Int>) {
    reserveCapacity(count + range.count)
    for index in range { append(bytes[index]) }
  }
}
