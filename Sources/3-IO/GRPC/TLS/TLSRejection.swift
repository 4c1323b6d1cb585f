/// Why TLS prevented a connection. A client uses the kind to decide whether to retry.
public struct TLSRejection: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    /// The certificates, the versions of TLS, or the use of TLS differ between the two sides.
    case misconfigured
    /// The server closed the connection without a response. A plain-text server does that, but so does
    /// a server that is stopping, or a proxy without a server behind it.
    case unanswered
    /// The handshake failed for a reason that may be temporary.
    case transient
  }

  public var kind: Kind
  public var sentence: String

  public init(_ kind: Kind, _ sentence: String) {
    self.kind = kind
    self.sentence = sentence
  }
}

extension TLSFailure {
  /// Nil if the server closed the connection during the handshake, which says nothing about its TLS.
  var rejectionKind: TLSRejection.Kind? {
    switch cause {
    case .untrusted, .unknownAuthority, .outOfDate, .refused, .noCommonVersion: .misconfigured
    case .notTLS: isUnanswered ? .unanswered : .misconfigured
    case .altered, .other: .transient
    case .ended: nil
    }
  }
}
