import Messages
import Units

/// One reason why a job is unhealthy, or will be unless something changes.
struct JobProblem: Sendable {
  var reason: JobHealth.Reason
  /// When the failures, the run or the wait began.
  var since: Instant
  /// The job is unhealthy from this time on.
  var begins = Instant.epoch
  /// How much later its recipients are notified; nil if they are not.
  var grace: TimeSpan? = .zero
  var execution = RecordID.none
  var count: UInt64 = 0
  var limit: TimeSpan?
  var usualDuration: TimeSpan?
  var detail = ""
  var step = ""
  var host = ""

  var notifyTime: Instant { grace.map { begins + $0 } ?? .distantFuture }

  var state: JobHealth.State {
    switch reason {
    case .lastRunFailed: .failing
    case .runningTooLong, .runsSkipped, .workerLost: .overdue
    case .noWorker, .waitingTooLong, .paused: .stuck
    case .noRecentSuccess: .stale
    case .unspecified, .unrecognized: .unspecified
    }
  }

  /// Lower is more urgent. A cause comes before its effects: a hung run before the runs skipped for it.
  var rank: Int {
    switch reason {
    case .workerLost: 0
    case .noWorker: 1
    case .runningTooLong: 2
    case .waitingTooLong: 3
    case .runsSkipped: execution == .none ? 6 : 4
    case .lastRunFailed: 5
    case .noRecentSuccess: 7
    case .paused, .unspecified, .unrecognized: 8
    }
  }

  var kind: NotifyPolicy.Kind {
    switch reason {
    case .lastRunFailed: detail == "EXPIRED" ? .didNotStart : .failed
    case .runningTooLong: .ranTooLong
    case .workerLost: .workerLost
    case .noRecentSuccess: .noSuccess
    default: .didNotStart
    }
  }

  /// Without the texts for people, so that apply can store it.
  var message: JobHealth {
    JobHealth(
      state: state, reason: reason, sinceTime: since,
      execution: execution == .none ? "" : execution.text, host: host, count: count, limit: limit,
      usualDuration: usualDuration, detail: detail, step: step)
  }
}
