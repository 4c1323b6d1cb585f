public import Certificates
public import NIOCore
internal import NIOPosix
internal import NIOSSL
internal import NIOTLS
public import Units

/// Asks a server for its certificates, before anything is known about whom to trust.
public enum TLSProbe {
  /// The certificates that a server shows, whoever issued them: its own first. Sends nothing, and
  /// trusts nothing. Any thread.
  ///
  /// - Returns: a future that fails with a `CertificateProblem`.
  public static func certificates(
    of address: Address, on loop: any EventLoop, within limit: TimeSpan
  ) -> EventLoopFuture<[ParsedCertificate]> {
    let promise = loop.makePromise(of: [ParsedCertificate].self)
    let tooLate = loop.scheduleTask(in: .microseconds(max(limit.microseconds, 1))) {
      promise.fail(CertificateProblem("\(address) did not answer within \(limit)"))
    }
    ClientBootstrap(group: loop)
      .resolver(HostResolver(address, on: loop))
      .connectTimeout(.microseconds(max(limit.microseconds, 1)))
      .channelInitializer { channel in
        // Whatever ends first, the other ends with it.
        promise.futureResult.whenComplete { _ in channel.close(promise: nil) }
        return channel.eventLoop.makeCompletedFuture {
          try addHandlers(to: channel, address, promise)
        }
      }
      .connect(host: address.host, port: address.port)
      .whenFailure { error in
        promise.fail(
          CertificateProblem("\(address): cannot connect: \(ClientConnection.text(error))"))
      }
    promise.futureResult.whenComplete { _ in tooLate.cancel() }
    return promise.futureResult
  }

  private static func addHandlers(
    to channel: any Channel, _ address: Address, _ promise: EventLoopPromise<[ParsedCertificate]>
  ) throws {
    var configuration = TLSConfiguration.makeClientConfiguration()
    configuration.minimumTLSVersion = .tlsv12
    configuration.certificateVerification = .noHostnameVerification
    configuration.trustRoots = .certificates([])
    configuration.applicationProtocols = ["h2"]
    configuration.shutdownTimeout = .milliseconds(500)
    let receiver = CertificateReceiver(address, promise)
    // The server would log a refused certificate. This end accepts any, and closes the connection.
    let tls = try NIOSSLClientHandler(
      context: NIOSSLContext(configuration: configuration), serverHostname: address.serverName,
      customVerificationCallback: { chain, verdict in
        receiver.chain = chain
        verdict.succeed(.certificateVerified)
      })
    try channel.pipeline.syncOperations.addHandlers([FirstAnswer(from: address), tls, receiver])
  }
}

/// Reports the server's certificates when the handshake is over, or why there are none.
private final class CertificateReceiver: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer

  var chain: [NIOSSLCertificate] = []
  private let address: Address
  private let promise: EventLoopPromise<[ParsedCertificate]>

  init(_ address: Address, _ promise: EventLoopPromise<[ParsedCertificate]>) {
    self.address = address
    self.promise = promise
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if let event = event as? TLSUserEvent, case .handshakeCompleted = event { report() }
    context.fireUserInboundEventTriggered(event)
  }

  private func report() {
    do {
      promise.succeed(try chain.map { try ParsedCertificate(der: $0.toDERBytes()) })
    } catch {
      promise.fail(problem(error))
    }
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    promise.fail(problem(error))
  }

  func channelInactive(context: ChannelHandlerContext) {
    promise.fail(CertificateProblem("\(address) closed the connection during the handshake"))
    context.fireChannelInactive()
  }

  private func problem(_ error: any Error) -> CertificateProblem {
    if let problem = error as? CertificateProblem { return problem }
    let failure = error as? TLSFailure ?? TLSFailure(error, from: "the server at \(address)")
    return failure.problem
  }
}
