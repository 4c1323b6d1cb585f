import Checkers
import Foundation
import Glibc
import Messages
import Synchronization
import TestKit
import Testing
import Units

/// Runs cases one after the other. After each, all nodes of the cluster are up again.
struct FailpointCampaign: Sendable {
  let cases: [FailpointCase]
  /// The file systems of the nodes' data, for cases that cut the power.
  let disks: [LoopDisk]

  init(_ cases: [FailpointCase], disks: [LoopDisk] = []) {
    self.cases = cases
    self.disks = disks
  }

  /// Small segments, a short tail and frequent flushes, so that every kind of disk work happens
  /// every second.
  static let settings =
    "\"disk\": {\"segment\": 9437184, \"tailEntries\": \(tail), \"flushMilliseconds\": 300},"
  static let tail: UInt64 = 60

  // MARK: Under load

  func runUnderLoad() async throws -> FailpointCoverage {
    guard !cases.isEmpty else { return FailpointCoverage() }
    var coverage = FailpointCoverage()
    try await LiveCluster.run(settings: FailpointCampaign.settings, disks: disks, control: true) {
      cluster in
      try await cluster.makeJob("load", queue: "load")
      try await cluster.makeJob("tick", queue: "nobody")
      var schedule = Schedule()
      schedule.name = "each-second"
      schedule.job = "tick"
      schedule.timing = .cron("* * * * * *")
      schedule.overlap = .allow
      let _: Schedule = try await cluster.write(
        Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule))
      let run = LoadRun(cluster, "load", queue: "load")
      let history = try await run.during {
        let isOver = Mutex(false)
        let load = Task {
          var samples: [Load.Sample] = []
          var first: UInt64 = 1
          while !isOver.withLock({ $0 }) {
            // A higher rate overloads unoptimized nodes, and transfers of leadership then time out.
            samples += await Load(cluster: cluster, job: "load", padding: 12_288).run(
              rate: 40, for: .seconds(1), first: first)
            first += 1_000
          }
          return samples
        }
        for (number, testCase) in cases.enumerated() {
          do { try await attempt(testCase, number, cluster) } catch {
            Issue.record("\(testCase): \(error)")
            for node in 0..<3 { try await cluster.restartAndWait(node) }
          }
        }
        isOver.withLock { $0 = true }
        return await load.value
      }
      print("at failpoints: \(run.samples.statistics)")
      run.check(history)
      coverage = cluster.coverage
    }
    return coverage
  }

  private func attempt(
    _ testCase: FailpointCase, _ number: Int, _ cluster: LiveCluster
  ) async throws {
    guard let trigger = FailpointPlan.triggers[testCase.point] else { return }
    let began = ContinuousClock.now
    defer { print("  \(testCase): \((ContinuousClock.now - began).inMilliseconds) ms") }
    // An attempt may miss the failpoint: another node is elected, or no node needs a snapshot.
    // On a busy machine, a transfer of leadership can also time out several times.
    for attempt in 0... {
      guard attempt < 4 || ContinuousClock.now < began + .seconds(180) else { break }
      let leader = try await cluster.leader()
      let other = (leader + 1 + number % 2) % 3
      let node =
        switch trigger {
        case .load(let needsLeader): needsLeader || number % 3 == 0 ? leader : other
        case .transfer, .sender: leader
        default: other
        }
      let before = cluster.count(testCase, node)
      let asked = try await armAndTrigger(
        testCase, trigger, node, leader: leader, other: other, cluster)
      defer { asked?.cancel() }
      let last = ContinuousClock.now + trigger.timeout
      while cluster.count(testCase, node) == before, ContinuousClock.now < last {
        try await Task.sleep(for: .milliseconds(5))
      }
      let isDone = cluster.count(testCase, node) > before
      if isDone { try await cluster.check(testCase, at: node) } else { try cluster.disarm(node) }
      for index in [node, other] where !cluster.isRunning(index) { try cluster.start(index) }
      try await cluster.restartAndWait(node)
      if isDone { return }
      print("\(testCase): not reached in attempt \(attempt + 1)")
    }
    Issue.record("\(testCase): not reached")
  }

  /// Arms the failpoint at the node and triggers what reaches it.
  private func armAndTrigger(
    _ testCase: FailpointCase, _ trigger: FailpointTrigger, _ node: Int, leader: Int, other: Int,
    _ cluster: LiveCluster
  ) async throws -> Task<Void, Never>? {
    switch trigger {
    case .load: try cluster.arm(node, testCase.setting)
    case .vote, .transfer:
      // Leadership cannot go to a node that a snapshot is still sent to.
      try await cluster.waitUntilCaughtUp(other)
      try cluster.arm(node, testCase.setting)
      return Task { await cluster.transfer(to: other) }
    case .restart:
      try await cluster.killAndWait(other)
      try cluster.start(other, armed: testCase.setting)
    case .receiver:
      try await makeNeedSnapshot(other, cluster)
      try cluster.start(other, armed: testCase.setting)
    case .sender:
      try await makeNeedSnapshot(other, cluster)
      try cluster.arm(leader, testCase.setting)
      try cluster.start(other)
    case .truncation, .founding, .joining, .replay, .repair, .aside, .save, .restore: break
    }
    return nil
  }

  /// Kills the node and waits until the others have compacted the entries that it needs next. A
  /// slow machine puts more commands into each entry, and so writes few entries a second.
  private func makeNeedSnapshot(_ node: Int, _ cluster: LiveCluster) async throws {
    try await cluster.killAndWait(node)
    var first: UInt64?
    try await eventually("the node is left behind", within: .seconds(90)) {
      guard let committed = try? await cluster.status().committed else { return false }
      if first == nil { first = committed }
      return committed > (first ?? 0) + 2 * FailpointCampaign.tail
    }
    // Leaves time for another flush.
    try await Task.sleep(for: .milliseconds(400))
  }

  // MARK: Clusters of their own

  func runSeparately() async throws -> FailpointCoverage {
    var coverage = FailpointCoverage()
    for testCase in cases {
      let began = ContinuousClock.now
      defer { print("  \(testCase): \((ContinuousClock.now - began).inMilliseconds) ms") }
      var found = FailpointCoverage()
      switch FailpointPlan.triggers[testCase.point] {
      case .founding, .joining: found = try await runWhileFounding(testCase)
      case .replay: found = try await runWhileReplaying(testCase)
      case .repair: found = try await runWhileRepairing(testCase)
      case .aside: found = try await runWithDamagedState(testCase)
      case .truncation: found = try await runWhileTruncating(testCase)
      case .save, .restore: found = try await runBackup(testCase)
      default: break
      }
      coverage.add(found)
    }
    return coverage
  }

  /// Puts a fault into the first node while the cluster is founded. The cluster must form all the
  /// same, and serve.
  private func runWhileFounding(_ testCase: FailpointCase) async throws -> FailpointCoverage {
    var coverage = FailpointCoverage()
    try await LiveCluster.run(disks: disks, control: true, isStarted: false) { cluster in
      try cluster.start(0, founding: true, armed: testCase.setting)
      // The founder waits until the nodes that it shall join say that they belong to no cluster.
      for node in 1..<3 { try cluster.start(node) }
      #expect(
        try await cluster.waitForFault(testCase, at: 0, within: .seconds(15)),
        "\(testCase): not reached")
      for node in 0..<3 where !cluster.isRunning(node) {
        try cluster.start(node, founding: node == 0)
      }
      try await cluster.waitForAllVoters()
      try await checkThatItServes(testCase, cluster)
      coverage = cluster.coverage
    }
    return coverage
  }

  private func checkThatItServes(_ testCase: FailpointCase, _ cluster: LiveCluster) async throws {
    try await cluster.makeJob("after", queue: "nobody")
    let answer: EnqueueResponse = try await cluster.write(
      Methods.ExecutionService.enqueue, EnqueueRequest(job: "after", payload: Marker.bytes(7)),
      attempts: 12)
    let found = try await cluster.executions(of: "after")
    #expect(found.map(\.id) == [answer.execution], "\(testCase)")
  }

  /// The log is long and the state is old, so that the start applies the log in several steps.
  private func runWhileReplaying(_ testCase: FailpointCase) async throws -> FailpointCoverage {
    var coverage = FailpointCoverage()
    try await LiveCluster.run(disks: disks, control: true) { cluster in
      try await cluster.makeJob("load", queue: "nobody")
      let samples = await Load(cluster: cluster, job: "load").run(rate: 600, for: .seconds(2))
      cluster.killAll()
      for node in 0..<3 { try await cluster.waitForExit(of: node) }
      for node in 0..<3 { try cluster.start(node, armed: node == 1 ? testCase.setting : nil) }
      #expect(
        try await cluster.waitForFault(testCase, at: 1, within: .seconds(15)),
        "\(testCase): not reached")
      try await cluster.restartAndWait(1)
      let found = try await cluster.executions(of: "load")
      let ids = Set(found.map { RecordID(text: $0.id) ?? .none })
      for sample in samples {
        guard case .acknowledged(let id) = sample.enqueue.outcome else { continue }
        #expect(ids.contains(id), "\(testCase): execution \(id) is lost")
      }
      coverage = cluster.coverage
    }
    return coverage
  }

  /// A leader writes entries that no other node receives. When it returns, the new leader has other
  /// entries at the same indexes, so it must truncate its log.
  private func runWhileTruncating(_ testCase: FailpointCase) async throws -> FailpointCoverage {
    var coverage = FailpointCoverage()
    try await LiveCluster.run(disks: disks, control: true) { cluster in
      try await cluster.makeJob("load", queue: "nobody")
      let leader = try await cluster.leader()
      let others = (0..<3).filter { $0 != leader }
      let load = Task {
        await Load(cluster: cluster, job: "load").run(rate: 200, for: .seconds(4))
      }
      try await Task.sleep(for: .milliseconds(500))
      try await strandEntry(at: leader, from: others, cluster)
      for other in others { try cluster.start(other) }
      try await eventually("another leader", within: .seconds(10)) {
        others.contains(try await cluster.leader())
      }
      try cluster.start(leader, armed: testCase.setting)
      #expect(
        try await cluster.waitForFault(testCase, at: leader, within: .seconds(15)),
        "\(testCase): not reached")
      try await cluster.restartAndWait(leader)
      let samples = await load.value
      let found = Set(
        try await cluster.executions(of: "load").map { RecordID(text: $0.id) ?? .none })
      for sample in samples {
        guard case .acknowledged(let id) = sample.enqueue.outcome else { continue }
        #expect(found.contains(id), "\(testCase): execution \(id) is lost")
      }
      coverage = cluster.coverage
    }
    return coverage
  }

  /// Kills all nodes once the leader has written an entry that the others have not.
  private func strandEntry(at leader: Int, from others: [Int], _ cluster: LiveCluster) async throws
  {
    let stall = FailpointCase(point: "log.write", action: .power, hitNumber: 1)
    for other in others { try cluster.arm(other, stall.setting) }
    // The load may have ended, so these writes make sure that there are new entries.
    var writes: [Task<EnqueueResponse, any Error>] = []
    defer { for write in writes { write.cancel() } }
    try await eventually("both followers stall before a write") {
      writes.append(
        Task {
          try await cluster.write(Methods.ExecutionService.enqueue, EnqueueRequest(job: "load"))
        })
      try await Task.sleep(for: .milliseconds(200))
      return others.allSatisfy { cluster.count(stall, $0) > 0 }
    }
    for other in others { try await cluster.killAndWait(other) }
    // The leader began its own write before it sent the entry.
    try await Task.sleep(for: .milliseconds(500))
    try await cluster.killAndWait(leader)
  }

  /// A node fetches a damaged body from the others. Whatever fault hits the repair, the entry is
  /// complete in the end.
  private func runWhileRepairing(_ testCase: FailpointCase) async throws -> FailpointCoverage {
    var coverage = FailpointCoverage()
    try await LiveCluster.run(disks: disks, control: true) { cluster in
      try await cluster.makeJob("load", queue: "nobody")
      for marker in 1_000...1_019 {
        let _: EnqueueResponse = try await cluster.write(
          Methods.ExecutionService.enqueue,
          EnqueueRequest(job: "load", payload: Marker.bytes(UInt64(marker))))
      }
      // Waits until the headers are in the ring, which proves that the entries were synced.
      try await Task.sleep(for: .milliseconds(300))
      let leader = try await cluster.leader()
      let node = (leader + 1) % 3
      try await cluster.killAndWait(node)
      try cluster.flipBody("{\"m\":1010}", at: node)
      try cluster.start(node, armed: testCase.setting)
      #expect(
        try await cluster.waitForFault(testCase, at: node, within: .seconds(15)),
        "\(testCase): not reached")
      try await cluster.restartAndWait(node)
      let found = try await cluster.executions(of: "load")
      #expect(found.compactMap { Marker.read($0.payload) }.sorted() == Array(1_000...1_019))
      coverage = cluster.coverage
    }
    return coverage
  }

  /// A node sets aside what it cannot read. It rebuilds a damaged state from the log. With a
  /// damaged identity it sets everything aside and returns as another member. After a kill in
  /// between it goes on where it was.
  private func runWithDamagedState(_ testCase: FailpointCase) async throws -> FailpointCoverage {
    var coverage = FailpointCoverage()
    try await LiveCluster.run(disks: disks, control: true) { cluster in
      let node = (try await cluster.leader() + 1) % 3
      try await cluster.killAndWait(node)
      try cluster.flip(testCase.hitNumber == 1 ? "state/current" : "identity", at: node)
      try cluster.start(node, armed: testCase.setting)
      #expect(
        try await cluster.waitForFault(testCase, at: node, within: .seconds(15)),
        "\(testCase): not reached")
      try await cluster.restartAndWait(node)
      try await checkThatItServes(testCase, cluster)
      coverage = cluster.coverage
    }
    return coverage
  }
}
