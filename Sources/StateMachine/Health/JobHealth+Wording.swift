public import Messages
import Units

/// The sentences for a job's health. They are never stored, so they can be reworded in any release.
extension JobHealth {
  /// Sets `message` and `nextStep` from the other fields.
  public mutating func addWording(job: String) {
    let (what, next) = sentences(job: job)
    let because = cause.split(whereSeparator: \.isNewline).first.map { ": \($0)" } ?? ""
    message = what.isEmpty ? "" : what + because + (because.last == "." ? "" : ".")
    nextStep = next
  }

  /// Puts into words the codes that apply stores in place of a worker's error.
  public static func readable(error: String) -> String {
    let words = error.split(separator: " ").map(String.init)
    let parts = words.dropFirst().joined(separator: ", ")
    switch words.first {
    case FlowReason.childFailed?, FlowReason.stopped?:
      return "these parts did not complete: \(parts)"
    case FlowReason.noHosts?: return "too few hosts have a worker that can run it"
    case "ABANDONED"?: return "an operator abandoned the attempt"
    default: return error
    }
  }

  private func sentences(job: String) -> (what: String, next: String) {
    let run = step.isEmpty ? "A run" : "The step '\(step)'"
    let place = host.isEmpty ? "" : " on \(host)"
    let limitText = JobHealth.text(limit ?? .zero)
    let inspect = "See what it waits for with 'clusterctl execution get \(execution)'"
    switch reason {
    case .lastRunFailed:
      let runs = count > 1 ? "\(count) runs in a row have failed. The last one" : "The last run"
      guard detail != "EXPIRED" else {
        return (
          "\(runs) expired before it could start",
          "Check that a worker can run it with 'clusterctl worker list', then run it again with "
            + "'clusterctl job run \(job)'."
        )
      }
      let end =
        detail == "TIMEOUT" ? "timed out" : detail == "ATTEMPT_LOST" ? "lost its worker" : "failed"
      // A run without a host has had no attempt: it is a parent whose parts could not run.
      let look =
        host.isEmpty
        ? "Look at it with 'clusterctl execution get"
        : "Read its log with 'clusterctl execution logs"
      return (
        "\(runs) \(end)\(step.isEmpty ? "" : " in the step '\(step)'")\(place)",
        "\(look) \(execution)', fix the cause, and run it again with 'clusterctl job run \(job)'."
      )
    case .runningTooLong:
      let cancel = "If it hangs, cancel it with 'clusterctl execution cancel \(execution)'."
      guard detail != "LATE" else { return ("\(run) has not finished by its deadline", cancel) }
      let usual = usualDuration.map { ", although it usually takes \(JobHealth.text($0))" } ?? ""
      return (
        "\(run) has been running\(place) for more than \(limitText)\(usual)",
        cancel + " If it needs this long, raise the job's limit with --notify-longer-than."
      )
    case .runsSkipped: return sentencesForSkippedRuns(job: job)
    case .workerLost:
      return (
        "\(run) was in progress\(place) when its worker stopped answering",
        "Bring the worker back. If the host is down for good, end the attempt with "
          + "'clusterctl execution abandon \(execution)'."
      )
    case .noWorker:
      let subject = step.isEmpty ? "the job" : "the step's own job"
      return (
        "\(run) is waiting, and no worker can take it",
        "Start a worker that can run it, or move \(subject) to another host with "
          + "'clusterctl job update \(step.isEmpty ? job : "JOB") --on host=HOST'."
      )
    case .waitingTooLong:
      return (
        "\(run) has been waiting to start for more than \(limitText)",
        inspect + ". Add worker slots or raise the limit that holds it back."
      )
    case .paused:
      return (
        "\(run) is waiting because an operator has stopped it",
        "Resume its queue or enable its job, or cancel the run with "
          + "'clusterctl execution cancel \(execution)'."
      )
    case .noRecentSuccess:
      return (
        "No run has succeeded for more than \(limitText)",
        "Check its schedule with 'clusterctl job get \(job)', or run it now with "
          + "'clusterctl job run \(job)'."
      )
    case .unspecified, .unrecognized: return ("", "")
    }
  }

  private func sentencesForSkippedRuns(job: String) -> (what: String, next: String) {
    let runs = count == 1 ? "A scheduled run was" : "\(count) scheduled runs in a row were"
    let runNow = "Wait for the next run, or start one now with 'clusterctl job run \(job)'."
    let next =
      execution.isEmpty
      ? runNow + " If runs always take this long, schedule them less often."
      : "Look at the run that is in the way with 'clusterctl execution get \(execution)'. "
        + (host.isEmpty ? "Resolve what it waits for, or" : "If it hangs,")
        + " cancel it with 'clusterctl execution cancel \(execution)'."
    switch detail {
    case "MISSED":
      return ("\(runs) missed because the cluster was unavailable", runNow)
    case "QUEUE_FULL":
      return (
        "\(runs) skipped because the queue was full",
        "Find what fills the queue with 'clusterctl queue list'. " + runNow
      )
    case "REPLACED": return ("\(runs) replaced by the next one before finishing", next)
    case "WAITING": return ("\(runs) held up by an earlier run", next)
    default: return ("\(runs) skipped because an earlier run had not finished", next)
    }
  }

  /// Rounds down to what people compare: `88ms`, `4m12s`, `2h5m`.
  private static func text(_ duration: TimeSpan) -> String {
    let unit: TimeSpan =
      duration < .seconds(1) ? .milliseconds(1) : duration < .hours(1) ? .seconds(1) : .minutes(1)
    return max(unit, duration.truncated(to: unit)).exactText
  }
}
