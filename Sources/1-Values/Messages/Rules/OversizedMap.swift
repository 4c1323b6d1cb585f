internal import CWireMessages
public import Units

/// A map in a request that has too many entries.
public struct OversizedMap: Hashable, Sendable {
  /// The path of the map within the request, using the proto's names, such as `requests[3].labels`.
  public var path: String
  public var count: Int

  public init(path: String, count: Int) {
    self.path = path
    self.count = count
  }
}

extension MessageRules {
  /// Returns the first map with more than `maximum` entries, counting repeated keys each time. The
  /// entries are not decoded, so rejecting a million of them is cheap.
  public func oversizedMap(_ bytes: Bytes, maximum: Int) -> OversizedMap? {
    guard place != 0 else { return nil }
    return OversizedMap.find(in: bytes.span, 0..<bytes.count, place, maximum, depth: 1)
  }
}

extension OversizedMap {
  fileprivate static func find(
    in bytes: Span<UInt8>, _ range: Range<Int>, _ message: UInt16, _ maximum: Int, depth: Int
  ) -> OversizedMap? {
    guard depth <= Codec.depthLimit else { return nil }
    var cursor = FieldCursor(range)
    // For each field number, the number of list elements or map entries seen so far.
    var counts: [(number: UInt64, count: Int)] = []
    while cursor.next(in: bytes) {
      let rule = carillon_rule_of_field(message, cursor.number)
      let isNested = rule.kind == CARILLON_FIELD_MESSAGE && cursor.wire == .bytes
      guard isNested || rule.has(CARILLON_FIELD_MAP) else { continue }
      let slot: Int
      if let known = counts.firstIndex(where: { $0.number == cursor.number }) {
        slot = known
      } else {
        slot = counts.count
        counts.append((cursor.number, 0))
      }
      if isNested,
        var found = find(in: bytes, cursor.contents, rule.type, maximum, depth: depth + 1)
      {
        let index = rule.has(CARILLON_FIELD_REPEATED) ? "[\(counts[slot].count)]" : ""
        found.path = "\(FieldNames.field(message, cursor.number))\(index).\(found.path)"
        return found
      }
      counts[slot].count += 1
    }
    return counts.first { count in
      count.count > maximum
        && carillon_rule_of_field(message, count.number).has(CARILLON_FIELD_MAP)
    }.map { OversizedMap(path: FieldNames.field(message, $0.number), count: $0.count) }
  }
}
