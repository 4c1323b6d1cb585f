import Messages
import Testing

@testable import Control

/// Lists and traces that are cut off say so.
@Suite struct ListingTests {
  @Test func truncatedListSaysSo() async throws {
    func list(_ limit: Int, of all: Int) async throws -> Listing<Int> {
      try await Listing(limit: limit) { size, token in
        let from = Int(token) ?? 0
        let next = min(all, from + Int(size))
        return (Array(from..<next), next == all ? "" : "\(next)")
      }
    }
    let whole = try await list(5_000, of: 2_500)
    #expect(whole.items.count == 2_500 && whole.truncationNotice("-n") == nil)
    let part = try await list(30, of: 31)
    #expect(part.items == Array(0..<30))
    #expect(
      part.truncationNotice("-n") == "showing only the first 30 entries; use -n 600 to list more")
    #expect(part.truncationNotice(nil) == "showing only the first 30 entries")
    #expect(try await list(30, of: 30).truncationNotice("-n") == nil)
  }

  @Test func pageThatExceedsTheLimitIsTrimmed() async throws {
    let list = try await Listing<Int>(limit: 2) { _, _ in ([1, 2, 3], "") }
    #expect(list.items == [1, 2] && !list.isWhole)
  }

  @Test func incompleteTraceSaysAtLeast() {
    var trace = TraceEventResponse(nodes: [TraceEventResponse.Node(id: "R")])
    #expect(ExecutionEnd.consequences(trace) == nil)
    for number in 0..<2 {
      var event = TraceEventResponse.Node(id: "E\(number)", parent: "R")
      event.kind = .event(TraceEventResponse.TracedEvent(name: "vm.created"))
      var run = TraceEventResponse.Node(id: "X\(number)", parent: event.id)
      run.kind = .execution(TraceEventResponse.TracedExecution(job: "tell", state: "COMPLETED"))
      trace.nodes += [event, run]
    }
    #expect(ExecutionEnd.consequences(trace) == "events: vm.created ×2 → 2 × tell COMPLETED")
    trace.more = 7
    #expect(
      ExecutionEnd.consequences(trace)
        == "events: at least vm.created ×2 → at least 2 × tell COMPLETED")
    #expect(
      TraceText.lines(trace, showsAll: false).last == "… and at least 7 more, which were not loaded"
    )
  }
}
