import GRPC
import Units

/// The principal, rights and origin of a call. They accompany everything that the call causes: a
/// forwarded call, each stream message, each command and each query.
public struct Requester {
  public let principal: Principal
  let call: ServerCall
  /// Whether another node forwarded the call. It is then not forwarded again.
  public let isForwarded: Bool
  /// `AccessDirectory.epoch` when the principal was identified.
  let epoch: UInt64
  /// Nil unless the call is traced or logged.
  let callTrace: CallTrace?

  var proof: CallerProof { CallerProof(call, isForwarded: isForwarded) }

  /// The client's host, even if another node forwarded the call.
  public var origin: String {
    (isForwarded ? call.metadata[Trailers.origin]?.prefix(bytes: 64) : nil) ?? call.host
  }

  /// The W3C `traceparent` for the call's work. This is the call's span, or the client's header if
  /// tracing is off. Empty if that header is too long to be valid.
  public var trace: String {
    if let own = callTrace?.traceparent { return own }
    let metadata = call.metadata
    guard !metadata.isEmpty, let trace = metadata["traceparent"], trace.utf8.count <= 128 else {
      return ""
    }
    return trace
  }
}
