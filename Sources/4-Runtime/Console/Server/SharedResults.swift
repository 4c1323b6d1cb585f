import Synchronization
import Units

/// Shares a result between users for a short time, including while it is being computed, so that
/// the node's load does not grow with the number of open pages.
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
  ///   - fresh: how long a result is reused.
  ///   - unchanged: how long a result is reused while the node applies no new entry.
  ///   - maximum: the number of results to keep. Further results are computed but not kept.
  init(fresh: TimeSpan, unchanged: TimeSpan, maximum: Int) {
    (self.fresh, self.unchanged, self.maximum) = (fresh, unchanged, maximum)
  }

  /// - Parameter index: the index of the last entry that the node has applied.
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
      // The error may be specific to the token of the user who asked first.
      return try await make()
    }
  }

  func forget(_ key: String) { entries.withLock { $0[key] = nil } }

  func forgetAll() { entries.withLock { $0.removeAll() } }
}
