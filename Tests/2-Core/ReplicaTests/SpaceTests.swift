import Checkers
import Messages
import Raft
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Queries
@testable import Replica
@testable import Simulator
@testable import StateMachine

/// Replicas whose disks are full.
@Suite struct SpaceTests {
  private static func refusal(_ answer: CallAnswer?) -> Failure? {
    if case .failure(let failure, _, _)? = answer { return failure }
    return nil
  }

  private static func isSuccess(_ answer: CallAnswer?) -> Bool {
    if case .success? = answer { return true }
    return false
  }

  @Test(arguments: [DiskLevel.low, .critical])
  func leaderWithAFullDiskHandsOverToANodeWithRoom(_ level: DiskLevel) throws {
    let cluster = FaultFreeCluster()
    let first = try cluster.leader
    cluster.fill([first], level)
    cluster.wait(.seconds(2))
    let next = try cluster.leader
    #expect(next != first)
    #expect(SpaceTests.isSuccess(cluster.enqueue(next)))
    // If the node with the full disk gets the leadership back, it hands over again.
    cluster.simulation.step(next, .transferLeadership(to: cluster.simulation.nodes[first].id))
    cluster.wait(.seconds(4))
    #expect(try cluster.leader != first)
    #expect(cluster.simulation.violation == nil)
  }

