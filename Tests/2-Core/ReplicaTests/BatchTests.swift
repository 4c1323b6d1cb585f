import Messages
import StateMachine
import Testing
import Units

@testable import Replica

/// An entry has no more commands than one turn of the loop can apply between two heartbeats.
@Suite struct BatchTests {
  static func batches(_ commands: [Command]) -> [Int] {
    var queue = BatchQueue()
    for command in commands { queue.append(command, .own, [], maximum: 512) }
    return queue.batches.map(\.callers.count)
  }

  @Test func commandThatMakesManyRecordsHasAnEntryOfItsOwn() {
    let small = Command(CommandHeader(.enqueue), body: Bytes(repeating: 1, count: 300))
    let large = Command(CommandHeader(.enqueueBatch), body: Bytes(repeating: 1, count: 30_000))
    #expect(BatchTests.batches(Array(repeating: small, count: 1_100)) == [512, 512, 76])
    #expect(BatchTests.batches([large, large, large]) == [1, 1, 1])
    #expect(BatchTests.batches([small, small, large, small, small]) == [2, 1, 2])
  }

  /// The executions in a batch are counted, since thousands of them without payloads have few
  /// bytes.
  @Test func entryIsLimitedByTheExecutionsInItsBatches() throws {
    func batch(_ count: Int) throws -> Command {
      var items = try EnqueueItemsCommand.Writer(requests: count, size: 0)
      for _ in 0..<count { try items.add(EnqueueRequest(job: "one")) }
      return Command(CommandHeader(.enqueueItems), body: items.finished())
    }
    let (few, many) = (try batch(100), try batch(1_000))
    #expect(BatchTests.batches(Array(repeating: few, count: 12)) == [5, 5, 2])
    #expect(BatchTests.batches([few, many, many, few]) == [1, 1, 1, 1])
  }
}
