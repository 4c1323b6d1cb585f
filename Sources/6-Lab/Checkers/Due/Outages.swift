internal import Units

/// Finds the outages in a recording: periods of log time in which the log stamped no entries, while
/// clients sent writes and none was acknowledged. Both conditions are needed. If the log kept
/// stamping entries, the cluster was available, even if some clients could not reach it. If it
/// stamped nothing but acknowledged writes, it missed decisions that it should have made.
///
/// - Complexity: O(n log n) in the recording's length.
enum Outages {
  /// The minimum length of an outage, in microseconds. A leader change takes less time, and a
  /// scheduled run may be later than this anyway.
  static let minimum: Int64 = 1_000_000
  /// A tolerance in microseconds, because timestamps and clients show the end of the same outage at
  /// different moments.
  static let slack: Int64 = 1_000_000

  /// Returns the outages in log time, in increasing order.
  static func find(in recording: Recording) -> [ClosedRange<Instant>] {
    let gaps = writeGaps(recording)
    guard !gaps.isEmpty else { return [] }
    var events: [UInt64: Observation.Event] = [:]
    for entry in recording.observations {
      if case .event(let event) = entry.observation { events[event.offset] = event }
    }
    let stamped = events.values.sorted { $0.offset < $1.offset }
    var found: [ClosedRange<Instant>] = []
    for (before, after) in zip(stamped, stamped.dropFirst()) {
      let duration = (after.time - before.time).microseconds
      guard duration >= minimum else { continue }
      // The log relates the two clocks: both periods must lie between the same entries.
      let isOutage = gaps.contains {
        $0.duration + slack >= duration && $0.first <= after.id.index.rawValue
          && $0.last >= before.id.index.rawValue
      }
      if isOutage { found.append(before.time...after.time) }
    }
    return found
  }

  private struct WriteGap {
    /// The length of the gap, in microseconds of recording time.
    var duration: Int64
    /// The newest entry known before the gap. `last` is an entry that existed after the gap.
    var first: UInt64
    var last: UInt64
  }

  /// Returns the periods in which a write was always pending and none was acknowledged.
  private static func writeGaps(_ recording: Recording) -> [WriteGap] {
    var found: [WriteGap] = []
    var open = 0
    var since: Int64 = 0
    var known: UInt64 = 0
    for line in recording.lines {
      switch line.content {
      case .began(let index):
        guard !recording.calls[index].operation.isRead else { continue }
        if open == 0 { since = line.time }
        open += 1
      case .ended(let index):
        let call = recording.calls[index]
        guard !call.operation.isRead else { continue }
        open -= 1
        guard call.answer != nil else { continue }
        let last = call.index == .zero ? UInt64.max : call.index.rawValue
        if line.time - since >= minimum {
          found.append(WriteGap(duration: line.time - since, first: known, last: last))
        }
        since = line.time
        known = max(known, call.index.rawValue)
      case .observed: continue
      }
    }
    return found
  }
}
