public import Units

/// Finds the steps of retention for a leader. It starts from nothing in each term.
///
/// One step is under way at a time. A step either removes what the rules give up, or counts what the
/// ledger lacks; they take turns while both have work. While more is left, each step may do twice what
/// has arrived since the last one on top of `RetentionWork.base`. So retention gains on any load, and its
/// entries are large only when those of the load are.
public struct RetentionPlanner: Sendable {
  public enum Pace: Hashable, Sendable {
    /// More is due.
    case behind
    /// The step has done all that was due.
    case caughtUp
    /// Nothing was due.
    case idle
  }

  /// The most series that one step looks at, unless the cluster is above a bound.
  static let maxSeriesSeen = 4_096

  /// Where in `Ledger.series` the next step begins, and how many are left to see; nil for all.
  private var place = 0
  private var unseen: Int?
  /// The same for the event types that are due.
  private var lastType = RecordID.none
  private var unseenTypes: Int?
  private var countedLast = false
  private var hasOtherWork = false
  /// `Ledger.traffic` when the last step began; nil after a rest.
  private var traffic: RetentionWork?
  private var owed = RetentionWork()
  /// Before machine version 9: where the scan of ended executions continues.
  private var scanStart = RecordID.none
  private var usesLedger = false

  public init() {}

  /// Whether a step should not wait for its turn: executions that are created before the ledger is open
  /// have to be measured by reading them, and a new event type shows no events until it is counted.
  public static func isUrgent(_ machine: StateMachine) -> Bool {
    (!machine.ledger.isOpen || !machine.eventLedger.waiting.isEmpty)
      && machine.version >= .v9 && machine.heldSince == nil
  }

  /// Begins a step; `end` takes its answer. Nil while the cluster is held.
  ///
  /// - Parameter now: the time that ages are measured against.
  public mutating func begin(_ machine: StateMachine, now: Instant) -> QueryStep? {
    guard machine.heldSince == nil else { return nil }
    usesLedger = machine.version >= .v9
    guard usesLedger else { return machine.retention(from: scanStart, at: now) }
    var step = RetentionStep(
      command: CleanCommand(revision: machine.ledger.revision, settings: machine.settings.number),
      budget: budget(machine.ledger.traffic))
    if !machine.ledger.isOpen || machine.needsEventCount {
      step.command.opens = true
      hasOtherWork = machine.ledger.isOpen
      return step.answer()
    }
    let census = LedgerBackfill(machine)
    let seriesBackfill = EventSeriesBackfill(machine)
    let types = machine.eventTypes.resources.all.filter(\.hasRule)
    let events = EventTrim(machine, exempt: types.map { machine.eventLedger[$0.id] }, now: now)
    let needsCount = census.hasWork || events.needsCount || seriesBackfill.hasWork
    hasOtherWork = needsCount
    countedLast = needsCount && !countedLast
    if countedLast {
      return census.read(step) { events.count($0) { seriesBackfill.read($0) { $0.answer() } } }
    }
    let expiry = expiry(machine, now: now, maxSeries: Int(step.budget.executions))
    let history = HistoryTrim(machine, now: now)
    let trims = pick(types.compactMap { TypeTrim($0, machine, now: now) })
    return TypeTrim.read(trims[...], EventCut(machine, step)) { cut in
      events.read(cut) { cut in
        cut.finish { history.read($0) { expiry.read($0) { $0.answer() } } }
      }
    }
  }

  /// The command to propose, if any. The next step may begin once that is applied.
  public mutating func end(_ answer: Bytes) -> (command: Command?, pace: Pace) {
    guard usesLedger else {
      let command = RetainCommand(answer[...]) ?? RetainCommand()
      scanStart = command.next
      return (
        command.isEmpty ? nil : Command(CommandHeader(.retain), body: answer),
        command.next != .none || !command.isEmpty ? .behind : .idle
      )
    }
    let result = RetentionStep.Result(answer)
    let command = result.body.isEmpty ? nil : Command(CommandHeader(.clean), body: result.body)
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

  /// Takes the types in turn. The largest comes last in a step, and gets what the others leave of it.
  private mutating func pick(_ due: [TypeTrim]) -> [TypeTrim] {
    let start = due.lowerBound(where: { $0.type <= lastType })
    let picked = (due[start...] + due[..<start]).prefix(TypeTrim.maxTypesPerStep)
    lastType = picked.last?.type ?? .none
    unseenTypes = min(unseenTypes ?? due.count, due.count) - picked.count
    return picked.sorted { $0.series.volume.count < $1.series.volume.count }
  }

  /// Picks the series that a step reads: those that their own rule shortens, and the oldest ones of each
  /// group that is above the cluster's bound. O(series) in that case, else O(`maxSeriesSeen`).
  private mutating func expiry(_ machine: StateMachine, now: Instant, maxSeries: Int) -> Expiry {
    let all = machine.ledger.series
    var expiry = Expiry(machine, now: now)
    let window = expiry.isAboveBound ? all.count : min(all.count, RetentionPlanner.maxSeriesSeen)
    var seen = 0
    while seen < window, expiry.seriesCount < maxSeries {
      let series = all[(place + seen) % all.count]
      let (rule, jobVersion) = machine.rule(of: series.id)
      if rule.removes(oldestOf: series.volume, ended: series.oldest, at: now) {
        expiry.add(series, rule, jobVersion: jobVersion)
      }
      seen += 1
    }
    // The first series has the first claim on a step's bytes, so that place changes even after a round.
    place = all.isEmpty ? 0 : (place + seen + (seen == all.count ? 1 : 0)) % all.count
    unseen = (unseen ?? all.count) - seen
    // What jobs give up by their own rules goes first, or a noisy job would push out the others' history.
    if seen == all.count { expiry.addOldestSeries(of: machine, maxSeries: maxSeries) }
    return expiry
  }
}
