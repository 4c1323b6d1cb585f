import Definitions
import Queries
import StateMachine
import Units

/// Removes the hosts, items and command steps of the runs that have been removed.
///
/// Such a part belongs to no series, so that it neither counts toward a limit nor is removed before its
/// run. Its ledger entry is stored under the id of the run instead of the id of the job.
struct PartSweep: Sendable {
  struct Run: Sendable {
    /// The number of the run's `LedgerNote`.
    var position: UInt64
    var id: RecordID
    var job: RecordID
  }

  private static let minPartsPerRun = 8

  private var runs: ArraySlice<Run>
  /// The removals that have been read, each with its note and with whether it lists all parts of its run.
  private var found: [(position: UInt64, removal: CleanCommand.Removal, isWhole: Bool)] = []

  init(_ runs: [Run]) { self.runs = runs[...] }

  func read(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    let budget = 2 * Int(step.budget.executions)
    guard !runs.isEmpty, found.reduce(0, { $0 + $1.removal.entries.count }) < budget else {
      return finish(step, then: next)
    }
    let round = runs.prefix(RetentionStep.maxScans)
    // The first run gets a whole budget, because the notes after it stay until it is gone.
    let share = max(PartSweep.minPartsPerRun, budget / runs.count)
    let limits = round.indices.map { $0 == 0 ? budget : share }
    let reads = zip(round, limits).map { run, limit in
      StoreRead.scan(
        Keys.starting(with: Keys.key(.ledgerEntry, run.id)), reversed: false, limit: limit,
        bytes: 64 << 20)
    }
    return .read(
      reads,
      QueryRun { results in
        var sweep = self
        sweep.runs = runs.dropFirst(round.count)
        for (index, run) in round.enumerated() where !results[index].isEmpty {
          let removal = CleanCommand.Removal(
            series: Ledger.SeriesID(job: run.job, group: .completed), jobVersion: 0,
            entries: results[index].compactMap(LedgerEntry.init), oldest: .epoch, run: run.id)
          sweep.found.append((run.position, removal, results[index].count < limits[index]))
        }
        return sweep.read(step, then: next)
      })
  }

  /// Keeps the notes from the first run that still has parts after this step. Processing a note again
  /// does no harm.
  private func finish(_ step: RetentionStep, then next: @escaping RetentionStep.Next) -> QueryStep {
    PartKeys(found.map(\.removal)).read(step) { step in
      var step = step
      let unfinished = zip(found, step.command.removals).first { planned, kept in
        !planned.isWhole || kept.entries.count < planned.removal.entries.count
      }
      if let position = unfinished?.0.position ?? runs.first?.position {
        (step.command.notesEnd, step.hasMore) = (position, true)
      }
      return next(step)
    }
  }
}
