import Checkers
import Definitions
import Queries
import Raft
import Replica
import StateMachine
import Units
import Workload

extension Simulation {
  /// Checks after the faults that every call was answered, that all work was done exactly once, and
  /// that all nodes have the same state.
  func checkEnd() {
    guard violation == nil else { return }
    guard let leader else { return fail("there is no leader after the faults ended") }
    let last = nodes[leader].replicaBox?.read { $0.raft.configuration }
    if let last, last.configuration.isJoint {
      return fail("\(last) is still joint long after the faults ended")
    }
    // A voter whose disk was lost before its name was recorded is never replaced. It stays silent
    // forever, and correctly holds back the machine version.
    let areAllThere =
      last?.configuration.members.allSatisfy { member in
        nodes.contains {
          $0.id == member.id && $0.incarnation == member.incarnation && $0.replicaBox != nil
        }
      } ?? false
    let isNewest = nodes[leader].replicaBox?.summary.version == SimulatedNode.newestBuild
    if hasMixedBuilds, areAllThere, !isNewest {
      return fail("the machine version was not raised, although all members run the newer build")
    }
    // A node that was partitioned when it was removed may not know of its removal.
    retire()
    for (number, ask) in clients.asks.enumerated()
    where !ask.isDone && now > ask.asked + .seconds(2) {
      return fail("request \(number) of \(ask.owner) got no response after \(ask.tries) tries")
    }
    let newest = nodes.compactMap { $0.replicaBox?.applied.rawValue }.max() ?? 0
    for node in nodes where !node.isRetired {
      guard let replicaBox = node.replicaBox else { return fail("\(node.id) is down") }
      // The newest entries may still be in flight.
      if replicaBox.applied.rawValue + 8 < newest {
        fail("\(node.id) is stuck at index \(replicaBox.applied): \(replicaBox.status)")
      }
      checkCounts(node.id, replicaBox.read { $0.machine.counts })
    }
    checkLeases()
    // If the seed drew few calls, few succeeded during the faults, but some must have succeeded
    // afterwards.
    let completed = UInt64(clients.workers.reduce(0) { $0 + $1.completed })
    let created = clients.closed?.created ?? 0
    if completed < max(1, min(10, created)) {
      fail("only \(completed) of \(created) executions were completed by workers")
    }
    compareStores(with: leader)
    checkQuietTimes(leader)
    checkGuardedJobs(leader)
    recordFinalState(leader)
    runCheckers(leader)
  }

  /// Checks under load that every running member has caught up with an index that was applied a
  /// while ago, and that learners marked for promotion have become voters.
  func checkCaughtUp(to target: LogIndex) {
    guard let leader, let placed = nodes[leader].replicaBox?.read({ $0.raft.configuration }) else {
      return fail("there is no leader six seconds after the faults ended")
    }
    let running = nodes.filter { node in
      node.replicaBox != nil && !node.isRetired
        && placed.configuration.member(node.id)?.incarnation == node.incarnation
    }
    for node in running {
      guard let replicaBox = node.replicaBox, replicaBox.applied < target else { continue }
      fail(
        """
        \(node.id) lags at index \(replicaBox.applied) under load, but should have reached \
        \(target): \(replicaBox.status)
        """)
    }
    func runs(_ member: Member) -> Bool { running.contains { $0.id == member.id } }
    guard placed.index < target, !placed.configuration.isJoint else { return }
    for learner in placed.configuration.learners where learner.promotes && runs(learner.member) {
      let others = placed.configuration.voters.filter { $0.id != learner.replaces }
      if others.allSatisfy(runs) {
        fail("\(learner.member.id) is not promoted to voter under load: \(placed)")
      }
    }
  }

  /// Checks that no execution is leased to a worker that does not know about it. Such an execution
  /// would have to wait for its timeout.
  private func checkLeases() {
    guard let leader, let machine = nodes[leader].replicaBox?.read({ $0.machine }) else { return }
    for session in machine.allSessions {
      guard let worker = clients.workers.first(where: { $0.session == session.id }) else {
        continue
      }
      for lease in machine.leases(of: session.id)
      where lease.number <= worker.lastGrant
        && !worker.leases.contains(where: { $0.token == lease.token })
      {
        // The leader may not know yet that the worker has ended or lost the lease.
        let age = machine.time - (machine.grant(of: lease.execution)?.granted ?? machine.time)
        if age > .seconds(3) { fail("\(lease.execution) is still leased to a worker that lost it") }
      }
    }
  }

