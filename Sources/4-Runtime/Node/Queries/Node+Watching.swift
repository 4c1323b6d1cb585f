import StateMachine
public import Units

/// Notifies watchers of executions and events. Works at any node.
extension Node {
  /// Calls `body` after this node has applied a change to the execution. `body` does not receive
  /// the content. Read that with a stale query, which reflects at least this change. Returns nil if
  /// the limit `NodeLimits.watchers` has been reached.
  public func watch(
    execution: RecordID, _ body: @escaping (ExecutionChange) -> Void
  ) -> WatchID? { watchers.add(execution, body) }

  /// Calls `body` with the offsets of events as this node applies them, and with zeros after a
  /// snapshot, which may contain new events. Returns nil if the limit `NodeLimits.watchers` has
  /// been reached.
  public func watchEvents(
    _ body: @escaping (_ first: UInt64, _ count: UInt64) -> Void
  ) -> WatchID? { watchers.addEvents(body) }

  public func unwatch(_ id: WatchID) { watchers.remove(id) }

  /// Stops the notifications for a watcher of events. It still counts towards the limit.
  public func mute(_ id: WatchID) { watchers.mute(id) }

  /// Notifies all watchers after a snapshot, because the changes in it produce no individual
  /// effects.
  func notifyStateReplaced() {
    for body in watchers.executionBodies { body(.replaced) }
    for body in watchers.eventBodies { body(0, 0) }
  }

  func notifyWatchers(of leaderEffects: [LeaderEffect]) {
    for case .granted(let grant) in leaderEffects where !grant.schedule.isEmpty {
      lateness.add(grant.granted - grant.due)
    }
    guard watchers.count > 0 else { return }
    for leaderEffect in leaderEffects {
      switch leaderEffect {
      case .changed(let id), .consumerChanged(let id):
        for body in watchers.bodies(for: id) { body(.changed) }
      case .finished(let id), .operationEnded(let id):
        for body in watchers.bodies(for: id) { body(.finished) }
      case .logAppended(let execution, let attempt):
        for body in watchers.bodies(for: execution) { body(.logAppended(attempt: attempt)) }
      case .events(let first, let count):
        for body in watchers.eventBodies { body(first, count) }
      case .granted, .cancelRequested, .leaseEnded, .sessionOpened, .sessionClosed,
        .sessionDrained, .sessionResumed, .settingsChanged, .zonesChanged:
        break
      }
    }
  }
}
