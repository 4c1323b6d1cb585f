import Synchronization
import Units

/// Lets visitors share a result for a short time, also while it is being made, so that the node's work
/// does not grow with the number of people who watch.
final class SharedResults<Value: Sendable>: Sendable {
  private struct Entry {
    let result: Task<Value, any Error>
    let time: Instant
    let index: String
  }

  private let fresh: TimeSpan
  private let unchanged: TimeSpan
  private let maximum: Int
  private let entries = Mutex<[String: Entry]>([:])

  /// - Parameters:
  ///   - fresh: how long a result serves.
  ///   - unchanged: how long it serves while the node applies no entry.
  ///   - most: the number of results; beyond it they are made and not kept.
  init(fresh: TimeSpan, unchanged: TimeSpan, maximum: Int) {
    (self.fresh, self.unchanged, self.maximum) = (fresh, unchanged, maximum)
  }

  /// - Parameter index: of the last entry that the node has applied.
  func value(
    _ key: String, at now: Instant, index: String,
    make: @escaping @Sendable () async throws -> Value
  ) async throws -> Value {
    let (result, isOwn) = entries.withLock { entries in
      if let entry = entries[key], now >= entry.time,
        now - entry.time < (entry.index == index ? unchanged : fresh)
      {
        return (entry.result, false)
      }
      let result = Task { try await make() }
      entries = entries.filter { now >= $0.value.time && now - $0.value.time < unchanged }
      if entries.count < maximum || entries[key] != nil {
        entries[key] = Entry(result: result, time: now, index: index)
      }
      return (result, true)
    }
    do {
      return try await result.value
    } catch {
      entries.withLock { if $0[key]?.result == result { $0[key] = nil } }
      if isOwn { throw error }
      // The reason may lie in the token of whoever asked first.
      return try await make()
    }
  }

  func forget(_ key: String) { entries.withLock { $0[key] = nil } }

  func forgetAll() { entries.withLock { $0.removeAll() } }
}