  /// Checks that the counters add up.
  private func checkCounts(_ node: NodeID, _ counts: Counts) {
    let ended = counts.ended.reduce(0, +)
    if counts.created != ended + counts.running + counts.waiting {
      fail(
        """
        the counters of \(node) do not add up: \(counts.created) executions created, \(ended) \
        ended, \(counts)
        """)
    }
  }

  // MARK: The final state

  /// Checks record by record that the other nodes have the same data as this one. Equal digests
  /// only show that they applied the same entries. The record of the applied index may differ
  /// between stores.
  func compareStores(with index: Int) {
    guard var replica = nodes[index].replicaBox?.read({ $0 }) else { return }
    let store = nodes[index].disk.store
    let kinds = Keys.Kind.allCases.filter { $0 != .meta }
    let wanted = kinds.map { kind in replica.records(Keys.all(kind)) { store.read($0) } }
    for node in nodes where node !== nodes[index] && !node.isRetired && node.installing == nil {
      guard var other = node.replicaBox?.read({ $0 }), other.machine.index == replica.machine.index
      else { continue }
      let theirs = node.disk.store
      for (kind, records) in zip(kinds, wanted) {
        let found = other.records(Keys.all(kind)) { theirs.read($0) }
        guard found != records else { continue }
        let key = zip(found, records).first { $0 != $1 }.map { $0.0.key } ?? []
        return fail(
          """
          \(node.id) holds \(found.count) records of \(kind) at index \(other.machine.index) \
          and \(nodes[index].id) holds \(records.count); the first difference is at \(key)
          """)
      }
    }
  }

  /// Records every execution and every event from one node's store. The other nodes have the same
  /// data.
  private func recordFinalState(_ index: Int) {
    guard var replica = nodes[index].replicaBox?.read({ $0 }) else { return }
    let store = nodes[index].disk.store
    func records(_ kind: Keys.Kind) -> [StoreRecord] {
      replica.records(Keys.all(kind)) { store.read($0) }
    }
    let (imported, created) = separateImported(records(.creation))
    checkImported(imported)
    let finals = finals(
      created: created, finished: records(.finished), attempts: records(.attempt))
    guard let finals else { return fail("\(nodes[index].id) has a record that cannot be read") }
    let counts = replica.machine.counts
    let ended = finals.count { $0.state.isTerminal }
    let made = finals.count + imported.count
    if UInt64(made) != counts.created || UInt64(ended) != counts.ended.reduce(0, +) {
      fail("\(made) executions were created and \(ended) ended, but the counters say \(counts)")
    }
    // The checkers do not model parent executions, so `checkGuardedJobs` and `RunOracle` check them.
    let parents = Set(
      created.compactMap(Simulation.execution).filter {
        GuardedJobs.parents.contains($0.record.jobName) || $0.record.jobName == WatchedJobs.flow
          || $0.record.jobName.hasPrefix(RunJobs.prefix)
      }.map(\.id))
    for final in finals
    where !final.attempts.isEmpty || final.state != .completed || !parents.contains(final.execution)
    { clients.recording.record(.final(final), process: 0, at: timestamp) }
    clients.recording.record(.resumed(offset: 1), process: 0, at: timestamp)
    var last: UInt64 = 0
    for record in records(.event) {
      last = Simulation.number(record.key[1..<9])
      guard let event = EventRecord(offset: last, record.value) else {
        return fail("\(nodes[index].id) cannot read event \(last)")
      }
      clients.recording.record(
        .event(
          Observation.Event(
            offset: last, id: event.id, name: event.name, key: event.key, time: event.time,
            cause: event.cause, payload: event.payload)),
        process: 0, at: timestamp)
    }
    clients.recording.record(.end(offset: last), process: 0, at: timestamp)
  }

