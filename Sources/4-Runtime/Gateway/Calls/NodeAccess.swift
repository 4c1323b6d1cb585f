import Certificates
package import Client
import GRPC
package import HummingbirdCore
package import Messages
package import NIOCore
package import Units

/// The connections to the node and the limits on their use, which the REST API and the console
/// share.
package struct NodeAccess: Sendable {
  package static let uploadTime = TimeSpan.minutes(10)
  private static let chunkBytes = 256 << 10

  let limits: GatewayLimits
  let streams: OpenStreams
  let bodies: JSONBodies
  private let calls: NodeConnections
  /// Returns the cluster's CA certificates in PEM format, or an empty string without TLS.
  package let authority: @Sendable () -> String

  /// The maximum idle time on an event stream before a heartbeat is sent.
  package var heartbeat: TimeSpan { limits.heartbeat }

  init(calls: NodeConnections, streams: OpenStreams, options: GatewayOptions) {
    self.calls = calls
    self.streams = streams
    limits = options.limits
    authority = { [credentials = options.authorities] in
      String(decoding: (credentials?.current.authorities ?? []).flatMap(\.pem), as: UTF8.self)
    }
    bodies = JSONBodies(limits)
  }

  /// Reads the body and passes it to `use`. The body counts against the total limit until `use`
  /// returns.
  package func withBody<Value>(
    of request: Request, maximum: Int? = nil, _ use: (Bytes) async throws -> Value
  ) async throws -> Value {
    let body = try await bodies.read(request, maximum: maximum)
    defer { bodies.release(body) }
    return try await use(body)
  }

  package func unary(_ method: Messages.Method, _ message: Bytes, _ options: CallOptions)
    async throws(HTTPProblem) -> Client.Answer
  {
    guard let slot = calls.take() else { throw RESTAPI.full("calls", limits.connections) }
    defer { withExtendedLifetime(slot) {} }
    do {
      return try await slot.client.unary(method.path, message, options)
    } catch {
      throw HTTPProblem(error, isWrite: !options.isRead)
    }
  }

  package func open(_ cursor: some StreamCursor, _ options: CallOptions) throws(HTTPProblem)
    -> OpenStreams.Stream
  {
    try streams.open(cursor, options)
  }

  /// Uploads `parts` as the bundle that `first` describes.
  ///
  /// - Returns: The node's response, and whether the node read all parts.
  package func upload<Parts: AsyncSequence>(
    _ parts: Parts, as first: UploadBundleRequest, _ options: CallOptions
  ) async throws -> (answer: Bytes, isWanted: Bool) where Parts.Element == ByteBuffer {
    let slot = try streams.slot()
    let stream = slot.client.stream(
      Methods.ModuleService.uploadBundle.path, nil, options, keepsOpen: true)
    defer { withExtendedLifetime(slot) { stream.cancel() } }
    var next = first
    func flush() {
      next.crc32c = CRC32C(next.data).value
      stream.send(next.encoded())
      next.offset &+= UInt64(next.data.count)
      next.data = []
    }
    // An empty first message lets the node check the caller, hash and size before any data is sent.
    stream.send(next.encoded())
    var isWanted = true
    for try await part in parts {
      next.data.append(contentsOf: part.readableBytesView)
      if next.data.count >= NodeAccess.chunkBytes { flush() }
      // Check after each part, so that an error or the deadline also ends a very slow upload.
      isWanted = await stream.waitUntilWritable()
      if !isWanted { break }
    }
    if !next.data.isEmpty { flush() }
    stream.halfClose()
    var answer = Bytes()
    for try await message in stream { answer = message }
    return (answer, isWanted)
  }
}
