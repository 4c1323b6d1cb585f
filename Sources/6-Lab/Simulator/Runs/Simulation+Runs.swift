import Messages
import Queries
import Raft
import Replica
import StateMachine
import Units
import Workload

/// The operators who start flows and fleet runs and interfere with them, and the oracle that checks
/// those runs.
struct RunOperators {
  static let principals = ["alice", "bob"]
  /// A principal who never requests a run.
  static let approver = "carol"

  var jobs: RunJobs
  var oracle = RunOracle()
  /// Nil until the cluster has had a leader that is ready.
  var follower: LogFollower?
  /// The commands of every entry that a node has appended and the follower has not yet applied.
  var batches: [LogPosition: Bytes?] = [:]
  var turns = 0
  /// Set when all runs have ended, and the operators delete their jobs.
  var isDeleting = false
}

extension Simulation {
  func keepBatches(_ persist: Persist, _ payloads: [Bytes]) {
    for (header, payload) in zip(persist.entries, payloads)
    where header.index > runs.follower?.machine.index ?? .zero {
      let position = LogPosition(term: header.term, index: header.index)
      guard runs.batches.index(forKey: position) == nil else { continue }
      runs.batches.updateValue(header.kind == .command ? payload : nil, forKey: position)
    }
  }

  /// Checks the entries that were committed since the last turn, and then lets one operator act.
  func operateRuns() {
    queue.add(.client(.operateRuns), at: now + .milliseconds(Int64(random.runs.draw(20...60))))
    if runs.follower == nil, let leader,
      let machine = nodes[leader].replicaBox?.read({ $0.machine })
    {
      runs.follower = LogFollower(machine)
    }
    followLog()
    guard runs.follower != nil, let leader else { return }
    runs.turns += 1
    if runs.turns % 64 == 0 { checkMemory(leader) }
    if !clients.isClosing {
      interfereWithRuns()
    } else if runs.turns % 4 == 0 {
      if runs.isDeleting { deleteRunJobs() } else { releaseRuns() }
    }
  }

  private func followLog() {
    guard var follower = runs.follower.take() else { return }
    defer { runs.follower = follower }
    while violation == nil, let position = oracle.committedEntry(after: follower.machine.index) {
      guard let batch = runs.batches.removeValue(forKey: position) else {
        return fail("\(position) is committed, but no node has appended it")
      }
      let entry = LogFollower.Entry(index: position.index, term: position.term, batch: batch)
      if options.keepsHistory { runs.oracle.notes = [] }
      runs.oracle.follow(entry, with: &follower)
      for note in runs.oracle.notes ?? [] { report.note("entry \(entry.index): \(note)", now) }
      if let violation = runs.oracle.violation { fail(violation) }
    }
  }

  /// Makes the attempts of runs short, so that many runs end while faults are injected, and lets
  /// enough of them fail.
  func adjustForRun(_ plan: inout AttemptPlan) {
    plan.duration = .milliseconds(Int64(random.runs.draw(1...100)))
    if random.runs.happens(100) { plan.end = .fails }
  }

  // MARK: The end

  /// Checks that every run ends, and that nothing keeps a job or a schedule afterwards.
  func drainRuns() {
    guard runs.follower != nil else { return }
    var isIdle: Bool { runs.oracle.live.isEmpty && openFlows.isEmpty }
    guard wait(until: { isIdle && activeSchedules.isEmpty }) else {
      let waiting = runs.oracle.live.suffix(3).compactMap { runs.follower?.execution($0) }.map {
        "\($0.id) of \($0.job) is \($0.state): \($0.waiting?.detail ?? "")"
      }
      let causes = waiting + openFlows.prefix(3).map { "flow \($0)" } + activeSchedules
      return fail("runs have not ended long after the faults: \(causes.joined(separator: "; "))")
    }
    runs.oracle.checkCleanup()
    if let violation = runs.oracle.violation { return fail(violation) }
    if let leader { checkMemory(leader) }
    runs.isDeleting = true
    _ = wait { !RunJobs.all.contains(where: runs.oracle.current.has) }
    let records = runs.follower?.records(.job) ?? []
    for name in RunJobs.all where records.contains(where: { $0.value.contains(Bytes(name.utf8)) }) {
      fail("\(name) is still stored, although it is deleted and all runs have ended")
    }
    report.statistics.runs = runs.oracle.runs.count
    report.statistics.runParts = runs.oracle.parts.count - runs.oracle.runs.count
  }

  /// Returns false if the condition does not hold within a minute.
  private func wait(until isMet: () -> Bool) -> Bool {
    let deadline = now + .seconds(60)
    while violation == nil, now < deadline {
      if isMet() { return true }
      advance(until: now + .milliseconds(200))
    }
    return false
  }

  private var openFlows: [RecordID] {
    (runs.follower?.records(.flow) ?? []).map { RecordID(Simulation.number($0.key[1..<9])) }
      .filter { runs.oracle.parts[$0] != nil }
  }

  /// The schedules that still fire, or that count a run as live or buffered.
  private var activeSchedules: [String] {
    RunJobs.scheduled.map { "\($0)/every" }.filter { name in
      guard let bytes = runs.follower?.answer(.getSchedule, GetScheduleRequest(schedule: name)),
        let schedule = try? Schedule(decoding: bytes)
      else { return false }
      return schedule.pause == nil || schedule.liveExecutions > 0 || schedule.buffered > 0
    }
  }
}
