public import Messages
import Units

/// The messages that describe a job's health. They are never stored, so they can be reworded in any
/// release.
extension JobHealth {
  /// Sets `message` and `nextStep` from the other fields. `flow` is the ID of the top-level execution,
  /// if the execution is a failed part of it.
  public mutating func addWording(job: String, flow: String? = nil) {
    let usual = sentences(job: job, flow: flow)
    let (what, next) = watched ? sentences(ofWatched: job, usual) : usual
    let lead = reason == .stopped ? ". It was disabled by" : ":"
    let because = cause.split(whereSeparator: \.isNewline).first.map { "\(lead) \($0)" } ?? ""
    message = what.isEmpty ? "" : what + because + (because.last == "." ? "" : ".")
    nextStep = next
    if reason == .lastRunFailed, !subject.isEmpty {
      message += " The schedule '\(subject)' has been paused."
      nextStep += " Then resume the schedule with 'clusterctl schedule resume \(job)/\(subject)'."
    }
  }

  /// Turns the codes that apply stores in place of a worker's error into readable text.
  public static func readable(error: String) -> String {
    let words = error.split(separator: " ").map(String.init)
    let parts = words.dropFirst().joined(separator: ", ")
    switch words.first {
    case FlowReason.childFailed?, FlowReason.stopped?, FlowReason.cleanupFailed?:
      return "the following did not complete: \(parts)"
    case FlowReason.noHosts?: return "too few hosts have a worker that can run the job"
    case "ABANDONED"?: return "an operator abandoned the attempt"
    default: return error
    }
  }

  private func sentences(job: String, flow: String?) -> (what: String, next: String) {
    let run = step.isEmpty ? "A run" : "Step '\(step)'"
    let onHost = host.isEmpty ? "" : " on \(host)"
    let limitText = JobHealth.text(limit ?? .zero)
    let inspect = "Find out why it is waiting with 'clusterctl execution get \(execution)'"
    switch reason {
    case .lastRunFailed:
      let runs = count > 1 ? "\(count) runs in a row have failed. The last one" : "The last run"
      // `clusterctl run` would lose the parameters, the host and the scheduled time of the failed run.
      let verb = flow == nil ? "repeat the failed work" : "if the whole run has failed, resume it"
      let again = "\(verb) with 'clusterctl execution requeue \(flow ?? execution)'"
      guard detail != "EXPIRED" else {
        return (
          "\(runs) expired before it could start",
          "Use 'clusterctl worker list' to check that the job has a worker, then \(again)."
        )
      }
      let end =
        switch detail {
        case "TIMEOUT": "timed out"
        case "ATTEMPT_LOST": "lost its worker"
        case FlowReason.cleanupFailed: "did not complete its cleanup, and failed"
        default: "failed"
        }
      // A run without a host never had an attempt: it is a parent whose members could not run.
      let look =
        host.isEmpty
        ? "Inspect the run with 'clusterctl execution get \(execution)'"
        : "Read the run's log with 'clusterctl logs \(execution)'"
      return (
        "\(runs) \(end)\(step.isEmpty ? "" : " in step '\(step)'")\(onHost)",
        "\(look), fix the cause, and \(again)."
      )
    case .runningTooLong where detail == "REPORT":
      return (
        "\(run) has ended, but the cluster has not accepted its report for more than \(limitText)",
        "See the cause, such as a full queue, with 'clusterctl execution get \(execution)'."
      )
    case .runningTooLong:
      let cancel =
        "If the run is hanging, cancel it with 'clusterctl execution cancel \(execution)'."
      guard detail != "LATE" else { return ("\(run) has not finished by its deadline", cancel) }
      let usual = usualDuration.map { ", although it usually takes \(JobHealth.text($0))" } ?? ""
      return (
        "\(run) has been running\(onHost) for more than \(limitText)\(usual)",
        cancel + " If this duration is normal, raise the job's limit with --notify-longer-than."
      )
    case .runsSkipped: return sentencesForSkippedRuns(job: job)
    case .hostLeftOut: return sentencesForLeftOutHosts(job: job)
    case .workSkipped: return sentencesForSkippedWork(job: job)
    case .runsTwice:
      return (
        "The job runs twice: the cluster starts it, and cron also ran it\(onHost) at \(sinceText)",
        """
        Remove the job's line from the crontab. The alert ends after two runs without a report. To leave \
        the job to cron instead, run 'clusterctl job update \(job) --watched'.
        """
      )
    case .workerLost:
      return (
        "\(run) was in progress\(onHost) when its worker stopped responding",
        """
        Restart or reconnect the worker. If the host is permanently down, end the attempt with \
        'clusterctl execution abandon \(execution)'.
        """
      )
    case .stopFailed where detail == "HANDLER":
      return (
        "\(run) has timed out\(onHost), but its handler is still running, so its retry has to wait",
        """
        If the work needs this long, raise the job's timeout. If the handler is hanging, restart its \
        worker, or let the retry start beside it with 'clusterctl execution abandon \(execution)'.
        """
      )
    case .stopFailed:
      return (
        "\(run) may still be in progress, because its launcher\(onHost) cannot stop it",
        """
        Fix the cause; the worker keeps trying. Or make sure that the command has ended, and run \
        'clusterctl execution abandon \(execution)'.
        """
      )
    case .noWorker where detail == JobProblem.cleanup:
      return (
        "The cleanup step '\(step)' is waiting for a worker\(onHost), so its run cannot end",
        """
        Start the worker. Or clean up by hand, and cancel the step with 'clusterctl execution cancel \
        \(execution)'.
        """
      )
    case .noWorker where detail == "IMPORT":
      return (
        "\(run) is waiting for a suitable worker",
        "Start the job's host and its worker. An imported job may need the files of that host."
      )
    case .noWorker:
      let subject = step.isEmpty ? "the job" : "the step's job"
      return (
        "\(run) is waiting for a suitable worker",
        """
        Start a suitable worker, or move \(subject) to another host with 'clusterctl job update \
        \(step.isEmpty ? job : "JOB") --on HOST'.
        """
      )
    case .waitingTooLong:
      return (
        "\(run) has been waiting to start for more than \(limitText)",
        inspect + ". Then add worker capacity, or raise the limit that is holding it back."
      )
    case .paused:
      return (
        "\(run) is being held back by an operator",
        """
        Resume the queue or enable the job, or cancel the run with 'clusterctl execution cancel \
        \(execution)'.
        """
      )
    case .successMissing: return sentencesForMissingSuccess(job: job)
    case .stopped: return sentencesForStop(job: job)
    case .pauseImposed where detail == "IMPORT":
      return (
        "An import has replaced the working job '\(subject)' with this job, which is still paused",
        "Check the job, and enable it with 'clusterctl job enable \(job)'."
      )
    case .pauseImposed:
      return (
        "The schedule '\(subject)' was paused after a failed run, and has not been resumed",
        "Resume the schedule with 'clusterctl schedule resume \(job)/\(subject)'."
      )
    case .noRecentSuccess:
      return (
        "The job has had no successful run for more than \(limitText)",
        """
        Check the job's schedule with 'clusterctl job get \(job)', or run the job now with \
        'clusterctl run \(job)'.
        """
      )
    case .unspecified, .unrecognized: return ("", "")
    }
  }

