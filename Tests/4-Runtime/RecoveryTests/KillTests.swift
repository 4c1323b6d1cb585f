import Definitions
import Journal
import Raft
import StateMachine
import Synchronization
import TestKit
import Testing
import Units

@testable import Recovery
@testable import Storage

/// Kills a restore and a recovery, or gives them an error, at every step that makes something
/// durable.
@Suite(.serialized) struct KillTests {
  /// Copies `directory` at each failpoint that `body` reaches, which is what a kill there would
  /// leave.
  static func images(
    _ scratch: TemporaryDirectory, of directory: String, while body: () throws -> Void
  ) throws -> [(point: Failpoint, path: String)] {
    let taken = Mutex<[(Failpoint, String)]>([])
    let base = scratch.path + "/images"
    Failpoint.arm(
      nil, prefix: directory,
      .call { point in
        taken.withLock { list in
          let path = base + "/\(list.count)"
          // A failed copy leaves an incomplete image, which fails the checks below.
          try? Directory.copy(directory, to: path)
          list.append((point, path))
        }
      })
    defer { Failpoint.disarm(prefix: directory) }
    try body()
    return taken.withLock { $0 }
  }

  static func restoration(_ scratch: TemporaryDirectory, _ directory: String) -> BackupRestore {
    var restore = BackupRestore(
      backup: scratch.path + "/b.carillon", directory: directory, name: "r", address: "127.0.0.1:1")
    restore.logSize = .small
    return restore
  }

