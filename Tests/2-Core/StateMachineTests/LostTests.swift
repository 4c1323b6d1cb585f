import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// Attempts that end again and again without a fault of the handler.
@Suite struct LostTests {
  /// Three in a row poison the execution. After each one that a worker reports, the next one waits
  /// longer.
  @Test func lostExecutionWaitsLongerEachTimeAndIsPoisonedAtTheThird() throws {
    var node = SingleNode()
    _ = node.job("j")
    let enqueued = node.enqueue("j")
    let id = try #require(enqueued)
    let session = node.session()
    for number in 1...3 {
      let granted = node.dispatch([session])
      let grant = try #require(granted.first)
      #expect(grant.attempt == number)
      _ = node.fail(grant, .lost)
      guard number < 3 else { break }
      let early = node.dispatch([session])
      #expect(early.isEmpty, "attempt \(number + 1) came at once")
      _ = node.tick(after: .milliseconds(700))
      let soon = node.dispatch([session])
      #expect(soon.isEmpty, "attempt \(number + 1) came within 0.7 s")
      _ = node.tick(after: .seconds(3))
    }
    let ended = try #require(node.finished(id))
    #expect(ended.state == .failed)
    #expect(ended.reason == "POISONED")
  }

  /// What a drained worker hands back starts again at once. An execution that is handed back again
  /// and again is slowed down to one start a minute.
  @Test func executionHandedBackAgainAndAgainWaits() throws {
    var node = SingleNode()
    _ = node.job("j")
    _ = node.enqueue("j")
    let session = node.session()
    for number in 1...10 {
      let granted = node.dispatch([session])
      let grant = try #require(granted.first, "attempt \(number) waits")
      _ = node.fail(grant, .interrupted)
    }
    let granted = node.dispatch([session])
    let eleventh = try #require(granted.first)
    _ = node.fail(eleventh, .interrupted)
    let early = node.dispatch([session])
    #expect(early.isEmpty, "attempt 12 came at once")
    _ = node.tick(after: .seconds(61))
    let late = node.dispatch([session])
    #expect(late.first?.attempt == 12)
  }
}
