public import StateMachine
public import Units

/// Decides which findings the leader records (decision 0065). It compares each round of checks with
/// the stored findings, so a new leader, which starts with a new monitor, repeats nothing.
public struct ClusterMonitor: Sendable {
  /// Further findings of one check wait until earlier ones have ended.
  static let maxPerCheck = 50
  /// The checks whose results are meaningless while the time is wrong.
  private static let timedChecks = ["certificate", "tokens", "backup", "consumers", "schedules"]

  /// By key, since when a finding has been new or worse than the stored one.
  private var worseSince: [String: Instant] = [:]
  /// By key, since when a stored finding has not been observed.
  private var absentSince: [String: Instant] = [:]
  private var lastRound = Instant.epoch
  private var lastRefresh = Instant.epoch

  /// Without operators, the findings are only logged, so the state does not hold them.
  private var unrecorded: [ClusterFinding] = []

  public init() {}

  /// The findings that have lasted long enough to be reported.
  public func findings(of machine: StateMachine) -> [ClusterFinding] {
    machine.hasOperators ? machine.openFindings : unrecorded
  }

  /// Rounds are a minute apart, and closer together just after something has changed.
  public func isDue(at now: Instant) -> Bool {
    let hasChanged = worseSince.values.contains { now - $0 < .minutes(1) }
    return now < lastRound || now - lastRound >= .seconds(hasChanged ? 10 : 60)
  }

  /// Returns the command that brings the stored findings up to date, or nil if they are.
  ///
  /// - Parameters:
  ///   - observed: The problems of the nodes. Those that the state shows are added here.
  ///   - unreachable: The members that did not report. Their findings do not end.
  public mutating func review(
    observed: [ClusterFinding], unreachable: Set<String> = [], isClockWrong: Bool = false,
    of machine: StateMachine, at now: Instant
  ) -> Command? {
    if now < lastRound { self = ClusterMonitor() }
    lastRound = now
    guard machine.heldSince == nil else { return nil }
    let stored = findings(of: machine)
    var command = RecordFindingsCommand()
    func isMeasurable(_ finding: ClusterFinding) -> Bool {
      !isClockWrong || !ClusterMonitor.timedChecks.contains(finding.check)
    }
    let current = machine.observations(adding: observed, at: now)
    command.raised = raised(among: current.filter { isMeasurable($0.finding) }, stored, at: now)
    let keys = Set(current.map(\.finding.key))
    let absent = stored.filter {
      !keys.contains($0.key) && isMeasurable($0) && !$0.depends(onAnyOf: unreachable)
    }
    command.ended = ended(among: absent, at: now)
    for var finding in absent where finding.goneSince == nil && !command.ended.contains(finding.key)
    {
      finding.goneSince = now
      command.raised.append(finding)
    }
    if machine.hasOperators {
      unrecorded = []
    } else {
      let replaced = Set(command.ended + command.raised.map(\.key))
      unrecorded = stored.filter { !replaced.contains($0.key) } + command.raised
      (command.raised, command.ended) = ([], machine.openFindings.map(\.key))
    }
    guard !command.raised.isEmpty || !command.ended.isEmpty else { return nil }
    return Command(CommandHeader(.recordFindings), body: command.encoded())
  }

  private mutating func raised(
    among current: [FindingObservation], _ stored: [ClusterFinding], at now: Instant
  ) -> [ClusterFinding] {
    let byKey = Dictionary(stored.map { ($0.key, $0) }) { first, _ in first }
    var counts = Dictionary(stored.map { ($0.check, 1) }, uniquingKeysWith: +)
    // Messages contain measurements. Updating them every hour is enough for the reminders.
    let refreshes = now - lastRefresh >= .hours(1)
    if refreshes { lastRefresh = now }
    let earlier = worseSince
    worseSince = [:]
    return current.compactMap { observation in
      var finding = observation.finding
      let old = byKey[finding.key]
      if let old, old.isSevere || !finding.isSevere {
        // The severity never falls, so a value that hovers around a threshold is announced once.
        finding.isSevere = old.isSevere
        // The text about a channel quotes its error, which changes while somebody is fixing it.
        let isUpdated = refreshes || finding.check == "notices" || old.goneSince != nil
        return isUpdated && finding != old ? finding : nil
      }
      let since = observation.since ?? earlier[finding.key] ?? now
      worseSince[finding.key] = since
      guard now - since >= finding.minDuration else { return nil }
      guard old == nil else { return finding }
      counts[finding.check, default: 0] += 1
      return counts[finding.check, default: 0] <= ClusterMonitor.maxPerCheck ? finding : nil
    }
  }

  private mutating func ended(among absent: [ClusterFinding], at now: Instant) -> [String] {
    let earlier = absentSince
    absentSince = [:]
    return absent.compactMap { finding in
      let since = earlier[finding.key] ?? min(finding.goneSince ?? now, now)
      absentSince[finding.key] = since
      return now - since >= finding.minAbsence ? finding.key : nil
    }
  }
}

extension ClusterFinding {
  /// How long the problem must last to be reported, so that restarts and noise are not.
  fileprivate var minDuration: TimeSpan {
    switch check {
    case "tokens", "dead-letters", "hooks", "skipped": .zero
    case "disk" where isSevere: .zero
    // Certificate files are briefly inconsistent while they are being replaced.
    case "certificate": .seconds(10)
    case "member", "hosts", "lag": .minutes(10)
    case "restart": .minutes(30)
    // These differ between the nodes during a rolling upgrade.
    case "version", "zones": .hours(24)
    default: .minutes(5)
    }
  }

  /// How long the problem must be gone for its end to be reported.
  fileprivate var minAbsence: TimeSpan {
    ["certificate", "tokens", "hosts"].contains(check) ? .zero : .minutes(2)
  }

  /// Returns whether one of the members must respond to show that the problem has ended.
  fileprivate func depends(onAnyOf members: Set<String>) -> Bool {
    switch check {
    case "version", "hooks": !members.isEmpty
    case "hosts", "notices", "consumers", "dead-letters", "skipped": false
    default: members.contains(subject)
    }
  }
}
