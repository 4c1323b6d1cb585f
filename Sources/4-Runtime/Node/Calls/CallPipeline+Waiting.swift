import DequeModule
import GRPC
import Messages
import NIOCore
import Units

/// Holds calls while there is no leader (decision 0004).
extension CallPipeline {
  /// Queues the call until there is a leader, for as long as decision 0004 allows.
  func wait(_ call: NodeCall) {
    guard node.end == nil else { return call.fail(withoutEffect: .shuttingDown) }
    // No messages are lost while the stream is paused, because flow control holds them at the
    // client.
    if call.method.isStream { call.pause() }
    if let refused = waiting.add(call, now: node.turn.now) {
      return call.fail(withoutEffect: .noLeader(refused))
    }
    scheduleWaitingCheck()
  }

  /// Routes the queued calls again. Runs after a leader change, and every 10 ms while calls are
  /// waiting.
  func routeWaiting() {
    let now = node.turn.now
    for entry in waiting.removeAll() {
      let call = entry.call
      let isStream = call.method.isStream
      if call.isEnded {
        call.release()
      } else if hasLeader && (now < entry.until || isStream) {
        route(call)
        // Messages that arrived meanwhile are delivered now, to the stream's new handler.
        if isStream { call.resume() }
      } else if now >= entry.until {
        call.fail(withoutEffect: .noLeader(node.whyNoLeader))
      } else {
        waiting.restore(entry)
      }
    }
    if !waiting.isEmpty { scheduleWaitingCheck() }
  }

  /// Whether this node leads or can reach the leader.
  private var hasLeader: Bool {
    if node.isLeading { return true }
    guard let leader = node.leaderID, leader != node.id else { return false }
    return node.peers.link(leader)?.isReachable == true
  }

  private func scheduleWaitingCheck() {
    guard !isWaitingCheckScheduled else { return }
    isWaitingCheckScheduled = true
    let node = node
    node.turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(10)) { [weak node] in
      guard let node else { return }
      node.pipeline.isWaitingCheckScheduled = false
      node.pipeline.routeWaiting()
    }
  }
}
