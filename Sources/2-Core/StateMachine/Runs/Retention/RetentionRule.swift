package import Definitions
import Messages
package import Units

/// A count of executions or events, and their total size.
package struct Volume: Hashable, Sendable {
  package var count: UInt64 = 0
  package var bytes: UInt64 = 0

  package var isZero: Bool { count == 0 && bytes == 0 }

  package mutating func add(_ more: Volume) {
    count &+= more.count
    bytes &+= more.bytes
  }

  package mutating func subtract(_ less: Volume) {
    count -= min(count, less.count)
    bytes -= min(bytes, less.bytes)
  }

  /// Returns the amount by which this volume exceeds `bound`. A value of 0 in `bound` means no
  /// limit.
  package func excess(over bound: Volume) -> Volume {
    Volume(
      count: bound.count == 0 ? 0 : count - min(count, bound.count),
      bytes: bound.bytes == 0 ? 0 : bytes - min(bytes, bound.bytes))
  }

  package init(count: UInt64 = 0, bytes: UInt64 = 0) {
    self.count = count
    self.bytes = bytes
  }
}

/// The effective retention rule for one job and one outcome group: the job's own `Retention`, with
/// the cluster's settings as defaults. The cluster's count and byte limits are not part of the
/// rule, because they apply to the total of all jobs.
package struct RetentionRule: Hashable, Sendable {
  package var age: TimeSpan
  package var bound = Volume()
  package var keepLast: UInt64 = 0
  /// The number of executions that are kept even if they exceed `bound`. The job sets `bound`
  /// itself, so only an explicit `keep_last` overrides it, and the default does not.
  package var keepAboveBound: UInt64 = 0

  package static let defaultKeepLast: UInt64 = 3
  /// The default `keep_last` does not apply to ages below this, because a user who sets such a
  /// short age wants the data deleted.
  package static let minAgeForDefault = TimeSpan.hours(1)

  /// Whether the oldest execution in `kept`, which ended at `ended`, must be removed.
  package func removes(oldestOf kept: Volume, ended: Instant, at now: Instant) -> Bool {
    kept.count > keepLast && ended < now - age
      || kept.count > keepAboveBound && !kept.excess(over: bound).isZero
  }
}

extension RetentionRule {
  /// Creates the rule for the executions of a deleted job. `keep_last` does not apply to them.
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
}

extension MachineSettings {
  /// The cluster's `keep_last`, or nil if it has not been set.
  package var keepLast: UInt32? {
    keepLastPlusOne == 0 ? nil : UInt32(clamping: keepLastPlusOne - 1)
  }

  func age(of group: OutcomeGroup) -> TimeSpan {
    let duration =
      switch group {
      case .completed: keepCompleted
      case .failed: keepFailed
      case .cancelled: keepCancelled == 0 ? keepFailed : keepCancelled
      }
    return .milliseconds(Int64(clamping: duration))
  }

  /// Returns the limit on the executions that all jobs together keep in an outcome group.
  package func bound(of group: OutcomeGroup) -> Volume {
    switch group {
    case .completed: completedBound
    case .failed: failedBound
    case .cancelled: cancelledBound
    }
  }
}

extension StateMachine {
  /// Returns the rule for a series, and the version of the job definition that the rule comes from.
  /// The version is 0 if the job is deleted.
  package func rule(of series: Ledger.SeriesID) -> (rule: RetentionRule, jobVersion: UInt64) {
    guard let slot = jobs.slot(of: series.job) else {
      return (RetentionRule(series.group, settings), 0)
    }
    let current = jobs[job: slot].current
    let own = jobs[version: current].definition.policy.retention
    return (RetentionRule(series.group, settings, job: own), jobs[version: current].number)
  }
}
