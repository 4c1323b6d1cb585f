import Units

/// Identifies a registration of `Node.watch`.
public struct WatchID: Hashable, Sendable {
  let rawValue: UInt64
}

/// Identifies a registration of `Node.onChange`.
public struct ListenerID: Hashable, Sendable {
  let rawValue: UInt64
}

/// The kind of change in a watched execution.
public enum ExecutionChange: Hashable, Sendable {
  case changed
  case finished
  case logAppended(attempt: UInt16)
  /// A snapshot replaced this node's state, so the execution may have changed in any way.
  case replaced
}

/// The callbacks for changes that this node applies. They may register and unregister watchers.
struct Watchers {
  private enum Target {
    case execution(RecordID)
    case events
  }

  private let limit: Int
  private var last: UInt64 = 0
  private var targets: [UInt64: Target] = [:]
  /// The watchers of each execution, in order of registration. A list is enough, because few
  /// clients watch the same execution.
  private var executions: [RecordID: [(id: UInt64, body: (ExecutionChange) -> Void)]] = [:]
  private var events: [UInt64: (UInt64, UInt64) -> Void] = [:]

  init(limit: Int) { self.limit = limit }

  var count: Int { targets.count }

  mutating func add(
    _ execution: RecordID, _ body: @escaping (ExecutionChange) -> Void
  ) -> WatchID? {
    guard targets.count < limit else { return nil }
    last += 1
    targets[last] = .execution(execution)
    executions[execution, default: []].append((last, body))
    return WatchID(rawValue: last)
  }

  mutating func addEvents(_ body: @escaping (UInt64, UInt64) -> Void) -> WatchID? {
    guard targets.count < limit else { return nil }
    last += 1
    targets[last] = .events
    events[last] = body
    return WatchID(rawValue: last)
  }

  /// O(watchers of the same execution).
  mutating func remove(_ id: WatchID) {
    switch targets.removeValue(forKey: id.rawValue) {
    case .execution(let execution):
      executions[execution]?.removeAll { $0.id == id.rawValue }
      if executions[execution]?.isEmpty == true { executions[execution] = nil }
    case .events: mute(id)
    case nil: break
    }
  }

  /// Stops calling an event watcher, which still counts towards the limit.
  mutating func mute(_ id: WatchID) { events[id.rawValue] = nil }

  /// The callbacks for a change. Call them only after the access to this value has ended.
  func bodies(for execution: RecordID) -> [(ExecutionChange) -> Void] {
    executions.isEmpty ? [] : executions[execution]?.map(\.body) ?? []
  }

  /// The callbacks of all watched executions, in order of registration.
  var executionBodies: [(ExecutionChange) -> Void] {
    executions.values.joined().sorted { $0.id < $1.id }.map(\.body)
  }

  var eventBodies: [(UInt64, UInt64) -> Void] {
    events.sorted { $0.key < $1.key }.map(\.value)
  }
}
