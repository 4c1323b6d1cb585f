internal import CWireMessages
internal import Units

/// The fields of a resource that an update changes. All other fields are ignored, whatever they
/// contain.
struct UpdateMask {
  private let resource: UInt64
  /// One bit for each field number.
  private let fields: UInt128

  /// Returns nil if the message has no mask or an empty one, which means the whole resource.
  init?(of message: UInt16, in bytes: Span<UInt8>) {
    let rule = carillon_rule_of_message(message)
    guard rule.mask != 0 else { return nil }
    resource = UInt64(rule.resource)
    let type = carillon_rule_of_field(message, resource).type
    var fields: UInt128 = 0
    var isEmpty = true
    var cursor = FieldCursor(0..<bytes.count)
    while cursor.next(in: bytes) {
      guard cursor.number == UInt64(rule.mask), cursor.wire == .bytes else { continue }
      var paths = FieldCursor(cursor.contents)
      while paths.next(in: bytes) {
        guard paths.number == 1, paths.wire == .bytes else { continue }
        isEmpty = false
        fields |= UpdateMask.bit(of: paths.contents, in: bytes, type)
      }
    }
    guard !isEmpty else { return nil }
    self.fields = fields
  }

  func fields(of number: UInt64) -> UInt128? { number == resource ? fields : nil }

  /// Returns the fields in the mask that only versions before `version` support.
  func deletedFields(of message: UInt16, at version: UInt16) -> [UnsupportedField] {
    let type = carillon_rule_of_field(message, resource).type
    return (0..<UInt64(carillon_rule_of_message(type).count)).compactMap { number in
      guard fields >> number & 1 == 1, carillon_rule_of_field(type, number).isDeleted(at: version)
      else { return nil }
      return UnsupportedField(
        path: "\(FieldNames.field(message, resource)).\(FieldNames.field(type, number))",
        cause: .deleted(FieldNames.replacement(type, number)))
    }
  }

  /// Returns the bit for the first field in a path, or 0 if there is no such field.
  private static func bit(of path: Range<Int>, in bytes: Span<UInt8>, _ type: UInt16) -> UInt128 {
    let count = UInt64(carillon_rule_of_message(type).count)
    return (0..<count).first { begins(path, in: bytes, with: type, $0) }.map { 1 << $0 } ?? 0
  }

  private static func begins(
    _ path: Range<Int>, in bytes: Span<UInt8>, with type: UInt16, _ number: UInt64
  ) -> Bool {
    guard unsafe carillon_name_of_field(type, number) != nil else { return false }
    var index = path.lowerBound
    for byte in FieldNames.field(type, number).utf8 {
      guard index < path.upperBound, bytes[index] == byte else { return false }
      index += 1
    }
    return index == path.upperBound || bytes[index] == UInt8(ascii: ".")
  }
}