  /// Checks what still works at each level when all three disks are full, as the table in
  /// `docs/operate/disks.md` describes it.
  @Test(arguments: [DiskLevel.low, .critical])
  func onlyCallsThatFreeSpaceWorkWhileAllDisksAreFull(_ level: DiskLevel) throws {
    let cluster = FaultFreeCluster()
    let leader = try cluster.leader
    let execution = try cluster.enqueued(leader)
    cluster.fill([0, 1, 2], level)
    cluster.wait(.seconds(1))
    #expect(try cluster.leader == leader, "nobody has more room")
    let refused = try #require(SpaceTests.refusal(cluster.enqueue(leader)))
    #expect(refused.code == .resourceExhausted && refused.reason == .diskFull)
    #expect(refused.retryAfter != nil)
    let nodes = cluster.simulation.nodes.map { "\($0.id)" }.joined(separator: ", ")
    let reason = level == .low ? "is nearly full, so writes that add" : "is full, so all writes"
    #expect(refused.message.hasPrefix("the disk of \(nodes) \(reason)"), "\(refused.message)")
    #expect(refused.message.contains("free up space on that file system"))
    let read = cluster.ask(leader) {
      .query(
        $0, Query(.getExecution, GetExecutionRequest(execution: execution).encoded()),
        .linearizable)
    }
    #expect(SpaceTests.isSuccess(read), "\(String(describing: read))")
    let cancel = CancelExecutionRequest(execution: execution).encoded()
    let cancelled = cluster.command(leader, .cancelExecution, cancel)
    if level == .low {
      #expect(SpaceTests.isSuccess(cancelled), "\(String(describing: cancelled))")
    } else {
      #expect(SpaceTests.refusal(cancelled)?.reason == .diskFull)
    }
    // The level falls to low, as if part of the reserve was released. Calls that free space work
    // again, and calls that grow the state do not.
    cluster.fill([0, 1, 2], .low)
    cluster.wait(.seconds(1))
    #expect(
      level == .low || SpaceTests.isSuccess(cluster.command(leader, .cancelExecution, cancel)))
    #expect(SpaceTests.refusal(cluster.enqueue(leader))?.reason == .diskFull)
    // All disks have room again.
    cluster.fill([0, 1, 2], .normal)
    cluster.wait(.seconds(1))
    let last = try cluster.leader
    #expect(SpaceTests.isSuccess(cluster.enqueue(last)))
    #expect(cluster.simulation.violation == nil)
  }

  @Test func leaderWithRoomRefusesWritesWhileTwoOtherDisksAreFull() throws {
    let cluster = FaultFreeCluster()
    let leader = try cluster.leader
    let others = [0, 1, 2].filter { $0 != leader }
    cluster.fill([others[0]], .critical)
    cluster.wait(.seconds(1))
    #expect(SpaceTests.isSuccess(cluster.enqueue(leader)), "two have room")
    cluster.fill([others[1]], .low)
    cluster.wait(.seconds(1))
    let refused = try #require(SpaceTests.refusal(cluster.enqueue(leader)))
    let names = others.map { "\(cluster.simulation.nodes[$0].id)" }.joined(separator: ", ")
    #expect(refused.message.hasPrefix("the disk of \(names) is nearly full"), "\(refused.message)")
    #expect(try cluster.leader == leader)
    cluster.fill([others[1]], .normal)
    cluster.wait(.seconds(1))
    #expect(SpaceTests.isSuccess(cluster.enqueue(leader)))
    #expect(cluster.simulation.violation == nil)
  }

  @Test func followerWithACriticalDiskTakesFewEntriesAndCatchesUpLater() throws {
    let cluster = FaultFreeCluster {
      $0.limits.criticalBytes = ByteCount(2_000)
      // The log keeps enough entries, since a node with so little room takes no snapshot.
      $0.limits.tailEntries = 1_000
    }
    let leader = try cluster.leader
    let index = (leader + 1) % 3
    let before = try #require(cluster.simulation.nodes[index].replica?.raft.last.index)
    cluster.fill([index], .critical)
    let payload = "{\"filler\":\"\(String(repeating: "x", count: 300))\"}"
    for _ in 0..<20 { #expect(SpaceTests.isSuccess(cluster.enqueue(leader, payload))) }
    let last = try #require(cluster.simulation.nodes[index].replica?.raft.last.index)
    // Each entry has more than 300 bytes.
    #expect(last <= before.advanced(by: 2_000 / 300), "\(last) after \(before)")
    let commit = try #require(cluster.simulation.nodes[leader].replica?.raft.commitIndex)
    #expect(commit >= before.advanced(by: 20))
    cluster.fill([index], .normal)
    cluster.wait(.seconds(3))
    let end = try #require(cluster.simulation.nodes[index].replica?.machine.index)
    #expect(end >= commit, "\(end) of \(commit)")
    #expect(cluster.simulation.violation == nil)
  }

  @Test func schedulesWaitWhileDisksAreNearlyFull() throws {
    let cluster = FaultFreeCluster()
    let leader = try cluster.leader
    cluster.simulation.ask(ClientCommands.createSchedule(job: "work", every: "* * * * * *"), .setup)
    cluster.wait(.seconds(3))
    let fired = { cluster.simulation.nodes[leader].replica?.machine.allSchedules.first?.fired ?? 0 }
    let before = fired()
    #expect(before > 0)
    cluster.fill([0, 1, 2], .low)
    cluster.wait(.seconds(5))
    #expect(fired() <= before + 1)
    cluster.fill([0, 1, 2], .normal)
    cluster.wait(.seconds(3))
    #expect(fired() > before + 1)
    #expect(cluster.simulation.violation == nil)
  }

  @Test func executionsAreLeasedAndCompletedWhileDisksAreNearlyFull() throws {
    let cluster = FaultFreeCluster()
    let leader = try cluster.leader
    for _ in 0..<3 { _ = try cluster.enqueued(leader) }
    // The worker itself meets no faults.
    cluster.simulation.isHealed = true
    cluster.simulation.addWorkers(1)
    // It opens its session while that is still allowed, and has no work yet.
    for _ in 0..<1_000 where cluster.simulation.clients.workers[0].session == nil {
      cluster.wait(.milliseconds(1))
    }
    try #require(cluster.simulation.clients.workers[0].session != nil)
    #expect(cluster.simulation.clients.workers[0].leases.isEmpty)
    cluster.fill([0, 1, 2], .low)
    cluster.wait(.seconds(6))
    #expect(cluster.simulation.nodes[leader].replica?.machine.counts.ended(.completed) == 3)
    #expect(cluster.simulation.violation == nil)
  }

  /// On a full disk not even completions are written. The worker keeps its report and its lease,
  /// and reports again.
  @Test func completionsWaitWhileDisksAreFull() throws {
    let cluster = FaultFreeCluster()
    let leader = try cluster.leader
    cluster.simulation.addWorkers(1)
    for _ in 0..<400 { cluster.enqueueWithoutWaiting(leader) }
    let completed = { cluster.simulation.clients.workers[0].completed }
    let ended = {
      cluster.simulation.nodes.map { $0.replica?.machine.counts.ended.reduce(0, +) ?? 0 }.max() ?? 0
    }
    while completed() == 0 { cluster.wait(.milliseconds(5)) }
    cluster.fill([0, 1, 2], .critical)
    // Entries that were in the log are still applied.
    cluster.wait(.milliseconds(500))
    let (before, endedBefore) = (completed(), ended())
    #expect(!cluster.simulation.clients.workers[0].leases.isEmpty, "it has nothing to end")
    cluster.wait(.seconds(6))
    #expect(completed() == before && ended() == endedBefore, "\(completed()) after \(before)")
    cluster.fill([0, 1, 2], .normal)
    cluster.wait(.seconds(8))
    #expect(completed() > before)
    #expect(ended() > endedBefore)
    #expect(cluster.simulation.violation == nil)
  }

  /// The executions of a large batch are created by later entries, which no leader proposes while
  /// disks are full.
  @Test func acceptedBatchIsAnsweredWhileDisksAreFull() throws {
    // The batch is one entry, which must fit into a segment.
    let cluster = FaultFreeCluster { $0.segmentSize = 65_536 }
    // The nodes report their builds, and the cluster changes to the newest machine version.
    cluster.simulation.hasMixedBuilds = true
    cluster.wait(.seconds(1))
    let leader = try cluster.leader
    let count = 1_200
    var batch = try EnqueueItemsCommand.Writer(requests: count, size: 0)
    for _ in 0..<count { try batch.add(EnqueueRequest(job: "work", payload: Bytes("{}".utf8))) }
    let call = CallID(1 << 42)
    let header = CommandHeader(.enqueueItems, principal: "test")
    cluster.simulation.step(leader, .command(call, Command(header, body: batch.finished())))
    func held() -> Int { cluster.simulation.nodes[leader].replica?.proposals.held.count ?? 0 }
    for _ in 0..<1_000 where held() == 0 { cluster.wait(.milliseconds(1)) }
    try #require(held() == 1)
    cluster.fill([0, 1, 2], .critical)
    cluster.wait(.milliseconds(500))
    #expect(SpaceTests.isSuccess(cluster.simulation.clients.directAnswers[call]))
    func created() -> Int {
      cluster.simulation.nodes[leader].replica?.machine.executions.count ?? 0
    }
    #expect(created() < count)
    cluster.fill([0, 1, 2], .normal)
    cluster.wait(.seconds(3))
    #expect(created() == count)
    #expect(cluster.simulation.violation == nil)
  }

  /// Each snapshot costs the leader a flush and a checkpoint. If a node refuses one, as for lack of
  /// room, the leader retries after a pause that grows each time.
  @Test func refusedSnapshotIsRetriedAfterGrowingPauses() throws {
    let cluster = FaultFreeCluster {
      $0.limits.tailEntries = 20
    }
    let leader = try cluster.leader
    let index = (leader + 1) % 3
    cluster.simulation.kill(index)
    cluster.simulation.nodes[index].downUntil = .distantFuture
    for _ in 0..<100 {
      cluster.enqueueWithoutWaiting(leader)
      cluster.wait(.milliseconds(20))
    }
    cluster.wait(.seconds(5))
    let made = { cluster.simulation.nodes[leader].replica?.snapshots.lastID ?? 0 }
    let before = made()
    cluster.simulation.breaksSnapshots = true
    cluster.simulation.boot(index)
    cluster.wait(.seconds(10))
    #expect(try cluster.leader == leader)
    // The pauses are 50, 100, 200 ms … and then two seconds.
    #expect((6...12).contains(made() - before), "\(made() - before) in ten seconds")
    cluster.simulation.breaksSnapshots = false
    cluster.wait(.seconds(4))
    let (theirs, ours) = (
      cluster.simulation.nodes[index].replicaBox?.applied,
      cluster.simulation.nodes[leader].replicaBox?.applied
    )
    #expect(theirs == ours)
    // After a successful snapshot the pauses begin anew.
    let id = cluster.simulation.nodes[index].id
    #expect(cluster.simulation.nodes[leader].replica?.leadership.nextSnapshot(to: id) == .zero)
    #expect(cluster.simulation.violation == nil)
  }

  /// Disks fill up again and again, one or all, without other faults. Every checker runs.
  @Test(arguments: Sample.oneIn(3, of: UInt64(0)..<6))
  func noGuaranteeIsBrokenWhileDisksFillUpUnderLoad(_ seed: UInt64) throws {
    let simulation = Simulation.withoutFaults(seed) {
      $0.duration = .seconds(8)
      $0.set(.fullDisk, 60)
    }
    let outcome = simulation.run()
    #expect(outcome.violation == nil, "\(outcome.violation ?? "")")
    #expect(outcome.coverage[FaultKind.fullDisk.rawValue] > 1)
    let refused = simulation.clients.recording.calls.count {
      if case .refused = $0.outcome { true } else { false }
    }
    #expect(refused > 0, "no threshold was reached")
  }

  @Test func logIsCompactedFurtherIfThereIsLittleRoom() throws {
    let cluster = FaultFreeCluster {
      $0.limits.tailEntries = 80
      $0.limits.flushAge = .seconds(30)
    }
    let leader = try cluster.leader
    for _ in 0..<100 {
      cluster.simulation.ask(Command(CommandHeader(.tick)), .setup)
      cluster.wait(.milliseconds(10))
    }
    func kept(_ index: Int) throws -> Int {
      let raft = try #require(cluster.simulation.nodes[index].replica?.raft)
      return raft.last.index.distance(from: raft.base.index)
    }
    #expect(try kept(leader) >= 80)
    cluster.fill([leader], .low)
    // The flush comes early too.
    cluster.wait(.seconds(4))
    #expect(try kept(leader) <= 80 / 8 + 5)
    cluster.fill([leader], .critical)
    cluster.wait(.seconds(4))
    #expect(try kept(leader) <= 5)
    #expect(cluster.simulation.violation == nil)
  }
}
