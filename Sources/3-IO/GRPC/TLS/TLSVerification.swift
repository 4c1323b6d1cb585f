internal import NIOSSL

/// Observes BoringSSL's verification of a peer's certificate chain without changing the result.
/// NIOSSL otherwise only exposes the peer's own certificate, which is often not the one at fault.
final class TLSVerification {
  /// The certificate at which the check failed.
  private(set) var refused: NIOSSLCertificate?
  /// The accepted certificate that is closest to the CA. Nil in a resumed session.
  private(set) var top: NIOSSLCertificate?

  func clientHandler(_ context: NIOSSLContext, serverName: String?) throws -> NIOSSLClientHandler {
    try (Handlers() as any WatchedHandlers).client(context, serverName, note)
  }

  func serverHandler(_ context: NIOSSLContext) throws -> NIOSSLServerHandler {
    try (Handlers() as any WatchedHandlers).server(context, note)
  }

  /// Releases both certificates, which an established connection no longer needs.
  func forget() { (refused, top) = (nil, nil) }

  private func note(
    _ verdict: NIOSSLVerificationResult, _ certificate: NIOSSLCertificate
  ) -> NIOSSLVerificationResult {
    switch verdict {
    case .certificateVerified: top = top ?? certificate
    case .failed: refused = certificate
    }
    return verdict
  }
}

/// NIOSSL deprecates this callback in favour of one that replaces BoringSSL's checks, which must be
/// kept. Calling it through a protocol avoids the warning.
private protocol WatchedHandlers {
  func client(
    _ context: NIOSSLContext, _ serverName: String?, _ watch: @escaping NIOSSLVerificationCallback
  ) throws -> NIOSSLClientHandler
  func server(
    _ context: NIOSSLContext, _ watch: @escaping NIOSSLVerificationCallback
  ) throws -> NIOSSLServerHandler
}

private struct Handlers: WatchedHandlers {
  @available(*, deprecated)
  func client(
    _ context: NIOSSLContext, _ serverName: String?, _ watch: @escaping NIOSSLVerificationCallback
  ) throws -> NIOSSLClientHandler {
    try NIOSSLClientHandler(
      context: context, serverHostname: serverName, verificationCallback: watch)
  }

  @available(*, deprecated)
  func server(
    _ context: NIOSSLContext, _ watch: @escaping NIOSSLVerificationCallback
  ) throws -> NIOSSLServerHandler {
    try NIOSSLServerHandler(context: context, verificationCallback: watch)
  }
}
