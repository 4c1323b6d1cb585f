import Dispatch
import Journal
import Synchronization
import TestKit
import Testing
import Units

@testable import Node
@testable import Storage

struct SynchronizedDirectoryTests {
  /// The event loop asks for paths, and must not wait for a disk.
  @Test func pathsAreKnownWhileAnotherThreadSyncsTheDirectory() throws {
    let directory = try TemporaryDirectory()
    let path = directory.path + "/n1"
    let dataDirectory = SynchronizedDirectory(
      try DataDirectory(path: path, incarnation: Incarnation(1)))
    let (syncs, isRead) = (DispatchSemaphore(value: 0), DispatchSemaphore(value: 0))
    let ended = DispatchSemaphore(value: 0)
    let hasWaited = Atomic(false)
    Failpoint.arm(
      .identityWritten, prefix: path,
      .call { _ in
        syncs.signal()
        if isRead.wait(timeout: .now() + .seconds(120)) == .timedOut {
          hasWaited.store(true, ordering: .relaxed)
        }
      })
    defer { Failpoint.disarm(prefix: path) }
    DispatchQueue.global().async {
      dataDirectory.markRemoved(NodeEnd(.ok, "left"))
      ended.signal()
    }
    try #require(syncs.wait(timeout: .now() + .seconds(120)) == .success)
    let position = LogPosition(term: Term(2), index: LogIndex(7))
    #expect(dataDirectory.outgoingDirectory(at: position) == path + "/snapshots/outgoing-7-2")
    #expect(dataDirectory.incomingDirectory(at: position) == path + "/snapshots/incoming-7-2")
    isRead.signal()
    ended.wait()
    let didWait = hasWaited.load(ordering: .relaxed)
    #expect(!didWait)
  }
}
