import Messages
import Units

/// A second, simple implementation of the rules, based on the descriptors, to compare with. It
/// reads canonical bytes only.
struct ReferenceRules {
  let schema: Schema
  var version: UInt64

  struct Field {
    var number = 0
    var wire = 0
    /// The bytes of a number, or those that follow the length.
    var content = Bytes()
    var all = Bytes()
  }

  // MARK: What is refused

  /// The paths of refused fields. A refused value follows its path after a space.
  func unsupportedFields(in bytes: Bytes, _ name: String) -> [String] {
    let fields = ReferenceRules.fields(bytes)
    let mask = schema.messages[name]?.fields.first {
      $0.typeName == "google.protobuf.FieldMask"
    }
    let named = fields.filter { $0.number == mask?.number }.flatMap {
      ReferenceRules.fields($0.content)
    }
    .map { String(decoding: $0.content.prefix { $0 != UInt8(ascii: ".") }, as: UTF8.self) }
    return unsupportedFields(in: bytes, name, resourceFields: named.isEmpty ? nil : Set(named))
  }

  private func unsupportedFields(
    in bytes: Bytes, _ name: String, resourceFields: Set<String>?, only: Set<String>? = nil
  ) -> [String] {
    var found: [String] = []
    var seen: [Int: Int] = [:]
    for field in ReferenceRules.fields(bytes) {
      let index = seen[field.number, default: 0]
      seen[field.number] = index + 1
      guard let known = schema.messages[name]?.fields.first(where: { $0.number == field.number })
      else {
        found.append("field \(field.number)")
        continue
      }
      if known.isOutputOnly || only?.contains(known.name) == false { continue }
      if known.since > version {
        if !found.contains(known.name) { found.append(known.name) }
      } else if known.type == 14 {
        for number in ReferenceRules.numbers(field.content) {
          let value = schema.values[known.typeName]?.first { $0.number == number }
          if value?.since ?? .max > version {
            found.append("\(known.name) \(value?.name ?? "\(number)")")
          }
        }
      } else if known.type == 11, isOwn(known.typeName) {
        let isResource = resourceFields != nil && !known.isRepeated
        let inner = unsupportedFields(
          in: field.content, known.typeName, resourceFields: nil,
          only: isResource ? resourceFields : nil)
        let step = known.isRepeated ? "\(known.name)[\(index)]" : known.name
        found += inner.map { $0.hasPrefix("field ") ? "\(step): \($0)" : "\(step).\($0)" }
      }
    }
    return found
  }

  // MARK: What is kept

  func kept(_ bytes: Bytes, _ name: String) -> Bytes {
    var wire = WireWriter()
    for field in ReferenceRules.fields(bytes) {
      guard
        let known = schema.messages[name]?.fields.first(where: { $0.number == field.number }),
        known.since <= version, !known.isWording
      else { continue }
      if known.type == 11, isOwn(known.typeName) {
        wire.blob(field.number, kept(field.content, known.typeName))
      } else {
        wire.bytes += field.all
      }
    }
    return wire.bytes
  }

  private func isOwn(_ name: String) -> Bool {
    name.hasPrefix("carillon.v1.") && schema.messages[name]?.isMapEntry == false
  }

  // MARK: The wire

  private static func number(_ varint: Bytes) -> UInt64 {
    varint.reversed().reduce(0) { $0 << 7 | UInt64($1 & 0x7F) }
  }

  /// Reads one number, or the numbers of a packed list.
  private static func numbers(_ bytes: Bytes) -> [UInt64] {
    guard let last = bytes.firstIndex(where: { $0 < 0x80 }) else { return [] }
    return [number(Array(bytes[...last]))] + numbers(Array(bytes[(last + 1)...]))
  }

  private static func fields(_ bytes: Bytes) -> [Field] {
    var found: [Field] = []
    var rest = bytes[...]
    func varint() -> Bytes {
      let last = rest.firstIndex { $0 < 0x80 } ?? rest.endIndex - 1
      defer { rest = rest[(last + 1)...] }
      return Array(rest[...last])
    }
    while !rest.isEmpty {
      let start = rest.startIndex
      let tag = number(varint())
      var field = Field(number: Int(tag >> 3), wire: Int(tag & 7))
      if field.wire == 0 {
        field.content = varint()
      } else {
        let size = field.wire == 2 ? Int(number(varint())) : field.wire == 1 ? 8 : 4
        field.content = Array(rest.prefix(size))
        rest = rest.dropFirst(size)
      }
      field.all = Array(bytes[start..<rest.startIndex])
      found.append(field)
    }
    return found
  }
}
