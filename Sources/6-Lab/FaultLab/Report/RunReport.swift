internal import Checkers
public import Units

/// The result of one run.
public struct RunReport: Sendable {
  /// The result of one checker.
  public enum Verdict: Hashable, Sendable {
    case holds
    case broken(Int)
    /// The number of records that were too hard to decide.
    case undecided(Int)
    case notAsked
  }

  /// A limit of the scenario that was not met.
  public struct BrokenLimit: Hashable, Sendable {
    public var statistic: Scenario.Statistic
    public var maximum: Double
    public var was: Double?
  }

  public var scenario: Scenario
  public var seed: UInt64
  public var statistics: Statistics
  public var checkers: [(name: String, verdict: Verdict)]
  /// Descriptions of the violations that the checkers found.
  public var violations: [String]
  public var brokenLimits: [BrokenLimit]
  /// Nodes that crashed, waits that timed out, and faults that had no effect.
  public var failures: [String]
  /// The faults that `random` drew, by name.
  var draws: [(name: String, draw: Run.Draw)] = []
  /// The consumers' activity. Nil without `load consumers`.
  var consumers: ConsumerCounts?
  /// Remarks on the run, such as which steps or checks were skipped and why.
  public var notes: [String]
  /// The most frequent errors that clients got, with counts.
  public var errors: [(text: String, count: Int)]
  public var marks: [Run.Mark]
  /// The recording as JSON lines, in the format of `docs/internals/histories.md`.
  public var history: Bytes
  var samples: [Recorder.Sample]
  var start: Monotonic
  var changes: [LeaderWatch.Change]

  public var hasPassed: Bool { brokenLimits.isEmpty && violations.isEmpty && failures.isEmpty }

  static func make(
    _ run: isolated Run, _ finalState: RunLoad.FinalState, _ changes: [LeaderWatch.Change]
  ) -> RunReport {
    let scenario = run.scenario
    var finalState = finalState
    finalState.samples = withoutExplainedErrors(
      finalState.samples, run.lab == nil ? nil : run.faultyPeriods)
    let statistics = measure(run.tries, finalState, changes)
    var checkers: [(name: String, verdict: Verdict)] = []
    for promise in Violation.Promise.allCases {
      checkers.append((promise.rawValue, verdict(on: promise, finalState)))
    }
    var violations = finalState.finding.violations.map(\.description) + finalState.complaints
    switch finalState.digestsAreEqual {
    case true?: checkers.append(("equal digests", .holds))
    case false?:
      checkers.append(("equal digests", .broken(1)))
      violations.append("the voters' digests differ")
    case nil: checkers.append(("equal digests", .notAsked))
    }
    var failures = run.failures
    let hasFailedOnce = scenario.startsOnce && finalState.finals.contains { $0.state == .failed }
    if scenario.loads.contains(where: \.isDying), statistics.leasesLost == 0, !hasFailedOnce {
      failures.append("no worker died while holding a lease, so the fault had no effect")
    }
    for (kind, draw) in run.draws where draw.effective == 0 && draw.drawn >= RunReport.fewDraws {
      failures.append("\(kind.rawValue) was drawn \(draw.drawn) times, but never had an effect")
    }
    var consumers: ConsumerCounts?
    if scenario.loads.contains(.consumers) {
      var counts = ConsumerCounts()
      for entry in finalState.recording.observations {
        if case .consumer(_, let observation) = entry.observation { counts.add(observation) }
      }
      consumers = counts
      if counts.replayed == 0 { failures.append("no consumer received a replayed event") }
    }
    if finalState.isEmpty {
      failures.append("nothing was measured, because no operation was recorded")
    }
    // A record that was too hard to decide proves nothing, so the run does not pass.
    for (name, verdict) in checkers {
      if case .undecided(let count) = verdict {
        failures.append("\(name): \(count) records were too hard to check: try a shorter run")
      }
    }
    var brokenLimits: [BrokenLimit] = []
    for limit in scenario.limits {
      let (was, maximum) = (statistics.value(limit.statistic), limit.bound(in: statistics))
      if was.map({ $0 > maximum }) ?? true {
        brokenLimits.append(
          BrokenLimit(statistic: limit.statistic, maximum: maximum, was: was))
      }
    }
    return RunReport(
      scenario: scenario, seed: run.options.seed, statistics: statistics, checkers: checkers,
      violations: violations, brokenLimits: brokenLimits, failures: failures,
      draws: run.draws.map { ($0.key.rawValue, $0.value) }.sorted { $0.name < $1.name },
      consumers: consumers,
      notes: run.skipped.map { "not injected from outside: \($0)" } + run.remarks
        + finalState.finding.uncheckedSchedules.map {
          "schedule '\($0)' was not checked, because its scheduled times are uncertain"
        },
      errors: errors(finalState.samples), marks: run.marks, history: finalState.recording.jsonLines,
      samples: finalState.samples, start: run.start, changes: changes)
  }

  /// A kind of fault that was drawn this many times must have taken effect at least once. A single
  /// fault may hit an idle link and do nothing.
  private static let fewDraws = 5

