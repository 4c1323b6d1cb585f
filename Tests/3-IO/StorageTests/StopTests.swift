import Dispatch
import Journal
import Testing
import Units

@testable import Storage

/// A store that stops writes what is queued, and begins no more slow work.
@Suite struct StopTests {
  /// Occupies both threads for slow work until the gate opens, or for two minutes.
  private func occupy(_ threads: StateThreads) -> DispatchSemaphore {
    let (gate, begun) = (DispatchSemaphore(value: 0), DispatchSemaphore(value: 0))
    for _ in 0..<2 {
      threads.runSlowWork({ (_: Result<Void, StorageError>) in }) { () throws(StorageError) in
        begun.signal()
        _ = gate.wait(timeout: .now() + .seconds(120))
        gate.signal()
      }
    }
    for _ in 0..<2 { begun.wait() }
    return gate
  }

  @Test func queuedSlowWorkIsDropped() throws {
    let scratch = try Scratch()
    let threads = try StateThreadsTests.threads(scratch)
    let gate = occupy(threads)
    let answered = Awaited<Result<Bool, StorageError>>()
    threads.runSlowWork({ (result: Result<Bool, StorageError>) in
      answered.set(result)
      gate.signal()
    }) { () throws(StorageError) in true }
    let written = Awaited<LogIndex>()
    #expect(threads.write(rows(0..<5), applied: LogIndex(1)) { written.set($0) })
    threads.stop()
    #expect(throws: StorageError.self) { try answered.get()?.get() }
    #expect(written.get() == LogIndex(1))
  }

  @Test func droppedCheckpointLeavesNoFiles() throws {
    let scratch = try Scratch()
    let threads = try StateThreadsTests.threads(scratch)
    #expect(threads.write(rows(0..<5), applied: LogIndex(1)) { _ in })
    let gate = occupy(threads)
    let directory = scratch.path + "/outgoing"
    let manifest = SnapshotManifest(
      position: LogPosition(term: Term(1), index: LogIndex(1)), configurationIndex: LogIndex(1),
      configuration: [7], digest: .zero, files: [])
    let made = Awaited<Result<SnapshotManifest, StorageError>>()
    threads.checkpoint(into: directory, manifest: manifest) {
      made.set($0)
      gate.signal()
    }
    // The flush comes after the checkpoint's files, whose checksums wait for a slow thread.
    let flushed = Awaited<Result<LogIndex, StorageError>>()
    threads.flush { flushed.set($0) }
    #expect(try flushed.get()?.get() == LogIndex(1))
    #expect(System.exists(directory))
    threads.stop()
    #expect(throws: StorageError.self) { try made.get()?.get() }
    #expect(!System.exists(directory))
  }
}
