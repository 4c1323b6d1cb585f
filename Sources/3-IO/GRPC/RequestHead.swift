internal import Glibc
internal import HTTP2
internal import Units

/// Parses and validates the headers of a request.
///
/// The checks run in this order: content-type (415) and method (405), which both get a plain HTTP
/// response; header list too large (RESOURCE_EXHAUSTED); unknown method (UNIMPLEMENTED); unknown
/// grpc-encoding (UNIMPLEMENTED); malformed grpc-timeout (INTERNAL).
struct RequestHead {
  enum Encoding { case identity, gzip, unknown }

  /// Index of the route in the router; -1 if there is none.
  var route = -1
  var unknownPath = ""
  var metadata = HeaderBlock()
  var encoding = Encoding.identity
  /// Nil without `grpc-timeout`, or if its text is malformed.
  var timeout: TimeSpan?
  private(set) var isPost = false
  private(set) var isHead = false
  private var hasContentType = false
  private var isGRPC = false
  private(set) var hasTE = false
  private var hasBadTimeout = false
  private(set) var acceptsGzip = false
  private var method = ""

  /// Whether responses may be compressed: the client accepts gzip and uses it itself.
  var announcesGzip: Bool { acceptsGzip && encoding == .gzip }
  var hasUnknownEncoding: Bool { encoding == .unknown }

  mutating func received(
    name: UnsafeBufferPointer<UInt8>, value: UnsafeBufferPointer<UInt8>, server: Server
  ) {
    switch name.count {
    case 2 where unsafe name.equals("te"):
      hasTE = unsafe value.equals("trailers")
      return
    case 5 where unsafe name.equals(":path"):
      if let found = unsafe server.router.find(value) {
        route = found
      } else {
        unknownPath = unsafe String(decoding: value.prefix(256), as: UTF8.self)
      }
      return
    case 7 where unsafe name.equals(":method"):
      isPost = unsafe value.equals("POST")
      if !isPost {
        isHead = unsafe value.equals("HEAD")
        method = unsafe String(decoding: value.prefix(32), as: UTF8.self)
      }
      return
    case 10 where unsafe name.equals("user-agent"): return
    case 12 where unsafe name.equals("content-type"):
      hasContentType = true
      isGRPC = unsafe RequestHead.isGRPC(value)
      return
    case 12 where unsafe name.equals("grpc-timeout"):
      timeout = unsafe GRPCTimeout.parse(value)
      hasBadTimeout = timeout == nil
      return
    case 13 where unsafe name.equals("grpc-encoding"):
      if unsafe value.equals("gzip") {
        encoding = .gzip
      } else {
        encoding = unsafe value.equals("identity") ? .identity : .unknown
      }
      return
    case 14 where unsafe name.equals("content-length"): return
    case 20 where unsafe name.equals("grpc-accept-encoding"):
      acceptsGzip = unsafe RequestHead.contains(value, "gzip")
      return
    default: break
    }
    if name.count > 0, unsafe name[0] == UInt8(ascii: ":") { return }
    if name.count > 5, unsafe UnsafeBufferPointer(rebasing: name[..<5]).equals("grpc-") { return }
    unsafe metadata.add(name: name, value: value)
  }

  /// Whether the comma-separated list contains `name`.
  static func contains(_ list: UnsafeBufferPointer<UInt8>, _ name: StaticString) -> Bool {
    var start = 0
    for index in 0...list.count {
      if index < list.count, unsafe list[index] != UInt8(ascii: ",") { continue }
      var from = start
      var to = index
      while from < to, unsafe list[from] == UInt8(ascii: " ") { from += 1 }
      while to > from, unsafe list[to - 1] == UInt8(ascii: " ") { to -= 1 }
      if unsafe UnsafeBufferPointer(rebasing: list[from..<to]).equals(name) { return true }
      start = index + 1
    }
    return false
  }

  /// Whether the content type is `application/grpc`, alone or followed by `+` or `;`.
  static func isGRPC(_ value: UnsafeBufferPointer<UInt8>) -> Bool {
    guard value.count >= 16,
      unsafe UnsafeBufferPointer(rebasing: value[..<16])
        .equals("application/grpc")
    else { return false }
    if value.count == 16 { return true }
    let next = unsafe value[16]
    return next == UInt8(ascii: "+") || next == UInt8(ascii: ";")
  }

  /// Returns the plain HTTP response for a request that is not a gRPC call, or nil for a gRPC call.
  func plainResponse(isTooLarge: Bool) -> PlainHTTPResponse? {
    if isTooLarge, !isGRPC { return .headersTooLarge }
    if !isGRPC { return hasContentType ? .wrongContentType : .noContentType }
    if !isPost { return .wrongMethod(method) }
    return nil
  }

  /// Returns the status with which the call is rejected, or nil if it is accepted.
  func refusal(isTooLarge: Bool) -> Status? {
    if isTooLarge {
      return Status(
        .resourceExhausted, "the request headers exceed the limit of 16 KiB: send less metadata")
    }
    if route < 0 { return Status(.unimplemented, "unknown method \(unknownPath)") }
    if encoding == .unknown {
      return Status(
        .unimplemented, "unsupported grpc-encoding: use identity or gzip")
    }
    if hasBadTimeout {
      return Status(
        .internal, "invalid grpc-timeout: use one to eight digits followed by H, M, S, m, u or n")
    }
    return nil
  }
}

/// A plain HTTP response, for people and for tools that do not speak gRPC.
struct PlainHTTPResponse {
  let headers: HeaderBlock
  let text: String

  private init(_ status: String, _ text: String, allow: Bool = false) {
    var headers: HeaderBlock = HeaderBlock([
      ":status": status, "content-type": "text/plain; charset=utf-8",
    ])
    if allow { headers.add("allow", "POST") }
    self.headers = headers
    self.text = text + "\n"
  }

  static let wrongContentType = PlainHTTPResponse(
    "415", "This is a gRPC server: content-type must begin with application/grpc.")
  static let noContentType = PlainHTTPResponse(
    "415", "This is a gRPC server: content-type is missing and must begin with application/grpc.")
  static let headersTooLarge = PlainHTTPResponse(
    "431", "The request's headers are larger than 16 KiB.")
  static func wrongMethod(_ method: String) -> PlainHTTPResponse {
    PlainHTTPResponse(
      "405", "This is a gRPC server: the method must be POST, not \(method).", allow: true)
  }
}

extension UnsafeBufferPointer<UInt8> {
  /// Whether these are the bytes of `text`.
  @inline(__always)
  func equals(_ text: StaticString) -> Bool {
    if count != text.utf8CodeUnitCount { return false }
    guard let base = baseAddress else { return true }
    return unsafe memcmp(base, text.utf8Start, count) == 0
  }
}
