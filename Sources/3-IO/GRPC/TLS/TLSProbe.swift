public import Certificates
public import NIOCore
internal import NIOPosix
internal import NIOSSL
internal import NIOTLS
public import Units

/// Fetches a server's certificates without knowing which CAs to trust.
public enum TLSProbe {
  /// Returns the certificates that a server presents, its own first, regardless of their issuer.
  /// The probe sends no data and establishes no trust. It may be called from any thread.
  ///
  /// - Returns: a future that fails with a `CertificateProblem`.
  public static func certificates(
    of address: Address, on loop: any EventLoop, within limit: TimeSpan
  ) -> EventLoopFuture<[ParsedCertificate]> {
    let promise = loop.makePromise(of: [ParsedCertificate].self)
    let tooLate = loop.scheduleTask(in: .microseconds(max(limit.microseconds, 1))) {
      promise.fail(CertificateProblem("\(address) did not respond within \(limit)"))
    }
    ClientBootstrap(group: loop)
      .resolver(HostResolver(address, on: loop))
      .connectTimeout(.microseconds(max(limit.microseconds, 1)))
      .channelInitializer { channel in
        // The channel is closed as soon as the probe has a result.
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
    // The server would log a rejected certificate, so this side accepts any and then closes the
    // connection.
    let tls = try NIOSSLClientHandler(
      context: NIOSSLContext(configuration: configuration), serverHostname: address.serverName,
      customVerificationCallback: { chain, verdict in
        receiver.chain = chain
        verdict.succeed(.certificateVerified)
      })
    try channel.pipeline.syncOperations.addHandlers([FirstAnswer(from: address), tls, receiver])
  }
}

/// Reports the server's certificates when the handshake completes, or the reason why it failed.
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
    promise.fail(CertificateProblem("\(address) closed the connection during the TLS handshake"))
    context.fireChannelInactive()
  }

  private func problem(_ error: any Error) -> CertificateProblem {
    if let problem = error as? CertificateProblem { return problem }
    let failure = error as? TLSFailure ?? TLSFailure(error, from: "the server at \(address)")
    return failure.problem
  }
}
