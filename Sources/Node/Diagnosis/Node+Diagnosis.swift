public import GRPC
public import Messages
import Storage
public import Units

/// What a diagnosis needs beside the status.
extension Node {
  /// The free bytes below which a leader refuses writes that make the state grow.
  public var lowDiskMark: ByteCount { maintenance.gauge.thresholds.low }

  /// Like `callMember`, for a method that answers with a short stream. `completion` receives the first
  /// `limit` messages and the member's own status.
  public func collect(
    from member: NodeID, _ method: Messages.Method, _ request: Bytes, for call: NodeCall,
    limit: Int, deadline: Monotonic, completion: @escaping ([Bytes], Status) -> Void
  ) {
    guard let link = peers.link(member), link.isReachable else {
      return turn.atEnd { completion([], Status(.unavailable, "there is no connection")) }
    }
    var messages: [Bytes] = []
    let handlers = ClientStreamHandlers(
      onMessage: { if messages.count < limit { messages.append($0) } },
      onEnd: { completion(messages, $0.status) })
    let stream = link.connectionForCalls().stream(
      method.path, metadata: pipeline.forwarded(Metadata(), for: call.requester),
      deadline: deadline, handlers: handlers)
    stream.send(request)
    stream.halfClose()
  }
}
