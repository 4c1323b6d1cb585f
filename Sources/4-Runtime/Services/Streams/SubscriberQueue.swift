internal import DequeModule
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Starts new subscribers, giving each the offset of the newest event.
///
/// When a thousand clients subscribe at once, other clients' calls must not wait for all of them.
/// So the subscribers that arrive in one turn of the event loop share a read, and only a few of
/// them start in each turn.
final class SubscriberQueue {
  /// The result of looking up the newest event.
  struct NewestEvent {
    /// The event's offset, or 0 if there have been no events yet.
    var offset: Result<UInt64, Failure>
    var position: LogPosition
  }

  typealias Begin = (NewestEvent) -> Void

  static let maxInATurn = 64

  private let turn: Turn
  private let read: (@escaping Begin) -> Void
  /// Subscribers that need a read that starts after their arrival. Each has a watcher, so
  /// `NodeLimits.watchers` limits this list and `ready`.
  private var arrived: [Begin] = []
  private var ready: Deque<(begin: Begin, newest: NewestEvent)> = []
  private var isScheduled = false

  /// - Parameter read: finds the newest event published before it was called, and calls back on the
  ///   event loop.
  init(_ turn: Turn, read: @escaping (@escaping Begin) -> Void) {
    self.turn = turn
    self.read = read
  }

  convenience init(_ node: Node) {
    self.init(node.turn) { begin in
      // No event has this offset, so the node answers from memory.
      node.query(StoredEvents.query(from: .max, limit: 1), for: nil) { answer in
        let offset = answer.result.map { StoredEvents($0).end - 1 }
        begin(NewestEvent(offset: offset, position: answer.position))
      }
    }
  }

  /// `begin` is called in a later turn.
  func add(_ begin: @escaping Begin) {
    arrived.append(begin)
    schedule()
  }

  private func schedule() {
    if isScheduled { return }
    isScheduled = true
    turn.atEnd { [self] in continueAtEnd() }
  }

  private func continueAtEnd() {
    isScheduled = false
    if !arrived.isEmpty { startRead() }
    for _ in 0..<min(ready.count, SubscriberQueue.maxInATurn) {
      if let next = ready.popFirst() { next.begin(next.newest) }
    }
    guard !ready.isEmpty else { return }
    turn.requirePoll()
    schedule()
  }

  private func startRead() {
    let subscribers = arrived
    arrived = []
    read { [self] newest in
      for begin in subscribers { ready.append((begin, newest)) }
      schedule()
    }
  }
}