  /// The cluster cannot start, repeat or stop the runs of a watched job, so the advice leads to its host.
  private func sentences(ofWatched job: String, _ usual: (what: String, next: String)) -> (
    String, String
  ) {
    let checkCron = """
      Check that the host is up, that cron is running with the job's line, and that the host's clock and \
      time zone are right. Then run 'clusterctl watch \(job) --check' there, as the line's user.
      """
    switch reason {
    case .lastRunFailed where detail == "EXPIRED":
      let runs =
        count > 1 ? "\(count) runs in a row were missed or have failed. The last" : "A scheduled"
      return ("\(runs) run was not started by cron, or was not reported", checkCron)
    case .lastRunFailed:
      return (
        usual.what, "Read the run's log with 'clusterctl logs \(execution)', and fix the cause."
      )
    case .runningTooLong:
      return (
        usual.what,
        """
        Check the command on its host. If it is gone, close the run with 'clusterctl execution cancel \
        \(execution)'. If this duration is normal, raise the job's limit with --notify-longer-than.
        """
      )
    case .runsSkipped, .noRecentSuccess, .successMissing: return (usual.what, checkCron)
    default: return usual
    }
  }

  private var sinceText: String { (sinceTime ?? .epoch).sentenceText }

  private func sentencesForMissingSuccess(job: String) -> (what: String, next: String) {
    let what = "The job was scheduled to run at \(sinceText), but "
    let runNow = "Run the job now with 'clusterctl run \(job)'."
    switch WatchdogVerdict.Status(rawValue: detail) {
    case .cancelled: return (what + "its run was cancelled, and none has succeeded since", runNow)
    case .unfinished:
      return (
        what + "no run has finished since",
        "Find the unfinished run with 'clusterctl execution list --job \(job)'."
      )
    default:
      return (
        what + "no run was created",
        """
        Look for the cause with 'clusterctl doctor' and 'clusterctl schedule get \(job)/\(subject)'. \
        Start the run now with 'clusterctl schedule trigger \(job)/\(subject)'.
        """
      )
    }
  }

