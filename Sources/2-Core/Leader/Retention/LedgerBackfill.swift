import Queries
import StateMachine
import Units

/// Brings the ledger up to date by reading the store. It first processes the ledger's notes, and
/// then adds the executions that ended before the ledger was opened. Only retention steps change
/// existing entries, and they run one at a time, so no execution is counted twice.
struct LedgerBackfill: Sendable {
  /// An ended execution that may not have a ledger entry yet.
  private struct Candidate: Sendable {
    /// The number of the execution's note, or else the execution's id.
    var position: UInt64
    var id: RecordID
    var finished: FinishedExecution
    var hasSeparatePayload = false
    var footprint = Footprint()

    var hasEarlierAttempts: Bool { finished.last.number != 1 }

    var reads: [StoreRead] {
      let attempts = Keys.starting(with: Keys.key(.attempt, id))
      return (hasSeparatePayload ? [.get(Keys.key(.payload, id))] : [])
        + (hasEarlierAttempts
          ? [.scan(attempts, reversed: false, limit: 1_000, bytes: 256 << 10)] : [])
    }

    /// - Parameter found: the results of `reads`.
    func measured(_ found: ArraySlice<[StoreRecord]>) -> CleanCommand.Item {
      var footprint = footprint
      footprint.logBytes = finished.last.logged
      if hasSeparatePayload, let payload = found.first?.first {
        footprint.payloadBytes = UInt32(clamping: payload.value.count)
      }
      if hasEarlierAttempts {
        for record in found.last ?? [] {
          footprint.logBytes += AttemptRecord(record.value)?.logged ?? 0
        }
      }
      // A returned lease may have left a log that no attempt record mentions.
      let parts: LedgerEntry.Parts = hasEarlierAttempts ? [.attempts, .logChunks] : .logChunks
      return CleanCommand.Item(
        job: finished.job, entry: LedgerEntry(id, finished, footprint, parts: parts))
    }
  }

  private static let maxExecutions: UInt64 = 2_000
  /// The limit is low because each payload may be several megabytes.
  private static let maxPayloadsPerRound = 8
  private static let maxRounds = 64

  private let notes: Range<UInt64>
  private let uncounted: Range<UInt64>
  private var candidates: ArraySlice<Candidate> = []
  private var withdrawn: [(position: UInt64, item: CleanCommand.Item)] = []
  private var removedRuns: [PartSweep.Run] = []
  /// The position after the last record that was read.
  private var end: UInt64 = 0

  init(_ machine: StateMachine) {
    notes = machine.ledger.notes
    uncounted = machine.ledger.uncounted
  }

  var hasWork: Bool { !notes.isEmpty || !uncounted.isEmpty }

  func read(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    guard hasWork else { return next(step) }
    let (kind, range): (Keys.Kind, _) =
      notes.isEmpty ? (.finished, uncounted) : (.ledgerNote, notes)
    let keys = Keys.Range(
      lower: Keys.key(kind, range.lowerBound), upper: Keys.key(kind, range.upperBound))
    let limit = Int(min(2 * step.budget.executions, LedgerBackfill.maxExecutions))
    let bytes = 4 << 20
    return .read(
      [.scan(keys, reversed: false, limit: limit, bytes: bytes)],
      QueryRun { found in
        var backfill = self
        let records = found[0].compactMap { record in
          Keys.number(record.key).map { (position: $0, value: record.value) }
        }
        let isCut = found[0].count >= limit || found[0].storedBytes >= bytes
        backfill.end = records.last.flatMap { isCut ? $0.position + 1 : nil } ?? range.upperBound
        if kind == .ledgerNote { return backfill.follow(records, step, then: next) }
        for (position, value) in records { backfill.add(RecordID(position), value, at: position) }
        return backfill.sift(step, then: next)
      })
  }

  private mutating func add(_ id: RecordID, _ record: Bytes, at position: UInt64) {
    guard let finished = FinishedExecution(record) else { return }
    candidates.append(Candidate(position: position, id: id, finished: finished))
  }

