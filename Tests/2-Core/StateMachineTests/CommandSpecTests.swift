import Messages
import Testing

@testable import StateMachine

@Suite struct CommandSpecTests {
  /// The call pipeline knows only the method, and asks the first of its kinds.
  @Test func kindsOfOneMethodAgreeOnWhoMayCallIt() throws {
    for kind in CommandKind.allCases {
      guard let method = kind.method else { continue }
      let first = try #require(CommandKind(method: method.name[...]))
      #expect(first.method?.role == method.role, "\(kind)")
      #expect(first.has(.clusterWide) == kind.has(.clusterWide), "\(kind)")
    }
    #expect(CommandKind(method: "GetJob") == nil)
  }

  @Test func answerIsTheResponseOfItsMethod() {
    for kind in CommandKind.allCases {
      guard let rules = kind.answerRules else { continue }
      let method = Methods.all.first { $0.name == kind.method?.name[...] }
      // Services wraps this answer in the response.
      let isWrapped = kind == .startRequeue
      #expect((method?.responseRules == rules) != isWrapped, "\(kind)")
    }
  }
}
