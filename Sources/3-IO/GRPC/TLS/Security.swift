/// The kinds of connections that a server accepts.
public enum ServerSecurity: Sendable {
  /// Plaintext, with checksums between nodes.
  case plaintext
  /// TLS. With `alsoPlaintext`, the same port also accepts plaintext while a cluster migrates to
  /// TLS.
  case tls(TLSCredentials, alsoPlaintext: Bool)
}

/// The kind of connection that a client opens.
public enum ClientSecurity: Sendable {
  case plaintext
  /// TLS. With `orPlaintext`, a connection falls back to plaintext if the server does not support
  /// TLS.
  case tls(TLSCredentials, expects: ExpectedPeer, orPlaintext: Bool)

  /// Whether a server without TLS may be called in plaintext.
  var allowsPlaintext: Bool {
    switch self {
    case .plaintext: true
    case .tls(_, expects: _, orPlaintext: let isAllowed): isAllowed
    }
  }

  /// The value of `:scheme`.
  var scheme: String {
    switch self {
    case .plaintext: "http"
    case .tls: "https"
    }
  }
}

/// The identity that a client requires in the server's certificate, which a trusted CA must also
/// have issued.
public enum ExpectedPeer: Hashable, Sendable {
  /// The certificate must be valid for the host in the address.
  case host
  /// The certificate must belong to a node, and to the named node if a name is given.
  case node(String?)
}
