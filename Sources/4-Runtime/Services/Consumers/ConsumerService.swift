internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `carillon.v1.ConsumerService`. The methods that start an operation are in
/// `OperationService`.
struct ConsumerService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.ConsumerService
    let node = context.node
    context.registerRead(&router, Method.getConsumer, .getConsumer)
    context.registerRead(&router, Method.listConsumers, .listConsumers)
    context.registerRead(&router, Method.listDeadLetters, .listDeadEvents)
    context.registerWrite(&router, Method.updateConsumer, .updateConsumer) {
      (body) throws(Failure) in
      let filter = try UpdateConsumerRequest(decoding: body).consumer?.filter
      try EventMatcher.check(filter, field: "consumer.filter")
    }
    context.registerWrite(&router, Method.deleteConsumer, .deleteConsumer)
    context.registerWrite(&router, Method.pauseConsumer, .pauseConsumer)
    context.registerWrite(&router, Method.resumeConsumer, .resumeConsumer)
    context.registerWrite(&router, Method.acknowledge, .acknowledge)
    context.registerWrite(&router, Method.reject, .reject)
    context.registerWrite(&router, Method.releaseDeliveries, .releaseDeliveries)
    context.registerWrite(&router, Method.extendDeliveries, .extendDeliveries)
    serve(&router, Method.createConsumer, .write, create)
    serve(&router, Method.seekConsumer, .write, seek)

    let groups = ConsumerGroups(node)
    serve(&router, Method.fetch, .leader) { call throws(Failure) in
      try FetchPoll(call, node).start(in: groups)
    }
    serve(&router, Method.consume, .leader) { ConsumeStream($0, context, groups).start() }
  }

  private func serve(
    _ router: inout Router, _ method: Messages.Method, _ kind: MethodKind,
    _ handle: @escaping (NodeCall) throws(Failure) -> Void
  ) {
    context.node.serve(into: &router, method, kind) { call in
      do throws(Failure) {
        try handle(call)
      } catch {
        call.fail(error, at: context.node.appliedPosition)
      }
    }
  }

  private func create(_ call: NodeCall) throws(Failure) {
    let header = try context.header(.createConsumer, call, Methods.ConsumerService.createConsumer)
    var request = try CreateConsumerRequest(decoding: call.request)
    try EventMatcher.check(request.consumer?.filter, field: "consumer.filter")
    guard case .startTime(let time) = request.consumer?.start else {
      return context.submit(Command(header, body: call.request), call)
    }
    try findOffset(at: time, "consumer.start_time", for: call) { offset in
      request.consumer?.start = .startOffset(offset)
      context.submit(Command(header, body: request.encoded()), call)
    }
  }

  private func seek(_ call: NodeCall) throws(Failure) {
    let header = try context.header(.seekConsumer, call, Methods.ConsumerService.seekConsumer)
    var request = try SeekConsumerRequest(decoding: call.request)
    guard case .time(let time) = request.to else {
      return context.submit(Command(header, body: call.request), call)
    }
    try findOffset(at: time, "time", for: call) { offset in
      request.to = .offset(offset)
      context.submit(Command(header, body: request.encoded()), call)
    }
  }

  /// How far a client's clock may be ahead of the leader's when the client sends its current time.
  private static let clockTolerance = TimeSpan.seconds(5)

  private func findOffset(
    at time: Instant, _ field: String, for call: NodeCall, then: @escaping (UInt64) -> Void
  ) throws(Failure) {
    let node = context.node
    guard time <= node.wallClock + ConsumerService.clockTolerance else {
      let sentence =
        "\(time) is in the future: use an earlier time, or pause the consumer until then"
      throw Failure(
        .outOfRange, .fieldInvalid, "\(field): \(sentence)",
        violations: [FieldViolation(field: field, description: sentence)])
    }
    node.query(Query(.eventOffsets, EventSeekRequest([time]).encoded()), for: call) { answer in
      guard case .success(let bytes) = answer.result,
        let offset = EventSeekRequest.offsets(bytes).first
      else { return call.finish(answer) }
      // Offset 1 stays valid even if retention advances the first offset before the command is
      // applied.
      then(offset <= node.readMachine { $0.firstEvent } ?? 0 ? 1 : offset)
    }
  }
}
