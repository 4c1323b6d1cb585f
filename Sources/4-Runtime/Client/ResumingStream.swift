internal import GRPC
internal import Messages
internal import NIOCore
public import Units

/// The responses of a streaming method, without gaps or duplicates when a node is lost or the
/// leader changes. Flow control stops the server while responses are not consumed. The call is
/// cancelled when this object is released.
public final class ResumingStream: Sendable {
  public struct Item: Sendable {
    public var message: Bytes
    /// `StreamCursor.position` after this response.
    public var position: String?

    public init(message: Bytes, position: String?) {
      self.message = message
      self.position = position
    }
  }

  private let state: NIOLoopBoundBox<StreamAttempts?>

  init(
    _ cursor: some StreamCursor, _ options: CallOptions, patience: TimeSpan, channel: SharedChannel,
    eventLoop: any EventLoop
  ) {
    let state = NIOLoopBoundBox<StreamAttempts?>.makeEmptyBox(eventLoop: eventLoop)
    let cursor: any StreamCursor = cursor
    self.state = state
    eventLoop.execute {
      state.value = StreamAttempts(cursor, options, patience: patience, channel: channel)
      state.value?.open()
    }
  }

  deinit {
    let state = state
    state.eventLoop.execute { state.value.take()?.cancel() }
  }

  /// Waits for responses and returns all that have arrived. Returns an empty array if `wait`
  /// elapses first, and nil after the last response. Only one task may call this at a time, and
  /// cancelling that task ends the stream.
  public func next(within wait: TimeSpan? = nil) async throws(CallError) -> [Item]? {
    let state = state
    let result: StreamAttempts.Batch = await withTaskCancellationHandler {
      await withCheckedContinuation { continuation in
        state.eventLoop.execute { state.value?.read(within: wait, continuation) }
      }
    } onCancel: {
      cancel()
    }
    return try result.get()
  }

  /// Ends the stream: after the responses that have arrived, `next` throws CANCELLED.
  public func cancel() {
    let state = state
    state.eventLoop.execute { state.value?.cancel() }
  }
}

/// The attempts of a `ResumingStream`, and the responses that wait for its reader. Confined to the
/// event loop.
private final class StreamAttempts {
  typealias Batch = Result<[ResumingStream.Item]?, CallError>

  /// The call is paused while this many bytes wait for the reader.
  private static let maxBuffered = 64 << 10
  private static let pause = TimeAmount.milliseconds(100)
  /// An attempt that lasted this long had reached a working node, even if it received no response.
  private static let healthyAge = TimeSpan.seconds(10)

  private var cursor: any StreamCursor
  private let options: CallOptions
  private let patience: TimeSpan
  private let channel: SharedChannel
  private var call: ClientCall?
  private var items: [ResumingStream.Item] = []
  private var bufferedBytes = 0
  private var end: Batch?
  private var failingSince: Monotonic?
  private var reader: CheckedContinuation<Batch, Never>?
  private var readerTimer: Scheduled<Void>?
  private var retryTimer: Scheduled<Void>?

  init(
    _ cursor: any StreamCursor, _ options: CallOptions, patience: TimeSpan, channel: SharedChannel
  ) {
    self.cursor = cursor
    self.options = options
    self.patience = patience
    self.channel = channel
  }

  private var turn: Turn { channel.value.turn }

  func open() {
    guard end == nil, let request = cursor.request else { return }
    let (index, start) = (channel.value.preferred, turn.now)
    let call = channel.value.connection(index).stream(
      cursor.path, metadata: channel.value.metadata(for: options),
      handlers: ClientStreamHandlers(
        onMessage: { self.received($0) }, onEnd: { self.ended($0, at: index, begun: start) }))
    self.call = call
    call.send(request)
    call.halfClose()
  }

  func read(within wait: TimeSpan?, _ continuation: CheckedContinuation<Batch, Never>) {
    precondition(reader == nil, "only one task may read a stream at a time")
    reader = continuation
    guard items.isEmpty, end == nil else { return deliver() }
    guard let wait else { return }
    readerTimer = turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(wait.microseconds))
    {
      self.deliver()
    }
  }

  func cancel() { fail(Status(.cancelled, "cancelled by the caller")) }

  private func received(_ message: Bytes) {
    guard end == nil else { return }
    failingSince = nil
    do throws(Failure) {
      guard try cursor.advance(past: message) else { return }
    } catch {
      return fail(Status(.internal, "cannot decode a response: \(error.message)"))
    }
    items.append(ResumingStream.Item(message: message, position: cursor.position))
    bufferedBytes += message.count
    if bufferedBytes >= StreamAttempts.maxBuffered { call?.pause() }
    // Deferred to the end of the turn, so that the reader gets responses that arrive together in
    // one batch.
    if items.count == 1, reader != nil { turn.atEnd { if !self.items.isEmpty { self.deliver() } } }
  }

  private func deliver() {
    guard let reader = reader.take() else { return }
    readerTimer.take()?.cancel()
    if items.isEmpty, let end { return reader.resume(returning: end) }
    let wasPaused = bufferedBytes >= StreamAttempts.maxBuffered
    reader.resume(returning: .success(items))
    items = []
    bufferedBytes = 0
    if wasPaused { call?.resume() }
  }

  private func ended(_ reply: Reply, at index: Int, begun: Monotonic) {
    call = nil
    guard end == nil else { return }
    if reply.isFromServer, options.followsLeader { channel.value.learn(from: reply.trailers) }
    if reply.status.isOK { return finish(.success(nil)) }
    let error = CallError(
      status: reply.status, address: channel.value.addresses[index], attempts: 1,
      isFromServer: reply.isFromServer, trailers: reply.trailers)
    if turn.now - begun >= StreamAttempts.healthyAge { failingSince = nil }
    let since = failingSince ?? turn.now
    failingSince = since
    guard StreamAttempts.isTransient(error), turn.now - since < patience, cursor.request != nil,
      !channel.value.isClosed
    else { return finish(.failure(error)) }
    channel.value.avoid(index)
    retryTimer = turn.eventLoop.assumeIsolated().scheduleTask(in: StreamAttempts.pause) {
      self.open()
    }
  }

  private static func isTransient(_ error: CallError) -> Bool {
    switch error.status.code {
    case .unavailable: TLSRefusal(error)?.isLasting != true
    // If the client produced this status itself, the connection broke.
    case .internal, .unknown, .cancelled: !error.isFromServer
    default: false
    }
  }

  private func fail(_ status: Status) {
    guard end == nil else { return }
    finish(
      .failure(
        CallError(
          status: status, address: nil, attempts: 1, isFromServer: false, trailers: Metadata())))
  }

  private func finish(_ result: Batch) {
    end = result
    retryTimer.take()?.cancel()
    call.take()?.cancel()
    deliver()
  }
}
