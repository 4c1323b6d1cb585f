import GRPC
import Units

/// Who makes a call, with what rights, and from where. It goes with everything that the call
/// causes: the call that is forwarded, each message of a stream, each command and each query.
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

  /// The client's host, also where another node forwarded the call.
  public var origin: String {
    (isForwarded ? call.metadata[Trailers.origin]?.prefix(bytes: 64) : nil) ?? call.host
  }

  /// The W3C `traceparent` of the call's work: the call's span, or without traces what the client
  /// sent. Empty if that is too long to be one.
  public var trace: String {
    if let own = callTrace?.traceparent { return own }
    let metadata = call.metadata
    guard !metadata.isEmpty, let trace = metadata["traceparent"], trace.utf8.count <= 128 else {
      return ""
    }
    return trace
  }
}
