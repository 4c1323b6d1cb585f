internal import GRPC

/// Why a call failed, if TLS is the reason.
package struct TLSRefusal: Hashable, Sendable {
  package var sentence: String
  /// Whether a retry would fail for the same reason.
  package var isLasting: Bool
  /// Whether the server closed the connection without a response.
  var isSilent: Bool

  package init?(_ error: CallError) {
    guard let rejection = error.status.tlsRejection else { return nil }
    isLasting = rejection.kind != .transient
    isSilent = rejection.kind == .unanswered
    sentence = rejection.sentence
    // A node that only accepts TLS does not name itself in its response.
    if let address = error.address?.description, !sentence.contains(address) {
      sentence = "\(address): \(sentence)"
    }
  }
}
