import Messages
import Units

/// A change after which a claim could never be met.
public struct PoolRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    case claimTooLarge = 1
    case poolTooSmall = 2
    /// Against a deletion.
    case claimed = 3
  }

  public let rule: Rule
  public let pool: String
  /// Of the pool, as it is or as it would be.
  public let units: UInt32
  public let claim: UInt32
  /// Whose claim it is; empty for an execution's.
  public let job: String
  /// Empty if no field is at fault.
  let field: String

  init(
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
