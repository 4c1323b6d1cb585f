import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// Lists of executions with filters, small pages and large payloads.
@Suite struct ExecutionListTests {
  /// All pages of a list.
  static func pages(
    _ node: SingleNode, _ request: ListExecutionsRequest
  ) throws -> [ListExecutionsResponse] {
    var request = request
    var pages: [ListExecutionsResponse] = []
    repeat {
      let page = try #require(
        node.query(.listExecutions, request).message(ListExecutionsResponse.self))
      #expect(page.encoded().count <= 4 << 20)
      pages.append(page)
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty && pages.count < 10_000
    return pages
  }

  @Test func filteredListTakesFewPagesWhateverTheirSize() throws {
    var node = SingleNode()
    _ = node.job("a")
    _ = node.job("b")
    let session = node.session()
    var wanted: [String] = []
    for number in 0..<12_000 {
      let isWanted = number % 3_000 == 7
      let request = EnqueueRequest(
        job: number % 2 == 0 ? "a" : "b", labels: [Label("team", isWanted ? "blue" : "red")])
      let made = node.send(.enqueue, request).message(EnqueueResponse.self)
      if isWanted { wanted.append(try #require(made).execution) }
      if number % 100 == 0 { for grant in node.dispatch([session]) { node.complete(grant) } }
    }
    for (job, filter) in [("", "labels.team = blue"), ("b", "labels.team = blue")] {
      for size in [1, 5, 1_000] as [UInt32] {
        var request = ListExecutionsRequest(pageSize: size, filter: filter)
        request.job = job
        let pages = try ExecutionListTests.pages(node, request)
        #expect(pages.flatMap(\.executions).map(\.id) == wanted.reversed())
        // Each page reads thousands of records, and says so if that was not enough to fill it.
        #expect(pages.count <= 8, "\(pages.count) pages of \(size)")
        #expect(pages.allSatisfy { $0.executions.count <= Int(size) })
        let partial = pages.filter { $0.executions.count < Int(size) && !$0.nextPageToken.isEmpty }
        #expect(partial.allSatisfy { $0.note?.stoppedEarly == true })
      }
    }
  }

  @Test func payloadsAndResultsAreListedOnlyOnRequest() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    var payloads: [String: Bytes] = [:]
    for (number, size) in [10, 5_000, 900_000, 900_000, 3, 900_000, 900_000, 700_000].enumerated() {
      let payload = Bytes("\"\(String(repeating: "\(number)", count: size))\"".utf8)
      let made = node.send(.enqueue, EnqueueRequest(job: "a", payload: payload))
      payloads[try #require(made.message(EnqueueResponse.self)).execution] = payload
    }
    var request = ListExecutionsRequest()
    request.includePayloads = true
    for filter in ["", "job = a"] {
      request.filter = filter
      let pages = try ExecutionListTests.pages(node, request)
      #expect(pages.count > 1)
      let found = pages.flatMap(\.executions)
      #expect(found.map(\.id) == payloads.keys.sorted().reversed())
      #expect(found.allSatisfy { $0.payload == payloads[$0.id] })
      #expect(found.allSatisfy { $0.payloadBytes == UInt64($0.payload.count) })
    }
    request.includePayloads = false
    let plain = try ExecutionListTests.pages(node, request)
    #expect(plain.count == 1 && plain[0].executions.allSatisfy { $0.payload.isEmpty })
    // Results are included as well.
    let result = "\"\(String(repeating: "r", count: 100_000))\""
    for grant in node.dispatch([session]) { node.complete(grant, result: result) }
    request.includePayloads = true
    let ended = try ExecutionListTests.pages(node, request).flatMap(\.executions)
    #expect(ended.count == payloads.count)
    #expect(ended.allSatisfy { $0.payload == payloads[$0.id] && $0.result == Bytes(result.utf8) })
  }
}
