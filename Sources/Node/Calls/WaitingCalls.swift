import DequeModule
import GRPC
import Units

/// Calls that wait for a leader, oldest first. Their number, their bytes and the time of each are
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

  /// Returns nil, or why the call cannot wait.
  mutating func add(_ call: NodeCall, now: Monotonic) -> String? {
    let size = call.request.count + 256
    guard entries.count < limits.waitingCalls, bytes + size <= Int(limits.waitingBytes.rawValue)
    else { return "there is no leader, and \(entries.count) calls wait for one already" }
    let until = WaitingCalls.waitEnd(call.call.start, call.deadline, limits.leaderWait)
    guard until > now else { return "there was no leader for as long as the call could wait" }
    entries.append(Entry(call: call, until: until, bytes: size))
    bytes += size
    return nil
  }

  /// When a call stops waiting: after 90 % of the time that its caller allows, so that the answer
  /// still arrives in time, and after `longest` at the latest.
  static func waitEnd(_ start: Monotonic, _ deadline: Monotonic, _ longest: TimeSpan) -> Monotonic {
    let latest = start + longest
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
