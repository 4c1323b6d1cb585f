internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Implements `Consume`: sends deliveries as the client grants credit, and receives
/// acknowledgements on the same stream.
///
/// When the stream ends, its deliveries stay in flight until their deadlines. The client may still
/// be working on them, and may acknowledge them on another stream.
final class ConsumeStream: GroupMember {
  let call: NodeCall
  let method = Methods.ConsumerService.consume
  private let context: ServiceContext
  private let groups: ConsumerGroups
  private var group: ConsumerGroup?
  private var credit = 0
  /// The number of acknowledgements and rejections that have not been applied yet.
  private var openCommands = 0
  /// The number of results queued since the client stopped reading.
  private var unreadResults = 0
  private var isPaused = false
  private var isHalfClosed = false
  private var isLive = false
  private var isOver = false

  private static let maxCredit = 1 << 40
  private static let maxOpenCommands = 256
  private static let maxUnreadResults = 10_000

  init(_ call: NodeCall, _ context: ServiceContext, _ groups: ConsumerGroups) {
    self.call = call
    self.context = context
    self.groups = groups
  }

  var demand: Int { isOver ? 0 : credit }
  var isReady: Bool { demand > 0 && !isHalfClosed && call.isWritable }
  private var isServed: Bool { group?.isServing(self) ?? false }

  func start() {
    call.onCancel { [self] _ in
      close()
      call.release()
    }
    call.onWritable { [self] in
      unreadResults = 0
      group?.wake()
      updateFlow()
    }
    call.onHalfClose { [self] in
      isHalfClosed = true
      updateFlow()
    }
    call.onMessage { [self] bytes in
      guard !isOver else { return }
      do throws(Failure) {
        try handle(ConsumeRequest(decoding: bytes))
        updateFlow()
      } catch {
        fail(error)
      }
    } refused: { [self] in
      fail($0)
    }
  }

  // MARK: From the client

  private func handle(_ request: ConsumeRequest) throws(Failure) {
    switch (request.message, group) {
    case (.open(let open), nil):
      group = try groups.join(self, consumer: open.consumer)
      report(request.sequence, nil)
    case (.open, _), (_, nil):
      throw .field(
        "open", .fieldInvalid, "a stream must send 'open' exactly once, as its first message")
    case (nil, _):
      throw .field(
        "message", .fieldInvalid, "the message is empty: set credit, acknowledge or reject")
    case (.credit(let more), let group?):
      credit = min(credit + Int(more.count), ConsumeStream.maxCredit)
      group.wake()
      report(request.sequence, nil)
    case (.acknowledge(let given), let group?):
      let body = AcknowledgeRequest(consumer: group.id.text, marks: given.marks)
      submit(.acknowledge, body.encoded(), request.sequence, \AcknowledgeResponse.unknown)
    case (.reject(let given), let group?):
      let body = RejectRequest(
        consumer: group.id.text, marks: given.marks, delay: given.delay, reason: given.reason,
        final: given.final)
      submit(.reject, body.encoded(), request.sequence, \RejectResponse.unknown)
    }
  }

  private func submit<Answer: WireMessage>(
    _ kind: CommandKind, _ body: Bytes, _ sequence: UInt64,
    _ unknown: KeyPath<Answer, [DeliveryMark]>
  ) {
    openCommands += 1
    context.node.submit(Command(context.header(kind, of: call), body: body), for: nil) { [self] in
      openCommands -= 1
      do throws(Failure) {
        let marks = try Answer(decoding: $0.result.get())[keyPath: unknown]
        report(sequence, nil, unknown: marks)
      } catch {
        if error.code == .unavailable { return fail(error) }
        report(sequence, error)
      }
      updateFlow()
    }
  }

  /// Stops reading messages while too many are unanswered, or while the client is not reading
  /// results.
  private func updateFlow() {
    guard !isOver else { return }
    if isHalfClosed, openCommands == 0, !isServed {
      close()
      return call.finish()
    }
    let isFull =
      openCommands >= ConsumeStream.maxOpenCommands
      || unreadResults > ConsumeStream.maxUnreadResults
    guard isFull != isPaused else { return }
    isPaused = isFull
    if isFull { call.pause() } else { call.resume() }
  }

  // MARK: To the client

  /// Sends the result of a message. A message without a sequence number gets a result only if
  /// something went wrong.
  private func report(_ sequence: UInt64, _ failure: Failure?, unknown: [DeliveryMark] = []) {
    guard !isOver, sequence > 0 || failure != nil || !unknown.isEmpty else { return }
    if !call.isWritable { unreadResults += 1 + unknown.count }
    let error = failure.map { ItemError($0) }
    send(.result(ConsumeResponse.Result(sequence: sequence, error: error, unknown: unknown)))
  }

  func receive(_ share: FetchResponse) {
    credit -= share.deliveries.count
    if let gap = share.gap { send(.gap(gap)) }
    for delivery in share.deliveries { send(.delivery(delivery)) }
    updateFlow()
  }

  func foundNothing(liveOffset: UInt64?) {
    guard !isOver, !isLive, let liveOffset else { return }
    isLive = true
    send(.mark(SubscribeResponse.Mark(offset: liveOffset, live: true)))
  }

  private func send(_ message: ConsumeResponse.Message) {
    call.send(ConsumeResponse(message: message).encoded())
  }

  func fail(_ failure: Failure) {
    guard !isOver else { return }
    close()
    call.fail(failure, at: context.node.appliedPosition)
  }

  private func close() {
    isOver = true
    group?.remove(self)
    group = nil
  }
}
