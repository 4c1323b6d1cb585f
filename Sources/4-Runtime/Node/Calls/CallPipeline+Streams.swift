import GRPC
import Messages
import Units

/// Proxies streams that only the leader serves.
extension CallPipeline {
  func passThrough(_ call: NodeCall, over link: PeerLink) {
    let node = node
    let passed = PassedStream(
      call, over: link.connectionForCalls(), to: link.peer,
      metadata: forwarded(call.metadata, for: call.requester))
    passed.onEnd = { [weak node] stream in node?.pipeline.passedStreams.remove(stream) }
    passedStreams.insert(passed)
  }

  func endPassedStreams(_ failure: Failure) {
    for stream in Array(passedStreams) { stream.end(failure) }
  }
}

/// A client's stream that is proxied to the leader, which checks each message. Flow control applies
/// end to end: while one side cannot accept messages, the other side is not read.
final class PassedStream: Hashable {
  let leader: NodeID
  var onEnd: ((PassedStream) -> Void)?
  private let client: NodeCall
  private var upstream: ClientCall?
  private var isOver = false

  init(
    _ client: NodeCall, over connection: ClientConnection, to leader: NodeID, metadata: Metadata
  ) {
    self.leader = leader
    self.client = client
    let call = client.call
    let upstream = connection.stream(
      call.path, metadata: metadata, deadline: call.deadline, waitForReady: false,
      handlers: ClientStreamHandlers(
        onMetadata: { call.sendMetadata($0) },
        onMessage: { [weak self] message in
          if !call.send(message) { self?.upstream?.pause() }
        },
        onWritable: { call.resume() },
        onEnd: { [weak self] reply in self?.ended(reply) }))
    self.upstream = upstream
    call.onMessage { message in if !upstream.send(message) { call.pause() } }
    call.onWritable { upstream.resume() }
    call.onHalfClose { upstream.halfClose() }
    call.onCancel { [weak self] _ in
      upstream.cancel()
      self?.end(with: Status(.cancelled), Metadata())
    }
  }

  func end(_ failure: Failure) {
    end(with: Status(failure), Metadata())
    upstream?.cancel()
  }

  private func ended(_ reply: Reply) {
    if reply.isFromServer || reply.wasRefusedHere {
      end(with: reply.status, Trailers.withoutNodeFields(reply.trailers))
    } else {
      end(with: Status(Failure.leaderLost), Metadata())
    }
  }

  private func end(with status: Status, _ trailers: Metadata) {
    guard !isOver else { return }
    isOver = true
    client.finish(status, trailers: trailers)
    onEnd?(self)
  }

  static func == (left: PassedStream, right: PassedStream) -> Bool { left === right }
  func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}
