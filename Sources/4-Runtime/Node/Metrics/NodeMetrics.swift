import CoreMetrics
import DequeModule
import Queries
import Replica
import StateMachine
import Telemetry
import Units

/// The metrics that a node records as events happen. Confined to the event loop, and absent if
/// metrics are off.
final class NodeMetrics {
  let factory: any MetricsFactory
  let disk: DiskTimers
  var jobs = JobOutcomes()
  var catchUp = Node.CatchUp.behind

  private let lateness: Timer
  private let startDelays: Timer
  private let missed: Counter
  private var report = EntryReport()

  private let leaderChanges: Counter
  private var lastLeader: NodeID?

  private let commits: Timer
  /// The last entry of each of this leader's uncommitted writes, oldest first.
  private var uncommitted: Deque<(index: LogIndex, since: Monotonic)> = []

  init(_ factory: any MetricsFactory) {
    self.factory = factory
    disk = DiskTimers(factory)
    lateness = Family.scheduleLateness.timer(from: factory)
    startDelays = Family.scheduleStartDelay.timer(from: factory)
    missed = Family.scheduleMissed.counter(from: factory)
    leaderChanges = Family.leaderChanges.counter(from: factory)
    commits = Family.commitDuration.timer(from: factory)
  }

  func leaderChanged(to leader: NodeID?) {
    uncommitted.removeAll()
    guard let leader else { return }
    if let lastLeader, lastLeader != leader { leaderChanges.increment() }
    lastLeader = leader
  }

  /// Records that this node, as the leader, is writing entries up to `index`.
  func wrote(upTo index: LogIndex) { uncommitted.append((index, Clock.monotonic)) }

  /// Counts what the turn has committed and applied.
  func turnApplied(by replica: inout Replica, at now: Monotonic) {
    while let first = uncommitted.first, first.index <= replica.commitIndex {
      commits.record(now - first.since)
      uncommitted.removeFirst()
    }
    replica.takeReport(into: &report)
    for end in report.ends { jobs.add(end.state, of: end.job, in: replica.machine) }
    for duration in report.lateness { lateness.record(duration) }
    for duration in report.startDelays { startDelays.record(duration) }
    if report.missed > 0 { missed.increment(by: Int64(clamping: report.missed)) }
    report.removeAll()
  }
}

extension Timer {
  func record(_ duration: TimeSpan) { recordNanoseconds(duration.nanoseconds) }
}
