import Glibc
import TestKit
import Testing
import Units

@testable import FaultLab

/// A run records in its ledger what it creates. The next run undoes what a killed run left behind,
/// but leaves the ledger of a live one alone.
@Suite(.tags(.waits)) struct CleanupLedgerTests {
  private let directory: TemporaryDirectory
  private var folder: String { directory.path }

  init() throws { directory = try TemporaryDirectory() }

  private func sleeper() throws -> Int32 { try System.spawn(["/bin/sleep", "600"]) }

  @Test func undoesWhatADeadRunLeftNewestFirst() throws {
    let pid = try sleeper()
    let started = try #require(System.startTime(of: pid))
    let data = "\(folder)/failover.data"
    // The owner is dead: its pid is in use, but by a process with another start time.
    let dead = CleanupLedger.Owner(pid: getpid(), started: 1)
    let ledger = try CleanupLedger(folder: folder, owner: dead)
    try ledger.willMake(.directory(data))
    try System.makeDirectory(data)
    try ledger.willMake(.process(pid, started: started))
    let undone = CleanupLedger.clean(folder: folder)
    #expect(undone == ["process \(pid) \(started)", "directory \(data)"])
    #expect(!System.exists(data))
    #expect(waitFor(pid) == 128 + SIGKILL)
    #expect(!System.exists(ledger.path))
    #expect(CleanupLedger.clean(folder: folder) == [])
  }

  @Test func keepsSpacesInPaths() throws {
    let data = "\(folder)/failover.my data  2"
    let ledger = try CleanupLedger(
      folder: folder, owner: CleanupLedger.Owner(pid: getpid(), started: 1))
    try ledger.willMake(.directory(data))
    try System.makeDirectory(data)
    #expect(CleanupLedger.clean(folder: folder) == ["directory \(data)"])
    #expect(!System.exists(data))
    #expect(CleanupLedger.unescaped("/tmp/my\\040data\\134x\\1") == "/tmp/my data\\x\\1")
    #expect(throws: LabError.self) { try ledger.willMake(.directory("/a/failover.x\ny")) }
  }

  @Test func leavesALivingRunAlone() throws {
    let ledger = try CleanupLedger(folder: folder, owner: .current)
    let data = "\(folder)/failover.data"
    try ledger.willMake(.directory(data))
    try System.makeDirectory(data)
    #expect(CleanupLedger.clean(folder: folder) == [])
    #expect(System.exists(data))
    ledger.close()
    #expect(!System.exists(data))
  }

  @Test func killsNoProcessWithAReusedPID() throws {
    let pid = try sleeper()
    let started = try #require(System.startTime(of: pid))
    let ledger = try CleanupLedger(
      folder: folder, owner: CleanupLedger.Owner(pid: getpid(), started: 1))
    try ledger.willMake(.process(pid, started: started + 1))
    #expect(CleanupLedger.clean(folder: folder) == [])
    #expect(System.reap(pid) == nil)
    System.signal(pid, SIGKILL)
    #expect(waitFor(pid) == 128 + SIGKILL)
  }

  @Test func zombieCountsAsEnded() throws {
    let pid = try System.spawn(["/bin/true"])
    for _ in 0..<60_000 where System.startTime(of: pid) != nil { System.pause(.milliseconds(1)) }
    #expect(System.startTime(of: pid) == nil)
    // It still exists as a zombie.
    #expect(System.exists("/proc/\(pid)/stat"))
    #expect(waitFor(pid) == 0)
  }

  @Test func skipsIncompleteLinesAndUndoneItems() {
    let text = """
      made process 12 34
      made directory /var/failover.a
      undone process 12 34
      made directory /var/failover.b
      made proc
      """
    #expect(
      CleanupLedger.leftovers(in: text) == [
        .directory("/var/failover.a"), .directory("/var/failover.b"),
      ])
  }

  private func waitFor(_ pid: Int32) -> Int32? {
    for _ in 0..<60_000 {
      if let status = System.reap(pid) { return status }
      System.pause(.milliseconds(1))
    }
    return nil
  }
}
