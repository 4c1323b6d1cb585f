import Dispatch
import NIOCore
import NIOPosix
import Synchronization
import Testing

@testable import Worker

@Suite struct AttemptFileThreadsTests {
  private final class Log: Sendable {
    let steps = Mutex<[UInt64: [Int]]>([:])

    func add(_ step: Int, _ token: UInt64) {
      steps.withLock { $0[token, default: []].append(step) }
    }
  }

  @Test(arguments: [1, 4])
  func tasksFollowTheMainThreadAndPrecedeABarrier(_ threads: Int) async throws {
    let pool = NIOThreadPool(numberOfThreads: 1)
    pool.start()
    let (files, log) = (AttemptFileThreads(after: pool, threads: threads), Log())
    // The first task cannot end before the main thread has passed all others.
    let passed = DispatchSemaphore(value: 0)
    files.submit(for: 0) { passed.wait() }
    for token in UInt64(0)..<200 {
      pool.submit { _ in log.add(0, token) }
      for step in 1...3 { files.submit(for: token) { log.add(step, token) } }
    }
    pool.submit { _ in passed.signal() }
    files.addBarrier()
    let steps = try await pool.runIfActive { log.steps.withLock { Array($0.values) } }
    #expect(steps.count == 200 && Set(steps) == [[0, 1, 2, 3]])

    let loop = MultiThreadedEventLoopGroup.singleton.next()
    #expect(try await files.run(for: 1, eventLoop: loop) { 7 }.get() == 7)
    try await pool.shutdownGracefully()
    #expect((try? await files.run(for: 1, eventLoop: loop) { 7 }.get()) == nil)
  }
}
