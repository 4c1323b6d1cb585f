import Definitions
public import Queries
public import StateMachine
public import Units

/// Plans the steps of retention on the leader. Each term starts with a new planner.
///
/// Only one step is in progress at a time. A step either removes expired records or adds missing
/// entries to the ledger, and the two kinds alternate while both have work. While there is a
/// backlog, each step may do `RetentionWork.base` plus twice the work that has arrived since the
/// previous step. Retention therefore catches up under any load, and its log entries are large only
/// when the load's entries are large too.
public struct RetentionPlanner: Sendable {
  public enum Pace: Hashable, Sendable {
    /// More work is due.
    case behind
    /// The step has done all the work that was due.
    case caughtUp
    /// No work was due.
    case idle
  }

  /// The maximum number of series that one step examines, unless the cluster is above a limit.
  static let maxSeriesSeen = 4_096

  /// The index in `Ledger.series` at which the next step starts, and the number of series that
  /// remain to be examined (nil means all).
  private var nextSeries = 0
  private var unseen: Int?
  /// The last event type that was trimmed, and the number of due types that remain (nil means all).
  private var lastType = RecordID.none
  private var unseenTypes: Int?
  private var lastVersion: Bytes = []
  private var countedLast = false
  private var hasOtherWork = false
  /// The value of `Ledger.traffic` when the last step began, or nil if retention has caught up
  /// since.
  private var traffic: RetentionWork?
  private var owed = RetentionWork()

  public init() {}

  /// Whether the next step should run without the usual delay. Executions that are created before
  /// the ledger is open must later be read to be measured, and a new event type shows no events
  /// until it has been counted.
  public static func isUrgent(_ machine: StateMachine) -> Bool {
    (!machine.ledger.isOpen || !machine.eventLedger.waiting.isEmpty) && machine.heldSince == nil
  }

  /// Begins a step. The caller passes the query's response to `end`. Returns nil while the cluster
  /// is held after a restore.
  ///
  /// - Parameter now: the time that ages are measured against.
  public mutating func begin(_ machine: StateMachine, now: Instant) -> QueryStep? {
    guard machine.heldSince == nil else { return nil }
    var step = RetentionStep(
      command: CleanCommand(revision: machine.ledger.revision, settings: machine.settings.number),
      budget: budget(machine.ledger.traffic))
    step.lastVersion = lastVersion
    if !machine.ledger.isOpen || machine.needsEventCount {
      step.command.opens = true
      hasOtherWork = machine.ledger.isOpen
      return step.answer()
    }
    let backfill = LedgerBackfill(machine)
    let seriesBackfill = EventSeriesBackfill(machine)
    let types = machine.eventTypes.resources.all.filter(\.hasRule)
    let events = EventTrim(machine, exempt: types.map { machine.eventLedger[$0.id] }, now: now)
    let needsCount = backfill.hasWork || events.needsCount || seriesBackfill.hasWork
    hasOtherWork = needsCount
    countedLast = needsCount && !countedLast
    if countedLast {
      return backfill.read(step) { events.count($0) { seriesBackfill.read($0) { $0.answer() } } }
    }
    let expiry = expiry(machine, now: now, maxSeries: Int(step.budget.executions))
    let history = HistoryTrim(machine, now: now)
    let trims = pick(types.compactMap { TypeTrim($0, machine, now: now) })
    return TypeTrim.read(trims[...], EventCut(machine, step)) { cut in
      events.read(cut) { cut in
        cut.finish { history.read($0) { expiry.read($0) { VersionTrim.read($0) { $0.answer() } } } }
      }
    }
  }

  /// Ends a step, and returns the command to propose, if any. The next step may begin once that
  /// command has been applied.
  public mutating func end(_ answer: Bytes) -> (command: Command?, pace: Pace) {
    let result = RetentionStep.Result(answer)
    let command = result.body.isEmpty ? nil : Command(CommandHeader(.clean), body: result.body)
    lastVersion = result.lastVersion
    owed = owed.combined(with: result.done) { $0 - min($0, $1) }
    if result.hasMore { (unseen, unseenTypes) = (nil, nil) }
    if result.hasMore || hasOtherWork || max(unseen ?? 0, unseenTypes ?? 0) > 0 {
      return (command, .behind)
    }
    (unseen, unseenTypes, traffic, owed) = (nil, nil, nil, RetentionWork())
    return (command, command == nil ? .idle : .caughtUp)
  }

  private mutating func budget(_ total: RetentionWork) -> RetentionWork {
    owed.add(total.combined(with: traffic ?? total) { 2 &* ($0 &- $1) })
    owed = owed.combined(with: .max, min)
    traffic = total
    return owed.combined(with: .base, +).combined(with: .max, min)
  }

  /// Picks event types in round-robin order. Within a step the largest type comes last, so that it
  /// gets the budget that the others leave unused.
  private mutating func pick(_ due: [TypeTrim]) -> [TypeTrim] {
    let start = due.lowerBound(where: { $0.type <= lastType })
    let picked = (due[start...] + due[..<start]).prefix(TypeTrim.maxTypesPerStep)
    lastType = picked.last?.type ?? .none
    unseenTypes = min(unseenTypes ?? due.count, due.count) - picked.count
    return picked.sorted { $0.series.volume.count < $1.series.volume.count }
  }

  /// Picks the series that a step reads: those in which their own rule removes executions, and the
  /// oldest series of each group that is above the cluster's limit. Takes O(series) if the cluster
  /// is above a limit, and O(`maxSeriesSeen`) otherwise.
  private mutating func expiry(_ machine: StateMachine, now: Instant, maxSeries: Int) -> Expiry {
    let all = machine.ledger.series
    var expiry = Expiry(machine, now: now)
    let window = expiry.isAboveBound ? all.count : min(all.count, RetentionPlanner.maxSeriesSeen)
    var seen = 0
    while seen < window, expiry.seriesCount < maxSeries {
      let series = all[(nextSeries + seen) % all.count]
      let (rule, jobVersion) = machine.rule(of: series.id)
      if rule.removes(oldestOf: series.volume, ended: series.oldest, at: now) {
        expiry.add(series, rule, jobVersion: jobVersion)
      }
      seen += 1
    }
    // The first series has first claim on a step's bytes, so the starting index moves even after a
    // full pass.
    nextSeries = all.isEmpty ? 0 : (nextSeries + seen + (seen == all.count ? 1 : 0)) % all.count
    unseen = (unseen ?? all.count) - seen
    // Apply the jobs' own rules first. Otherwise a busy job would push out the history of other
    // jobs.
    if seen == all.count { expiry.addOldestSeries(of: machine, maxSeries: maxSeries) }
    return expiry
  }
}
