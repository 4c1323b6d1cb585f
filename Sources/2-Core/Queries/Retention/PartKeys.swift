package import StateMachine
import Units

/// Reads the keys of the attempts and log chunks of the executions that a step removes. The removal
/// of a series stops before the first execution whose keys do not fit into the step.
package struct PartKeys: Sendable {
  /// One scan of the store, for the entry at `entryIndex` in a removal.
  private struct Wanted: Sendable {
    var removal: Int
    var entryIndex: Int
    var kind: Keys.Kind
  }

  /// The maximum numbers of keys in one scan and in one step.
  static let maxKeysPerScan = 2_000
  private static let maxKeys = 50_000
  private static let maxAttemptBytes = 256 << 10

  private var removals: [CleanCommand.Removal]
  private var wanted: ArraySlice<Wanted> = []
  private var keyCount = 0
  private var bytes: UInt64 = 0

  package init(_ removals: [CleanCommand.Removal]) {
    self.removals = removals
    for (number, removal) in removals.enumerated() {
      for (index, entry) in removal.entries.enumerated() {
        if entry.parts.contains(.attempts) {
          wanted.append(Wanted(removal: number, entryIndex: index, kind: .attempt))
        }
        if entry.parts.contains(.logChunks) {
          wanted.append(Wanted(removal: number, entryIndex: index, kind: .log))
        }
      }
    }
  }

  package func read(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    // The first scan always fits, so that an execution of any size is eventually removed.
    var planned = bytes
    var count = 0
    for scan in wanted.prefix(RetentionStep.maxScans) {
      guard planned < step.budget.bytes, keyCount < PartKeys.maxKeys else { break }
      if scan.kind == .log, let entry = entry(of: scan) { planned += entry.logBytes }
      count += 1
    }
    guard count > 0 else { return next(finish(step)) }
    let round = wanted.prefix(count).filter { entry(of: $0) != nil }
    var rest = self
    rest.wanted.removeFirst(count)
    let reads = round.map { scan in
      StoreRead.scan(
        Keys.starting(
          with: Keys.key(scan.kind, removals[scan.removal].entries[scan.entryIndex].id)),
        reversed: false, limit: PartKeys.maxKeysPerScan, bytes: maxBytes(of: scan, step))
    }
    return .read(
      reads,
      QueryRun { [rest] found in
        var (parts, step) = (rest, step)
        for (scan, records) in zip(round, found) { parts.add(records, of: scan, &step) }
        return parts.read(step, then: next)
      })
  }

  /// Returns the entry that a scan is for, or nil if the removal has been cut short before that
  /// entry.
  private func entry(of scan: Wanted) -> LedgerEntry? {
    removals[scan.removal].entries.dropFirst(scan.entryIndex).first
  }

  private func maxBytes(of scan: Wanted, _ step: RetentionStep) -> Int {
    scan.kind == .log ? Int(step.budget.bytes) : PartKeys.maxAttemptBytes
  }

  private mutating func add(_ records: [StoreRecord], of scan: Wanted, _ step: inout RetentionStep)
  {
    guard entry(of: scan) != nil else { return }
    guard keyCount < PartKeys.maxKeys else { return cut(at: scan, &step) }
    let size = records.storedBytes
    removals[scan.removal].keys += records.map(\.key)
    keyCount += records.count
    bytes += UInt64(size)
    if records.count >= PartKeys.maxKeysPerScan || size >= maxBytes(of: scan, step) {
      cut(at: scan, &step)
    }
  }

  private mutating func cut(at scan: Wanted, _ step: inout RetentionStep) {
    guard let first = entry(of: scan) else { return }
    removals[scan.removal].oldest = first.ended
    removals[scan.removal].entries.removeSubrange(scan.entryIndex...)
    step.hasMore = true
  }

  private func finish(_ step: RetentionStep) -> RetentionStep {
    var (parts, step) = (self, step)
    for scan in wanted { parts.cut(at: scan, &step) }
    step.command.removals = parts.removals
    let count = parts.removals.reduce(0) { $0 + $1.entries.count }
    step.done.add(RetentionWork(executions: UInt64(count), bytes: bytes))
    return step
  }
}
