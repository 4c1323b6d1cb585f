import GRPC
import HTTPTypes
import HummingbirdCore
import NIOCore
import Units

/// A response body that is compressed once and shared by all recipients.
struct Body: Sendable {
  private let plain: ByteBuffer
  private let compressed: ByteBuffer?
  let tag: String

  /// - Parameter compresses: false for a page that contains a secret, because the compressed size
  ///   would leak information about it.
  init(_ bytes: Bytes, compresses: Bool = true) {
    plain = ByteBuffer(bytes: bytes)
    let isWorthIt = compresses && bytes.count >= Gzip.minimumSize
    compressed = isWorthIt ? ByteBuffer(bytes: Gzip.compress(bytes)) : nil
    tag = "W/\"\(bytes.count)-\(CRC32C(bytes).value)\""
  }

  func response(
    type: String = "text/html; charset=utf-8", status: HTTPResponse.Status = .ok,
    to request: HTTPFields
  ) -> Response {
    var headers: HTTPFields = [
      .contentType: type, .vary: "Accept-Encoding", .cacheControl: "no-store",
    ]
    let accepted = request[.acceptEncoding]?.split { $0 == "," || $0 == " " } ?? []
    guard let compressed, accepted.contains("gzip") else {
      return Response(status: status, headers: headers, body: ResponseBody(byteBuffer: plain))
    }
    headers[.contentEncoding] = "gzip"
    return Response(status: status, headers: headers, body: ResponseBody(byteBuffer: compressed))
  }
}

extension Response {
  /// Redirects after a POST, so that reloading the next page does not repeat the action.
  static func redirect(to link: Link, notice: String = "") -> Response {
    var response = Response(status: .seeOther, headers: [.location: link.text])
    if !notice.isEmpty { response.headers.append(Cookie.notice.set(notice)) }
    return response
  }

  /// Returns a file that the browser saves and never displays.
  static func download(_ name: String, type: String, _ body: ResponseBody) -> Response {
    let safe = name.filter(\.isSafeInName)
    return Response(
      status: .ok,
      headers: [
        .contentType: type, .contentDisposition: "attachment; filename=\"\(safe)\"",
        .cacheControl: "no-store",
      ], body: body)
  }

  static func download(_ name: String, _ bytes: Bytes) -> Response {
    download(
      name, type: "application/octet-stream", ResponseBody(byteBuffer: ByteBuffer(bytes: bytes)))
  }
}

extension Character {
  /// Whether the character needs no escaping in a file name, a header or a cookie.
  var isSafeInName: Bool { isASCII && (isLetter || isNumber || "._-".contains(self)) }
}
