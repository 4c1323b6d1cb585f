import Messages
import Units

/// The job fields that control when retries stop, how long an execution may take, and how much log
/// output is kept.
extension FieldTable<Job> {
  static let attemptRules = givingUp + timeLimits + logs

  private static let givingUp: [JobField] = [
    row(
      "retry.multiplier_permille", \.retry.orEmpty.multiplierPermille, "retry/multiplierPermille",
      .number(AttemptCheck.multipliers)
    ) { (value: UInt32, field) throws(Refusal) in
      try AttemptCheck.check(value, in: AttemptCheck.multipliers, field)
    },
    row(
      "retry.lost_limit", \.retry.orEmpty.lostLimit, "retry/lostLimit",
      .number(AttemptCheck.lostLimits)
    ) { (value: UInt32, field) throws(Refusal) in
      try AttemptCheck.check(value, in: AttemptCheck.lostLimits, field)
    },
    row(
      "retry.final_exit_codes", \.retry.orEmpty.finalExitCodes, "retry/finalExitCodes",
      .numbers(AttemptCheck.exitCodes), check: AttemptCheck.check(exitCodes:_:)),
  ]

  private static let timeLimits: [JobField] = [
    row(
      "timeouts.total", \.timeouts.orEmpty.total, "totalTimeout",
      .duration(max: AttemptCheck.maxTotal), check: durationCheck(max: AttemptCheck.maxTotal)),
    row(
      "timeouts.progress", \.timeouts.orEmpty.progress, "progressTimeout",
      .duration(max: maxDuration), check: durationCheck(max: maxDuration)),
    row(
      "timeouts.finish_within", \.timeouts.orEmpty.finishWithin, "finishWithin",
      .duration(max: AttemptCheck.maxTotal), check: durationCheck(max: AttemptCheck.maxTotal)),
    row(
      "timeouts.kill_grace", \.timeouts.orEmpty.killGrace, "killGrace",
      .durationOrZero(max: AttemptCheck.maxGrace), check: durationCheck(max: AttemptCheck.maxGrace)),
    row(
      "timeouts.max_overrun", \.timeouts.orEmpty.maxOverrun, "maxOverrun",
      .durationOrZero(max: maxDuration), check: durationCheck(max: maxDuration)),
  ]

  private static let logs: [JobField] = [
    row("logs", \.logs, "logs", .object(.logs)),
    row("logs.limit_bytes", \.logs.orEmpty.limitBytes, "logs/limitBytes", .bytes) {
      (value: UInt64, field) throws(Refusal) in
      try AttemptCheck.check(value, in: AttemptCheck.logBytes, field)
    },
    row("logs.overflow", \.logs.orEmpty.overflow, "logs/overflow", .choice),
  ]

  private static func durationCheck(max: TimeSpan)
    -> @Sendable (TimeSpan?, String) throws(Refusal) -> Void
  {
    { duration, field throws(Refusal) in _ = try Bounds.check(span: duration, field, max) }
  }
}
