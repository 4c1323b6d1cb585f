public import Certificates
internal import NIOCore
internal import NIOSSL
internal import Synchronization
internal import Units

/// The oldest version of TLS that a connection may use.
public enum TLSMinimum: String, Hashable, Sendable, CaseIterable {
  case v12 = "1.2"
  case v13 = "1.3"
}

/// What this process shows and trusts. Shared by a node's server, its links and its worker. Any
/// thread may use it.
public final class TLSCredentials: Sendable {
  /// A set of certificates with what NIOSSL makes of it. A connection uses one of these to its end.
  struct Contexts: Sendable {
    let set: CertificateSet
    let client: NIOSSLContext
    /// Nil without a certificate to show.
    let server: NIOSSLContext?
  }

  private let minimum: TLSMinimum
  private let state: Mutex<Contexts>

  /// - Throws: a problem if the certificates or the key are of a kind that TLS does not know.
  public init(_ set: CertificateSet, minimum: TLSMinimum = .v13) throws(CertificateProblem) {
    let first = try Contexts(set, minimum: minimum)
    self.minimum = minimum
    state = Mutex(first)
  }

  /// For connections made from now on; open ones stay as they are.
  public func replace(with set: CertificateSet) throws(CertificateProblem) {
    let next = try Contexts(set, minimum: minimum)
    state.withLock { $0 = next }
  }

  public var current: CertificateSet { contexts.set }

  var contexts: Contexts { state.withLock { $0 } }
}

extension TLSCredentials.Contexts {
  fileprivate init(_ set: CertificateSet, minimum: TLSMinimum) throws(CertificateProblem) {
    do {
      // BoringSSL takes the first authority with a name and key, and looks at its end afterwards.
      let authorities = try set.authorities.sorted { $0.end > $1.end }.flatMap {
        // Only this reader keeps the settings of trust that make an intermediate the end of a path.
        set.isIntermediateAnchor($0)
          ? try NIOSSLCertificate.fromPEMBytes($0.trustedPEM)
          : [try NIOSSLCertificate(bytes: $0.der, format: .der)]
      }
      func context(
        _ base: TLSConfiguration, _ verification: CertificateVerification
      ) throws -> NIOSSLContext {
        var configuration = base
        configuration.minimumTLSVersion = minimum == .v12 ? .tlsv12 : .tlsv13
        configuration.certificateVerification = verification
        configuration.trustRoots = .certificates(authorities)
        configuration.applicationProtocols = ["h2"]
        // How long a closed connection waits for the peer to close it too.
        configuration.shutdownTimeout = .milliseconds(500)
        return try NIOSSLContext(configuration: configuration)
      }
      var client = TLSConfiguration.makeClientConfiguration()
      var server: NIOSSLContext?
      if !set.chain.isEmpty {
        let chain = try set.chain.map {
          NIOSSLCertificateSource.certificate(try NIOSSLCertificate(bytes: $0.der, format: .der))
        }
        let key = NIOSSLPrivateKeySource.privateKey(
          try NIOSSLPrivateKey(bytes: set.key, format: .pem))
        client.certificateChain = chain
        client.privateKey = key
        // Clients may have a certificate. If they show one, it has to be valid.
        server = try context(
          .makeServerConfiguration(certificateChain: chain, privateKey: key), .optionalVerification)
      }
      // `TLSPeer` compares the names, since NIOSSL does not know those of nodes.
      self.init(set: set, client: try context(client, .noHostnameVerification), server: server)
    } catch {
      throw CertificateProblem(
        "the certificate of '\(set.own?.subject ?? "nobody")' cannot be used for TLS: "
          + TLSFailure.reason(in: error))
    }
  }
}
