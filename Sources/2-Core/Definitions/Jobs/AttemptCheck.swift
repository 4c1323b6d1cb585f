package import Messages
package import Units

/// Validates the retry, timeout and log settings, which both jobs and individual executions have.
package enum AttemptCheck {
  static let maxTotal = TimeSpan.hours(24 * 366)
  package static let maxGrace = TimeSpan.hours(1)
  package static let multipliers: ClosedRange<Int64> = 1_000...100_000
  static let lostLimits: ClosedRange<Int64> = 1...100
  static let exitCodes: ClosedRange<Int64> = 1...255
  static let logBytes: ClosedRange<Int64> = 1_024...(1 << 30)

  /// - Parameter path: the prefix of the field paths, which is empty or ends with a dot.
  package static func check(_ retry: RetryPolicy?, _ timeouts: Timeouts?, _ path: String)
    throws(Refusal)
  {
    try JobValidation.check(retry.orEmpty, "\(path)retry")
    _ = try Bounds.check(
      span: timeouts?.attempt, "\(path)timeouts.attempt", FieldTable<Job>.maxDuration)
    _ = try Bounds.check(span: timeouts?.startWithin, "\(path)timeouts.start_within", maxTotal)
    let job = Job(retry: retry, timeouts: timeouts)
    for field in sharedFields { try field.check(job, path + field.path) }
  }

  private static let sharedFields = FieldTable.job.fields.filter {
    $0.path.hasPrefix("retry.") || $0.path.hasPrefix("timeouts.")
  }

  /// Checks that a value is in range. Zero is always accepted, because it selects the default.
  package static func check(
    _ value: some BinaryInteger, in range: ClosedRange<Int64>, _ field: String
  )
    throws(Refusal)
  {
    let value = Int64(clamping: value)
    guard value != 0, !range.contains(value) else { return }
    throw .outOfRange(field, value: value, minimum: range.lowerBound, maximum: range.upperBound)
  }

  static func check(exitCodes codes: [Int32], _ field: String) throws(Refusal) {
    guard codes.count <= exitCodes.count else {
      throw .tooMany(field, count: codes.count, maximum: exitCodes.count)
    }
    for code in codes where !exitCodes.contains(Int64(code)) {
      throw .outOfRange(
        field, value: Int64(code), minimum: exitCodes.lowerBound, maximum: exitCodes.upperBound)
    }
  }
}
