import Messages
import StateMachine
import Units

/// Sums up the audit events that no command brings, mostly refusals, and lets few of them into the
/// log: however many calls a stranger makes, a node writes six events a minute in the long run.
struct PendingAudit {
  private struct Sum {
    var count: UInt64 = 0
    var arrival: UInt64
    /// Equal events are written once a minute.
    var due = Monotonic.zero
  }

  private var sums: [AuditRecord: Sum] = [:]
  private var arrivals: UInt64 = 0
  /// When the events written so far will have been earned, by rank.
  private var paidAt = [Monotonic](repeating: .zero, count: 3)

  /// Beyond so many sums, further events lose their details: those of strangers first.
  static let maxSums = (anonymous: 64, known: 256)
  static let burst = 32
  /// Between two events after a burst, by rank.
  private static let intervals: [TimeSpan] = [.milliseconds(1), .seconds(1), .seconds(10)]

  var isEmpty: Bool { sums.isEmpty }

  mutating func add(_ record: AuditRecord) {
    var key = record
    key.count = 1
    let isAnonymous = key.principal == BuiltInPrincipal.anonymous
    let maximum = isAnonymous ? PendingAudit.maxSums.anonymous : PendingAudit.maxSums.known
    if sums.count >= maximum, sums[key] == nil {
      (key.origin, key.subject) = ("*", "")
      // Only admins and nodes make changes that come here, so those are few.
      if key.code != .ok { (key.principal, key.method) = (isAnonymous ? key.principal : "*", "*") }
    }
    arrivals += 1
    sums[key, default: Sum(arrival: arrivals)].count += record.count
  }

  /// The events to write now: changes, then refusals of known principals, then those of strangers.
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
