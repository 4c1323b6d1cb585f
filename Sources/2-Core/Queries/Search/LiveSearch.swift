import StateMachine
import Units

/// Selects live executions in memory, using those terms of a filter that need no read of the store.
/// It runs on the event loop. A chunk that cannot match is skipped entirely, and every other
/// execution costs a few comparisons.
struct LiveSearch {
  /// The states to match, as a mask of `LiveBrief.state` bits.
  var states: UInt8 = 0
  var ids: Range<UInt64>
  var created: ClosedRange<Instant>
  /// The slots of the jobs and queues to match; nil matches all.
  var jobs: [Int32]?
  var queues: [Int32]?
  /// Hashes of indexed labels. An execution from `labelsSince` on must have one of them. Nil
  /// matches all.
  var labels: [UInt64]?
  var labelsSince = RecordID.none
  var isDescending: Bool

  private typealias Hit = (id: RecordID, slot: Int32)

  /// Returns the slots of the first `maximum` matches in search order, and whether those are all
  /// the matches.
  consuming func run(_ table: ExecutionTable, maximum: Int) -> (slots: [Int32], isComplete: Bool) {
    var hits: [Hit] = []
    var isComplete = true
    var chunks = (0..<table.chunkCount).filter { mayMatch(table.summary(of: $0)) }.map {
      (number: $0, ids: table.summary(of: $0).ids)
    }
    let isDescending = isDescending
    chunks.sort { isDescending ? $0.ids.maximum > $1.ids.maximum : $0.ids.minimum < $1.ids.minimum }
    let filter = LiveFilter(jobs: jobs, queues: queues, labels: labels)
    for chunk in chunks where mayMatch(table.summary(of: chunk.number)) {
      let briefs = table.summary(of: chunk.number).briefs
      for step in briefs.indices {
        // Ids usually increase with the index, so in this direction the best matches come first.
        let index = isDescending ? briefs.count - 1 - step : step
        let brief = briefs[index]
        guard brief.state & states != 0,
          brief.id < labelsSince || filter.passes(labels: brief.labels),
          ids.contains(brief.id.rawValue), filter.passes(job: brief.job, queue: brief.queue)
        else { continue }
        let slot = ExecutionTable.slot(chunk: chunk.number, place: index)
        guard matches(table[slot]) else { continue }
        hits.append((brief.id, slot))
        if hits.count == 2 * maximum + 1 { isComplete = keepBest(maximum, of: &hits) && isComplete }
      }
      if hits.count > maximum { isComplete = keepBest(maximum, of: &hits) && isComplete }
    }
    _ = keepBest(maximum, of: &hits)
    return (hits.map(\.slot), isComplete)
  }

  private static func bits(of slots: [Int32]?) -> UInt64 {
    slots?.reduce(0) { $0 | LiveSummary.bit(ofSlot: $1) } ?? .max
  }

  private func mayMatch(_ chunk: LiveSummary) -> Bool {
    chunk.states & states != 0 && chunk.ids.maximum.rawValue >= ids.lowerBound
      && chunk.ids.minimum.rawValue < ids.upperBound && chunk.created.maximum >= created.lowerBound
      && chunk.created.minimum <= created.upperBound && chunk.jobs & LiveSearch.bits(of: jobs) != 0
      && chunk.queues & LiveSearch.bits(of: queues) != 0
  }

  private mutating func matches(_ execution: borrowing LiveExecution) -> Bool {
    // Ids increase with the creation time, so one execution outside the time range rules out many
    // others.
    if execution.created < created.lowerBound {
      ids = execution.id.rawValue + 1..<ids.upperBound
    } else if execution.created > created.upperBound {
      ids = ids.lowerBound..<execution.id.rawValue
    }
    let hashes = execution.labelHashes
    guard created.contains(execution.created), jobs?.contains(execution.job) ?? true,
      queues?.contains(execution.queue) ?? true
    else { return false }
    return execution.id < labelsSince || labels?.contains(where: hashes.contains) ?? true
  }

  /// Sorts the hits, keeps the best `maximum`, and narrows the search to ids that could replace one
  /// of them.
  /// - Returns: true if no hit was dropped.
  private mutating func keepBest(_ maximum: Int, of hits: inout [Hit]) -> Bool {
    let isDescending = isDescending
    hits.sort { isDescending ? $0.id > $1.id : $0.id < $1.id }
    guard hits.count > maximum else { return true }
    let edge = hits[maximum].id.rawValue
    ids = ids.clamped(to: isDescending ? edge + 1..<UInt64.max : 0..<edge)
    hits.removeLast(hits.count - maximum)
    return false
  }
}
