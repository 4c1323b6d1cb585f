public import GRPC
internal import Messages
public import NIOCore
public import Units

/// A cluster client for code outside the event loop. Its calls are `async` functions over a
/// `ClusterChannel`.
///
/// Each call hops to the loop and back. Code that makes many calls should run its tasks on the
/// loop, or use `ClusterChannel` directly.
public struct Client: Sendable {
  /// The response of a call, with its trailers and status.
  public struct Answer: Sendable {
    public var message: Bytes
    public var trailers: Metadata
    /// The status of the attempt that succeeded. Earlier attempts are not reported.
    public var status: Status
  }

  public let eventLoop: any EventLoop
  private let channel: SharedChannel

  /// Starts to connect to `addresses`, which must not be empty, on `eventLoop`.
  public static func connect(
    to addresses: [Address], options: ClientOptions = ClientOptions(), on eventLoop: any EventLoop
  ) async throws -> Client {
    var random = SystemRandomNumberGenerator()
    let seed = random.next()
    let channel = try await eventLoop.submit {
      SharedChannel(
        ClusterChannel(
          turn: Turn(eventLoop: eventLoop), addresses: addresses, options: options, seed: seed))
    }.get()
    return Client(eventLoop: eventLoop, channel: channel)
  }

  private init(eventLoop: any EventLoop, channel: SharedChannel) {
    self.eventLoop = eventLoop
    self.channel = channel
  }

  /// Sends one request and returns the response, with retries according to `options`.
  public func unary(
    _ path: String, _ request: Bytes, _ options: CallOptions = CallOptions()
  ) async throws(CallError) -> Answer {
    let channel = channel
    let eventLoop = eventLoop
    let open = NIOLoopBoundBox<UnaryCall?>.makeEmptyBox(eventLoop: eventLoop)
    let result: Result<Answer, CallError> = await withTaskCancellationHandler {
      await withCheckedContinuation { continuation in
        eventLoop.execute {
          open.value = channel.value.unary(path, request, options) { result in
            // The call has to be released on its loop.
            open.value = nil
            continuation.resume(
              returning: result.map {
                Answer(message: $0.message, trailers: $0.trailers, status: $0.status)
              })
          }
        }
        // The handler below may have run before the call was queued.
        if options.endsWithTask, Task.isCancelled { eventLoop.execute { open.value?.cancel() } }
      }
    } onCancel: {
      if options.endsWithTask { eventLoop.execute { open.value?.cancel() } }
    }
    return try result.get()
  }

  /// Starts a stream of responses that is reopened at the position of `cursor` whenever a node or
  /// the leader is lost. It has no deadline.
  ///
  /// - Parameter patience: how long attempts may keep failing before the stream ends with the last
  ///   error.
  public func follow(
    _ cursor: some StreamCursor, _ options: CallOptions = CallOptions(),
    patience: TimeSpan = .seconds(30)
  ) -> ResumingStream {
    ResumingStream(cursor, options, patience: patience, channel: channel, eventLoop: eventLoop)
  }

  /// Starts a call with a stream of responses. `request` is sent immediately. With `keepsOpen`,
  /// more requests can follow.
  public func stream(
    _ path: String, _ request: Bytes?, _ options: CallOptions = CallOptions(),
    keepsOpen: Bool = false
  ) -> MessageStream {
    MessageStream(
      path: path, first: request, options: options, keepsOpen: keepsOpen, channel: channel,
      eventLoop: eventLoop)
  }

  /// See `ClusterChannel.followMembers`. Call this before the first call.
  public func followMembers(onWarning: @escaping @Sendable (String) -> Void) {
    let channel = channel
    eventLoop.execute { channel.value.followMembers(onWarning: onWarning) }
  }

  /// Treats the client's only address as a learned one: calls fail unless their connection has proved
  /// the ID `cluster`. Returns false if the node has named no cluster.
  public func require(cluster: String, within timeout: TimeSpan) async -> Bool {
    await withCheckedContinuation { [channel] continuation in
      eventLoop.execute {
        let connection = channel.value.connection(0)
        connection.needsTrust = true
        connection.identify(within: timeout) { response in
          if response?.cluster == cluster { connection.trust() }
          continuation.resume(returning: response != nil)
        }
      }
    }
  }

  /// The address that calls go to first.
  public func preferredAddress() async throws -> Address {
    let channel = channel
    return try await eventLoop.submit { channel.value.addresses[channel.value.preferred] }.get()
  }

  /// Sends calls to `address` first.
  public func prefer(_ address: Address) async throws {
    let channel = channel
    try await eventLoop.submit { channel.value.prefer(address) }.get()
  }

  public func close() async {
    let channel = channel
    try? await eventLoop.submit { channel.close() }.get()
  }

  /// A new idempotency key: 26 characters with 128 random bits.
  public static func newIdempotencyKey() -> String {
    var random = SystemRandomNumberGenerator()
    return RecordID(random.next()).text + RecordID(random.next()).text
  }
}
