public import Messages
import StateMachine
import Units

/// The messages that describe a job's health. They are never stored, so they can be reworded in any
/// release. The first command of a next step is what the console offers as its main button, so it must be
/// safe to run without reading further.
extension JobHealth {
  private typealias Wording = (what: String, next: Advice)

  /// Sets `message`, `nextStep` and `nextCommand` from the other fields. `flow` is the ID of the
  /// top-level execution, if the execution is a failed part of it.
  public mutating func addWording(job: String, flow: String? = nil, repair: Repair = .requeue) {
    let usual =
      reason == .lastRunFailed
      ? sentencesForFailure(job: job, flow: flow, repair) : sentences(job: job)
    let (what, next) = watched ? sentences(ofWatched: job, usual) : usual
    let lead = reason == .stopped ? ". It was disabled by" : ":"
    let because = cause.split(whereSeparator: \.isNewline).first.map { "\(lead) \($0)" } ?? ""
    message = what.isEmpty ? "" : what + because + (because.last == "." ? "" : ".")
    var advice = next
    if reason == .lastRunFailed, !subject.isEmpty {
      message += " The schedule '\(subject)' has been paused."
      advice =
        """
        \(advice) Then resume the schedule with \
        \(command: "clusterctl schedule resume \(job)/\(subject)").
        """
    }
    (nextStep, nextCommand) = (advice.text, advice.commands.first ?? "")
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

  private var inspect: Advice { Advice(command: "clusterctl execution get \(execution)") }
  private var cancel: Advice { Advice(command: "clusterctl execution cancel \(execution)") }
  private var abandon: Advice { Advice(command: "clusterctl execution abandon \(execution)") }
  private var logs: Advice { Advice(command: "clusterctl logs \(execution)") }

  private var onHost: String { host.isEmpty ? "" : " on \(host)" }

  private func sentencesForFailure(job: String, flow: String?, _ repair: Repair) -> Wording {
    let runs = count > 1 ? "\(count) runs in a row have failed. The last one" : "The last run"
    let end =
      switch detail {
      case "EXPIRED": "expired before it could start"
      case "TIMEOUT": "timed out"
      case "ATTEMPT_LOST": "lost its worker"
      case "MAY_HAVE_RUN": "was not started after the restore"
      case FlowReason.cleanupFailed: "did not complete its cleanup, and failed"
      default: "failed"
      }
    // `clusterctl run` would lose the parameters, the host and the scheduled time of the failed run.
    let again: Advice =
      "repeat the failed work with \(command: "clusterctl execution requeue \(flow ?? execution)")."
    let next: Advice =
      switch repair {
      case .underWay(let rerun):
        """
        The failed run is being repeated. Follow it with \
        \(command: "clusterctl execution get \(rerun.text)").
        """
      case .flowInProgress:
        """
        Its flow is still running. Follow it with \
        \(command: "clusterctl execution get \(flow ?? execution)").
        """
      case .allowed(let run):
        """
        Its flow has allowed the failure. See the step with \(inspect), and repeat it with \
        \(command: "clusterctl execution requeue \(run.text) --from STEP").
        """
      case .owedTimes(let schedule):
        """
        Its schedule still owes work. Run it with \
        \(command: "clusterctl schedule backfill \(job)/\(schedule) --owed").
        """
      case .otherLetters:
        """
        Other failures are still unresolved. See them with \
        \(command: "clusterctl execution list --job \(job) --dead-letters"), and requeue or dismiss them.
        """
      case .cancelledSince(let run):
        """
        A later run has been cancelled. If it was the rerun, requeue it. See it with \
        \(command: "clusterctl execution get \(run.text)").
        """
      case .closed:
        """
        The failure has been dismissed, deleted or repeated, and the job stays failing until a run \
        succeeds. See its runs with \(command: "clusterctl execution list --job \(job)").
        """
      case .requeue where detail == "EXPIRED":
        "Make sure that the job has a worker, or gets its approval in time, and \(again)"
      case .requeue where detail == "ATTEMPT_LOST":
        "The lost attempt may have done its work. If it has not, \(again)"
      case .requeue where detail == "MAY_HAVE_RUN":
        "The lost cluster may have done its work. If it has not, \(again)"
      // A run without a host never had an attempt: it is a parent whose members could not run.
      case .requeue where host.isEmpty:
        "Fix the cause, and \(again) See the details with \(inspect)."
      case .requeue: "Fix the cause, and \(again) Read the log with \(logs)."
      }
    return ("\(runs) \(end)\(step.isEmpty ? "" : " in step '\(step)'")\(onHost)", next)
  }

  private func sentences(job: String) -> Wording {
    let run = step.isEmpty ? "A run" : "Step '\(step)'"
    let limitText = JobHealth.text(limit ?? .zero)
    switch reason {
    case .runningTooLong where detail == "REPORT":
      return (
        "\(run) has ended, but the cluster has not accepted its report for more than \(limitText)",
        "See the cause, such as a full queue, with \(inspect)."
      )
    case .runningTooLong:
      let check: Advice = """
        Check its progress with \(logs). If it hangs, stop it with \(cancel), and then requeue the run.
        """
      guard detail != "LATE" else { return ("\(run) has not finished by its deadline", check) }
      let usual = usualDuration.map { ", although it usually takes \(JobHealth.text($0))" } ?? ""
      return (
        "\(run) has been running\(onHost) for more than \(limitText)\(usual)",
        "\(check) \(raiseLimit(of: job))"
      )
    case .runsSkipped: return sentencesForSkippedRuns(job: job)
    case .timesOwed: return sentencesForOwedTimes(job: job)
    case .hostLeftOut: return sentencesForLeftOutHosts(job: job)
    case .workSkipped: return sentencesForSkippedWork(job: job)
    case .runsTwice:
      return (
        "The job runs twice: the cluster starts it, and cron also ran it\(onHost) at \(sinceText)",
        """
        Remove the job's line from the crontab. The alert ends after two runs without a report. Or leave \
        the job to cron with \(command: "clusterctl job update \(job) --watched").
        """
      )
    case .workerLost:
      return (
        "\(run) was in progress\(onHost) when its worker stopped responding",
        """
        Restart or reconnect the worker, and check the run with \(inspect). If the host is permanently \
        down, end the attempt with \(abandon).
        """
      )
    case .stopFailed where detail == "HANDLER":
      return (
        "\(run) has timed out\(onHost), but its handler is still running, so its retry has to wait",
        """
        Check its progress with \(logs). If the work needs this long, raise the job's timeout. If the \
        handler is hanging, restart its worker, or let the retry start beside it with \(abandon).
        """
      )
    case .stopFailed:
      return (
        "\(run) may still be in progress, because its launcher\(onHost) cannot stop it",
        """
        See the cause with \(inspect), and fix it; the worker keeps trying. Or make sure that the \
        command has ended, and end the attempt with \(abandon).
        """
      )
    case .noWorker where detail == JobProblem.cleanup:
      return (
        "The cleanup step '\(step)' is waiting for a worker\(onHost), so its run cannot end",
        """
        Start the worker, and check it with \
        \(command: "clusterctl worker list"). Or clean up by hand, and end the \
        step with \(cancel).
        """
      )
    case .noWorker where detail == "IMPORT":
      return (
        "\(run) is waiting for a suitable worker",
        "Start the job's host and its worker. An imported job may need the files of that host."
      )
    case .noWorker where !subject.isEmpty:
      let name = AlertReport.argument(subject)
      let next: Advice =
        detail == "HOST"
        ? """
        Check the host with \(command: "clusterctl host get \(name)"). If it is gone, end the wait with \
        \(cancel).
        """
        : """
        See when its maintenance ends with \(command: "clusterctl host get \(name)"), or end it now with \
        \(command: "clusterctl host resume \(name)").
        """
      return ("\(run) is waiting for host '\(subject)'", next)
    case .noWorker:
      let subject = step.isEmpty ? "the job" : "the step's job"
      return (
        "\(run) is waiting for a suitable worker",
        """
        Start a suitable worker, and check it with \
        \(command: "clusterctl worker list"). Or move \(subject) to \
        another host with \(command: "clusterctl job update \(step.isEmpty ? job : "JOB") --on HOST").
        """
      )
    case .waitingTooLong:
      return (
        "\(run) has been waiting to start for more than \(limitText)",
        "Find out why with \(inspect). Then add workers, or raise the limit that is holding it back."
      )
    case .paused:
      let first: Advice =
        detail.isEmpty
        ? "Find out why with \(inspect)" : "End the stop with \(stop(of: subject).end)"
      return (
        "\(run) is being held back by an operator", "\(first), or withdraw the run with \(cancel)."
      )
    case .successMissing: return sentencesForMissingSuccess(job: job)
    case .stopped: return sentencesForStop(job: job)
    case .pauseImposed where detail == "IMPORT":
      return (
        "An import has replaced the working job '\(subject)' with this job, which is still paused",
        "Check the job, and enable it with \(command: "clusterctl job enable \(job)")."
      )
    case .pauseImposed:
      return (
        "The schedule '\(subject)' was paused after a failed run, and has not been resumed",
        "Resume the schedule with \(command: "clusterctl schedule resume \(job)/\(subject)")."
      )
    case .noRecentSuccess:
      return (
        "The job has had no successful run for more than \(limitText)",
        """
        Check its recent runs with \
        \(command: "clusterctl execution list --job \(job)"), or start one now with \
        \(command: "clusterctl run \(job)").
        """
      )
    case .lastRunFailed, .unspecified, .unrecognized: return ("", "")
    }
  }

  private func raiseLimit(of job: String) -> Advice {
    let update = Advice(
      command: "clusterctl job update \(step.isEmpty ? job : "JOB") --notify-longer-than DURATION")
    return "If this duration is normal, raise the limit with \(update)."
  }

  /// The command that makes up for a run of the schedule `subject`, with that schedule's values.
  private func runNow(_ job: String) -> Advice {
    Advice(
      command: subject.isEmpty
        ? "clusterctl run \(job)" : "clusterctl schedule trigger \(job)/\(subject)")
  }

  /// The cluster cannot start, repeat or stop the runs of a watched job, so the advice leads to its host.
  private func sentences(ofWatched job: String, _ usual: Wording) -> Wording {
    let checkCron: Advice = """
      Check that the host is up, that cron is running with the job's line, and that the host's clock and \
      time zone are right. Then run \
      \(command: "clusterctl watch \(job) --check") there, as the line's user.
      """
    switch reason {
    case .lastRunFailed where detail == "EXPIRED":
      let runs =
        count > 1 ? "\(count) runs in a row were missed or have failed. The last" : "A scheduled"
      return ("\(runs) run was not started by cron, or was not reported", checkCron)
    case .lastRunFailed: return (usual.what, "Read the run's log with \(logs), and fix the cause.")
    case .runningTooLong:
      return (
        usual.what,
        """
        Look up the run's host with \(inspect). If the command is gone from there, close the run with \
        \(cancel). \(raiseLimit(of: job))
        """
      )
    case .runsSkipped, .noRecentSuccess, .successMissing: return (usual.what, checkCron)
    default: return usual
    }
  }

  private var sinceText: String { (sinceTime ?? .epoch).sentenceText }

  private func sentencesForMissingSuccess(job: String) -> Wording {
    let what = "The job was scheduled to run at \(sinceText), but "
    let start: Advice = "Start the run now with \(runNow(job))."
    switch WatchdogVerdict.Status(rawValue: detail) {
    case .cancelled:
      return (
        what + "its run was cancelled, and none has succeeded since",
        """
        Find that run with \
        \(command: "clusterctl execution list --job \(job)"), and requeue it to keep its \
        completed steps. Or start a new one with \(runNow(job)).
        """
      )
    case .unfinished:
      return (
        what + "no run has finished since",
        "Find the unfinished run with \(command: "clusterctl execution list --job \(job)")."
      )
    default:
      return (
        what + "no run was created",
        """
        \(start) Find the cause with \(command: "clusterctl doctor") and \
        \(command: "clusterctl schedule get \(job)/\(subject)").
        """
      )
    }
  }

  /// Describes the stop in `detail`, with the commands that end it and that make it permanent.
  private func stop(of job: String) -> (what: String, end: Advice, keep: Advice?) {
    let schedule = "\(job)/\(subject)"
    return switch JobStop.Kind(rawValue: detail) {
    case .schedulePaused:
      (
        "The schedule '\(subject)' has been paused",
        Advice(command: "clusterctl schedule resume \(schedule)"),
        Advice(command: "clusterctl schedule pause \(schedule) --permanent")
      )
    case .scheduleDisabled:
      (
        "The schedule '\(subject)' has been disabled",
        Advice(command: "clusterctl schedule update \(schedule) --enable"),
        Advice(command: "clusterctl job update \(job) --notify-ignore-disabled")
      )
    case .moduleDisabled:
      (
        "The module '\(subject)' has been disabled",
        Advice(command: "clusterctl module enable \(subject)"),
        Advice(command: "clusterctl module disable \(subject) --permanent")
      )
    case .queuePaused:
      (
        "The queue '\(subject)' has been paused",
        Advice(command: "clusterctl queue resume \(subject)"),
        Advice(command: "clusterctl queue pause \(subject) --permanent")
      )
    case .hostDrained:
      (
        "The host '\(subject)' has been in maintenance",
        Advice(command: "clusterctl host resume \(AlertReport.argument(subject))"),
        Advice(command: "clusterctl host drain \(AlertReport.argument(subject)) --permanent")
      )
    case .frozen:
      ("A freeze has been in effect", Advice(command: "clusterctl unfreeze \(subject)"), nil)
    case .importDisabled:
      (
        "The import set '\(subject)' has been disabled",
        Advice(command: "clusterctl import enable \(AlertReport.argument(subject))"),
        Advice(command: "clusterctl import disable \(AlertReport.argument(subject)) --permanent")
      )
    case .jobDisabled, nil:
      (
        "The job has been disabled", Advice(command: "clusterctl job enable \(job)"),
        Advice(command: "clusterctl job disable \(job) --permanent")
      )
    }
  }

  private func sentencesForStop(job: String) -> Wording {
    let (what, end, keep) = stop(of: job)
    let advice: Advice = keep.map { "say so with \($0)" } ?? "repeat the freeze with --permanent"
    let next: Advice =
      detail == JobStop.Kind.importDisabled.rawValue
      ? "If cron or systemd runs these jobs, \(advice). Otherwise start them with \(end)."
      : "End the stop with \(end). If it is meant to last, \(advice)."
    return ("\(what) since \(sinceText), with no end time", next)
  }

  private func sentencesForSkippedRuns(job: String) -> Wording {
    let runs = count == 1 ? "A scheduled run was" : "\(count) scheduled runs in a row were"
    let start: Advice = "Wait for the next run, or start one now with \(runNow(job))."
    let condition = host.isEmpty ? "Fix the reason why it is waiting, or" : "If it is hanging,"
    let next: Advice =
      execution.isEmpty
      ? "\(start) If runs always take this long, schedule the job less often."
      : "Inspect the blocking run with \(inspect). \(condition) cancel it with \(cancel)."
    switch detail {
    case "MISSED":
      let check: Advice =
        subject.isEmpty
        ? "Check whether the job has caught up with \(command: "clusterctl execution list --job \(job)")."
        : """
        See the missed times with \
        \(command: "clusterctl schedule times \(job)/\(subject)"), and backfill those that are \
        still needed.
        """
      return ("\(runs) missed or delayed because the cluster was unavailable", check)
    case "EVENT":
      let list = Advice(command: "clusterctl event list --system --name listener.stopped")
      let what = "The job missed \(count) of its events because of a full queue or another limit"
      let reentry =
        "If the reason is REENTRY, first raise 'reenter', or exclude them with a filter."
      return (what, "Find the events with \(list), and replay them. \(reentry)")
    case "QUEUE_FULL":
      return (
        "\(runs) skipped because the queue was full",
        "See why the queue is full with \(command: "clusterctl queue list"). \(start)"
      )
    case "REPLACED": return ("\(runs) replaced by a newer run before finishing", next)
    case "WAITING": return ("\(runs) held up by an earlier run", next)
    default: return ("\(runs) skipped because an earlier run had not finished", next)
    }
  }

  private func sentencesForLeftOutHosts(job: String) -> Wording {
    let name = AlertReport.argument(host)
    let hosts = count > 1 ? "\(host) and \(count - 1) more, because they" : "\(host), because it"
    return (
      "The job has left out the host \(hosts) had been away for too long",
      """
      Check the host with \
      \(command: "clusterctl host get \(name)"), start its worker, and then run the job. If the \
      host is permanently gone, remove it with \(command: "clusterctl host forget \(name)").
      """
    )
  }

  private func sentencesForSkippedWork(job: String) -> Wording {
    let runs = count > 1 ? "\(count) runs have skipped their" : "A run has skipped its"
    return (
      "\(runs) work, and no run has succeeded for more than \(JobHealth.text(limit ?? .zero))",
      """
      Find the condition that is not met with \(logs). If the job rarely has \
      work to do, allow more time with \
      \(command: "clusterctl job update \(job) --notify-success-within DURATION").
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
