internal import GRPC
internal import NIOCore
internal import Synchronization

/// A channel that any thread may hold, and that only its event loop uses.
final class SharedChannel: Sendable {
  private let box: NIOLoopBoundBox<ClusterChannel?>
  private let isClosed = Atomic(false)

  /// Call this on the channel's event loop.
  init(_ channel: ClusterChannel) {
    box = NIOLoopBoundBox(channel, eventLoop: channel.turn.eventLoop)
  }

  /// A client that is dropped without `close` may be dropped by any thread, and connections have to
  /// be released on their event loop. Closed ones need not, and their loop may be gone.
  deinit {
    if isClosed.load(ordering: .acquiring) { return }
    let box = box
    box.eventLoop.execute { box.value = nil }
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
