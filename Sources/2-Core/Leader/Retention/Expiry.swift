import Definitions
import Queries
import StateMachine
import Units

/// Finds the executions that one retention step removes. It first takes the oldest executions of
/// each series as far as the series' rule requires. If the cluster is still above a limit, it then
/// takes the oldest executions across all jobs.
///
/// How much a series loses is known only after reading its entries. All series therefore start with
/// an equal share of the step, and further rounds of reads give the remainder to those that have
/// more to remove.
struct Expiry: Sendable {
  /// A series, and those of its oldest entries that have been read.
  private struct Scan: Sendable {
    var series: Ledger.Series
    var rule: RetentionRule
    var jobVersion: UInt64
    var entries: [LedgerEntry] = []
    var isComplete = false
    /// Set if the scan covers only the entries that a rewind has left in the future.
    var futureStart: Instant?
    /// The number of `entries` that the step removes.
    var taken = 0

    /// Whether the entry may be removed. Unless the whole series has been read, the last entry read
    /// must stay, because it provides the next value of `oldest`.
    func mayTake(_ index: Int) -> Bool { isComplete || index < entries.count - 1 }

    /// The indexes of the entries that are not yet taken and are not protected by `keep_last`.
    var unprotected: Range<Int> {
      let end = series.volume.count - min(series.volume.count, rule.keepLast)
      return taken..<max(taken, min(entries.count, Int(clamping: end)))
    }

    /// Returns a read for the next `count` entries that may be removed, plus one more.
    func read(_ count: Int) -> StoreRead {
      let lower =
        entries.last.map { $0.key(job: series.id.job) + [0] }
        ?? LedgerEntry.key(series.id, ended: futureStart ?? series.oldest, .none)
      let upper = LedgerEntry.key(series.id, ended: .distantFuture, .none)
      return .scan(
        Keys.Range(lower: lower, upper: upper), reversed: false, limit: count + 1, bytes: 4 << 20)
    }

    mutating func add(_ records: [StoreRecord], of count: Int) {
      // Executions that ended after the step began are left for the next step.
      let left = Int(clamping: series.volume.count) - entries.count
      entries += records.prefix(left).compactMap(LedgerEntry.init)
      isComplete = records.count >= left || records.count <= count
    }
  }

  private static let maxRounds = 4

  private let now: Instant
  /// The timestamp of the last applied log entry when the step began.
  private let stamp: Instant
  /// The time of a rewind, while executions may have end times in the future. They age from that time.
  private let rewound: Instant?
  private var scans: [Scan] = []
  /// How far the cluster is above its limit, indexed by `OutcomeGroup.index`.
  private let excess: [Volume]
  /// The series that this step does not read have no execution older than this time. Indexed by
  /// `OutcomeGroup.index`, and nil if the step does not enforce the cluster's limit for that group.
  private var horizons: [Instant?]

  init(_ machine: StateMachine, now: Instant) {
    self.now = now
    stamp = machine.time
    rewound = machine.clock.rewinds.last(reaching: now)
    excess = OutcomeGroup.allCases.map {
      machine.ledger.totals[$0.index].excess(over: machine.settings.bound(of: $0))
    }
    horizons = excess.map { _ in nil }
  }

  var isAboveBound: Bool { excess.contains { !$0.isZero } }
  var seriesCount: Int { scans.count }

  mutating func add(_ series: Ledger.Series, _ rule: RetentionRule, jobVersion: UInt64) {
    scans.append(Scan(series: series, rule: rule, jobVersion: jobVersion))
  }

  /// Adds the series with the oldest executions, for each outcome group that is above the cluster's
  /// limit.
  mutating func addOldestSeries(of machine: StateMachine, maxSeries: Int) {
    let known = Set(scans.map(\.series.id))
    for group in OutcomeGroup.allCases where !excess[group.index].isZero {
      let over = excess[group.index]
      let wanted = over.bytes > 0 ? maxSeries : min(maxSeries, Int(clamping: over.count))
      var oldest: [Scan] = []
      var horizon = Instant.distantFuture
      func cut() {
        guard oldest.count > wanted else { return }
        oldest.sort { $0.series.oldest < $1.series.oldest }
        horizon = oldest[wanted].series.oldest
        oldest.removeLast(oldest.count - wanted)
      }
      for series in machine.ledger.series where series.id.group == group && series.oldest < horizon
      {
        let (rule, jobVersion) = machine.rule(of: series.id)
        guard series.volume.count > rule.keepLast, !known.contains(series.id) else { continue }
        oldest.append(Scan(series: series, rule: rule, jobVersion: jobVersion))
        if oldest.count > 2 * wanted { cut() }
      }
      cut()
      scans += oldest
      horizons[group.index] = horizon
    }
  }

  // MARK: Reading

