import DequeModule
import GRPC
import Units

/// Calls that wait for a leader, oldest first. Their number, total size and waiting time are
/// limited.
struct WaitingCalls {
  struct Entry {
    var call: NodeCall
    var until: Monotonic
    var bytes: Int
  }

  private var entries: Deque<Entry> = []
  private var bytes = 0
  private let limits: NodeLimits

  init(limits: NodeLimits) { self.limits = limits }

  var isEmpty: Bool { entries.isEmpty }
  var count: Int { entries.count }

  /// Queues a call. Returns the reason if the call cannot wait, and nil otherwise.
  mutating func add(_ call: NodeCall, now: Monotonic) -> String? {
    let size = call.request.count + 256
    guard entries.count < limits.waitingCalls, bytes + size <= Int(limits.waitingBytes.rawValue)
    else {
      return """
        the cluster has no leader, and too many calls (\(entries.count)) are already waiting for \
        one
        """
    }
    let until = WaitingCalls.waitEnd(call.call.start, call.deadline, limits.leaderWait)
    guard until > now else { return "timed out waiting for a leader" }
    entries.append(Entry(call: call, until: until, bytes: size))
    bytes += size
    return nil
  }

  /// Returns the time at which a call stops waiting. This is after 90% of the caller's timeout, so
  /// that the error still arrives in time, or after `maxWait` if that is earlier.
  static func waitEnd(_ start: Monotonic, _ deadline: Monotonic, _ maxWait: TimeSpan) -> Monotonic {
    let latest = start + maxWait
    guard deadline != .distantFuture else { return latest }
    let given = deadline - start
    return min(latest, start + TimeSpan(microseconds: given.microseconds / 10 * 9))
  }

  mutating func removeAll() -> Deque<Entry> {
    bytes = 0
    defer { entries = [] }
    return entries
  }

  mutating func restore(_ entry: Entry) {
    entries.append(entry)
    bytes += entry.bytes
  }
}
