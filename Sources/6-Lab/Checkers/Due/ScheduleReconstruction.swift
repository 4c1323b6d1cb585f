internal import Messages
public import Units

/// Reconstructs from events what schedules should have done and what they did. Every change to a
/// schedule is one event at one position in the log, so the definition in effect at any time is
/// known exactly. `ReferenceCron` computes the scheduled times of each definition.
public struct ScheduleReconstruction: Sendable {
  /// The known time zones by name. A schedule in any other zone is not checked.
  public var zones: [String: ReferenceZone]
  /// The maximum delay from a scheduled time to its decision. An outage extends the delay.
  public var lateness: TimeSpan
  /// Periods of log time in which nothing could be decided, or in which the clock jumped. If nil,
  /// they are derived from the recording.
  public var outages: [ClosedRange<Instant>]?
  /// Periods in which a jump of most clocks held the scheduled runs. They count as further outages.
  public var holds: [ClosedRange<Instant>] = []

  public init(
    zones: [String: ReferenceZone] = [:], lateness: TimeSpan = .seconds(3),
    outages: [ClosedRange<Instant>]? = nil
  ) {
    self.zones = zones.merging(["UTC": .utc]) { own, _ in own }
    self.lateness = lateness
    self.outages = outages
  }

  /// Formats a schedule's definition as it appears in a history: `expression in zone`.
  public static func value(_ expression: String, in zone: String) -> String {
    "\(expression) in \(zone)"
  }

  /// A change or a decision of a schedule, in the order of the log.
  private struct ScheduleChange {
    var time: Instant
    var version: UInt64
    var kind: Kind

    enum Kind {
      case created
      /// This version of the definition takes effect again.
      case resumed
      /// This version replaces the previous one, unless the schedule is paused.
      case updated
      /// The schedule was paused or deleted, so no definition is in effect.
      case ended
      case decided(History.Decision)
    }
  }

  /// Adds the schedules of `recording` and their decisions to `history`, up to the log time `end`.
  /// At least one subscriber must have seen all events.
  public func reconstruct(
    _ recording: Recording, _ requests: [LoggedRequest], until end: Instant,
    into history: inout History
  ) {
    let definitions = ScheduleReconstruction.definitions(requests)
    let requested = ScheduleReconstruction.requested(recording)
    let outages = ((self.outages ?? Outages.find(in: recording)) + holds)
      .sorted { $0.lowerBound < $1.lowerBound }
    let schedules = ScheduleReconstruction.changes(recording)
    let known = Set(schedules.map(\.name))
    for name in ScheduleReconstruction.created(requests) where !known.contains(name) {
      history.uncheckedSchedules.append(
        History.UncheckedSchedule(name: name, reason: .withoutEvents))
    }
    for (name, changes) in schedules {
      var collector = DueTimeCollector(lateness: lateness, outages: outages)
      for change in changes {
        switch change.kind {
        case .decided(let decision): collector.decided(decision)
        case .created, .resumed, .updated:
          if case .updated = change.kind, collector.isPaused { continue }
          collector.close(at: change.time)
          let value = definitions[Key(name: name, version: change.version)]
          collector.open(at: change.time, value.flatMap(parse))
        case .ended: collector.close(at: change.time)
        }
      }
      collector.close(at: end)
      history.decisions += collector.decisions
      guard collector.isComplete else {
        // If there is a version that no client wrote or read, the scheduled times are not exactly
        // known.
        var reason = History.UncheckedSchedule.Reason.uncertain
        if !requested.contains(name) {
          guard !collector.decisions.isEmpty else { continue }
          let isNew = changes.contains { if case .created = $0.kind { true } else { false } }
          reason = isNew ? .undefined : .older
        }
        history.uncheckedSchedules.append(History.UncheckedSchedule(name: name, reason: reason))
        continue
      }
      history.schedules.append(
        History.Schedule(
          name: name, due: collector.due, uncertain: Set(collector.uncertain), lateness: lateness,
          outages: outages))
    }
  }

  /// Returns the names of the schedules that occur in the recording's calls.
  private static func requested(_ recording: Recording) -> Set<String> {
    var names: Set<String> = []
    for call in recording.calls {
      if case .define(.schedule, let name, _) = call.operation { names.insert(name) }
    }
    return names
  }

  /// Returns the schedules whose creation was acknowledged, in the order of the requests.
  private static func created(_ requests: [LoggedRequest]) -> [String] {
    requests.compactMap { request in
      if case .define(.schedule, let name, .create) = request.operation,
        case .record? = request.answer
      {
        return name
      }
      return nil
    }
  }

  private struct Key: Hashable {
    var name: String
    var version: UInt64
  }

  /// Returns the value of each version of each schedule, taken from the requests that wrote or read
  /// it.
  private static func definitions(_ requests: [LoggedRequest]) -> [Key: String] {
    var found: [Key: String] = [:]
    for request in requests {
      if case .define(.schedule, let name, _) = request.operation,
        case .record(let value, _, let version)? = request.answer
      {
        found[Key(name: name, version: version)] = value
      }
    }
    return found
  }

  private func parse(_ value: String) -> (ReferenceCron, ReferenceZone)? {
    let words = value.split(separator: " ")
    guard words.count > 2, words[words.count - 2] == "in", let name = words.last,
      let zone = zones[String(name)],
      let cron = ReferenceCron(words.dropLast(2).joined(separator: " "))
    else { return nil }
    return (cron, zone)
  }

