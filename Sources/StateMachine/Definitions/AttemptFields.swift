import Messages
import Units

/// The fields that say when a job's attempts are given up, and how much log they keep.
extension FieldTable<Job> {
  static let attemptRules = givingUp + timeLimits + logs

  private static let givingUp: [JobField] = [
    row(
      "retry.multiplier_permille", \.retry.orEmpty.multiplierPermille, "retry/multiplierPermille",
      .number(AttemptCheck.multipliers), "2000",
      "the factor between exponential waits, in thousandths"
    ) { (value: UInt32, field) throws(Refusal) in
      try AttemptCheck.check(value, in: AttemptCheck.multipliers, field)
    },
    row(
      "retry.lost_limit", \.retry.orEmpty.lostLimit, "retry/lostLimit",
      .number(AttemptCheck.lostLimits), "3", "so many attempts in a row that were cut off fail it"
    ) { (value: UInt32, field) throws(Refusal) in
      try AttemptCheck.check(value, in: AttemptCheck.lostLimits, field)
    },
    row(
      "retry.final_exit_codes", \.retry.orEmpty.finalExitCodes, "retry/finalExitCodes",
      .numbers(AttemptCheck.exitCodes), "none", "exit codes after which it is not retried",
      check: AttemptCheck.check(exitCodes:_:)),
  ]

  private static let timeLimits: [JobField] = [
    row(
      "timeouts.total", \.timeouts.orEmpty.total, "totalTimeout",
      .duration(max: AttemptCheck.maxTotal),
      "none",
      "how long an execution [may take](../guides/retries.md#timeouts), with waits and retries",
      check: durationCheck(max: AttemptCheck.maxTotal)),
    row(
      "timeouts.progress", \.timeouts.orEmpty.progress, "progressTimeout",
      .duration(max: maxDuration),
      "none", "how long an attempt may show neither output nor progress",
      check: durationCheck(max: maxDuration)),
    row(
      "timeouts.finish_within", \.timeouts.orEmpty.finishWithin, "finishWithin",
      .duration(max: AttemptCheck.maxTotal), "none",
      "an execution that takes longer is reported as late",
      check: durationCheck(max: AttemptCheck.maxTotal)),
    row(
      "timeouts.kill_grace", \.timeouts.orEmpty.killGrace, "killGrace",
      .durationOrZero(max: AttemptCheck.maxGrace), "the cluster's", "between SIGTERM and SIGKILL",
      check: durationCheck(max: AttemptCheck.maxGrace)),
  ]

  private static let logs: [JobField] = [
    row("logs", \.logs, "logs", .object(.logs), "the cluster's", "how much log an attempt keeps"),
    row(
      "logs.limit_bytes", \.logs.orEmpty.limitBytes, "logs/limitBytes", .bytes, "the cluster's",
      "from 1 KiB up to the cluster's limit"
    ) { (value: UInt64, field) throws(Refusal) in
      try AttemptCheck.check(value, in: AttemptCheck.logBytes, field)
    },
    row(
      "logs.overflow", \.logs.orEmpty.overflow, "logs/overflow", .choice, "truncate",
      "whether more output is left out, or fails the attempt"),
  ]

  private static func durationCheck(max: TimeSpan)
    -> @Sendable (TimeSpan?, String) throws(Refusal) -> Void
  {
    { duration, field throws(Refusal) in _ = try Bounds.check(span: duration, field, max) }
  }
}
