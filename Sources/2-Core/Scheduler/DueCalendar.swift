import Cron
import StateMachine
import Units

/// Computes the scheduled times of schedules for one zone bundle. It caches parsed expressions,
/// which depend only on the schedule's version and the bundle.
struct DueCalendar: Sendable {
  private struct Parsed: Sendable {
    var number: UInt64
    var recurrence: Recurrence
    var zone: Zone
    /// The delay after the expression's times at which the schedule fires, within its `spread`.
    var shift: TimeSpan
    /// The expression's times up to and including this one do not fire. An interval that counts
    /// from the schedule's creation first fires one interval later, and `shift` must not turn the
    /// creation time into a future run.
    var excludedThrough: Instant?
    var exclusions: Exclusions?

    /// Maps `time` to an unshifted bound: the expression's times after the result are those that
    /// fire after `time`.
    func lowerBound(for time: Instant) -> Instant {
      excludedThrough.map { max($0, time - shift) } ?? time - shift
    }
  }

  private var hash: Hash128?
  /// The encoded bundle, kept until the first zone is needed. A leader whose schedules all use UTC
  /// never decodes it, and a new leader is not delayed by it.
  private var undecodedBundle: Bytes?
  private var bundle: ZoneBundle?
  private var zones: [String: Zone] = [:]
  /// The parsed schedules. The dictionary is only used for lookups, so its order does not matter.
  private var parsed: [RecordID: Parsed] = [:]

  /// Parsed expressions that many schedules use and that mean the same for each of them.
  private var shared: [String: Recurrence] = [:]

  /// The cache is cleared when it reaches this size, which also evicts deleted schedules.
  private static let maxParsed = 200_000

  /// The total cost of all calls to `stretch`, and of the walks over single times.
  private(set) var work = 0

  mutating func addWork(_ cost: Int) { work += cost }

  init() {}

  /// Creates a calendar for schedules in one zone. The bundle is needed only for their exclusions.
  init(zone: Zone, named name: String, bundle: ZoneBundle?) {
    zones[name] = zone
    self.bundle = bundle
  }

  /// Switches to the zone data in `state` if it has changed.
  mutating func setZones(_ state: ZoneState) {
    if hash == state.hash { return }
    hash = state.hash
    zones.removeAll()
    parsed.removeAll()
    bundle = nil
    // Before the founding entry, UTC is the only zone.
    undecodedBundle = state.bundle.isEmpty ? nil : state.bundle
  }

  /// Returns the first scheduled time after `time` between the schedule's start and end, or
  /// `distantFuture` if there is none.
  mutating func next(of schedule: ScheduleState, after time: Instant) -> Instant {
    guard let known = read(schedule) else { return .distantFuture }
    // A scheduled time that equals the start is included.
    let from =
      schedule.start == .epoch ? time : max(time, schedule.start - .microseconds(1))
    guard
      let next = known.recurrence.next(after: known.lowerBound(for: from), in: known.zone)
        .map({ $0 + known.shift })
    else { return .distantFuture }
    return schedule.end != .epoch && next > schedule.end ? .distantFuture : next
  }

  /// Returns the first undecided scheduled time, or the reason why there is none.
  mutating func nextDue(of schedule: ScheduleState) -> NextDue {
    var due = NextDue(
      schedule: schedule.id, number: schedule.number, decided: schedule.decided,
      next: next(of: schedule, after: schedule.decided), problem: problem(of: schedule))
    due.excludedUntil = excludedUntil(schedule, from: due.next)
    return due
  }

  mutating func stretch(of schedule: ScheduleState, from time: Instant) -> Exclusions.Stretch {
    guard schedule.hasExclusions, let exclusions = read(schedule)?.exclusions else {
      return Exclusions.Stretch(cause: nil, end: .distantFuture)
    }
    work += exclusions.cost
    return exclusions.stretch(from: time)
  }

  /// Returns the last scheduled time that is before `time` and not after the schedule's end.
  mutating func last(of schedule: ScheduleState, before time: Instant) -> Instant? {
    guard let known = read(schedule) else { return nil }
    let bound =
      schedule.end == .epoch ? time : min(time, schedule.end + .microseconds(1))
    return known.recurrence.previous(before: bound - known.shift, in: known.zone)
      .flatMap { $0 == known.excludedThrough ? nil : $0 + known.shift }
  }

