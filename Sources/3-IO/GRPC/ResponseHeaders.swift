internal import HTTP2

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

/// Caches the response to calls that are rejected with RESOURCE_EXHAUSTED, because an overloaded server
/// sends the same one thousands of times per second.
struct RejectionCache {
  private var last: (status: Status, custom: Metadata, common: Metadata?)?
  private var block: HeaderBlock?

  /// Returns the complete response if it repeats the previous rejection, and otherwise nil. Its message
  /// and details enter the header compression table, which reduces each of them to one byte.
  mutating func response(_ status: Status, _ custom: Metadata, _ common: Metadata?) -> HeaderBlock?
  {
    guard status.code == .resourceExhausted else { return nil }
    guard let last, last.status == status, last.custom == custom, last.common == common else {
      self.last = (status, custom, common)
      block = nil
      return nil
    }
    if let block { return block }
    var response = ResponseHeaders.okHeaders
    status.append(to: &response, isVolatile: false)
    response.append(custom.block)
    if let common { response.append(common.block) }
    block = response
    return response
  }
}

extension Status {
  fileprivate var isPlainOK: Bool { isOK && message.isEmpty && details.isEmpty }
}
