import Journal
import Testing
import Units

@testable import Storage

@Suite struct WriteOrderTests {
  /// A node stops if its store refuses a flush, so a flush must be accepted however much is queued.
  @Test func flushIsAcceptedBehindABatchAboveTheLimit() throws {
    let scratch = try Scratch()
    let threads = StateThreads(
      try StateStore(directory: scratch.path + "/db"), applied: .zero, queueLimit: .kibibytes(1),
      onFailure: { Issue.record("\($0)") })
    defer { threads.stop() }
    let release = Awaited<Bool>()
    // The writing thread waits here, so that the next batch stays in the queue.
    let waiting = SortedChanges(count: 1, bytes: 1) { visit in
      _ = release.get()
      visit(ByteArena([1]), 0..<1, nil)
    }
    let isBusy = threads.write(waiting, applied: LogIndex(1)) { _ in }
    var large = StateBatch()
    large.put(Bytes("key".utf8), Bytes(repeating: 1, count: 4_096))
    while !threads.write(large, applied: LogIndex(2), completion: { _ in }) {}
    let flushed = Awaited<Result<LogIndex, StorageError>>()
    threads.flush { flushed.set($0) }
    release.set(true)
    #expect(isBusy)
    #expect(try flushed.get()?.get() == LogIndex(2))
  }
}
