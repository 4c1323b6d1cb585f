package import Messages
import StateMachine
package import Units

/// One reason why a job is unhealthy, or will become unhealthy unless something changes.
package struct JobProblem: Sendable {
  /// The `detail` of a cleanup step that has no worker.
  package static let cleanup = "CLEANUP"

  package var reason: JobHealth.Reason
  /// When the failures, the run or the wait began.
  package var since: Instant
  /// The time from which the job counts as unhealthy.
  package var begins = Instant.epoch
  /// The delay between `begins` and the notification of the job's recipients, or nil if they are
  /// not notified.
  package var grace: TimeSpan? = .zero
  package var execution = RecordID.none
  package var count: UInt64 = 0
  package var limit: TimeSpan?
  package var usualDuration: TimeSpan?
  package var detail = ""
  package var step = ""
  package var host = ""
  package var subject = ""
  /// The top-level execution, if `execution` is a failed part of it.
  package var flow: RecordID?
  /// The author and the note of a stop.
  package var cause = ""
  package var isWatched = false
  var failure: LastFailure?

  package var notifyTime: Instant { grace.map { begins + $0 } ?? .distantFuture }

  package var state: JobHealth.State {
    switch reason {
    case .lastRunFailed, .runsTwice: .failing
    case .runningTooLong, .runsSkipped, .workerLost, .stopFailed: .overdue
    case .noWorker, .waitingTooLong, .paused: .stuck
    case .noRecentSuccess, .successMissing, .stopped, .pauseImposed, .hostLeftOut, .workSkipped:
      .stale
    case .timesOwed: detail == "FAILED" ? .failing : .overdue
    case .unspecified, .unrecognized: .unspecified
    }
  }

  /// The urgency of the problem, where lower is more urgent. A cause ranks before its effects: for
  /// example, a hung run before the runs that were skipped because of it.
  package var rank: Int {
    switch reason {
    case .workerLost, .stopFailed: 0
    case .noWorker: detail == Self.cleanup ? 0 : 1
    case .runningTooLong: 2
    case .waitingTooLong: 3
    case .runsSkipped: execution == .none ? 6 : 4
    case .lastRunFailed, .runsTwice: 5
    case .stopped, .pauseImposed, .hostLeftOut, .workSkipped: 6
    case .noRecentSuccess, .successMissing: 7
    case .paused, .unspecified, .unrecognized: 8
    case .timesOwed: 9
    }
  }

  package var kind: NotifyPolicy.Kind {
    switch reason {
    case .lastRunFailed: detail == "EXPIRED" ? .didNotStart : .failed
    case .runningTooLong, .stopFailed: .ranTooLong
    case .runsTwice: .failed
    case .timesOwed: detail == "FAILED" ? .failed : .didNotStart
    case .workerLost: .workerLost
    case .noRecentSuccess, .stopped, .workSkipped: .noSuccess
    case .successMissing: detail == "NO_RUN" ? .didNotStart : .noSuccess
    case .pauseImposed: detail == "FAILURE" ? .failed : .didNotStart
    default: .didNotStart
    }
  }

  /// The problem as a `JobHealth` without human-readable text, which can be stored.
  package var message: JobHealth {
    JobHealth(
      state: state, reason: reason, sinceTime: since,
      execution: execution == .none ? "" : execution.text, host: host, count: count, limit: limit,
      usualDuration: usualDuration, detail: detail, step: step, cause: cause, subject: subject,
      watched: isWatched)
  }

  package init(
    reason: JobHealth.Reason, since: Instant, begins: Instant = Instant.epoch,
    grace: TimeSpan? = .zero, execution: RecordID = RecordID.none, count: UInt64 = 0,
    limit: TimeSpan? = nil, usualDuration: TimeSpan? = nil, detail: String = "", step: String = "",
    host: String = "", subject: String = "", flow: RecordID? = nil, cause: String = "",
    isWatched: Bool = false
  ) {
    self.reason = reason
    self.since = since
    self.begins = begins
    self.grace = grace
    self.execution = execution
    self.count = count
    self.limit = limit
    self.usualDuration = usualDuration
    self.detail = detail
    self.step = step
    self.host = host
    self.subject = subject
    self.flow = flow
    self.cause = cause
    self.isWatched = isWatched
  }
}