  /// Removes the errors of calls to a single node while that node was faulty, because they are not
  /// errors of the cluster.
  ///
  /// - Parameter faultyPeriods: when nodes were faulty. If nil (unknown), all errors of such calls
  ///   are removed.
  static func withoutExplainedErrors(
    _ samples: [Recorder.Sample], _ faultyPeriods: [Run.FaultyPeriod]?
  ) -> [Recorder.Sample] {
    samples.map { sample in
      guard sample.error != nil, let node = sample.node else { return sample }
      let isExplained = faultyPeriods.map { faultyPeriods in
        faultyPeriods.contains { period in
          period.nodeIndex == node && period.from <= sample.ended
            && period.to.map { $0 >= sample.due } ?? true
        }
      }
      var sample = sample
      if isExplained ?? true { sample.error = nil }
      return sample
    }
  }

  static func verdict(on promise: Violation.Promise, _ finalState: RunLoad.FinalState) -> Verdict {
    guard finalState.isRead else { return .notAsked }
    let count = finalState.finding.violations.count { $0.promise == promise }
    guard count == 0 else { return .broken(count) }
    let undecided = undecided(finalState)[promise] ?? 0
    guard undecided == 0 else { return .undecided(undecided) }
    return concerns(promise, finalState.recording) ? .holds : .notAsked
  }

  /// Whether anything was recorded that could violate the promise. For example, the order of events
  /// proves nothing if no event was published.
  private static func concerns(_ promise: Violation.Promise, _ recording: Recording) -> Bool {
    func sees(_ test: (Observation) -> Bool) -> Bool {
      recording.observations.contains { test($0.observation) }
    }
    switch promise {
    case .jobConservation:
      return sees { if case .final = $0 { true } else { false } }
        || recording.calls.contains { if case .enqueue = $0.operation { true } else { false } }
    case .leaseExclusion: return sees { if case .grant = $0 { true } else { false } }
    case .scheduleExactness:
      return recording.calls.contains {
        if case .define(.schedule, _, _) = $0.operation { true } else { false }
      }
    case .eventOrder: return sees { if case .event = $0 { true } else { false } }
    case .consumerDelivery:
      return sees { if case .consumer(_, .drained) = $0 { true } else { false } }
    case .linearizability:
      // Records created by the set-up do not count, because they are written once and never read.
      return recording.calls.contains {
        switch $0.operation {
        case .define(_, _, .update), .define(_, _, .read): true
        default: false
        }
      }
    case .witness:
      return recording.calls.contains { $0.index > .zero }
    case .idempotency:
      // A repeat without a response proves nothing.
      var keys: Set<String> = []
      return recording.calls.contains {
        !$0.key.isEmpty && $0.answer != nil && !keys.insert($0.key).inserted
      }
    }
  }

  /// Splits the number of undecided records between the two checkers that can report them. The
  /// finding has only the sum, so one checker runs again, which is rarely needed.
  private static func undecided(_ finalState: RunLoad.FinalState) -> [Violation.Promise: Int] {
    let all = finalState.finding.undecided
    guard all > 0 else { return [:] }
    let definitions = min(all, DefinitionHistory().check(finalState.recording.requests).undecided)
    return [.linearizability: definitions, .witness: all - definitions]
  }

  private static func errors(_ samples: [Recorder.Sample]) -> [(text: String, count: Int)] {
    var counts: [String: Int] = [:]
    for sample in samples { if let error = sample.error { counts[error, default: 0] += 1 } }
    let sorted = counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
    return sorted.prefix(8).map { (text: $0.key, count: $0.value) }
  }

  static func measure(
    _ tries: [Run.Try], _ finalState: RunLoad.FinalState, _ changes: [LeaderWatch.Change]
  ) -> Statistics {
    var statistics = Statistics()
    statistics.tries = tries.count
    statistics.operations = finalState.samples.count
    statistics.acknowledged = finalState.samples.count { $0.isAcknowledged }
    statistics.clientErrors = finalState.samples.count { $0.error != nil }
    let writes = finalState.samples.filter { $0.isWrite && $0.isAcknowledged }
    let times = writes.map(\.ended).sorted()
    for pass in tries {
      let start = pass.fault ?? pass.began
      guard
        let gap = Gaps.longest(from: start, since: pass.began, to: pass.ended, times)
      else { continue }
      statistics.gaps.append(Double(gap.duration.microseconds) / 1_000)
      statistics.gapStarts.append(Double((gap.began - start).microseconds) / 1_000)
    }
    let latencies = writes.map { Double(($0.ended - $0.due).microseconds) / 1_000 }
    statistics.slowest = latencies.max() ?? 0
    statistics.latencyP50 = Statistics.percentile(latencies, 50)
    statistics.latencyP99 = Statistics.percentile(latencies, 99)
    leases(finalState, into: &statistics)
    if let outcome = finalState.commands { commands(outcome, tries, into: &statistics) }
    if finalState.isRead {
      count(finalState, into: &statistics)
      schedule(finalState, into: &statistics)
    }
    leaders(tries, changes, into: &statistics)
    return statistics
  }

