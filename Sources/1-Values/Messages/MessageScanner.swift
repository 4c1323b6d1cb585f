internal import CProtobufC
internal import CWireMessages
internal import Units

/// Checks how deeply a message nests before it is unpacked, and finds the error if unpacking failed.
enum MessageScanner {
  static func check(
    _ bytes: UnsafeBufferPointer<UInt8>, _ descriptor: UnsafePointer<ProtobufCMessageDescriptor>
  ) throws(MessageError) {
    try unsafe check(bytes.span, 0..<bytes.count, descriptor, depth: 1)
  }

  private static func check(
    _ bytes: Span<UInt8>, _ range: Range<Int>,
    _ descriptor: UnsafePointer<ProtobufCMessageDescriptor>, depth: Int
  ) throws(MessageError) {
    var cursor = FieldCursor(range)
    guard depth <= Codec.depthLimit else {
      throw error("nests deeper than \(Codec.depthLimit) messages", at: cursor, of: bytes.count)
    }
    while cursor.next(in: bytes) {
      guard cursor.wire == .bytes,
        let field = unsafe protobuf_c_message_descriptor_get_field(
          descriptor, UInt32(cursor.number)),
        unsafe field.pointee.type == PROTOBUF_C_TYPE_MESSAGE,
        let nested = unsafe field.pointee.descriptor
      else { continue }
      try unsafe check(
        bytes, cursor.contents, nested.assumingMemoryBound(to: ProtobufCMessageDescriptor.self),
        depth: depth + 1)
    }
    guard let fault = cursor.fault else { return }
    throw error(text(of: fault, field: cursor.number), at: cursor, of: bytes.count)
  }

  private static func text(of fault: FieldCursor.Fault, field number: UInt64) -> String {
    switch fault {
    case .truncatedVarint: "ends within a number"
    case .varintTooLong: "a number of more than 10 bytes"
    case .truncatedFixed: "ends within a field"
    case .numberOutOfRange: "field number \(number) is out of range"
    case .unsupportedWireType(let type): "field \(number) has wire type \(type)"
    case .lengthBeyondEnd(let length): "field \(number) claims \(length) bytes, beyond the end"
    }
  }

  private static func error(_ what: String, at cursor: FieldCursor, of count: Int) -> MessageError {
    MessageError(
      path: "", what: "at byte \(cursor.position) of \(count): \(what)", reason: .messageMalformed)
  }
}
