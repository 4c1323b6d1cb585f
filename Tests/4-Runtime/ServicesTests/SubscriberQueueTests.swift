import GRPC
import Messages
import NIOCore
import NIOPosix
import Testing
import Units

@testable import Services

/// Clients that subscribe at the same time must not delay a node's other work.
struct SubscriberQueueTests {
  private static func newest(_ offset: UInt64) -> SubscriberQueue.NewestEvent {
    SubscriberQueue.NewestEvent(offset: .success(offset), position: .zero)
  }

  @Test func subscribersShareAReadAndBeginInSeveralTurns() async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let maximum = SubscriberQueue.maxInATurn
    let (reads, perTurn) = try await loop.flatSubmit {
      let done = loop.makePromise(of: (Int, [Int]).self)
      let turn = Turn(eventLoop: loop)
      var reads = 0
      var begun = 0
      var perTurn: [Int] = []
      turn.onEnd { _ in
        let before = perTurn.reduce(0, +)
        guard begun > before else { return }
        perTurn.append(begun - before)
        if begun == 2 * maximum + 1 { done.succeed((reads, perTurn)) }
      }
      let queue = SubscriberQueue(turn) { answer in
        reads += 1
        turn.atEnd { answer(SubscriberQueueTests.newest(7)) }
      }
      for _ in 0..<2 * maximum + 1 { queue.add { _ in begun += 1 } }
      return done.futureResult
    }.get()
    #expect(reads == 1)
    #expect(perTurn == [maximum, maximum, 1])
    try await group.shutdownGracefully()
  }

  /// A read that is already in progress may miss events published before a later call.
  @Test func laterSubscriberGetsAReadOfItsOwn() async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let found = try await loop.flatSubmit {
      let done = loop.makePromise(of: [UInt64?].self)
      let turn = Turn(eventLoop: loop)
      var answers: [SubscriberQueue.Begin] = []
      var found: [UInt64?] = []
      let queue = SubscriberQueue(turn) { answers.append($0) }
      func subscribe() {
        queue.add { newest in
          found.append(try? newest.offset.get())
          if found.count == 2 { done.succeed(found) }
        }
      }
      subscribe()
      // Runs after the queue has started the first read.
      turn.atEnd {
        subscribe()
        turn.atEnd {
          for (index, answer) in answers.enumerated() {
            answer(SubscriberQueueTests.newest(UInt64(index) + 1))
          }
        }
      }
      return done.futureResult
    }.get()
    #expect(found == [1, 2])
    try await group.shutdownGracefully()
  }
}