  private static func changes(_ recording: Recording) -> [(name: String, changes: [ScheduleChange])]
  {
    var events: [UInt64: Observation.Event] = [:]
    for entry in recording.observations {
      guard case .event(let event) = entry.observation, event.name.hasPrefix("schedule.") else {
        continue
      }
      events[event.offset] = event
    }
    var schedules: [(name: String, changes: [ScheduleChange])] = []
    var indexes: [String: Int] = [:]
    for offset in events.keys.sorted() {
      guard let event = events[offset], let json = try? JSON(parsing: event.payload),
        let kind = kind(event, json)
      else { continue }
      let change = ScheduleChange(
        time: event.time, version: number(json["version"]) ?? 0, kind: kind)
      if let index = indexes[event.key] {
        schedules[index].changes.append(change)
      } else {
        indexes[event.key] = schedules.count
        schedules.append((event.key, [change]))
      }
    }
    return schedules
  }

  private static func kind(_ event: Observation.Event, _ json: JSON) -> ScheduleChange.Kind? {
    switch event.name {
    case "schedule.created": return .created
    case "schedule.resumed": return .resumed
    case "schedule.updated": return .updated
    case "schedule.paused", "schedule.deleted": return .ended
    case "schedule.fired":
      guard let due = instant(json["due"]), let count = number(json["stands_for"]), count > 0,
        let id = json["execution"]?.text.flatMap({ RecordID(text: $0) })
      else { return nil }
      return .decided(
        History.Decision(
          schedule: event.key, first: due, last: due, count: count,
          kind: count == 1 ? .execution(id) : .madeUp(id), decided: event.time))
    case "schedule.skipped":
      // If a new time has taken over the run of an earlier one, the new time is the one to be decided.
      return instant(json["replaced_by"] ?? json["due"]).map {
        .decided(
          History.Decision(
            schedule: event.key, due: $0, kind: .skipped, decided: event.time))
      }
    case "schedule.missed":
      guard let first = instant(json["first"]), let last = instant(json["last"]),
        let count = number(json["count"])
      else { return nil }
      return .decided(
        History.Decision(
          schedule: event.key, first: first, last: last, count: count, kind: .skipped,
          decided: event.time))
    default: return nil
    }
  }

  /// Numbers may be written as text, as 64-bit numbers are in proto3's JSON.
  private static func number(_ json: JSON?) -> UInt64? {
    switch json {
    case .number(let text)?, .string(let text)?: UInt64(text)
    default: nil
    }
  }

  /// Parses RFC 3339 in UTC, with or without decimals.
  static func instant(_ json: JSON?) -> Instant? {
    guard let text = json?.text else { return nil }
    let parts = text.split { "-T:.Z".contains($0) }
    guard text.hasSuffix("Z"), (6...7).contains(parts.count), let year = Int64(parts[0]),
      let month = Int(parts[1]), let day = Int(parts[2]), let hour = Int64(parts[3]),
      let minute = Int64(parts[4]), let second = Int64(parts[5])
    else { return nil }
    var microseconds: Int64 = 0
    if parts.count == 7 {
      guard let fraction = Int64((parts[6] + "000000").prefix(6)) else { return nil }
      microseconds = fraction
    }
    let days = CivilDate(year: year, month: month, day: day).daysSinceEpoch
    return Instant(
      microseconds: (days * 86_400 + hour * 3_600 + minute * 60 + second) * 1_000_000
        + microseconds)
  }
}

/// Collects the scheduled times and decisions of one schedule, change by change.
private struct DueTimeCollector {
  let lateness: TimeSpan
  let outages: [ClosedRange<Instant>]
  private(set) var due: [Instant] = []
  private(set) var uncertain: [Instant] = []
  private(set) var decisions: [History.Decision] = []
  private(set) var isComplete = true
  private var rule: (cron: ReferenceCron, zone: ReferenceZone)?
  /// When the current definition took effect. Nil while the schedule is paused or deleted.
  private var since: Instant?
  /// The latest scheduled time that has been decided.
  private var settled = Instant.epoch

  init(lateness: TimeSpan, outages: [ClosedRange<Instant>]) {
    self.lateness = lateness
    self.outages = outages
  }

  var isPaused: Bool { since == nil }

  mutating func open(at time: Instant, _ rule: (ReferenceCron, ReferenceZone)?) {
    if rule == nil { isComplete = false }
    self.rule = rule.map { (cron: $0.0, zone: $0.1) }
    since = time
  }

  /// Ends the current definition. Scheduled times that are not decided yet become uncertain: they
  /// may be decided later, or be dropped because the new definition replaces the old one.
  mutating func close(at end: Instant) {
    guard let start = since else { return }
    since = nil
    guard let rule else { return }
    for instant in rule.cron.due(after: start, through: end, in: rule.zone) {
      let isOpen = instant > settled && mayWait(instant, until: end)
      if isOpen { uncertain.append(instant) } else { due.append(instant) }
    }
  }

  /// Whether a scheduled time may still be undecided at `end`.
  private func mayWait(_ instant: Instant, until end: Instant) -> Bool {
    History.Schedule.latest(for: instant, lateness: lateness, outages: outages).instant > end
  }

  mutating func decided(_ decision: History.Decision) {
    settled = max(settled, decision.last)
    guard decision.count > 1, decision.first == decision.last else {
      return decisions.append(decision)
    }
    // The decision names only the latest scheduled time and how many it covers. The others directly
    // precede that time.
    var whole = decision
    var known = due + uncertain
    if let rule, let since {
      known += rule.cron.due(after: since, through: decision.last, in: rule.zone)
    }
    let before = known.sorted().filter { $0 <= decision.last }.suffix(Int(clamping: decision.count))
    if before.count == Int(clamping: decision.count), let first = before.first {
      whole.first = first
    }
    decisions.append(whole)
  }
}