  @Test func killedRestoreLeavesNothingOrEverything() throws {
    let scratch = try TemporaryDirectory()
    let machine = try HandmadeData.backup(
      scratch.path + "/b.carillon", applied: 40, scratch: scratch.path)
    let target = scratch.path + "/r"
    let images = try KillTests.images(scratch, of: target) {
      _ = try KillTests.restoration(scratch, target).run(at: .now)
    }
    let points = Set(images.map(\.point))
    #expect(
      points.isSuperset(of: [
        .stagedBegun, .snapshotChunk, .snapshotFile, .snapshotFinished, .stateFlushed,
        .logSynced, .stagedWritten, .stagedReady, .stagedMoved, .stagedEnded,
      ]))
    var before = 0
    for (point, path) in images {
      if !DataDirectory.containsNode(path) {
        before += 1
        // The killed restore left nothing, so it can run again.
        _ = try KillTests.restoration(scratch, path).run(at: .now)
      }
      let report = try QuorumRecovery.inspect(path, .small)
      #expect(report.cluster != HandmadeData.cluster, "\(point)")
      #expect(report.lastIndex == report.appliedIndex.next(), "\(point)")
      #expect(report.lastIndex > machine.index)
      #expect(report.members.map(\.node) == [NodeID(4)])
      #expect(!System.exists(path + "/staged"))
    }
    #expect(before > 10 && before < images.count - 5, "\(before) of \(images.count)")
  }

  @Test func restoreReportsADiskErrorAtAnyStepAndCanBeRepeated() throws {
    let scratch = try TemporaryDirectory()
    try HandmadeData.backup(scratch.path + "/b.carillon", applied: 10, scratch: scratch.path)
    let target = scratch.path + "/r"
    var failures = 0
    while true {
      Failpoint.arm(nil, nth: failures + 1, prefix: target, .error)
      defer { Failpoint.disarm(prefix: target) }
      do throws(RecoveryFailure) {
        _ = try KillTests.restoration(scratch, target).run(at: .now)
        break
      } catch {
        #expect(error.kind == .disk && error.message.contains("failpoint"), "\(error)")
        failures += 1
        Failpoint.disarm(prefix: target)
        // The directory is unused, or it is complete and the error came at the very end.
        if DataDirectory.containsNode(target) {
          #expect(try QuorumRecovery.inspect(target, .small).cluster != HandmadeData.cluster)
          Directory.remove(target)
        }
      }
    }
    #expect(failures > 20, "\(failures)")
  }

  @Test func killedRecoveryLeavesTheOldContentsOrTheNew() throws {
    let scratch = try TemporaryDirectory()
    let target = scratch.path + "/n2"
    try HandmadeData.node(target, last: 60, applied: 3)
    func recovery(_ path: String) -> QuorumRecovery {
      var recovery = QuorumRecovery(directory: path)
      recovery.logSize = .small
      return recovery
    }
    let images = try KillTests.images(scratch, of: target) {
      let outcome = try recovery(target).run(confirmed: "\(HandmadeData.cluster)", at: .now)
      #expect(outcome.report.lastIndex == LogIndex(60))
      #expect(outcome.report.lastTerm == HandmadeData.term)
      #expect(outcome.report.appliedIndex == LogIndex(3))
      #expect(outcome.report.term == Term(6))
      #expect(outcome.report.members.map(\.node.rawValue) == [1, 2, 3])
      // The node's name is in an entry that its state does not have yet.
      #expect(outcome.report.name == "n2")
      #expect(outcome.continuation.term == Term(7))
      #expect(outcome.continuation.node == NodeID(4))
    }
    let whole = try KillTests.contents(target)
    var before = 0
    for (point, path) in images {
      let report = try QuorumRecovery.inspect(path, .small)
      if report.cluster == HandmadeData.cluster {
        before += 1
        #expect(report.lastIndex == LogIndex(60), "\(point)")
        #expect(report.term == Term(6), "\(point)")
        _ = try recovery(path).run(confirmed: "\(HandmadeData.cluster)", at: .now)
      }
      // Either way the state is the same, except for the position at which it goes on.
      #expect(try KillTests.contents(path) == whole, "\(point)")
      // The old contents are kept complete.
      #expect(System.exists(path + "/before-recovery-1/identity"), "\(point)")
      #expect(System.exists(path + "/before-recovery-1/log"), "\(point)")
      #expect(System.exists(path + "/before-recovery-1/state/current"), "\(point)")
    }
    #expect(before > 8 && before < images.count - 8, "\(before) of \(images.count)")
  }

  /// Every record, except those that hold the position of the state.
  static func contents(_ path: String) throws -> [StateRow] {
    let directory = try DataDirectory(path: path, incarnation: Incarnation(9))
    let store = try StateStore(directory: try directory.stateDirectory())
    let page = try store.scan(StateScan(lower: [0x02], upper: [0xFF], limit: 10_000))
    #expect(!page.hasMore && !page.rows.isEmpty)
    return page.rows
  }

  @Test func refusedRecoveryNamesTheReasonAndChangesNothing() throws {
    let scratch = try TemporaryDirectory()
    let target = scratch.path + "/n2"
    try HandmadeData.node(target, last: 30, applied: 20)
    func refusal(_ recovery: QuorumRecovery, confirmed: String, _ words: String...) {
      var recovery = recovery
      recovery.logSize = .small
      do throws(RecoveryFailure) {
        _ = try recovery.run(confirmed: confirmed, at: .now)
        Issue.record("recovered: \(words)")
      } catch { for word in words { #expect("\(error)".contains(word), "\(error)") } }
    }
    var recovery = QuorumRecovery(directory: target)
    refusal(recovery, confirmed: "another", "\(HandmadeData.cluster)", "nothing was changed")
    recovery.index = LogIndex(30)
    refusal(recovery, confirmed: "\(HandmadeData.cluster)", "30", "--index")
    recovery.index = nil
    recovery.address = ""
    refusal(recovery, confirmed: "\(HandmadeData.cluster)", "address")
    refusal(
      QuorumRecovery(directory: scratch.path + "/none"), confirmed: "",
      "not a node's data directory")
    #expect(Directory.names(scratch.path + "/none").isEmpty)
    do {
      // A directory that is in use.
      let directory = try DataDirectory(path: target, incarnation: Incarnation(9))
      refusal(
        QuorumRecovery(directory: target), confirmed: "\(HandmadeData.cluster)", "is using",
        "stop that process")
      #expect(directory.identity.cluster == HandmadeData.cluster)
    }
    let newer = scratch.path + "/newer"
    try HandmadeData.node(newer, last: 30, applied: 20)
    do {
      var batch = CommandBatch()
      let next = StateMachine.newestVersion + 1
      batch.append(
        Command(CommandHeader(.raiseVersion), body: RaiseVersionCommand(next).encoded()))
      batch.stamp(time: Instant(seconds: 1), seed: 1)
      var log = try RaftLog(
        directory: newer + "/log", options: LogSize.small.options,
        owner: HandmadeData.members[1].incarnation)
      try log.append([
        LogBatch(entries: [
          JournalEntry(
            term: HandmadeData.term, index: LogIndex(31), kind: EntryKind.command.rawValue,
            payload: batch.bytes)
        ])
      ])
    }
    refusal(
      QuorumRecovery(directory: newer), confirmed: "\(HandmadeData.cluster)",
      "uses machine version", "use the cluster's release; nothing was changed")
    let gone = scratch.path + "/gone"
    try HandmadeData.node(gone, last: 30, applied: 20)
    do {
      let directory = try DataDirectory(path: gone, incarnation: Incarnation(9))
      try directory.markRemoved("67\nit was removed")
    }
    refusal(
      QuorumRecovery(directory: gone), confirmed: "\(HandmadeData.cluster)",
      "was removed from the cluster", "nothing was changed")
    #expect(try QuorumRecovery.inspect(gone, .small).out == "67\nit was removed")
    let report = try QuorumRecovery.inspect(target, .small)
    #expect(report.cluster == HandmadeData.cluster && report.lastIndex == LogIndex(30))
    #expect(
      !Directory.names(scratch.path + "/n2").contains { $0.hasPrefix("before") || $0 == "staged" })
  }

  @Test func clockBeforeTheLastEntryIsRefusedUnlessAnIndexIsGiven() throws {
    let last = LogPosition(
      term: Term(3), index: Continuation.index(at: Instant(seconds: 1_800_000_000)))
    func next(_ clock: Instant, _ wanted: LogIndex? = nil) throws(RecoveryFailure) -> Continuation {
      try Continuation(
        after: last, term: Term(9), highestNode: NodeID(7), clock: clock, wanted: wanted)
    }
    #expect(throws: RecoveryFailure.self) { try next(Instant(seconds: 1_799_999_999)) }
    #expect(throws: RecoveryFailure.self) { try next(Instant(seconds: 0)) }
    #expect(throws: RecoveryFailure.self) { try next(Instant(seconds: 1_900_000_000), last.index) }
    let given = try next(Instant(seconds: 0), last.index.next())
    #expect(given.index == last.index.next() && given.term == Term(10) && given.node == NodeID(8))
    // The index grows by 2^16 a second, fractions included, so that two recoveries within a second
    // differ.
    let second = Continuation.index(at: Instant(seconds: 1_577_836_801))
    #expect(second == LogIndex(65_536))
    #expect(
      Continuation.index(at: Instant(microseconds: 1_577_836_801_500_000)) == LogIndex(98_304))
    #expect(try next(Instant(seconds: 1_800_000_001)).index.distance(from: last.index) == 65_536)
  }
}
