import CoreMetrics
import DequeModule
import Telemetry
import Units

/// Times the log's syncs and the state's flushes, as the event loop sees them.
final class DiskTimers {
  private let syncs: Timer
  private let flushes: Timer
  private var unsynced: Deque<(number: UInt64, since: Monotonic)> = []
  private var lastSync = Monotonic.zero
  private var lastFlush: (number: UInt64, since: Monotonic)?

  init(_ factory: any MetricsFactory) {
    syncs = Family.logSyncDuration.timer(from: factory)
    flushes = Family.stateFlushDuration.timer(from: factory)
  }

  /// When the oldest unsynced log batch was queued. A hung disk shows up here, but not in any
  /// histogram.
  var unsyncedSince: Monotonic? { unsynced.first?.since }

  func queued(_ number: UInt64, at now: Monotonic) { unsynced.append((number, now)) }

  func synced(upTo number: UInt64, at now: Monotonic) {
    guard let since = unsyncedSince else { return }
    // A batch that was queued behind the previous sync only started when that sync ended.
    syncs.record(now - max(since, lastSync))
    lastSync = now
    while let first = unsynced.first, first.number <= number { unsynced.removeFirst() }
  }

  func flushing(_ number: UInt64, at now: Monotonic) { lastFlush = (number, now) }

  func flushed(_ number: UInt64, at now: Monotonic) {
    guard let flush = lastFlush, flush.number == number else { return }
    flushes.record(now - flush.since)
    lastFlush = nil
  }
}
