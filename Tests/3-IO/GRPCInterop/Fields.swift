import GRPC
import Units

struct Refused: Error {
  let status: Status

  init(_ code: Status.Code, _ message: String) { status = Status(code, message) }
}

/// A message of testing.proto, by the numbers of its fields. Generated types would end up in `Messages`.
struct Fields {
  private let view: WireView

  init(_ view: WireView) throws {
    guard !view.isMalformed else { throw Refused(.internal, "the request is not valid protobuf") }
    self.view = view
  }

  func number(_ field: Int) -> Int { Int(Int32(truncatingIfNeeded: view.number(field))) }
  func bytes(_ field: Int) -> ArraySlice<UInt8> { view.content(field) }
  func message(_ field: Int) throws -> Fields {
    try Fields(view.messages(field).last ?? WireView([]))
  }
  func messages(_ field: Int) throws -> [Fields] { try view.messages(field).map(Fields.init) }
  func flag(_ field: Int) throws -> Bool { try message(field).number(1) != 0 }

  static func encode(_ field: Int, number: Int) -> Bytes {
    var encoded = Bytes()
    encoded.appendField(field, varint: UInt64(number))
    return encoded
  }

  static func encode(_ field: Int, bytes: Bytes) -> Bytes {
    var encoded = Bytes()
    encoded.appendField(field, content: bytes)
    return encoded
  }
}
