public import GRPC
public import Messages
import Replica
import Storage
public import Units

/// The information that a diagnosis needs in addition to the status.
extension Node {
  /// The amount of free space below which a leader rejects writes that grow the state.
  public var lowDiskMark: ByteCount { maintenance.gauge.thresholds.low }

  /// Whether low disk space keeps this node from firing schedules while it is the leader.
  public var isShortOfSpace: Bool { replicaBox?.read { $0.isShortOfSpace } ?? false }

  /// Like `callMember`, for a method that responds with a short stream. `completion` receives the
  /// first `limit` messages and the status that the member returned. Without a `call`, the node asks
  /// on its own behalf.
  public func collect(
    from member: NodeID, _ method: Messages.Method, _ request: Bytes, for call: NodeCall?,
    limit: Int, deadline: Monotonic, completion: @escaping ([Bytes], Status) -> Void
  ) {
    guard let link = peers.link(member), link.isReachable else {
      return turn.atEnd { completion([], Status(.unavailable, "not connected")) }
    }
    var messages: [Bytes] = []
    let handlers = ClientStreamHandlers(
      onMessage: { if messages.count < limit { messages.append($0) } },
      onEnd: { completion(messages, $0.status) })
    let metadata = call.map { pipeline.forwarded(Metadata(), for: $0.requester) }
    let stream = link.connectionForCalls().stream(
      method.path, metadata: metadata ?? pipeline.ownMetadata,
      deadline: deadline, handlers: handlers)
    stream.send(request)
    stream.halfClose()
  }
}
