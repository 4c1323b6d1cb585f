import Messages
package import Units

/// Validates a job's `Retention`.
package enum RetentionValidation {
  package static let maxAge = TimeSpan.hours(3_660 * 24)
  static let maxKeepLast: UInt32 = 1_000

  /// - Parameter path: the path of the message in the request, such as `job.retention`.
  static func check(_ retention: Retention?, _ path: String) throws(Refusal) {
    for group in OutcomeGroup.allCases {
      guard let age = group.rule(in: retention)?.age, age < .zero || age > maxAge else { continue }
      throw .durationOutOfRange("\(path).\(group.name).age", value: age, maximum: maxAge)
    }
    try check(keepLast: retention?.keepLast, path)
  }

  package static func check(keepLast: UInt32?, _ path: String) throws(Refusal) {
    guard let keepLast, keepLast > maxKeepLast else { return }
    throw .outOfRange(
      "\(path).keep_last", value: Int64(keepLast), minimum: 0, maximum: Int64(maxKeepLast))
  }
}
