package import Units

/// The states of one schedule's times (decision 0102). A time without an entry has never been decided,
/// unless it lies in `unknown`.
package struct TimeHistory: Sendable {
  /// The number of ranges that are kept besides those that are open or owed.
  package static let maxSettled = 1_000
  /// A schedule that owes more ranges is paused.
  package static let maxOwed = 10_000
  private static let maxUnknown = 16

  /// Sorted by time. No range begins before the previous one has ended.
  package private(set) var ranges: [StateRange] = []
  /// The sorted periods in which a time without an entry may have run.
  package internal(set) var unknown: [ClosedRange<Instant>] = []
  /// The periods whose times the leader has yet to compute, oldest first.
  package internal(set) var gaps: [TimeGap] = []

  /// The numbers of ranges with the corresponding property of `TimeEntry`.
  package private(set) var lastingDebts = 0
  private(set) var undone = 0
  private var pinned = 0
  private var letters = 0

  /// The changes that `TimeTable` has yet to store, in order.
  var edits: [(range: StateRange, isAdded: Bool)] = []

  package init() {}

  // MARK: Reading

  /// Returns the index of the first range that does not end before `time`.
  package func position(of time: Instant) -> Int {
    // Most calls are about the newest time.
    guard let last = ranges.last, last.times.last >= time else { return ranges.count }
    return ranges.lowerBound { $0.times.last < time }
  }

  package func entry(at time: Instant) -> TimeEntry? {
    let index = position(of: time)
    return index < ranges.count && ranges[index].times.contains(time) ? ranges[index].entry : nil
  }

  /// Returns the ranges that reach into a period, cut to fit it.
  package func ranges(from start: Instant, before end: Instant) -> [StateRange] {
    ranges[position(of: start)...].prefix { $0.times.first < end }
      .compactMap { $0.part(from: start, before: end) }
  }

  package func isUnknown(_ time: Instant) -> Bool { unknown.contains { $0.contains(time) } }

  /// Returns the newest time that is not skipped. Times after `now` stem from a clock that was ahead.
  package func newestUnskipped(at now: Instant) -> StateRange? {
    let end = ranges.lowerBound { $0.times.first <= now }
    guard let range = ranges[..<end].last(where: { $0.entry.state != .skipped }),
      let time = range.times.part(before: now.justAfter)?.last
    else { return nil }
    return StateRange(TimeSeries(time), range.entry)
  }

  /// Returns the times that are owed, oldest first. Everything else that asks about undone work uses this
  /// definition.
  package func owed(at now: Instant) -> [StateRange] {
    guard undone > 0 else { return [] }
    let lasting = lastingDebts == 0 ? [] : ranges.filter(\.entry.isLastingDebt)
    guard let newest = newestUnskipped(at: now), newest.entry.isUndone,
      newest.entry.duty == .untilReplaced
    else { return lasting }
    return lasting + [newest]
  }

  /// Whether a run outside the schedule may do the work of the newest times.
  var mayBeReplaced: Bool { undone > 0 || ranges.last?.entry.reason == .frozen }

  // MARK: Changing

  /// Gives one time a new entry.
  mutating func set(_ time: Instant, to entry: TimeEntry) {
    let (index, new) = (position(of: time), StateRange(TimeSeries(time), entry))
    guard index < ranges.count, ranges[index].times.first <= time else {
      return replace(index..<index, with: [new])
    }
    let parts = [ranges[index].part(before: time), new, ranges[index].part(from: time.justAfter)]
    replace(index..<index + 1, with: parts.compactMap { $0 })
  }

  /// Records those of the times that have no entry yet.
  mutating func add(_ range: StateRange) {
    var next: StateRange? = range
    while let rest = next {
      let index = position(of: rest.times.first)
      guard index < ranges.count else { return replace(index..<index, with: [rest]) }
      let known = ranges[index]
      let later = known.times[known.times.count(before: rest.times.first)]
      if let new = rest.part(before: later) {
        let parts = [known.part(before: later), new, known.part(from: later)]
        replace(index..<index + 1, with: parts.compactMap { $0 })
        next = rest.part(from: later)
      } else {
        let end = known.times.step == rest.times.step ? known.times.last : later
        next = rest.part(from: end.justAfter)
      }
    }
  }

  /// Replaces the entries in a period. If `transform` returns nil, the times lose their entry.
  mutating func change(
    from start: Instant, before end: Instant, _ transform: (TimeEntry) -> TimeEntry?
  ) {
    let lower = position(of: start)
    let upper = max(lower, ranges.lowerBound { $0.times.first < end })
    let new = ranges[lower..<upper].flatMap { range -> [StateRange] in
      let entry = transform(range.entry)
      guard entry != range.entry, let times = range.times.part(from: start, before: end) else {
        return [range]
      }
      return [
        range.part(before: start), entry.map { StateRange(times, $0) }, range.part(from: end),
      ]
      .compactMap { $0 }
    }
    replace(lower..<upper, with: new)
  }

  /// Returns the dead letters that a run for `time` has replaced, and forgets that they are open.
  mutating func closeLetters(before time: Instant) -> [RecordID] {
    var (closed, index) = ([RecordID](), position(of: time))
    while letters > 0, index > 0 {
      index -= 1
      guard case var range = ranges[index], range.entry.closesLetter else { continue }
      closed.append(range.entry.run)
      range.entry.closesLetter = false
      replace(index..<index + 1, with: [range])
    }
    return closed
  }

  mutating func markUnknown(_ period: ClosedRange<Instant>) {
    let touched = unknown.filter { $0.overlaps(period) } + [period]
    unknown.removeAll { $0.overlaps(period) }
    let start = min(touched[0].lowerBound, period.lowerBound)
    let end = touched.reduce(period.upperBound) { max($0, $1.upperBound) }
    unknown.insert(start...end, at: unknown.lowerBound { $0.lowerBound < start })
    // Joining the nearest two keeps a distant backfill from making the rest of its own range unknown.
    func distance(_ index: Int) -> TimeSpan {
      unknown[index].lowerBound - unknown[index - 1].upperBound
    }
    guard unknown.count > Self.maxUnknown,
      let index = unknown.indices.dropFirst().min(by: { distance($0) < distance($1) })
    else { return }
    unknown[index - 1] = unknown[index - 1].lowerBound...unknown[index].upperBound
    unknown.remove(at: index)
  }

  /// Forgets the oldest ranges beyond the limit that are neither open nor owed.
  mutating func trim(at now: Instant) {
    guard ranges.count - pinned > Self.maxSettled else { return }
    let newest = newestUnskipped(at: now)?.times.first
    var index = 0
    while ranges.count - pinned > Self.maxSettled, index < ranges.count {
      let range = ranges[index]
      if range.entry.isPinned || range.times.last == newest {
        index += 1
      } else {
        note(ranges.remove(at: index), isAdded: false)
        markUnknown(range.times.first...range.times.last)
      }
    }
  }

  /// Adds a stored range. The store returns them in order.
  mutating func load(_ range: StateRange) {
    ranges.append(range)
    count(range.entry, 1)
  }

  /// Replaces ranges, and joins the new ones with each other and with their neighbours.
  private mutating func replace(_ indexes: Range<Int>, with new: [StateRange]) {
    let wider = max(0, indexes.lowerBound - 1)..<min(ranges.count, indexes.upperBound + 1)
    var joined = Array(ranges[wider.lowerBound..<indexes.lowerBound])
    func append(_ range: StateRange) {
      guard let both = joined.last?.joined(with: range) else { return joined.append(range) }
      joined[joined.count - 1] = both
    }
    for range in new { append(range) }
    if indexes.upperBound < wider.upperBound { append(ranges[indexes.upperBound]) }
    // Both lists are sorted, so one pass finds the ranges that differ.
    var (old, added) = (wider.lowerBound, [StateRange]())
    for range in joined {
      while old < wider.upperBound, ranges[old].times.first <= range.times.first,
        ranges[old] != range
      {
        note(ranges[old], isAdded: false)
        old += 1
      }
      if old < wider.upperBound, ranges[old] == range { old += 1 } else { added.append(range) }
    }
    for index in old..<wider.upperBound { note(ranges[index], isAdded: false) }
    for range in added { note(range, isAdded: true) }
    ranges.replaceSubrange(wider, with: joined)
  }

  private mutating func note(_ range: StateRange, isAdded: Bool) {
    edits.append((range, isAdded))
    count(range.entry, isAdded ? 1 : -1)
  }

  private mutating func count(_ entry: TimeEntry, _ change: Int) {
    if entry.isLastingDebt { lastingDebts += change }
    if entry.isUndone { undone += change }
    if entry.isPinned { pinned += change }
    if entry.closesLetter { letters += change }
  }
}
