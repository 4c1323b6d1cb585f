import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// The stored form of a refusal or an answer does not depend on its wording.
@Suite struct RefusalTests {
  /// Every kind of refusal: each number that can be decoded, with 1 in all of its fields.
  static let every: [Refusal] = (1...255).compactMap { (number: Int) in
    var head = RecordWriter()
    head.number(number)
    var record = RecordReader(head.bytes + Bytes(repeating: 1, count: 200))
    let refusal = Refusal(from: &record)
    return record.isDamaged ? nil : refusal
  }

  @Test func everyRefusalIsReadBackAsWritten() {
    #expect(RefusalTests.every.count == Set(RefusalTests.every).count)
    #expect(RefusalTests.every.count >= 60)
    for refusal in RefusalTests.every {
      var record = RecordWriter()
      refusal.write(to: &record)
      var reader = RecordReader(record.bytes)
      #expect(Refusal(from: &reader) == refusal && reader.isAtEnd && !reader.isDamaged)
      for count in 0..<record.bytes.count {
        var cut = RecordReader(record.bytes[0..<count])
        #expect(Refusal(from: &cut) == nil || cut.isDamaged, "\(refusal) after \(count) bytes")
      }
    }
  }

  /// Text from users may be as long as a request. A refusal truncates it.
  @Test func longTextIsTruncatedBetweenCharacters() {
    var record = RecordWriter()
    Refusal.notFound(.job, name: String(repeating: "ü", count: 5_000)).write(to: &record)
    #expect(record.bytes.count < 300)
    var reader = RecordReader(record.bytes)
    guard case .notFound(.job, let name) = Refusal(from: &reader) else {
      Issue.record("it is read back as another one")
      return
    }
    #expect(name.allSatisfy { $0 == "ü" } && name.count > 100)
  }

  /// No sentence is stored in an answer.
  @Test func noSentenceIsStored() throws {
    var node = SingleNode()
    #expect(node.job("a").isSuccess)
    let refused = node.send(.enqueue, EnqueueRequest(job: "none"), key: "1")
    #expect(refused.reason == .notFound && node.records(.answer).isEmpty)

    let made = node.send(.executeJob, ExecuteJobRequest(job: "a"), key: "2")
    #expect(made.message(Execution.self)?.waiting?.detail.isEmpty == false)
    let stored = try #require(
      node.output.changes.first { $0.key.first == Keys.Kind.answer.rawValue }?.value)
    guard case .success(let bytes) = StoredAnswer.decode(stored) else {
      Issue.record("the answer cannot be read")
      return
    }
    let kept = try Execution(decoding: bytes[...])
    #expect(kept.waiting?.reason == .noWorker && kept.waiting?.detail.isEmpty == true)
  }

  @Test func faultFoundByTheClusterIsStoredAsANumber() throws {
    var node = SingleNode()
    let session = node.session()
    #expect(
      node.job("a") {
        $0.timeouts = Timeouts(attempt: .seconds(1))
        $0.retry = RetryPolicy(retries: 0)
      }.isSuccess)
    let made = node.enqueue("a")
    let id = try #require(made)
    node.dispatch([session])
    // The attempt times out, and its worker does not report the end within the time allowed for
    // that.
    node.tick(after: .seconds(2))
    node.tick(after: .minutes(2))
    let ended = try #require(node.finished(id))
    #expect(ended.state == .timeout && ended.last.fault == .endNotReported)
    #expect(ended.last.error.isEmpty)
    let shown = node.query(.getExecution, GetExecutionRequest(execution: id.text))
    #expect(shown.message(Execution.self)?.error == "the worker did not report the end in time")
  }
}
