import Messages

/// The reason why a change is rejected: it would leave a pool claim that could never be satisfied.
public struct PoolRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    case claimTooLarge = 1
    case poolTooSmall = 2
    /// The pool cannot be deleted while it is claimed.
    case claimed = 3
  }

  public let rule: Rule
  public let pool: String
  /// The size of the pool, either as it is or as it would be after the change.
  public let units: UInt32
  public let claim: UInt32
  /// The job that makes the claim, or empty if the claim is an execution's own.
  public let job: String
  /// The path of the offending field, or empty if there is none.
  let field: String

  package init(
    _ rule: Rule, _ pool: String, units: UInt32, claim: UInt32, job: String = "", field: String = ""
  ) {
    (self.rule, self.pool, self.units) = (rule, pool, units)
    (self.claim, self.job, self.field) = (claim, job, field)
  }

  init(from record: inout RecordReader) {
    rule = Rule(rawValue: record.byte()) ?? .claimed
    pool = record.text()
    units = UInt32(truncatingIfNeeded: record.number())
    claim = UInt32(truncatingIfNeeded: record.number())
    job = record.text()
    field = record.text()
  }

  func write(to record: inout RecordWriter) {
    record.byte(rule.rawValue)
    record.text(pool)
    record.number(UInt64(units))
    record.number(UInt64(claim))
    record.text(job)
    record.text(field)
  }

  var status: (StatusCode, Reason) {
    (rule == .claimTooLarge ? .invalidArgument : .failedPrecondition, .fieldInvalid)
  }
}