  /// Separates the importer's executions from the others, because the checkers do not model
  /// batches.
  private func separateImported(
    _ records: [StoreRecord]
  ) -> (imported: [(id: RecordID, payload: Bytes)], others: [StoreRecord]) {
    var imported: [(id: RecordID, payload: Bytes)] = []
    var others: [StoreRecord] = []
    for record in records {
      if let execution = Simulation.execution(record), let payload = execution.record.payload,
        Importer.isOwn(payload)
      {
        imported.append((execution.id, payload))
      } else {
        others.append(record)
      }
    }
    return (imported, others)
  }

  static func execution(
    _ record: StoreRecord
  ) -> (id: RecordID, record: NewExecutionRecord)? {
    let id = RecordID(number(record.key[9..<17]))
    let job = RecordID(number(record.key[1..<9]))
    return NewExecutionRecord(job: job, id: id, record.value).map { (id, $0) }
  }

  static func number(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    bytes.reduce(0) { $0 << 8 | UInt64($1) }
  }

  /// Returns nil if a record cannot be read.
  private func finals(
    created: [StoreRecord], finished: [StoreRecord], attempts: [StoreRecord]
  ) -> [History.Final]? {
    var ends: [UInt64: FinishedExecution] = [:]
    for record in finished {
      guard let end = FinishedExecution(record.value) else { return nil }
      ends[Simulation.number(record.key[1..<9])] = end
    }
    var tries: [UInt64: [AttemptRecord]] = [:]
    for record in attempts {
      guard let attempt = AttemptRecord(record.value) else { return nil }
      tries[Simulation.number(record.key[1..<9]), default: []].append(attempt)
    }
    var finals: [History.Final] = []
    for record in created {
      guard let (id, execution) = Simulation.execution(record) else { return nil }
      var list = tries[id.rawValue] ?? []
      if let last = ends[id.rawValue]?.last, last.number > 0, last.token != .none,
        !list.contains(where: { $0.number == last.number })
      {
        list.append(last)
      }
      list.sort { $0.number < $1.number }
      // The bound is half of the jobs' retry delay, because the actual delay is drawn around that
      // value.
      for (attempt, next) in zip(list, list.dropFirst())
      where attempt.outcome == .failed && next.started < attempt.ended + .milliseconds(50) {
        fail("\(id) was retried only \(next.started - attempt.ended) after a failure")
      }
      let state = ends[id.rawValue].flatMap { History.State(rawValue: $0.state.name.lowercased()) }
      finals.append(
        History.Final(
          execution: id, marker: Marker.read(execution.payload ?? []), state: state ?? .pending,
          attempts: list.map {
            History.Attempt(number: UInt32($0.number), isSuccess: $0.outcome == .completed)
          }))
    }
    return finals
  }

  // MARK: Checkers

  /// Runs all checkers over everything that was recorded.
  private func runCheckers(_ index: Int) {
    guard let time = nodes[index].replicaBox?.read({ $0.machine.time }) else { return }
    let finding = checkers(until: time).check(clients.recording)
    report.statistics.undecided += finding.undecided
    if let first = finding.violations.first { fail("\(first)") }
  }

  /// The latest timestamp that any node has applied.
  var latestTimestamp: Instant {
    nodes.compactMap { $0.replicaBox?.read { $0.machine.time } }.max() ?? .epoch
  }

  /// Returns the checkers for the guarantees that this run must keep. Schedules are checked up to
  /// the timestamp `end`.
  func checkers(until end: Instant) -> CheckerSuite {
    // Until the faults end, there is no guarantee of when schedules fire. How often and in which
    // order they fire is always guaranteed.
    var outages: [ClosedRange<Instant>] = []
    if let closed = clients.closed { outages = [.epoch...max(.epoch, closed.time)] }
    var suite = CheckerSuite(
      schedules: ScheduleReconstruction(
        zones: clients.zones, lateness: .seconds(3), outages: outages),
      end: end, limit: 20_000)
    // The last executions that schedules created may still be running.
    suite.mustHaveEndedThrough = clients.closed?.index
    suite.hasAllWorkers = true
    return suite
  }
}
