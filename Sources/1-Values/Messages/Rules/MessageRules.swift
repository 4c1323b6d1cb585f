internal import CWireMessages
public import Units

/// Describes which fields of a message, at any depth, each machine version supports. The rules come
/// from options in `proto/`, such as `since`, `until` and `not_stored`. A field without an option
/// is supported at every version. The rules work on the encoded bytes, so nothing has to be decoded.
///
/// Bytes that are not a valid message are left unchanged, and are reported as malformed.
public struct MessageRules: Hashable, Sendable {
  /// The index in `carillon_message_rules`. It is 0 for a message of another package, which has no
  /// rules.
  let place: UInt16

  init(_ index: UInt16) { self.place = index }

  /// Returns up to `limit` fields and enum values that are set but that `version` does not support,
  /// in the order of the bytes. For an update with a mask, only the fields in the mask are checked,
  /// and a deleted field in the mask is reported even if it is not set.
  public func unsupportedFields(
    in bytes: Bytes, at version: UInt32, limit: Int = 20
  ) -> [UnsupportedField] {
    guard place != 0 else { return [] }
    var search = UnsupportedFieldSearch(version: version, limit: limit)
    search.checkMessage(in: bytes.span, 0..<bytes.count, place, only: .max, depth: 1)
    if search.isMalformed { return [UnsupportedField(path: "", cause: .malformed)] }
    guard let mask = UpdateMask(of: place, in: bytes.span) else { return search.found }
    if !search.found.isEmpty {
      search.found = []
      search.mask = mask
      search.checkMessage(in: bytes.span, 0..<bytes.count, place, only: .max, depth: 1)
    }
    let found = search.found
    let named = mask.deletedFields(of: place, at: search.version).filter { !found.contains($0) }
    return Array((found + named).prefix(limit))
  }

  /// Returns the message without the fields that `version` does not support, and without
  /// human-readable text that is generated for each response. Two builds therefore store the same
  /// bytes, even if only one of them sets a new field.
  public func kept(_ bytes: Bytes, at version: UInt32) -> Bytes {
    let version = MessageRules.comparable(version)
    guard place != 0, carillon_rule_of_message(place).newest > version else { return bytes }
    var filter = FieldFilter(version: version)
    let kept = filter.kept(of: bytes.span, 0..<bytes.count, place, depth: 1)
    return filter.isMalformed ? bytes : kept ?? bytes
  }

  /// Returns the message without the fields that were added after `version`, as a build of that
  /// version would read and write it.
  public func known(_ bytes: Bytes, at version: UInt32) -> Bytes {
    let version = MessageRules.comparable(version)
    guard place != 0, carillon_rule_of_message(place).newest > version else { return bytes }
    var filter = FieldFilter(version: version, dropsNewerOnly: true)
    let known = filter.kept(of: bytes.span, 0..<bytes.count, place, depth: 1)
    return filter.isMalformed ? bytes : known ?? bytes
  }

  /// Converts a version to the tables' type, clamping it so that it never equals the value for
  /// "unknown".
  static func comparable(_ version: UInt32) -> UInt16 {
    UInt16(min(version, UInt32(CARILLON_SINCE_UNKNOWN) - 1))
  }
}

/// A part of a request that the current machine version does not support.
public struct UnsupportedField: Hashable, Sendable {
  public enum Cause: Hashable, Sendable {
    /// The API defines the field or value, but no request may set it.
    case unsupported
    /// Only earlier machine versions support the field. The associated text names its replacement.
    case deleted(String)
    /// The field or value is supported from the associated machine version on.
    case newer(UInt32)
    /// This build does not know the field or value.
    case unknown
    /// The bytes are not valid fields. Decoders differ in how they accept oversized numbers, so
    /// this reader rejects them.
    case malformed
  }

  /// The path of the field within the request, using the proto's names, such as
  /// `requests[3].placement.required`. A field without a name appears as `job: field 99`.
  public var path: String
  /// The unsupported enum value, if the field itself is supported. It is a name such as `COUNT`, or
  /// a number if the value has no name.
  public var value: String?
  public var cause: Cause

  public init(path: String, value: String? = nil, cause: Cause) {
    self.path = path
    self.value = value
    self.cause = cause
  }
}
