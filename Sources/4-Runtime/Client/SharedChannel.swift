internal import GRPC
internal import NIOCore
internal import Synchronization

/// A channel that any thread may retain, but that only its event loop uses.
final class SharedChannel: Sendable {
  private let box: NIOLoopBoundBox<ClusterChannel?>
  private let isClosed = Atomic(false)

  /// Call this on the channel's event loop.
  init(_ channel: ClusterChannel) {
    box = NIOLoopBoundBox(channel, eventLoop: channel.turn.eventLoop)
  }

  /// A client that is not closed may be released on any thread, but open connections have to be
  /// released on their event loop. Closed connections need not be, and their loop may no longer
  /// exist.
  deinit {
    if isClosed.load(ordering: .acquiring) { return }
    let box = box
    box.eventLoop.execute { box.value.take()?.stopFollowingMembers() }
  }

  /// Call this on the channel's event loop.
  func close() {
    value.close()
    isClosed.store(true, ordering: .releasing)
  }

  var value: ClusterChannel {
    guard let channel = box.value else { preconditionFailure("only deinit removes the channel") }
    return channel
  }
}
