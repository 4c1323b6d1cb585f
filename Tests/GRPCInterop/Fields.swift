import GRPC
import Units

struct Refused: Error {
  let status: Status

  init(_ code: Status.Code, _ message: String) { status = Status(code, message) }
}

/// A message of testing.proto, by the numbers of its fields. Generated types would end up in `Messages`.
struct Fields {
  private var numbers: [UInt64: UInt64] = [:]
  private var blobs: [UInt64: [ArraySlice<UInt8>]] = [:]

  init(_ bytes: ArraySlice<UInt8>) throws {
    let malformed = Refused(.internal, "the request is no protobuf message")
    var reader = ByteReader(bytes)
    func varint() throws -> UInt64 {
      var value: UInt64 = 0
      for shift in stride(from: 0, to: 64, by: 7) {
        guard let byte = reader.littleEndian(UInt8.self) else { break }
        value |= UInt64(byte & 127) << shift
        if byte < 128 { return value }
      }
      throw malformed
    }
    func take(_ count: UInt64) throws -> ArraySlice<UInt8> {
      guard count <= reader.remaining, let blob = reader.take(Int(count)) else { throw malformed }
      return blob
    }
    while reader.remaining > 0 {
      let tag = try varint()
      switch tag & 7 {
      case 0: numbers[tag >> 3] = try varint()
      case 1: _ = try take(8)
      case 2: blobs[tag >> 3, default: []].append(try take(varint()))
      case 5: _ = try take(4)
      default: throw malformed
      }
    }
  }

  func number(_ field: UInt64) -> Int { Int(Int32(truncatingIfNeeded: numbers[field] ?? 0)) }
  func bytes(_ field: UInt64) -> ArraySlice<UInt8> { blobs[field]?.last ?? [] }
  func message(_ field: UInt64) throws -> Fields { try Fields(bytes(field)) }
  func messages(_ field: UInt64) throws -> [Fields] { try (blobs[field] ?? []).map(Fields.init) }
  func flag(_ field: UInt64) throws -> Bool { try message(field).number(1) != 0 }

  static func encode(_ field: UInt8, number: Int) -> Bytes { [field << 3] + varint(number) }
  static func encode(_ field: UInt8, bytes: Bytes) -> Bytes {
    [field << 3 | 2] + varint(bytes.count) + bytes
  }

  private static func varint(_ value: Int) -> Bytes {
    value < 128 ? [UInt8(value)] : [UInt8(value & 127 | 128)] + varint(value >> 7)
  }
}
