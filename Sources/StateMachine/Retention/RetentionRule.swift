import Messages
import Units

/// The ended executions that one rule of `Retention` is about.
package enum OutcomeGroup: UInt8, Sendable, CaseIterable {
  case completed = 0
  /// FAILED, TIMEOUT and EXPIRED.
  case failed = 1
  case cancelled = 2

  init(_ state: ExecutionState) {
    self = state == .completed ? .completed : state.isFailure ? .failed : .cancelled
  }

  package var name: String {
    switch self {
    case .completed: "completed"
    case .failed: "failed"
    case .cancelled: "cancelled"
    }
  }

  var index: Int { Int(rawValue) }

  func rule(in retention: Retention?) -> Retention.Rule? {
    switch self {
    case .completed: retention?.completed
    case .failed: retention?.failed
    case .cancelled: retention?.cancelled
    }
  }
}

/// A number of executions or events, and their size.
package struct Volume: Hashable, Sendable {
  package var count: UInt64 = 0
  package var bytes: UInt64 = 0

  var isZero: Bool { count == 0 && bytes == 0 }

  mutating func add(_ more: Volume) {
    count &+= more.count
    bytes &+= more.bytes
  }

  mutating func subtract(_ less: Volume) {
    count -= min(count, less.count)
    bytes -= min(bytes, less.bytes)
  }

  /// How far it is above `bound`, in which 0 sets no limit.
  func excess(over bound: Volume) -> Volume {
    Volume(
      count: bound.count == 0 ? 0 : count - min(count, bound.count),
      bytes: bound.bytes == 0 ? 0 : bytes - min(bytes, bound.bytes))
  }
}

/// What one job keeps of one group of outcomes: its own `Retention` over the cluster's settings.
/// The cluster's count and bytes are not part of it, because they bound the sum of all jobs.
struct RetentionRule: Hashable, Sendable {
  var age: TimeSpan
  var bound = Volume()
  var keepLast: UInt64 = 0
  /// How many stay above `bound`. That is the job's own, so only a chosen `keep_last` overrides it.
  private var keepAboveBound: UInt64 = 0

  static let defaultKeepLast: UInt64 = 3
  /// Whoever sets a shorter age wants the data gone, so the default of `keep_last` does not apply.
  static let minAgeForDefault = TimeSpan.hours(1)

  /// The rule for what a deleted job has left. It has no last runs to keep.
  init(_ group: OutcomeGroup, _ settings: MachineSettings) { age = settings.age(of: group) }

  init(_ group: OutcomeGroup, _ settings: MachineSettings, job: Retention?) {
    self.init(group, settings)
    if let own = group.rule(in: job) {
      if let ownAge = own.age, ownAge > .zero { age = ownAge }
      bound = Volume(count: own.count, bytes: own.bytes)
    }
    if let chosen = job?.keepLast ?? settings.keepLast {
      (keepLast, keepAboveBound) = (UInt64(chosen), UInt64(chosen))
    } else if age >= RetentionRule.minAgeForDefault {
      keepLast = RetentionRule.defaultKeepLast
    }
  }

  /// Whether the oldest of `kept`, which ended at `ended`, has to go.
  func removes(oldestOf kept: Volume, ended: Instant, at now: Instant) -> Bool {
    kept.count > keepLast && ended < now - age
      || kept.count > keepAboveBound && !kept.excess(over: bound).isZero
  }
}

extension MachineSettings {
  /// Nil unless somebody has set it.
  var keepLast: UInt32? { keepLastPlusOne == 0 ? nil : UInt32(clamping: keepLastPlusOne - 1) }

  func age(of group: OutcomeGroup) -> TimeSpan {
    let duration =
      switch group {
      case .completed: keepCompleted
      case .failed: keepFailed
      case .cancelled: keepCancelled == 0 ? keepFailed : keepCancelled
      }
    return .milliseconds(Int64(clamping: duration))
  }

  /// The most that all jobs together keep.
  func bound(of group: OutcomeGroup) -> Volume {
    switch group {
    case .completed: completedBound
    case .failed: failedBound
    case .cancelled: cancelledBound
    }
  }
}

extension StateMachine {
  /// The rule of a series, and the number of the job's definition that it comes from; 0 if the job is
  /// deleted.
  func rule(of series: Ledger.SeriesID) -> (rule: RetentionRule, jobVersion: UInt64) {
    guard let slot = jobs.slot(of: series.job) else {
      return (RetentionRule(series.group, settings), 0)
    }
    let current = jobs[job: slot].current
    let own = jobs[version: current].definition.policy.retention
    return (RetentionRule(series.group, settings, job: own), jobs[version: current].number)
  }
}
