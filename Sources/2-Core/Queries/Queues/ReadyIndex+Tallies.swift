import StateMachine
import Units

extension ReadyIndex {
  /// Ready executions of one queue that wait for the same reason.
  struct Tally {
    /// One of the groups that these executions belong to, and that group's kind.
    var group: Int32
    var kind: Int32
    var count: Int
    var oldest: Instant

    static func sum(_ tallies: ArraySlice<Tally>) -> Tally? {
      guard var sum = tallies.first else { return nil }
      for tally in tallies.dropFirst() { sum.add(tally.count, oldest: tally.oldest) }
      return sum
    }

    mutating func add(_ count: Int, oldest: Instant) {
      self.count += count
      self.oldest = min(self.oldest, oldest)
    }
  }

  struct QueueTallies {
    /// Executions whose jobs allow no starts, with one tally for each reason.
    var stopped: [Tally] = []
    /// One tally for each group that has gates.
    var gated: [Tally] = []
    /// The remaining executions, with one tally for each kind.
    var startable: [Tally] = []
  }

  /// Returns the earliest due time of the ready executions in each queue, indexed by the queue's
  /// slot. The time is the distant future if none is ready.
  func oldestDueTimes(queues count: Int) -> [Instant] {
    var times = Array(repeating: Instant.distantFuture, count: count)
    for group in groups.indices where groups[group].items.count > 0 {
      let queue = Int(groups[group].queue)
      times[queue] = min(times[queue], groups[group].items.oldest)
    }
    return times
  }

  /// Sums the counters of the first `limit` groups for each of the `wanted` queues.
  func tallies(in wanted: [Int32], limit: Int, hasGates: (Int32) -> Bool) -> [QueueTallies] {
    var result = Array(repeating: QueueTallies(), count: wanted.count)
    guard let highest = wanted.max() else { return result }
    var queueIndexes = Array(repeating: -1, count: Int(highest) + 1)
    for (index, queue) in wanted.enumerated() { queueIndexes[Int(queue)] = index }
    var kindIndexes = [Int32](repeating: -1, count: min(kinds.count, limit))
    for group in 0..<min(groups.count, limit) where groups[group].items.count > 0 {
      let (queue, kind) = (groups[group].queue, Int(groups[group].kind))
      guard queue <= highest, queueIndexes[Int(queue)] >= 0 else { continue }
      let index = queueIndexes[Int(queue)]
      let (count, oldest) = (groups[group].items.count, groups[group].items.oldest)
      let new = Tally(group: Int32(group), kind: Int32(kind), count: count, oldest: oldest)
      if let reason = groups[group].jobReason, reason != .gate {
        let known = result[index].stopped.firstIndex { groups[Int($0.group)].jobReason == reason }
        if let known {
          result[index].stopped[known].add(count, oldest: oldest)
        } else {
          result[index].stopped.append(new)
        }
      } else if hasGates(Int32(group)) {
        result[index].gated.append(new)
      } else if kind < kindIndexes.count, kindIndexes[kind] >= 0 {
        result[index].startable[Int(kindIndexes[kind])].add(count, oldest: oldest)
      } else {
        if kind < kindIndexes.count { kindIndexes[kind] = Int32(result[index].startable.count) }
        result[index].startable.append(new)
      }
    }
    return result
  }
}