  private func sentencesForStop(job: String) -> (what: String, next: String) {
    let schedule = "\(job)/\(subject)"
    let (what, end, keep): (String, String, String) =
      switch JobStop.Kind(rawValue: detail) {
      case .schedulePaused:
        (
          "The schedule '\(subject)' has been paused", "clusterctl schedule resume \(schedule)",
          "clusterctl schedule pause \(schedule) --permanent"
        )
      case .scheduleDisabled:
        (
          "The schedule '\(subject)' has been disabled",
          "clusterctl schedule update \(schedule) --enable",
          "clusterctl job update \(job) --notify-ignore-disabled"
        )
      case .moduleDisabled:
        (
          "The module '\(subject)' has been disabled", "clusterctl module enable \(subject)",
          "clusterctl module disable \(subject) --permanent"
        )
      case .queuePaused:
        (
          "The queue '\(subject)' has been paused", "clusterctl queue resume \(subject)",
          "clusterctl queue pause \(subject) --permanent"
        )
      case .hostDrained:
        (
          "The host '\(subject)' has been in maintenance",
          "clusterctl host resume \(AlertReport.argument(subject))",
          "clusterctl host drain \(AlertReport.argument(subject)) --permanent"
        )
      case .frozen: ("A freeze has been in effect", "clusterctl unfreeze \(subject)", "")
      case .importDisabled:
        (
          "The import set '\(subject)' has been disabled",
          "clusterctl import enable \(AlertReport.argument(subject))",
          "clusterctl import disable \(AlertReport.argument(subject)) --permanent"
        )
      case .jobDisabled, nil:
        (
          "The job has been disabled", "clusterctl job enable \(job)",
          "clusterctl job disable \(job) --permanent"
        )
      }
    let advice = keep.isEmpty ? "repeat the freeze with --permanent" : "run '\(keep)'"
    let next =
      detail == JobStop.Kind.importDisabled.rawValue
      ? "If cron or systemd runs these jobs, \(advice). Otherwise start them with '\(end)'."
      : "End the stop with '\(end)'. If it is meant to last, \(advice)."
    return ("\(what) since \(sinceText), with no end time", next)
  }

  private func sentencesForSkippedRuns(job: String) -> (what: String, next: String) {
    let runs = count == 1 ? "A scheduled run was" : "\(count) scheduled runs in a row were"
    let runNow = "Wait for the next run, or start one now with 'clusterctl run \(job)'."
    let next =
      execution.isEmpty
      ? runNow + " If runs always take this long, schedule the job less often."
      : "Inspect the blocking run with 'clusterctl execution get \(execution)'. "
        + (host.isEmpty ? "Fix the reason why it is waiting, or" : "If it is hanging,")
        + " cancel it with 'clusterctl execution cancel \(execution)'."
    switch detail {
    case "MISSED":
      let check = "Check whether the job has caught up with 'clusterctl job get \(job)'."
      return ("\(runs) missed or delayed because the cluster was unavailable", check)
    case "EVENT":
      let list = "'clusterctl event list --system --name listener.stopped'"
      let what = "The job missed \(count) of its events because of a full queue or another limit"
      let reentry =
        "If the reason is REENTRY, first raise 'reenter', or exclude them with a filter."
      return (what, "Find the events with \(list), and replay them. \(reentry)")
    case "QUEUE_FULL":
      return (
        "\(runs) skipped because the queue was full",
        "Use 'clusterctl queue list' to see why the queue is full. " + runNow
      )
    case "REPLACED": return ("\(runs) replaced by a newer run before finishing", next)
    case "WAITING": return ("\(runs) delayed by an earlier run", next)
    default: return ("\(runs) skipped because an earlier run had not finished", next)
    }
  }

  private func sentencesForLeftOutHosts(job: String) -> (what: String, next: String) {
    let hosts = count > 1 ? "\(host) and \(count - 1) more, because they" : "\(host), because it"
    return (
      "The job has left out the host \(hosts) had been away for too long",
      """
      Start the host's worker, and run the job with 'clusterctl run \(job)'. If the host is permanently \
      gone, remove it with 'clusterctl host forget \(host)'.
      """
    )
  }

  private func sentencesForSkippedWork(job: String) -> (what: String, next: String) {
    let runs = count > 1 ? "\(count) runs have skipped their" : "A run has skipped its"
    return (
      "\(runs) work, and no run has succeeded for more than \(JobHealth.text(limit ?? .zero))",
      """
      Find the condition that is not met with 'clusterctl logs \(execution)'. If the job rarely has \
      work to do, allow more time with 'clusterctl job update \(job) --notify-success-within DURATION'.
      """
    )
  }

  /// Formats a duration, rounded down to a useful precision: `88ms`, `4m12s`, `2h5m`.
  private static func text(_ duration: TimeSpan) -> String {
    let unit: TimeSpan =
      duration < .seconds(1) ? .milliseconds(1) : duration < .hours(1) ? .seconds(1) : .minutes(1)
    return max(unit, duration.truncated(to: unit)).exactText
  }
}
