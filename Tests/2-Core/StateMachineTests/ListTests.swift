import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// What lists and traces leave out, and how they say so.
@Suite struct ListTests {
  @Test func eventsAreFilteredByTheirHeaders() {
    var node = SingleNode()
    let drafts = ["red", "blue"].map { color in
      EventDraft(name: "x.\(color)", headers: [Label("color", color)])
    }
    node.send(.publishEvents, PublishEventsRequest(events: drafts))
    func names(_ filter: String) -> [String]? {
      node.query(.listEvents, ListEventsRequest(filter: filter)).message(ListEventsResponse.self)?
        .events.map(\.name)
    }
    #expect(names("headers.color = red") == ["x.red"])
    #expect(names("labels.color = blue") == ["x.blue"])
    #expect(names("headers.shape = round") == [])
    #expect(names("header.color = red") == nil)
  }

  /// An empty list would say that there are no such records.
  @Test(
    arguments: [
      (.listExecutions, "state = RUNING", "RUNNING"),
      (.listExecutions, "NOT state:RUNX", "RUNNING"),
      (.listExecutions, "job = a AND dead_letter = yes", "true or false"),
      (.listExecutions, "priority > high", "a whole number"), (.listJobs, "enabled = 1", "true"),
      (.listSchedules, "paused = yes", "true"), (.listQueues, "paused = yes", "true"),
      (.listWorkers, "draining = TRUE", "true"), (.listModules, "enabled = on", "true"),
      (.listEvents, "system != no", "true"),
    ] as [(QueryKind, String, String)])
  func filterWithAnImpossibleValueIsRefused(kind: QueryKind, filter: String, hint: String) {
    // The requests of all lists have the filter in the same field.
    let answer = SingleNode().query(kind, ListJobsRequest(filter: filter))
    #expect(answer.reason == .filterSyntax, "\(answer)")
    #expect(answer.failure?.message.contains(hint) == true, "\(answer)")
  }

  @Test(arguments: ["state = RUNNING", "state:RUN", "state:*", "labels.end_time = soon"])
  func filterWithAPossibleValueIsAccepted(filter: String) {
    let answer = SingleNode().query(.listExecutions, ListExecutionsRequest(filter: filter))
    #expect(answer.message(ListExecutionsResponse.self) != nil, "\(answer)")
  }

  @Test func traceCountsTheNodesThatItLeavesOut() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    let enqueued = node.enqueue("a")
    let execution = try #require(enqueued)
    let grant = try #require(node.dispatch([session]).first)
    let drafts = (0..<900).map { EventDraft(name: "x.n\($0)") }
    node.complete(grant) { $0.events = drafts }
    func trace(_ limit: UInt32) throws -> TraceEventResponse {
      let answer = node.query(.traceEvent, TraceEventRequest(id: execution.text, limit: limit))
      return try #require(answer.message(TraceEventResponse.self))
    }
    // The trace includes the system event for the end.
    let whole = try trace(1_000)
    #expect(whole.nodes.count == 902 && whole.more == 0)
    let part = try trace(100)
    #expect(part.nodes.count == 101 && part.more == 801)
  }

  /// The execution ends after the marks are read and before the states are.
  @Test func endedExecutionIsShownWithItsEvents() throws {
    var node = SingleNode()
    _ = node.job("a")
    let session = node.session()
    let enqueued = node.enqueue("a")
    let execution = try #require(enqueued)
    let grant = try #require(node.dispatch([session]).first)
    var step = node.machine.begin(
      Query(.traceEvent, TraceEventRequest(id: execution.text).encoded()))
    var rounds = 0
    while case .read(let reads, let run) = step, rounds < 20 {
      step = run.resume(reads.map(node.read))
      rounds += 1
      if rounds == 1 { node.complete(grant) { $0.events = [EventDraft(name: "x.y")] } }
    }
    guard case .answer(let bytes) = step else {
      Issue.record("the trace is not answered")
      return
    }
    let trace = try TraceEventResponse(decoding: bytes)
    guard case .execution(let root)? = trace.nodes.first?.kind else {
      Issue.record("the root is no execution")
      return
    }
    #expect(root.state == "COMPLETED")
    let events: [String] = trace.nodes.compactMap { item in
      guard case .event(let event)? = item.kind else { return nil }
      return event.name
    }
    #expect(events.contains("x.y"), "\(events)")
  }

  /// Standard clients refuse an answer over 4 MiB, so a page of large jobs must stay below that.
  @Test func pageOfLargeJobsStaysBelowTheMessageLimit() throws {
    var node = SingleNode()
    let config = Bytes("\"\(String(repeating: "x", count: 250_000))\"".utf8)
    for number in 0..<18 { _ = node.job("j\(number)") { $0.config = config } }
    var request = ListJobsRequest()
    var names: [String] = []
    var pages = 0
    repeat {
      let answer = node.query(.listJobs, request)
      guard case .success(let bytes) = answer else {
        Issue.record("\(answer)")
        return
      }
      #expect(bytes.count < 4 << 20)
      let page = try ListJobsResponse(decoding: bytes)
      names += page.jobs.map(\.name)
      request.pageToken = page.nextPageToken
      pages += 1
    } while !request.pageToken.isEmpty && pages < 9
    #expect(names == (0..<18).reversed().map { "j\($0)" })
    #expect(pages == 2)
  }
}
