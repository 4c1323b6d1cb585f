import Messages
import Testing
import Units

@testable import Definitions
@testable import Queries
@testable import StateMachine

extension SingleNode {
  /// Has teams `a` and `b`. Team N has the operator `N-dev`, the syncer `git`, the host `N1` with its
  /// own worker, and the SSH host `N-db`. The cluster has the worker `gate`, and the SSH host `ops-db`.
  static func withTeams(_ change: (inout Team) -> Void = { _ in }) throws -> SingleNode {
    var node = SingleNode()
    node.clean()
    let enable = EnableAccessRequest(principal: "ann", secretHash: hash("ann"))
    try node.must(.enableAccess, enable, by: "anonymous")
    try node.must(.createSecret, CreateSecretRequest(secret: secret("key")))
    try node.must(.createPool, CreatePoolRequest(pool: Pool(name: "licences", units: 10_000)))
    node.server("gate")
    for name in ["a", "b"] {
      var team = Team(name: name, operators: ["\(name)-dev"], syncers: ["git"], hosts: ["\(name)1"])
      change(&team)
      try node.must(.createTeam, CreateTeamRequest(team: team))
      #expect(node.grant("\(name)-worker", .worker, Binding(team: name)).failure == nil)
    }
    for (host, teams) in [("a-db", ["a"]), ("b-db", ["b"]), ("ops-db", [])] {
      var request = AddHostRequest(host: host, labels: [Label("role", "db")])
      request.connection = HostConnection(launcher: "ssh", secret: "key")
      request.owners = HostOwners(teams: teams)
      try node.must(.addHost, request)
      node.complete(try node.startPart())
    }
    for name in ["a", "b"] { node.server("\(name)1", by: "\(name)-worker") }
    return node
  }

  static func secret(_ name: String, modules: [String] = []) -> Secret {
    let value = SealedValue(key: KeyID(1), box: Bytes(repeating: 1, count: 40)).encoded()
    return Secret(name: name, value: value, modules: modules)
  }

  /// Opens the session of a `clusterd worker` that can do everything.
  @discardableResult
  mutating func server(_ host: String, by principal: String = "ann") -> RecordID {
    worker(on: host, ["host": host], capacity: 5_000, by: principal) {
      $0.handlers = [HandlerName(name: "*")]
      $0.capabilities = Capabilities(features: AddedHostTests.features, users: ["*"])
    }
  }

  @discardableResult
  mutating func must(
    _ kind: CommandKind, _ message: some WireMessage, by principal: String = "ann",
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> CommandOutcome {
    let outcome = send(kind, message, principal: principal)
    try #require(outcome.isSuccess, "\(kind): \(outcome)", sourceLocation: sourceLocation)
    return outcome
  }

  /// In a cluster with teams, each worker has its own principal.
  func reporter(of grant: Grant) -> String {
    machine.hasTeams ? machine.session(grant.session)?.principal ?? "ann" : "ann"
  }

  func host(of grant: Grant) -> String { machine.liveExecution(grant.execution)?.workerHost ?? "" }
}

extension Job {
  /// A job that runs a command once.
  init(_ name: String, on selector: String = "", _ change: (inout Job) -> Void = { _ in }) {
    self.init(name: name, command: "true")
    retry = RetryPolicy(retries: 0)
    if !selector.isEmpty { placement = Placement(required: selector) }
    change(&self)
  }
}

extension CommandOutcome {
  var teamRule: TeamRefusal.Rule? {
    if case .refused(.team(let refusal)) = self { refusal.rule } else { nil }
  }
}
