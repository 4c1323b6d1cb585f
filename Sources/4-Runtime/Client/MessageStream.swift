internal import GRPC
internal import NIOCore
public import Units

/// The messages of a streaming call, in order. Flow control stops the server while they are not
/// consumed. The sequence ends with the call; if the status is not OK, it throws `CallError`. There
/// are no automatic retries, because only the consumer knows where to resume.
public final class MessageStream: AsyncSequence, Sendable {
  public typealias Element = Bytes
  public typealias Failure = any Error
  typealias Producer = NIOThrowingAsyncSequenceProducer<
    Bytes, any Error, NIOAsyncSequenceProducerBackPressureStrategies.HighLowWatermark, Flow
  >

  /// The call is paused when this many messages are waiting to be consumed.
  static let highWatermark = 256

  private let sequence: Producer
  private let open: NIOLoopBoundBox<OpenStream>
  private let eventLoop: any EventLoop

  init(
    path: String, first: Bytes?, options: CallOptions, keepsOpen: Bool,
    channel: SharedChannel, eventLoop: any EventLoop
  ) {
    self.eventLoop = eventLoop
    let open = NIOLoopBoundBox.makeBoxSendingValue(OpenStream(), eventLoop: eventLoop)
    self.open = open
    let made = Producer.makeSequence(
      elementType: Bytes.self, failureType: (any Error).self,
      backPressureStrategy: .init(lowWatermark: 64, highWatermark: MessageStream.highWatermark),
      finishOnDeinit: false, delegate: Flow(open: open, eventLoop: eventLoop))
    sequence = made.sequence
    let source = made.source
    eventLoop.execute {
      open.value.start(
        on: channel.value, path: path, first: first, options: options, keepsOpen: keepsOpen,
        source: source)
    }
  }

  /// Queues another request. Does nothing once the call has ended.
  public func send(_ message: Bytes) {
    let open = open
    eventLoop.execute { open.value.call?.send(message) }
  }

  /// Waits until more requests can be queued. Returns false if the call has ended. Only one task
  /// may wait at a time.
  public func waitUntilWritable() async -> Bool {
    let open = open
    return await withTaskCancellationHandler {
      await withCheckedContinuation { continuation in
        eventLoop.execute { open.value.box.wait(continuation) }
      }
    } onCancel: {
      cancel()
    }
  }

  /// Tells the server that no more requests will follow.
  public func halfClose() {
    let open = open
    eventLoop.execute { open.value.call?.halfClose() }
  }

  public func cancel() {
    let open = open
    eventLoop.execute { open.value.call?.cancel() }
  }

  public func makeAsyncIterator() -> Iterator { Iterator(base: sequence.makeAsyncIterator()) }

  public struct Iterator: AsyncIteratorProtocol {
    let base: Producer.AsyncIterator

    public mutating func next() async throws -> Bytes? { try await base.next() }
  }

  /// Pauses and resumes the call as messages accumulate and are consumed.
  struct Flow: NIOAsyncSequenceProducerDelegate {
    let open: NIOLoopBoundBox<OpenStream>
    let eventLoop: any EventLoop

    func produceMore() {
      let open = open
      eventLoop.execute { open.value.call?.resume() }
    }

    func didTerminate() {
      let open = open
      eventLoop.execute { open.value.call?.cancel() }
    }
  }
}

/// The state of an open streaming call. Confined to the event loop.
struct OpenStream {
  fileprivate let box = CallBox()
  var call: ClientCall? { box.call }

  func start(
    on channel: ClusterChannel, path: String, first: Bytes?, options: CallOptions, keepsOpen: Bool,
    source: MessageStream.Producer.Source
  ) {
    let index = channel.preferred
    let address = channel.addresses[index]
    // The handlers need the call before it exists, so they reach it through a box. No message
    // arrives before the box is filled.
    let box = box
    let handlers = ClientStreamHandlers(
      onMessage: { message in
        if case .stopProducing = source.yield(message) { box.call?.pause() }
      },
      onWritable: { box.wake(isOpen: true) },
      onEnd: { reply in
        box.wake(isOpen: false)
        if reply.isFromServer, options.followsLeader { channel.learn(from: reply.trailers) }
        if reply.status.code == .unavailable { channel.avoid(index) }
        if reply.status.isOK {
          source.finish()
        } else {
          source.finish(
            CallError(
              status: reply.status, address: address, attempts: 1,
              isFromServer: reply.isFromServer, trailers: reply.trailers))
        }
      })
    let started = channel.connection(index).stream(
      path, metadata: channel.metadata(for: options),
      deadline: options.timeout == .zero ? .distantFuture : channel.turn.now + options.timeout,
      handlers: handlers)
    box.call = started
    if let first { started.send(first) }
    if !keepsOpen { started.halfClose() }
  }
}

private final class CallBox {
  var call: ClientCall?
  private var sender: CheckedContinuation<Bool, Never>?

  func wait(_ continuation: CheckedContinuation<Bool, Never>) {
    guard let call, !call.isEnded else { return continuation.resume(returning: false) }
    if call.isWritable { continuation.resume(returning: true) } else { sender = continuation }
  }

  func wake(isOpen: Bool) { sender.take()?.resume(returning: isOpen) }
}
