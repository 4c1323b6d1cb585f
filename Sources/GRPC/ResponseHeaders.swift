internal import HTTP2
internal import Units

/// Header blocks shared by all responses.
enum ResponseHeaders {
  static let okHeaders = HeaderBlock([":status": "200", "content-type": "application/grpc"])
  static let gzipHeaders = HeaderBlock([
    ":status": "200", "content-type": "application/grpc", "grpc-encoding": "gzip",
    "grpc-accept-encoding": "identity,gzip",
  ])
  static let acceptEncoding = HeaderBlock(["grpc-accept-encoding": "identity,gzip"])
  private static let okTrailers = HeaderBlock(["grpc-status": "0"])

  static func trailers(_ status: Status, _ custom: Metadata, _ common: Metadata?) -> HeaderBlock {
    var block = okTrailers
    if !status.isPlainOK {
      block = HeaderBlock()
      status.append(to: &block)
    }
    block.append(custom.block)
    if let common { block.append(common.block) }
    return block
  }
}

/// Caches the trailers of the last successful call, because most calls that finish in one turn have
/// the same trailers.
struct TrailerCache {
  private var custom = Metadata()
  private var common: Metadata?
  private var block = ResponseHeaders.trailers(.ok, Metadata(), nil)

  mutating func trailers(_ status: Status, _ custom: Metadata, _ common: Metadata?) -> HeaderBlock {
    guard status.isPlainOK else { return ResponseHeaders.trailers(status, custom, common) }
    if custom != self.custom || common != self.common {
      (self.custom, self.common) = (custom, common)
      block = ResponseHeaders.trailers(status, custom, common)
    }
    return block
  }
}

extension Status {
  fileprivate var isPlainOK: Bool { isOK && message.isEmpty && details.isEmpty }
}
