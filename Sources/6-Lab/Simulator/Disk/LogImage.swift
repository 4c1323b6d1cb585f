import Journal
import Units

/// The expected contents of a log after its batches. The image is kept outside the log, to be
/// compared with what recovery reads from the bytes.
struct LogImage: Equatable {
  var hardState = HardState()
  var base = LogPosition.zero
  var entries: [JournalEntryHeader] = []

  var last: LogPosition { entries.last?.position ?? base }

  /// Returns the term at `index`, or nil if there is no such entry.
  func term(at index: LogIndex) -> Term? {
    if index == base.index { return base.term }
    let position = index.distance(from: base.index) - 1
    return entries.indices.contains(position) ? entries[position].term : nil
  }

  func holds(_ position: LogPosition) -> Bool {
    position.index <= base.index || term(at: position.index) == position.term
  }

  mutating func apply(_ batch: LogBatch) {
    if let reset = batch.reset {
      base = reset
      entries.removeAll()
    }
    if let state = batch.hardState { hardState = state }
    if let first = batch.truncateFrom {
      entries.removeLast(max(0, last.index.distance(from: first) + 1))
    }
    for entry in batch.entries { entries.append(entry.header) }
    if let position = batch.compactUpTo {
      let count = position.index.distance(from: base.index)
      if count > 0 {
        entries.removeFirst(count)
        base = position
      }
    }
  }

  /// Whether recovery may return `log` if the state is at `applied` and the batches `later` were in
  /// progress. An earlier start may have compacted the log up to `compactedDamage` and died before
  /// the log was open.
  func admits(
    _ log: RecoveredLog, after later: [LogBatch], applied: LogPosition,
    compactedDamage: LogIndex
  ) -> Bool {
    var image = self
    if image.equals(log, applied, compactedDamage) { return true }
    for batch in later {
      image.apply(batch)
      if image.equals(log, applied, compactedDamage) { return true }
    }
    return false
  }

  private func equals(
    _ log: RecoveredLog, _ applied: LogPosition, _ compactedDamage: LogIndex
  ) -> Bool {
    guard hardState == log.hardState else { return false }
    if base == log.base && entries == log.entries { return true }
    var compactedUpTo = compactedDamage
    if case .bodiesDamaged = log.decision { compactedUpTo = log.base.index }
    // Damaged entries that the state already contains were compacted.
    if log.base.index > base.index, log.base.index <= min(applied.index, compactedUpTo) {
      return entries.drop { $0.index <= log.base.index }.elementsEqual(log.entries)
    }
    // A snapshot was installed, and the log was about to be reset.
    return log.entries.isEmpty && log.base == applied && applied.index > base.index
  }
}
