internal import CMessages
public import Units

/// Knows which fields of a message, at any depth, each machine version supports. The rules come
/// from the options `since`, `value_since`, `wording` and `output_only` in `proto/`. They are
/// applied to the encoded bytes, so nothing has to be decoded.
///
/// Bytes that are not such a message are kept unchanged, and reported as malformed.
public struct MessageRules: Hashable, Sendable {
  /// The index in `carillon_message_rules`; 0 for a message of another package, which has no rules.
  let place: UInt16

  init(_ index: UInt16) { self.place = index }

  /// The fields and enum values that are set but that `version` does not support, at most `limit`,
  /// in the order of the bytes. For an update with a mask, only the fields in the mask count.
  ///
  /// - Parameter countsUnknown: whether fields that this build does not know count too.
  public func unsupportedFields(
    in bytes: Bytes, at version: UInt32, limit: Int = 20, countsUnknown: Bool = true
  ) -> [UnsupportedField] {
    guard place != 0 else { return [] }
    var search = UnsupportedFieldSearch(
      version: version, limit: limit, countsUnknown: countsUnknown)
    search.checkMessage(in: bytes.span, 0..<bytes.count, place, only: .max, depth: 1)
    if search.isMalformed {
      return countsUnknown ? [UnsupportedField(path: "", cause: .malformed)] : []
    }
    if search.found.isEmpty { return [] }
    if let masked = UpdateMask(of: place, in: bytes.span) {
      search.found = []
      search.mask = masked
      search.checkMessage(in: bytes.span, 0..<bytes.count, place, only: .max, depth: 1)
    }
    return search.found
  }

  /// The message without fields that `version` does not support, and without text that is written
  /// anew for each answer. So two builds keep the same bytes, even if only one of them fills a new
  /// field.
  public func kept(_ bytes: Bytes, at version: UInt32) -> Bytes {
    let version = MessageRules.comparable(version)
    guard place != 0, carillon_rule_of_message(place).newest > version else { return bytes }
    var filter = FieldFilter(version: version)
    let kept = filter.kept(of: bytes.span, 0..<bytes.count, place, depth: 1)
    return filter.isMalformed ? bytes : kept ?? bytes
  }

  /// The message as a build up to `version` writes and reads it: without fields that came later.
  public func known(_ bytes: Bytes, at version: UInt32) -> Bytes {
    let version = MessageRules.comparable(version)
    guard place != 0, carillon_rule_of_message(place).newest > version else { return bytes }
    var filter = FieldFilter(version: version, dropsNewerOnly: true)
    let known = filter.kept(of: bytes.span, 0..<bytes.count, place, depth: 1)
    return filter.isMalformed ? bytes : known ?? bytes
  }

  /// The version in the form of the tables, limited so that it never equals the value for
  /// "unknown".
  static func comparable(_ version: UInt32) -> UInt16 {
    UInt16(min(version, UInt32(CARILLON_SINCE_UNKNOWN) - 1))
  }
}

/// A part of a request that the current machine version does not support.
public struct UnsupportedField: Hashable, Sendable {
  public enum Cause: Hashable, Sendable {
    /// The API defines it, but no request may have it.
    case unsupported
    /// With the reason, and what to use.
    case deprecated(String)
    /// It is supported from that machine version on.
    case newer(UInt32)
    /// This build does not know it.
    case unknown
    /// The bytes are not valid fields. Some decoders accept numbers that are too large, each in its
    /// own way, so this reader refuses them.
    case malformed
  }

  /// The path from the request, with the names of the proto: `requests[3].placement.required`, or
  /// `job: field 99` for a field without a name.
  public var path: String
  /// The unsupported enum value, if the field itself is supported: `COUNT`, or a number that has no
  /// name.
  public var value: String?
  public var cause: Cause

  public init(path: String, value: String? = nil, cause: Cause) {
    self.path = path
    self.value = value
    self.cause = cause
  }
}
