import Messages
import Units

@testable import Definitions
@testable import Queries
@testable import StateMachine

extension SingleNode {
  /// Opens the session of a `clusterd`. `isNamed` gives it the label `host`, as joining does.
  @discardableResult
  mutating func join(_ host: String, boot: String = "first", isNamed: Bool = true) -> RecordID {
    worker(on: host, isNamed ? ["host": host] : [:]) { $0.capabilities?.bootId = boot }
  }

  mutating func disconnect(_ session: RecordID) {
    send(.closeSession, CloseSessionRequest(session: session.text))
  }

  mutating func declareLost(_ session: RecordID) {
    propose(.sessionLost, SessionLostCommand(session: session, term: term).encoded())
  }

  /// `name STATE REASON` for each listed host.
  func listedHosts(where filter: String = "") -> [String] {
    let page = query(.listHosts, ListHostsRequest(filter: filter)).message(ListHostsResponse.self)
    return (page?.hosts ?? []).map { host in
      "\(host.name) "
        + (host.state == .online ? "ONLINE" : "AWAY \(host.awayReason.protoName ?? "")")
    }
  }

  @discardableResult
  mutating func forget(_ host: String) -> CommandOutcome {
    send(.forgetHost, ForgetHostRequest(host: host))
  }
}

extension CommandOutcome {
  var hostRule: HostRefusal.Rule? {
    if case .refused(.host(let refusal)) = self { refusal.rule } else { nil }
  }
}
