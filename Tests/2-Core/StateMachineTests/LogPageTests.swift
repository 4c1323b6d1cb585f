import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Pages of the logs of an execution's attempts.
struct LogPageTests {
  /// An execution in its first attempt.
  static func running() throws -> (SingleNode, Grant) {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    _ = node.enqueue("a")
    let grants = node.dispatch([session])
    return (node, try #require(grants.first))
  }

  /// Appends `chunks` chunks of one line each. A line has `name`, its number and `size` bytes of
  /// padding.
  static func append(
    _ node: inout SingleNode, _ grant: Grant, _ name: String, chunks: Int, size: Int = 0
  ) -> [String] {
    var offset: UInt64 = 0
    var texts: [String] = []
    for number in 0..<chunks {
      let text = "\(name)-\(number)-" + String(repeating: "x", count: size)
      let data = LogLines(lines: [LogLine(text: text)]).encoded()
      var chunk = LogChunk(
        execution: grant.execution.text, offset: offset, data: data,
        token: grant.token.rawValue)
      chunk.uncompressedBytes = UInt32(data.count)
      offset += UInt64(data.count)
      let outcome = node.send(
        .appendLogs, AppendLogsRequest(chunk: chunk), session: grant.session)
      #expect(outcome.isSuccess, "\(outcome)")
      texts.append(text)
    }
    return texts
  }

  /// Every line of an attempt, read page by page until there is no token.
  static func all(
    _ node: SingleNode, _ id: RecordID, _ attempt: UInt32, size: UInt32
  ) throws -> [String] {
    var request = ListLogsRequest(execution: id.text, attempt: attempt, pageSize: size)
    var texts: [String] = []
    for _ in 0..<100 {
      let page = try #require(node.query(.listLogs, request).message(ListLogsResponse.self))
      #expect(page.lines.allSatisfy { $0.attempt == attempt })
      texts += page.lines.map(\.text)
      if page.nextPageToken.isEmpty { return texts }
      request.pageToken = page.nextPageToken
    }
    Issue.record("the pages do not end")
    return texts
  }

  @Test func pagesCoverTheLogOfOneAttempt() throws {
    var (node, first) = try LogPageTests.running()
    let (id, session) = (first.execution, first.session)
    let lines = LogPageTests.append(&node, first, "one", chunks: 7)
    node.fail(first)
    node.tick(after: .seconds(2))
    let seconds = node.dispatch([session])
    let second = try #require(seconds.first)
    let secondLines = LogPageTests.append(&node, second, "two", chunks: 5)
    node.complete(second)
    for size: UInt32 in [1, 3, 5, 7, 100] {
      #expect(try LogPageTests.all(node, id, 1, size: size) == lines)
      #expect(try LogPageTests.all(node, id, 2, size: size) == secondLines)
    }
    var request = ListLogsRequest(execution: id.text, attempt: 1, pageSize: 3)
    let page = try #require(node.query(.listLogs, request).message(ListLogsResponse.self))
    request.attempt = 2
    request.pageToken = page.nextPageToken
    #expect(node.query(.listLogs, request).reason == .pageTokenInvalid)
  }

  @Test func fullLogHasRoomForOneNoticeOfMissingOutput() throws {
    var (node, grant) = try LogPageTests.running()
    let limit = node.machine.settings.logLimit
    func append(_ offset: UInt64, _ size: UInt64, _ text: String, last: Bool) -> CommandOutcome {
      var chunk = LogChunk(
        execution: grant.execution.text, offset: offset,
        data: LogLines(lines: [LogLine(text: text)]).encoded(), token: grant.token.rawValue)
      chunk.uncompressedBytes = UInt32(size)
      chunk.last = last
      return node.send(.appendLogs, AppendLogsRequest(chunk: chunk), session: grant.session)
    }
    var offset: UInt64 = 0
    while offset < limit {
      let size = min(1 << 20, limit - offset)
      #expect(append(offset, size, "x", last: false).isSuccess)
      offset += size
    }
    _ = append(limit, 50, "dropped", last: false)
    _ = append(limit, 50, "the rest is missing", last: true)
    _ = append(limit + 50, 1_000, "far too much", last: true)
    let texts = try LogPageTests.all(node, grant.execution, 1, size: 100)
    #expect(texts.last == "the rest is missing")
    #expect(!texts.contains("dropped"))
  }

  /// Each chunk has the lines `a`, the empty one and `ccc`, with these offsets from its own on.
  @Test(
    arguments: [
      (given: nil, size: 7, shown: [0, 2, 3, 7, 9, 10]),
      (given: nil, size: 3, shown: [0, 1, 2, 3, 4, 5]),
      (given: nil, size: 50, shown: [0, 2, 3, 50, 52, 53]),
      (given: [0, 10, 20], size: 50, shown: [0, 10, 20, 50, 60, 70]),
      (given: [0, 20, 20], size: 50, shown: [0, 2, 3, 50, 52, 53]),
    ] as [(given: [UInt64]?, size: UInt64, shown: [UInt64])])
  func linesWithoutOffsetsGetThem(given: [UInt64]?, size: UInt64, shown: [UInt64]) throws {
    var (node, grant) = try LogPageTests.running()
    for start in [0, size] {
      let lines = ["a", "", "ccc"].enumerated().map { index, text in
        LogLine(offset: given.map { start + $0[index] } ?? 0, text: text)
      }
      var chunk = LogChunk(
        execution: grant.execution.text, offset: start, data: LogLines(lines: lines).encoded(),
        token: grant.token.rawValue)
      chunk.uncompressedBytes = UInt32(size)
      node.send(.appendLogs, AppendLogsRequest(chunk: chunk), session: grant.session)
    }
    for tail in [false, true] {
      let request = ListLogsRequest(execution: grant.execution.text, tail: tail)
      let page = node.query(.listLogs, request).message(ListLogsResponse.self)
      #expect(page?.lines.map(\.offset) == shown)
    }
  }

  @Test(arguments: [(1, 6), (2, 3), (4, 2), (6, 1)] as [(UInt32, Int)])
  func tailPagesEndWithTheFirstLine(size: UInt32, count: Int) throws {
    var (node, grant) = try LogPageTests.running()
    let lines = LogPageTests.append(&node, grant, "one", chunks: 6)
    var request = ListLogsRequest(execution: grant.execution.text, pageSize: size, tail: true)
    var pages: [ListLogsResponse] = []
    repeat {
      let page = try #require(node.query(.listLogs, request).message(ListLogsResponse.self))
      #expect(page.followPosition.isEmpty == !pages.isEmpty)
      pages.append(page)
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty && pages.count < 10
    #expect(pages.count == count)
    #expect(pages.reversed().flatMap(\.lines).map(\.text) == lines)
  }

  @Test func pageLimitedByBytesHasAToken() throws {
    var (node, grant) = try LogPageTests.running()
    let lines = LogPageTests.append(&node, grant, "big", chunks: 7, size: 900_000)
    node.complete(grant)
    #expect(try LogPageTests.all(node, grant.execution, 1, size: 100) == lines)
  }
}
