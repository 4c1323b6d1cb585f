import Messages
import Units

/// When a job's attempts are given up, and how much log they keep.
extension FormRow<Job> {
  static let givingUp: [JobRow] = [
    duration(
      "timeouts.total", \.timeouts.orEmpty.total, "total-timeout", "Timeout of an execution",
      hint: "With its waits and retries."),
    duration(
      "timeouts.progress", \.timeouts.orEmpty.progress, "progress-timeout",
      "Timeout without progress", hint: "Output counts as progress."),
    duration(
      "timeouts.finish_within", \.timeouts.orEmpty.finishWithin, "finish-within", "Late after",
      hint: "A late execution is reported, and goes on."),
    duration(
      "timeouts.kill_grace", \.timeouts.orEmpty.killGrace, "kill-grace",
      "Between SIGTERM and SIGKILL", hint: "Empty is the cluster's setting."),
    lines(
      "retry.final_exit_codes", \.retry.orEmpty.finalExitCodes, "final-exit-code",
      "Final exit codes", hint: "One a line. No retry follows them.", text: { String($0) },
      parse: { Int32($0) }
    ).repeated(clearedBy: "no-final-exit-codes"),
    lines(
      "success_exit_codes", \.successExitCodes, "success-exit-code", "Success exit codes",
      hint: "One per line. They count as success, in addition to 0.", text: { String($0) },
      parse: { Int32($0) }
    ).repeated(clearedBy: "no-success-exit-codes"),
    size(
      "logs.limit_bytes", \.logs.orEmpty.limitBytes, "log-size", "Largest log",
      hint: "Of an attempt. The cluster's limit applies too."),
    choice(
      "logs.overflow", \.logs.orEmpty.overflow, "log-overflow", "Output beyond that",
      [.truncate: "Is left out of the middle", .fail: "Fails the attempt"], usual: .truncate),
  ]

  /// The values that are set, under their labels in the form.
  static func facts(of job: Job, _ rows: [JobRow]) -> [(String, HTML?)] {
    rows.compactMap { row in
      let field = row.field(job)
      guard field.initial != row.field(Job()).initial else { return nil }
      return (field.label, .text(field.initial.replacing("\n", with: ", ")))
    }
  }
}
