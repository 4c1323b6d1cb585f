import Messages
import Units

@testable import Queries
@testable import StateMachine

extension SingleNode {
  /// Opens the session of a `clusterd worker`.
  @discardableResult
  mutating func worker(
    on host: String, _ labels: KeyValuePairs<String, String> = [:], capacity: UInt32 = 100,
    by principal: String = "ann", _ change: (inout Hello) -> Void = { _ in }
  ) -> RecordID {
    var hello = Hello(name: "on-\(host)", capacity: capacity, host: host)
    hello.handlers = [HandlerName(name: "*"), HandlerName(name: "run")]
    hello.labels = labels.map { Label($0.key, $0.value) }
    hello.capabilities = Capabilities(features: ["commands", "launch"], users: ["carillon"])
    change(&hello)
    let opened = send(.openSession, OpenSessionRequest(hello: hello), principal: principal)
    return RecordID(text: opened.message(OpenSessionResponse.self)?.welcome?.session ?? "") ?? .none
  }

  /// Grants what may start, and returns `job@host` for each grant, sorted.
  mutating func placeAll() -> [String] {
    dispatch(machine.allSessions.map(\.id)).map {
      "\($0.jobName)@\(machine.session($0.session)?.hostLabel ?? "")"
    }.sorted()
  }
}
