import Definitions
import Messages
import StateMachine
import Units

/// Aggregates the audit events that do not come from commands, mostly rejected calls, and limits
/// the rate at which they enter the log. However many calls anonymous clients make, a node writes
/// six events a minute for them in the long run.
struct PendingAudit {
  private struct Sum {
    var count: UInt64 = 0
    var arrival: UInt64
    /// Identical events are written at most once a minute.
    var due = Monotonic.zero
  }

  private var sums: [AuditRecord: Sum] = [:]
  private var arrivals: UInt64 = 0
  /// The rate limiter's state for each rank: the time at which its allowance is full again.
  private var paidAt = [Monotonic](repeating: .zero, count: 3)

  /// The maximum number of aggregates. Further events lose their details, anonymous ones first.
  static let maxSums = (anonymous: 64, known: 256)
  static let burst = 32
  /// The minimum interval between two events of each rank, once the burst is used up.
  private static let intervals: [TimeSpan] = [.milliseconds(1), .seconds(1), .seconds(10)]

  var isEmpty: Bool { sums.isEmpty }

  mutating func add(_ record: AuditRecord) {
    var key = record
    key.count = 1
    let isAnonymous = key.principal == BuiltInPrincipal.anonymous
    let maximum = isAnonymous ? PendingAudit.maxSums.anonymous : PendingAudit.maxSums.known
    if sums.count >= maximum, sums[key] == nil {
      (key.origin, key.subject) = ("*", "")
      // Successful changes keep their principal and method. Only admins and nodes make them, so
      // they are few.
      if key.code != .ok { (key.principal, key.method) = (isAnonymous ? key.principal : "*", "*") }
    }
    arrivals += 1
    sums[key, default: Sum(arrival: arrivals)].count += record.count
  }

  /// Removes and returns the events to write now: changes first, then rejected calls of known
  /// principals, then rejected anonymous calls.
  mutating func removeDue(now: Monotonic) -> [AuditRecord] {
    func rank(_ record: AuditRecord) -> Int {
      record.code == .ok ? 0 : record.principal == BuiltInPrincipal.anonymous ? 2 : 1
    }
    sums = sums.filter { $1.count > 0 || $1.due > now }
    let due = sums.filter { $1.count > 0 && $1.due <= now }
      .sorted { (rank($0.key), $0.value.arrival) < (rank($1.key), $1.value.arrival) }
    var records: [AuditRecord] = []
    for (var record, sum) in due where records.count < AuditCommand.maxRecords {
      let (rank, interval) = (rank(record), PendingAudit.intervals[rank(record)])
      guard paidAt[rank] < now + interval * Int64(PendingAudit.burst) else { continue }
      paidAt[rank] = max(paidAt[rank], now) + interval
      arrivals += 1
      sums[record] = record.code == .ok ? nil : Sum(arrival: arrivals, due: now + .minutes(1))
      record.count = sum.count
      records.append(record)
    }
    return records
  }
}
