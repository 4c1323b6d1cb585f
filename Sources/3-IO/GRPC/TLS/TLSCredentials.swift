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

/// This process's certificate and trusted certificate authorities (CAs). Shared by a node's server,
/// its links and its worker, and safe to use from any thread.
public final class TLSCredentials: Sendable {
  /// A set of certificates with the NIOSSL contexts built from it. A connection keeps the same
  /// contexts for its whole lifetime.
  struct Contexts: Sendable {
    let set: CertificateSet
    let client: NIOSSLContext
    /// Nil if the set has no certificate to present.
    let server: NIOSSLContext?
  }

  private let minimum: TLSMinimum
  private let state: Mutex<Contexts>
  private let pinned = Mutex<NodeKeys>(NodeKeys())

  /// - Throws: a problem if TLS does not support the type of the certificates or the key.
  public init(_ set: CertificateSet, minimum: TLSMinimum = .v13) throws(CertificateProblem) {
    let first = try Contexts(set, minimum: minimum)
    self.minimum = minimum
    state = Mutex(first)
  }

  /// Replaces the certificates for new connections. Open connections are not affected.
  public func replace(with set: CertificateSet) throws(CertificateProblem) {
    let next = try Contexts(set, minimum: minimum)
    state.withLock { $0 = next }
  }

  public var current: CertificateSet { contexts.set }

  /// The keys of the nodes that new connections accept.
  public var nodeKeys: NodeKeys {
    get { pinned.withLock { $0 } }
    set { pinned.withLock { $0 = newValue } }
  }

  var contexts: Contexts { state.withLock { $0 } }
}

extension TLSCredentials.Contexts {
  fileprivate init(_ set: CertificateSet, minimum: TLSMinimum) throws(CertificateProblem) {
    do {
      // BoringSSL picks the first CA with a matching name and key, and only then checks its expiry.
      let authorities = try set.authorities.sorted { $0.end > $1.end }.flatMap {
        // Only the PEM reader keeps the trust settings that make an intermediate CA a trust anchor.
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
        // A client certificate is optional, but must be valid if one is presented.
        server = try context(
          .makeServerConfiguration(certificateChain: chain, privateKey: key), .optionalVerification)
      }
      // `TLSPeer` checks the names, because NIOSSL does not know about node names.
      self.init(set: set, client: try context(client, .noHostnameVerification), server: server)
    } catch {
      throw CertificateProblem(
        "the certificate for '\(set.own?.subject ?? "unknown")' cannot be used for TLS: "
          + TLSFailure.reason(in: error))
    }
  }
}
