import Client
import HTTPTypes
import HummingbirdCore
import MessageSchema
import Messages
import NIOCore
import Units

/// Transfers bundles as raw bytes, so that `curl -T` and `curl -O` work.
extension RESTAPI {
  func upload(_ request: Request, _ call: Call) async throws -> Response {
    do {
      return try await send(request, call)
    } catch {
      throw try HTTPProblem(any: error).closing
    }
  }

  private func send(_ request: Request, _ call: Call) async throws -> Response {
    try JSONBodies.checkIsPlain(request.head)
    var next = try UploadBundleRequest(decoding: encode(call, request.head))
    if next.size == 0 {
      guard let length = request.head.hasBody ? request.head.contentLength : 0 else {
        throw HTTPProblem(
          .lengthRequired,
          .field(
            "Content-Length", .fieldInvalid,
            "an upload needs this header or the query parameter 'size'")
        )
      }
      next.size = next.offset &+ UInt64(length)
    }
    guard next.size > 0 else { throw Failure.field("body", .fieldInvalid, "the bundle is empty") }
    var options = call.options
    if !request.headers.contains(.timeout) { options.timeout = NodeAccess.uploadTime }
    let (answer, isWanted) = try await node.upload(request.body, as: next, options)
    return Response(
      json: MessageWriter.json(answer, as: call.route.response, in: schema),
      headers: isWanted ? [:] : [.connection: "close"])
  }

  func download(_ message: Bytes, _ call: Call) async throws -> Response {
    let stream = try streams.open(
      BundleCursor(DownloadBundleRequest(decoding: message)), call.options)
    guard let first = try await stream.next(within: call.options.timeout), let item = first.first
    else {
      throw Failure(
        .deadlineExceeded, .expired, "the node sent nothing within \(call.options.timeout)")
    }
    let start = try DownloadBundleResponse(decoding: item.message)
    // An error after this point closes the connection, so the client sees a truncated body.
    let length = Int(clamping: start.size - min(start.offset, start.size))
    let body = ResponseBody(contentLength: length) { writer in
      var next: [ResumingStream.Item]? = first
      while let items = next {
        for item in items {
          try await writer.write(
            ByteBuffer(bytes: DownloadBundleResponse(decoding: item.message).data))
        }
        next = try await stream.next(within: nil)
      }
      try await writer.finish(nil)
    }
    return Response(status: .ok, headers: [.contentType: "application/octet-stream"], body: body)
  }
}
