internal import Units

/// The fields of an encoded message, by number. It reads only what this program encoded or embeds.
struct WireFields {
  private var numbers: [Int: UInt64] = [:]
  private var contents: [Int: [ArraySlice<UInt8>]] = [:]

  init(_ bytes: ArraySlice<UInt8> = []) {
    var rest = bytes
    while let tag = WireFields.varint(&rest) {
      switch tag & 7 {
      case 0: numbers[Int(tag >> 3)] = WireFields.varint(&rest)
      case 2:
        let length = Int(clamping: WireFields.varint(&rest) ?? 0)
        contents[Int(tag >> 3), default: []].append(rest.prefix(length))
        rest = rest.dropFirst(length)
      default: rest = rest.dropFirst(tag & 7 == 1 ? 8 : 4)
      }
    }
  }

  func number(_ field: Int) -> UInt64? { numbers[field] }

  func packedNumbers(_ field: Int) -> [UInt64]? {
    contents[field]?.flatMap { sequence(state: $0) { WireFields.varint(&$0) } }
  }

  func bytes(_ field: Int) -> Bytes? { contents[field]?.last.map { Bytes($0) } }

  func text(_ field: Int) -> String? { bytes(field).map { String(decoding: $0, as: UTF8.self) } }

  func texts(_ field: Int) -> [String]? {
    contents[field]?.map { String(decoding: $0, as: UTF8.self) }
  }

  func messages(_ field: Int) -> [WireFields] { (contents[field] ?? []).map { WireFields($0) } }

  static func encode(_ field: Int, number: UInt64) -> Bytes {
    varint(UInt64(field << 3)) + varint(number)
  }

  static func encode(_ field: Int, content: Bytes) -> Bytes {
    varint(UInt64(field << 3 | 2)) + varint(UInt64(content.count)) + content
  }

  private static func varint(_ value: UInt64) -> Bytes {
    value < 0x80 ? [UInt8(value)] : [UInt8(value & 0x7F) | 0x80] + varint(value >> 7)
  }

  private static func varint(_ rest: inout ArraySlice<UInt8>) -> UInt64? {
    var (value, shift) = (UInt64(0), UInt64(0))
    while let byte = rest.popFirst() {
      value |= UInt64(byte & 0x7F) << shift
      if byte < 0x80 { return value }
      shift += 7
    }
    return nil
  }
}
