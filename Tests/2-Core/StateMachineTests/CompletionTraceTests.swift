import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct CompletionTraceTests {
  private func events(of id: String, _ node: SingleNode) -> [(id: String, text: String)] {
    let trace = node.query(.traceEvent, TraceEventRequest(id: id)).message(TraceEventResponse.self)
    return (trace?.nodes ?? []).compactMap {
      guard case .event(let event)? = $0.kind else { return nil }
      return ($0.id, "\($0.depth) \(event.name)")
    }
  }

  @Test func aCompletionWithoutARecordOfItsOwnKeepsItsPlace() throws {
    var node = SingleNode.retaining()
    _ = node.job("a")
    _ = node.enqueue("a")
    let session = node.session()
    let grant = try #require(node.dispatch([session]).first)
    let root = grant.execution.text
    func publish(_ name: String, after cause: String) {
      let draft = EventDraft(name: name, causation: cause, correlation: root)
      node.send(.publishEvents, PublishEventsRequest(events: [draft]))
    }
    publish("before", after: root)
    node.complete(grant)
    let completion = try #require(events(of: root, node).last?.id)
    publish("after", after: completion)
    #expect(node.records(.correlation).count == 2)

    let expected = ["1 before", "1 execution.completed", "2 after"]
    #expect(events(of: root, node).map(\.text) == expected)
    let event = node.query(.getEvent, GetEventRequest(event: completion)).message(Event.self)
    #expect(event?.correlation == root)
    node.deleteEnded(root)
    #expect(events(of: completion, node).map(\.text) == expected)
  }
}