  /// Measures each job separately, because jobs that keep starting would hide one that is stuck.
  private static func commands(
    _ outcome: CommandLoad.Outcome, _ tries: [Run.Try], into statistics: inout Statistics
  ) {
    let gaps = tries.flatMap { pass in
      outcome.starts.compactMap {
        Gaps.longest(from: pass.fault ?? pass.began, since: pass.began, to: pass.ended, $0)
      }
    }
    statistics.startGap = gaps.map { Double($0.duration.microseconds) / 1_000 }.max()
    statistics.leases += 1
    statistics.leasesLost = (statistics.leasesLost ?? 0) + (outcome.keptAttempt ? 0 : 1)
  }

  /// Counts lost and duplicated executions by their markers alone, which is simpler than any
  /// checker.
  private static func count(_ finalState: RunLoad.FinalState, into statistics: inout Statistics) {
    var stored: [UInt64: Int] = [:]
    for final in finalState.finals {
      if let marker = final.marker { stored[marker, default: 0] += 1 }
    }
    statistics.lost = finalState.recording.calls.count { call in
      guard case .enqueue(let marker, _, _) = call.operation, case .execution? = call.answer
      else { return false }
      return stored[marker] == nil
    }
    statistics.doubled = stored.values.reduce(0) { $0 + max(0, $1 - 1) }
  }

  /// Counts leases and lost leases. The load's workers never fail an attempt or return a lease, so
  /// an execution that is granted again means a lost lease.
  private static func leases(_ finalState: RunLoad.FinalState, into statistics: inout Statistics) {
    var tokens: [RecordID: Set<RecordID>] = [:]
    for case .grant(let execution, let token, _) in finalState.recording.observations.map(
      \.observation)
    {
      tokens[execution, default: []].insert(token)
    }
    statistics.leases = tokens.values.reduce(0) { $0 + $1.count }
    // Until all work has ended, an execution may still be granted again.
    if finalState.isRead, statistics.leases > 0 {
      statistics.leasesLost = statistics.leases - tokens.count
    }
  }

  /// Counts scheduled, missed and late runs. A run is expected every second, from the second after
  /// the schedule's creation was acknowledged to one second before the request to pause it, because
  /// a run at the moment of the pause may or may not happen. If the nodes' clocks differ from this
  /// machine's, the range is from the first firing to the last.
  private static func schedule(_ finalState: RunLoad.FinalState, into statistics: inout Statistics)
  {
    var seconds = finalState.ticks.map(\.due.seconds)
    if let period = finalState.schedulePeriod,
      period.lowerBound.seconds + 2 <= period.upperBound.seconds
    {
      seconds += [period.lowerBound.seconds + 1, period.upperBound.seconds - 1]
    }
    guard let first = seconds.min(), let last = seconds.max() else { return }
    var covered: [Int64: Int] = [:]
    for tick in finalState.ticks {
      for back in 0..<Int64(clamping: tick.standsFor) {
        covered[tick.due.seconds - back, default: 0] += 1
      }
    }
    statistics.due = Int(last - first) + 1
    let times = (first...last).map { covered[$0] ?? 0 }
    statistics.missed = times.count { $0 == 0 }
    statistics.doubled = (statistics.doubled ?? 0) + times.reduce(0) { $0 + max(0, $1 - 1) }
    let late = finalState.ticks.map {
      Double((($0.granted ?? $0.decided) - $0.due).microseconds) / 1_000
    }
    statistics.lateP99 = Statistics.percentile(late, 99)
    statistics.lateMax = late.max()
    let decided = finalState.ticks.map { Double(($0.decided - $0.due).microseconds) / 1_000 }
    statistics.decidedLateP99 = Statistics.percentile(decided, 99)
  }

  private static func leaders(
    _ tries: [Run.Try], _ changes: [LeaderWatch.Change], into statistics: inout Statistics
  ) {
    var longest: Double? = tries.isEmpty ? nil : 0
    for pass in tries {
      // If all nodes are down until the faults are undone, a leader appears only after that.
      guard let within = changes.last(where: { $0.time <= pass.ended }), within.leader != nil
      else {
        longest = nil
        break
      }
      guard let fault = pass.fault, within.time > fault else { continue }
      let took = Double((within.time - fault).microseconds) / 1_000
      longest = longest.map { max($0, took) }
    }
    statistics.leaderMax = longest
    // A new term counts as a new leader, even if the same node won it.
    var began: [(term: UInt64, time: Monotonic)] = []
    for change in changes where change.leader != nil && began.last?.term != change.term {
      began.append((change.term, change.time))
    }
    // Each try has its own allowance, and an unused allowance does not carry over to another try.
    var unexpected = max(0, began.count - 1)
    for pass in tries where pass.fault != nil {
      let count = began.dropFirst().count {
        $0.time >= pass.began && $0.time <= pass.ended
      }
      unexpected -= min(count, pass.expectedLeaderChanges)
    }
    statistics.leaderChanges = began.isEmpty ? nil : max(0, unexpected)
  }
}
