package import Definitions
package import Messages
package import Units

/// Converts records to `carillon.v1` messages. This file has the conversions that apply needs, so their
/// results belong to the machine version. `Queries` adds the views, in files such as `JobView.swift`.
public enum Rendering {
  /// Returns nil for the epoch, which represents an unset time.
  package static func time(_ instant: Instant) -> Instant? { instant == .epoch ? nil : instant }

  package static func text(_ id: RecordID) -> String { id == .none ? "" : id.text }

  /// Returns the fields that clients can set, with their effective values.
  package static func definition(of state: ScheduleState) -> Schedule {
    // This module encoded the message itself, so decoding cannot fail.
    let stored = (try? Schedule(decoding: state.resource[...])) ?? Schedule()
    var schedule = Schedule(name: state.name)
    schedule.timing =
      stored.timing
      ?? (state.expression.isEmpty ? .atTime(state.once) : .cron(state.expression))
    schedule.description = stored.description
    schedule.labels = stored.labels
    schedule.zone = state.zone
    schedule.enabled = state.isEnabled
    schedule.overlap = overlap(state.overlap)
    schedule.catchUp = catchUp(state.catchUp)
    schedule.payload = state.payload
    schedule.contentType = state.contentType
    schedule.startTime = time(state.start)
    schedule.endTime = time(state.end)
    schedule.maxRuns = state.runs
    schedule.jitter = state.jitter == .zero ? nil : state.jitter
    schedule.spread = state.spread == .zero ? nil : state.spread
    schedule.bufferLimit = state.bufferLimit
    schedule.catchUpWindow = state.catchUpWindow
    schedule.catchUpLimit = state.catchUpLimit
    schedule.lateness = state.lateness
    state.options.fill(&schedule)
    return schedule
  }

  private static func overlap(_ policy: OverlapPolicy) -> Schedule.Overlap {
    switch policy {
    case .allow: .allow
    case .skip: .skip
    case .bufferOne: .bufferOne
    case .bufferAll: .bufferAll
    case .cancelOther: .cancelOther
    case .terminateOther: .terminateOther
    }
  }

  private static func catchUp(_ policy: CatchUpPolicy) -> Schedule.CatchUp {
    switch policy {
    case .latest: .latest
    case .all: .each
    case .none: .nothing
    }
  }

  /// Returns the error message for users: the worker's own message, or a description of the
  /// cluster's fault. These messages are part of stored responses and are matched by filters, so
  /// they must not be reworded.
  package static func error(of attempt: AttemptRecord) -> String {
    switch attempt.fault {
    case nil: attempt.error
    case .timeout: "the attempt ran into its timeout"
    case .endNotReported: "the worker did not report the end in time"
    case .leaseDropped: "the worker dropped the lease without a report: see the worker's own log"
    case .noReboot: "the host has not come back with a new boot ID in time"
    case .logTooLarge(let max): "OUTPUT_LIMIT: its log may have \(max) bytes, and it wrote more"
    case .abandoned(let principal, let reason):
      "the attempt was abandoned by '\(principal)'" + (reason.isEmpty ? "" : ": \(reason)")
    case .resultTooLarge(let bytes, let maximum):
      "RESULT_TOO_LARGE: the result has \(bytes) bytes, at most \(maximum) are kept"
    }
  }

  package static func state(_ state: ExecutionState) -> Execution.State {
    switch state {
    case .pending: .pending
    case .running: .running
    case .completed: .completed
    case .failed: .failed
    case .timeout: .timeout
    case .cancelled: .cancelled
    case .delayed: .delayed
    case .blocked: .blocked
    case .expired: .expired
    }
  }

  package static func limits(_ limits: AttemptLimits) -> ResourceLimits {
    ResourceLimits(
      memoryBytes: limits.memory,
      cpuTime: limits.cpuMilliseconds == 0
        ? nil : .milliseconds(Int64(clamping: limits.cpuMilliseconds)),
      processes: limits.processes, openFiles: limits.files, fileBytes: limits.fileSize)
  }

  /// Returns a job as it was last written, including its schedule. Updates are applied to this
  /// message.
  package static func jobSource(_ machine: StateMachine, _ slot: Int32) -> Job {
    machine.snapshot(ofJob: slot).source
  }
}
