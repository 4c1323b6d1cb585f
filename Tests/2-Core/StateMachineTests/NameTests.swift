import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

@Suite struct NameTests {
  @Test func namesMayHaveCapitalsAndColons() {
    var node = SingleNode()
    let binding = Binding(principal: "p", role: .viewer, names: ["vm:*"])
    let outcomes = [
      node.job("syncInventory"), node.job("ETL"),
      node.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "vm:created")])),
      node.send(.createEventType, CreateEventTypeRequest(eventType: EventType(name: "vm:*"))),
      node.send(.createBinding, CreateBindingRequest(binding: binding)),
      node.createConsumer { $0.filter = EventFilter(names: ["vm:**"]) },
      node.listen(#""name":"onChange""#),
      node.listen(routes: #"{"name":"r","event":"vm:created"}"#),
    ]
    for outcome in outcomes { #expect(outcome.isSuccess, "\(outcome)") }
    let likeID = node.job("0000000D80001")
    #expect(likeID.reason == .nameInvalid)
    for name in ["vm:", ":a", "a::b", "a.:b", "a:**:b", "a:b*"] {
      #expect(Names.refuse(pattern: name, "") != nil, "\(name)")
    }
  }

  @Test(arguments: [
    ("a:b", "a:b"), ("a:*", "a:b"), ("a.*", "a.b"), ("*", "a"), ("*:b", "a:b"),
    ("a:**", "a:b a:b.c a:b:c"), ("a.**", "a.b a.b:c"), ("a.*:c", "a.b:c"), ("*:*.*", "a:b.c"),
  ])
  func colonSeparatesPartsInEveryMatcher(pattern: String, matching: String) {
    var index = PatternIndex<Int>()
    index.insert(1, under: pattern)
    for name in ["a", "a.b", "a:b", "a:b.c", "a.b:c", "a:b:c"] {
      let results: Set = [
        EventPattern.matches(pattern, name), index.items(for: name) == [1],
        TypePattern(pattern).includes(TypePattern(name)),
        TypePattern(name).overlaps(TypePattern(pattern)),
      ]
      #expect(results == [matching.split(separator: " ").contains(name[...])], "\(name)")
    }
    index.remove(1, under: pattern)
    #expect(index.isEmpty)
  }
}
