import Client
import GRPC
import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import Units

/// Bundles travel as plain bytes, as `curl -T` and `curl -O` move files.
extension RESTAPI {
  private static let chunkBytes = 256 << 10
  private static let uploadTime = Timeout.minutes(10)

  func upload(_ request: Request, _ call: Call) async throws -> Response {
    do {
      return try await send(request, call)
    } catch let failure as Failure {
      throw HTTPProblem(failure).closing
    } catch let error as CallError {
      throw HTTPProblem(error).closing
    } catch let problem as HTTPProblem {
      throw problem.closing
    }
  }

  private func send(_ request: Request, _ call: Call) async throws -> Response {
    try JSONBodies.checkIsPlain(request.head)
    var next = try UploadBundleRequest(decoding: encode(call, request.head))
    if next.size == 0 {
      guard let length = request.head.hasBody ? request.head.contentLength : 0 else {
        throw HTTPProblem(
          .lengthRequired, .field("Content-Length", .fieldInvalid, "send it, or the parameter size")
        )
      }
      next.size = next.offset &+ UInt64(length)
    }
    guard next.size > 0 else { throw Failure.field("body", .fieldInvalid, "the bundle is empty") }
    var options = call.options
    if !request.headers.contains(.timeout) { options.timeout = RESTAPI.uploadTime }
    let slot = try streams.slot()
    let stream = slot.client.stream(call.route.method.path, nil, options, keepsOpen: true)
    defer { withExtendedLifetime(slot) { stream.cancel() } }
    // An empty first message lets the node refuse caller, hash and size before any bytes are sent.
    stream.send(next.encoded())
    var isWanted = true
    for try await part in request.body {
      next.data.append(contentsOf: part.readableBytesView)
      if next.data.count >= RESTAPI.chunkBytes { RESTAPI.flush(&next, to: stream) }
      // After each part, so that a refusal or the deadline also ends an upload that trickles.
      isWanted = await stream.waitUntilWritable()
      if !isWanted { break }
    }
    if !next.data.isEmpty { RESTAPI.flush(&next, to: stream) }
    stream.halfClose()
    var answer = Bytes()
    for try await message in stream { answer = message }
    return Response(
      json: AnswerWriter.json(answer, as: call.route.response, in: schema),
      headers: isWanted ? [:] : [.connection: "close"])
  }

  /// Sends the bytes that have gathered.
  private static func flush(_ next: inout UploadBundleRequest, to stream: MessageStream) {
    next.crc32c = CRC32C(next.data).value
    stream.send(next.encoded())
    next.offset &+= UInt64(next.data.count)
    next.data = []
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
    // An error after this ends the connection, and the client sees that bytes are missing.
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
