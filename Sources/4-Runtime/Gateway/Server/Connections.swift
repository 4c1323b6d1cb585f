import HummingbirdCore
import Logging
import NIOCore
import Synchronization
import Units

/// Sets up and serves the connections of clients.
final class Connections: ServerChildChannel {
  typealias Value = HTTP1Channel.Value

  /// The number of connections above the limit that are accepted only to send them a 503.
  static let spare = 64
  private static let refusalTime = TimeAmount.seconds(2)

  private let serving: HTTP1Channel
  private let refusing: HTTP1Channel
  private let certificate: ServerCertificate?
  private let maximum: Int
  private let idleTime: TimeAmount
  private let executor: LoopExecutor
  private let open = Mutex<[ObjectIdentifier: any Channel]>([:])

  init(_ responder: Responder, _ options: GatewayOptions, on loop: any EventLoop) {
    let limits = options.limits
    idleTime = .microseconds(limits.idleTime.microseconds)
    let configuration = HTTP1Channel.Configuration(
      idleTimeout: idleTime,
      httpDecoderConfiguration: .init(
        maxHeaderFieldSize: limits.head, maxHeaderListSize: limits.head, maxHeaderFieldCount: 200))
    serving = HTTP1Channel(
      responder: { (request, writer: consuming ResponseWriter, channel) in
        try await responder.respond(to: request, writer, on: channel)
      }, configuration: configuration)
    refusing = HTTP1Channel(
      responder: { (request, writer: consuming ResponseWriter, channel) in
        let response = RESTAPI.full("connections", limits.connections).closing.response
        try await Responder.write(response, to: request, writer, on: channel)
      }, configuration: configuration)
    certificate = options.certificate
    maximum = limits.connections
    executor = LoopExecutor(loop)
  }

  func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
    channel.eventLoop.makeCompletedFuture {
      let pipeline = channel.pipeline.syncOperations
      if let certificate { try pipeline.addHandlers(certificate.handlers()) }
      try pipeline.addHandler(ConnectionWatch(stallTime: idleTime))
    }.flatMap { self.serving.setup(channel: channel, logger: logger) }.flatMapThrowing { value in
      try channel.addAfterRequestDecoder(LastRequest())
      return value
    }
  }

  func handle(value: Value, logger: Logger) async {
    let channel = value.channel
    let id = ObjectIdentifier(channel)
    let isAdmitted = open.withLock { open in
      guard open.count < maximum else { return false }
      open[id] = channel
      return true
    }
    let http = isAdmitted ? serving : refusing
    let refusal =
      isAdmitted
      ? nil
      : channel.eventLoop.scheduleTask(in: Connections.refusalTime) { channel.close(promise: nil) }
    let task = Task(executorPreference: executor) {
      await http.handle(value: value, logger: logger)
    }
    channel.closeFuture.whenComplete { _ in task.cancel() }
    await task.value
    refusal?.cancel()
    open.withLock { $0[id] = nil }
  }

  func closeAll() {
    for channel in open.withLock({ Array($0.values) }) { channel.close(promise: nil) }
  }
}