  func read(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    guard let rewound else { return readShares(step, then: next) }
    // Entries in the future go first. They sort last, so a count limit would otherwise keep them and
    // remove each new execution.
    var probes = scans
    for index in probes.indices { probes[index].futureStart = future }
    return .read(probes.map { $0.read(0) }[...], perRound: RetentionStep.maxScans) { found in
      var expiry = self
      for (index, scan) in scans.enumerated()
      where !found[index].isEmpty
        && scan.rule.removes(oldestOf: scan.series.volume, ended: rewound, at: now)
      {
        expiry.scans[index].futureStart = future
      }
      return expiry.readShares(step, then: next)
    }
  }

  /// No execution ends this late while the step is reading.
  private var future: Instant { now + .minutes(1) }

  private func aged(_ ended: Instant) -> Instant { ended >= future ? rewound ?? ended : ended }

  private func readShares(_ step: RetentionStep, then next: @escaping RetentionStep.Next)
    -> QueryStep
  {
    let share = Int(step.budget.executions) / max(1, scans.count)
    return read(Array(scans.indices), share: max(1, share), round: 1, step, then: next)
  }

  private func read(
    _ indexes: [Int], share: Int, round: Int, _ step: RetentionStep,
    then next: @escaping RetentionStep.Next
  ) -> QueryStep {
    guard !indexes.isEmpty else { return decide(round: round, step, then: next) }
    let part = indexes.prefix(RetentionStep.maxScans)
    return .read(
      part.map { scans[$0].read(share) },
      QueryRun { found in
        var expiry = self
        for (index, records) in zip(part, found) { expiry.scans[index].add(records, of: share) }
        return expiry.read(
          Array(indexes.dropFirst(part.count)), share: share, round: round, step, then: next)
      })
  }

  private func decide(round: Int, _ step: RetentionStep, then next: @escaping RetentionStep.Next)
    -> QueryStep
  {
    var (expiry, step) = (self, step)
    var left = Int(step.budget.executions)
    var excess = excess
    var short = expiry.takeByRules(&left, &excess)
    if short.isEmpty {
      for group in OutcomeGroup.allCases {
        short += expiry.takeOldest(of: group, excess[group.index], &left, &step.hasMore)
      }
    }
    if !short.isEmpty, left > 0, round < Expiry.maxRounds {
      return expiry.read(
        short, share: max(1, left / short.count), round: round + 1, step, then: next)
    }
    if !short.isEmpty { step.hasMore = true }
    let removals = expiry.scans.filter { $0.taken > 0 || expiry.oldest(of: $0) != $0.series.oldest }
      .map { scan in
        CleanCommand.Removal(
          series: scan.series.id, jobVersion: scan.jobVersion,
          entries: Array(scan.entries.prefix(scan.taken)), oldest: expiry.oldest(of: scan))
      }
    return PartKeys(removals).read(step, then: next)
  }

  private func oldest(of scan: Scan) -> Instant {
    guard scan.futureStart == nil else { return scan.series.oldest }
    return scan.taken < scan.entries.count
      ? aged(scan.entries[scan.taken].ended) : stamp + .microseconds(1)
  }

  // MARK: Deciding

  /// Takes the executions that each series' own rule removes. Returns the series that need more
  /// entries read.
  private mutating func takeByRules(_ left: inout Int, _ excess: inout [Volume]) -> [Int] {
    var short: [Int] = []
    for index in scans.indices {
      let scan = scans[index]
      var (kept, taken) = (scan.series.volume, 0)
      for entry in scan.entries {
        guard scan.rule.removes(oldestOf: kept, ended: aged(entry.ended), at: now) else { break }
        guard scan.mayTake(taken), left > 0 else {
          short.append(index)
          break
        }
        kept.subtract(entry.volume)
        excess[scan.series.id.group.index].subtract(entry.volume)
        taken += 1
        left -= 1
      }
      scans[index].taken = taken
    }
    return short
  }

  /// Takes the oldest executions of an outcome group until `excess` is gone. Returns the series
  /// that need more entries read.
  private mutating func takeOldest(
    of group: OutcomeGroup, _ excess: Volume, _ left: inout Int, _ hasMore: inout Bool
  ) -> [Int] {
    guard let horizon = horizons[group.index], !excess.isZero else { return [] }
    var candidates: [(ended: Instant, id: RecordID, scan: Int, index: Int)] = []
    for (number, scan) in scans.enumerated() where scan.series.id.group == group {
      candidates += scan.unprotected.map {
        (scan.entries[$0].ended, scan.entries[$0].id, number, $0)
      }
    }
    candidates.sort { ($0.ended, $0.id) < ($1.ended, $1.id) }
    var (excess, room, short) = (excess, left, [Int]())
    for candidate in candidates {
      guard !excess.isZero, room > 0, candidate.ended <= horizon else { break }
      // Nothing is taken past an unread entry. The loop continues only to find the other series
      // that need more entries read.
      if !scans[candidate.scan].mayTake(candidate.index) { short.append(candidate.scan) }
      if short.isEmpty {
        scans[candidate.scan].taken += 1
        left -= 1
      }
      excess.subtract(scans[candidate.scan].entries[candidate.index].volume)
      room -= 1
    }
    if short.isEmpty, !excess.isZero, room == 0 || horizon != .distantFuture { hasMore = true }
    return short
  }
}
