import Messages
import Units

/// One reason why a job is unhealthy, or will become unhealthy unless something changes.
struct JobProblem: Sendable {
  /// The `detail` of a cleanup step that has no worker.
  static let cleanup = "CLEANUP"

  var reason: JobHealth.Reason
  /// When the failures, the run or the wait began.
  var since: Instant
  /// The time from which the job counts as unhealthy.
  var begins = Instant.epoch
  /// The delay between `begins` and the notification of the job's recipients, or nil if they are
  /// not notified.
  var grace: TimeSpan? = .zero
  var execution = RecordID.none
  var count: UInt64 = 0
  var limit: TimeSpan?
  var usualDuration: TimeSpan?
  var detail = ""
  var step = ""
  var host = ""
  var subject = ""
  /// The top-level execution, if `execution` is a failed part of it.
  var flow: RecordID?
  /// The author and the note of a stop.
  var cause = ""
  var isWatched = false

  var notifyTime: Instant { grace.map { begins + $0 } ?? .distantFuture }

  var state: JobHealth.State {
    switch reason {
    case .lastRunFailed, .runsTwice: .failing
    case .runningTooLong, .runsSkipped, .workerLost, .stopFailed: .overdue
    case .noWorker, .waitingTooLong, .paused: .stuck
    case .noRecentSuccess, .successMissing, .stopped, .pauseImposed, .hostLeftOut, .workSkipped:
      .stale
    case .unspecified, .unrecognized: .unspecified
    }
  }

  /// The urgency of the problem, where lower is more urgent. A cause ranks before its effects: for
  /// example, a hung run before the runs that were skipped because of it.
  var rank: Int {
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
    }
  }

  var kind: NotifyPolicy.Kind {
    switch reason {
    case .lastRunFailed: detail == "EXPIRED" ? .didNotStart : .failed
    case .runningTooLong, .stopFailed: .ranTooLong
    case .runsTwice: .failed
    case .workerLost: .workerLost
    case .noRecentSuccess, .stopped, .workSkipped: .noSuccess
    case .successMissing: detail == "NO_RUN" ? .didNotStart : .noSuccess
    case .pauseImposed: detail == "FAILURE" ? .failed : .didNotStart
    default: .didNotStart
    }
  }

  /// The problem as a `JobHealth` without human-readable text, so that apply can store it.
  var message: JobHealth {
    JobHealth(
      state: state, reason: reason, sinceTime: since,
      execution: execution == .none ? "" : execution.text, host: host, count: count, limit: limit,
      usualDuration: usualDuration, detail: detail, step: step, cause: cause, subject: subject,
      watched: isWatched)
  }
}