  /// Reads the records that the notes refer to.
  private func follow(
    _ records: [(position: UInt64, value: Bytes)], _ step: RetentionStep,
    then next: @escaping RetentionStep.Next
  ) -> QueryStep {
    var seen: Set<LedgerNote> = []
    var (notes, reads) = ([(UInt64, LedgerNote)](), [StoreRead]())
    var runs: [PartSweep.Run] = []
    for (position, value) in records {
      guard let note = LedgerNote(value), seen.insert(note).inserted else { continue }
      switch note {
      case .unmeasured(let id): reads.append(.get(Keys.key(.finished, id)))
      case .deleted(let key): reads.append(.get(key))
      case .runRemoved(let id, let job):
        runs.append(PartSweep.Run(position: position, id: id, job: job))
        continue
      }
      notes.append((position, note))
    }
    return .read(
      reads,
      QueryRun { [notes, runs] found in
        var backfill = self
        backfill.removedRuns = runs
        for ((position, note), records) in zip(notes, found) {
          guard let record = records.first else { continue }
          if case .unmeasured(let id) = note {
            backfill.add(id, record.value, at: position)
          } else if let entry = LedgerEntry(record), let job = Keys.id(record.key) {
            backfill.withdrawn.append((position, CleanCommand.Item(job: job, entry: entry)))
          }
        }
        return backfill.sift(step, then: next)
      })
  }

  /// Drops the candidates that already have a ledger entry, and reads the creation records of the
  /// others.
  private func sift(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    let reads = candidates.flatMap { candidate -> [StoreRead] in
      [
        .get(LedgerEntry.key(candidate.id, candidate.finished)),
        .get(Keys.key(.creation, candidate.finished.job.rawValue, candidate.id.rawValue)),
      ]
    }
    return .read(
      reads,
      QueryRun { found in
        var backfill = self
        backfill.candidates = []
        for (index, var candidate) in candidates.enumerated() where found[2 * index].isEmpty {
          // If the creation record is missing, a client has just deleted the execution.
          guard let record = found[2 * index + 1].first else { continue }
          let payload = NewExecutionRecord(
            job: candidate.finished.job, id: candidate.id, record.value)?
            .payload
          candidate.hasSeparatePayload = payload == nil
          candidate.footprint.payloadBytes = UInt32(clamping: payload?.count ?? 0)
          backfill.candidates.append(candidate)
        }
        return backfill.measure(round: 0, bytes: 0, step, then: next)
      })
  }

  private func measure(
    round: Int, bytes: Int, _ step: RetentionStep, then next: @escaping RetentionStep.Next
  ) -> QueryStep {
    guard !candidates.isEmpty, round < LedgerBackfill.maxRounds, bytes < step.budget.bytes else {
      let step = finish(step)
      let runs = removedRuns.filter { $0.position < step.command.notesEnd }
      return PartSweep(runs).read(step, then: next)
    }
    var (payloads, scans) = (0, 0)
    let part = candidates.prefix { candidate in
      if candidate.hasSeparatePayload { payloads += 1 }
      if candidate.hasEarlierAttempts { scans += 1 }
      return payloads <= LedgerBackfill.maxPayloadsPerRound && scans <= RetentionStep.maxScans
    }
    return .read(
      part.flatMap(\.reads),
      QueryRun { found in
        var (backfill, step, rest) = (self, step, found[...])
        for candidate in part {
          let count = candidate.reads.count
          step.command.entered.append(candidate.measured(rest.prefix(count)))
          rest = rest.dropFirst(count)
        }
        backfill.candidates = candidates.dropFirst(part.count)
        return backfill.measure(
          round: round + 1, bytes: found.reduce(bytes) { $0 + $1.storedBytes }, step, then: next)
      })
  }

  private func finish(_ step: RetentionStep) -> RetentionStep {
    var step = step
    let end = candidates.first?.position ?? end
    if notes.isEmpty { step.command.countedEnd = end } else { step.command.notesEnd = end }
    step.command.withdrawn = withdrawn.filter { $0.position < end }.map(\.item)
    step.done.add(RetentionWork(executions: UInt64(step.command.entered.count)))
    return step
  }
}
