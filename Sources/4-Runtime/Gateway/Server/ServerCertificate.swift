public import Certificates
public import GRPC
public import Logging
import NIOCore
import NIOSSL
import Synchronization
public import Units

/// The certificate that the gateway presents to its clients. The gateway does not request client
/// certificates, because it could not prove their identity to the node.
public final class ServerCertificate: Sendable {
  public enum Source: Sendable {
    case node(TLSCredentials)
    /// PEM files, which may come from a different certificate authority than the cluster's.
    case files(certificate: String, key: String)
  }

  private struct Material: Equatable {
    var chain: [ParsedCertificate]
    var key: Bytes
  }

  private let source: Source
  private let minimum: TLSMinimum
  private let refusals: RefusedHandshakes?
  private let state: Mutex<(material: Material, context: NIOSSLContext)>

  /// Loads the certificate. This reads files, so it blocks.
  ///
  /// - Parameter logger: Receives warnings about clients that offer only versions older than
  ///   `minimum`.
  public init(
    _ source: Source, minimum: TLSMinimum, logger: Logger? = nil
  ) throws(CertificateProblem) {
    let material = try ServerCertificate.read(source)
    let context = try ServerCertificate.context(material, minimum)
    self.source = source
    self.minimum = minimum
    refusals = logger.map { RefusedHandshakes(minimum: minimum, logger: $0) }
    state = Mutex((material, context))
  }

  /// Reloads the certificate for new connections, and returns whether it has changed. This call
  /// blocks. If it throws, the current certificate stays in use.
  public func refresh(at now: Instant) throws(CertificateProblem) -> Bool {
    let material = try ServerCertificate.read(source)
    guard state.withLock({ $0.material != material }) else { return false }
    // Keep the current certificate if it is valid and the new one is not.
    if case .files(let file, _) = source, path.allSatisfy({ $0.urgency(at: now) < .invalid }),
      let invalid = CertificateInUse.console(material.chain).first(where: {
        $0.urgency(at: now) == .invalid
      })
    {
      throw CertificateProblem("\(invalid.title) in \(file) \(invalid.when(at: now))")
    }
    let context = try ServerCertificate.context(material, minimum)
    state.withLock { $0 = (material, context) }
    return true
  }

  /// The certificates from the console's own files. It is empty if the console uses the node's
  /// certificates, which the node monitors itself.
  public var path: [CertificateInUse] {
    guard case .files = source else { return [] }
    return CertificateInUse.console(state.withLock { $0.material.chain })
  }

  /// Returns the TLS handlers for a new connection.
  func handlers() -> [any ChannelHandler] {
    let tls = NIOSSLServerHandler(context: state.withLock { $0.context })
    guard let refusals else { return [tls] }
    return [tls, RefusedHandshakes.Handler(refusals)]
  }

  func covers(host: String) -> Bool {
    state.withLock { $0.material.chain.first?.covers(host: host) == true }
  }

  private static func read(_ source: Source) throws(CertificateProblem) -> Material {
    switch source {
    case .node(let credentials):
      let set = credentials.current
      return Material(chain: set.chain, key: set.key)
    case .files(let certificate, let key):
      return Material(
        chain: try ParsedCertificate.all(inPEM: FileSystem.read(certificate), of: certificate),
        key: try FileSystem.read(key))
    }
  }

  private static func context(
    _ material: Material, _ minimum: TLSMinimum
  ) throws(CertificateProblem) -> NIOSSLContext {
    do {
      var configuration = TLSConfiguration.makeServerConfiguration(
        certificateChain: try material.chain.map {
          .certificate(try NIOSSLCertificate(bytes: $0.der, format: .der))
        }, privateKey: .privateKey(try NIOSSLPrivateKey(bytes: material.key, format: .pem)))
      configuration.minimumTLSVersion = minimum == .v12 ? .tlsv12 : .tlsv13
      configuration.applicationProtocols = ["http/1.1"]
      configuration.trustRoots = .certificates([])
      configuration.shutdownTimeout = .milliseconds(500)
      return try NIOSSLContext(configuration: configuration)
    } catch {
      throw CertificateProblem(
        "the certificate of '\(material.chain.first?.subject ?? "nobody")' cannot be used with its key",
        hint: """
          use the private key that belongs to this certificate, in PEM format and without a \
          password
          """)
    }
  }
}
