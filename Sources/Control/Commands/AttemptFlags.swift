internal import ArgumentParser

/// The flags for retries, timeouts and logs.
enum AttemptFlags {
  static let ofJob: [FlagRow] =
    shared + [
      FlagRow(
        "logs.limit_bytes", "log-size",
        "The most log that an attempt keeps, if less than the cluster's."),
      FlagRow("logs.overflow", "log-overflow", "What more output does (default: truncate)."),
    ]

  /// The defaults of one execution are its job's values.
  static let ofExecution: [FlagRow] =
    shared.map { row in
      var row = row
      row.help = row.help.replacing(/\s\(default: [^)]*\)/, with: "")
      return row
    } + [
      FlagRow(
        "finish_by_time", "finish-by",
        "It is reported as late if it has not ended by this local time.")
    ]

  private static let shared: [FlagRow] = [
    FlagRow(
      "timeouts.attempt", "attempt-timeout",
      "The longest time for one attempt (default: 5m; a command: none)."),
    FlagRow(
      "timeouts.total", "total-timeout",
      "The longest time for an execution, with waits and retries."),
    FlagRow(
      "timeouts.progress", "progress-timeout",
      "An attempt ends if it shows neither output nor progress for this long."),
    FlagRow(
      "timeouts.start_within", "start-within",
      "An execution expires if it has not started this long after it was due."),
    FlagRow(
      "timeouts.finish_within", "finish-within",
      "An execution that takes longer is reported as late, and goes on."),
    FlagRow(
      "timeouts.kill_grace", "kill-grace", "Between SIGTERM and SIGKILL (default: the cluster's)."),
    FlagRow(
      "timeouts.without_contact", "without-contact",
      "How long an attempt goes on while its worker has no contact with the cluster."),
    FlagRow(
      "retry.retries", "retries",
      "The most attempts after the first one (default: 3; a command: 0)."),
    FlagRow("retry.backoff", "backoff", "Whether the wait grows or stays (default: exponential)."),
    FlagRow("retry.delay", "retry-delay", "The wait before the first retry (default: 1s)."),
    FlagRow("retry.multiplier_permille", "retry-multiplier", multiplierHelp, valueName: "permille"),
    FlagRow("retry.max_delay", "retry-max-delay", "The longest wait (default: 5m)."),
    FlagRow(
      "retry.jitter_percent", "retry-jitter", "By how much a wait varies, 0 to 100 (default: 20).",
      valueName: "percent"),
    FlagRow(
      "retry.final_exit_codes", "final-exit-code",
      "An exit code after which it is not retried; may be repeated.",
      clearFlag: "no-final-exit-codes"),
    FlagRow(
      "retry.on_lost", "on-lost", "What follows an attempt that was cut off (default: repeat)."),
    FlagRow(
      "retry.lost_limit", "lost-limit",
      "So many such attempts in a row fail the execution (default: 3)."),
  ]

  static let multiplierHelp = "The factor between two waits, in thousandths (default: 2000)."
}