  /// Returns the number of scheduled times after `lower`, up to and including `upper`.
  mutating func count(
    of schedule: ScheduleState, after lower: Instant, through upper: Instant
  ) -> UInt64 {
    guard lower < upper, let known = read(schedule) else { return 0 }
    let (from, through) = (known.lowerBound(for: lower), upper - known.shift)
    guard from < through else { return 0 }
    return UInt64(clamping: known.recurrence.count(after: from, through: through, in: known.zone))
  }

  /// Returns the reason why the schedule's times cannot be computed, or an empty string if they
  /// can.
  mutating func problem(of schedule: ScheduleState) -> String {
    if read(schedule) != nil { return "" }
    if zone(schedule.zone) == nil {
      return "the cluster's zone data has no time zone '\(schedule.zone)': choose another zone"
    }
    do throws(CronError) {
      _ = try Recurrence(parsing: schedule.expression, spread: 0, anchor: .epoch)
      return "the scheduled times cannot be computed"
    } catch {
      return "cannot parse '\(schedule.expression)': \(error.message)"
    }
  }

  /// Returns the delay of a schedule within its `spread`. The delay is derived from the id, so it
  /// is stable and differs between schedules.
  static func shift(of schedule: ScheduleState) -> TimeSpan {
    guard schedule.spread >= .seconds(1) else { return .zero }
    var generator = SeededGenerator(seed: schedule.id.rawValue)
    let seconds = UInt64(schedule.spread.microseconds / 1_000_000)
    return .seconds(Int64(generator.below(seconds)))
  }

  /// Returns the parsed schedule, or nil if its expression or zone is unusable. An accepted
  /// schedule is always usable unless a new bundle lacks its zone. In that case it does not fire
  /// until it is changed.
  private mutating func read(_ schedule: ScheduleState) -> Parsed? {
    if let known = parsed[schedule.id], known.number == schedule.number { return known }
    guard let zone = zone(schedule.zone) else { return nil }
    let recurrence: Recurrence
    var shift = TimeSpan.zero
    if schedule.expression.isEmpty {
      recurrence = .once(schedule.once)
    } else {
      let start = schedule.start == .epoch ? schedule.created : schedule.start
      let anchor = schedule.anchor == .epoch ? start : schedule.anchor
      shift = DueCalendar.shift(of: schedule)
      do throws(CronError) {
        recurrence = try parse(schedule, anchor: anchor)
      } catch {
        return nil
      }
    }
    if parsed.count >= DueCalendar.maxParsed { parsed.removeAll() }
    var known = Parsed(
      number: schedule.number, recurrence: recurrence, zone: zone, shift: shift)
    if case .interval = recurrence, shift > .zero, schedule.anchor == .epoch,
      schedule.start == .epoch
    {
      known.excludedThrough = Instant(seconds: schedule.created.seconds)
    }
    if schedule.hasExclusions {
      known.exclusions = Exclusions(of: schedule, home: zone) { self.zone($0) }
    }
    parsed[schedule.id] = known
    return known
  }

  private mutating func parse(
    _ schedule: ScheduleState, anchor: Instant
  ) throws(CronError) -> Recurrence {
    let text = schedule.expression
    if let known = shared[text] { return known }
    let recurrence = try Recurrence(parsing: text, spread: schedule.id.rawValue, anchor: anchor)
    // An expression with `H` cannot be shared, because the value of `H` depends on the schedule.
    if case .cron = recurrence, shared.count < 1_024,
      !text.utf8.contains(where: { $0 == UInt8(ascii: "H") || $0 == UInt8(ascii: "h") })
    {
      shared[text] = recurrence
    }
    return recurrence
  }

  /// Clears the per-schedule cache.
  mutating func forgetSchedules() { parsed.removeAll(keepingCapacity: true) }

  /// Returns a note on how a clock change affects a scheduled time, or an empty string if it has no
  /// effect.
  mutating func transitionNote(of schedule: ScheduleState, at due: Instant) -> String {
    guard let known = read(schedule), schedule.zone != "UTC" else { return "" }
    let plain = due - known.shift
    let before = known.recurrence.previous(before: plain, in: known.zone) ?? plain - .seconds(1)
    return known.recurrence.preview(after: before, count: 1, in: known.zone).first?.note ?? ""
  }

  mutating func zone(_ name: String) -> Zone? {
    if name == "UTC" { return .utc }
    if let known = zones[name] { return known }
    // The node that proposed the founding entry has already verified every zone in the bundle.
    if let bytes = undecodedBundle {
      undecodedBundle = nil
      bundle = try? ZoneBundle(verified: bytes)
    }
    guard let zone = try? bundle?.zone(named: name) else { return nil }
    zones[name] = zone
    return zone
  }
}
