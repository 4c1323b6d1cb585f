internal import HTTP2
internal import Units

/// A status as header fields (gRPC, doc/PROTOCOL-HTTP2.md "Responses").
extension Status {
  /// The limit for the encoded `grpc-message` and `grpc-status-details-bin` together. The details
  /// are dropped first (gRPC C-core refuses trailers over 16 KiB: grpc/grpc#37852).
  static let maxEncodedSize = 4_096

  /// Appends `grpc-status`, and the message and details if there are any.
  func append(to block: inout HeaderBlock, isVolatile: Bool = true) {
    block.add("grpc-status", String(code.rawValue))
    var room = Status.maxEncodedSize
    if !message.isEmpty {
      let text = Status.percentEncode(message, limit: room)
      room -= text.count
      block.add("grpc-message", bytes: text, isVolatile: isVolatile)
    }
    if !details.isEmpty {
      let text = BinaryField.encode(details)
      if text.count <= room {
        block.add("grpc-status-details-bin", bytes: text, isVolatile: isVolatile)
      }
    }
  }

  /// Encodes `%` and bytes outside 0x20 to 0x7E as `%XX`. Truncates the result to at most `limit`
  /// bytes, between two characters.
  static func percentEncode(_ text: String, limit: Int) -> Bytes {
    let digits = Array("0123456789ABCDEF".utf8)
    var encoded: Bytes = []
    for scalar in text.unicodeScalars {
      let start = encoded.count
      for byte in UTF8.encode(scalar) ?? UTF8.encodedReplacementCharacter {
        if byte >= 0x20, byte <= 0x7E, byte != UInt8(ascii: "%") {
          encoded.append(byte)
        } else {
          encoded.append(UInt8(ascii: "%"))
          encoded.append(digits[Int(byte >> 4)])
          encoded.append(digits[Int(byte & 15)])
        }
      }
      if encoded.count > limit {
        encoded.removeLast(encoded.count - start)
        break
      }
    }
    return encoded
  }

  /// Decodes a `grpc-message`; invalid escapes stay as they are.
  static func percentDecode(_ text: UnsafeBufferPointer<UInt8>) -> String {
    let bytes = unsafe Bytes(text)
    return String(decoding: PercentCoding.decode(bytes: bytes[...]).bytes, as: UTF8.self)
  }

  /// The code for the HTTP status of a response without `grpc-status` (gRPC,
  /// doc/http-grpc-status-mapping.md).
  static func code(http: Int) -> Code {
    switch http {
    case 400: .internal
    case 401: .unauthenticated
    case 403: .permissionDenied
    case 404: .unimplemented
    case 429, 502, 503, 504: .unavailable
    default: .unknown
    }
  }

  /// The status of a stream that the server reset
  /// (gRPC, doc/PROTOCOL-HTTP2.md "HTTP2 Transport Mapping, Errors").
  static func reset(_ error: ErrorCode) -> Status {
    let code: Code =
      switch error {
      case .refusedStream: .unavailable
      case .cancel: .cancelled
      case .enhanceYourCalm: .resourceExhausted
      case .inadequateSecurity: .permissionDenied
      default: .internal
      }
    return Status(code, "the server reset the stream: \(error)")
  }
}
