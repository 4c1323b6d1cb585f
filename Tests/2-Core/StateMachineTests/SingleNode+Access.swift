import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

/// `ann`, who sends all requests by default, is the admin. A token is its principal's name.
extension SingleNode {
  static func hash(_ secret: String) -> Bytes { ContentHash(of: Bytes(secret.utf8)).bytes }

  /// With access control on, and the modules `ours` and `theirs`. Each has a job with a schedule and a
  /// queue, all of the same name.
  static func withTwoTeams() -> SingleNode {
    var node = SingleNode()
    let enable = EnableAccessRequest(principal: "ann", secretHash: hash("ann"))
    #expect(node.send(.enableAccess, enable, principal: "anonymous").isSuccess)
    for team in ["ours", "theirs"] {
      #expect(node.send(.applyModule, module(team, job: team)).isSuccess)
      let update = UpdateJobRequest(job: Job(name: team, queue: team), updateMask: ["queue"])
      #expect(node.send(.updateJob, update).isSuccess)
    }
    return node
  }

  static func module(_ name: String, job: String) -> ApplyModuleRequest {
    let handler = #"{"name":"\#(job)","handler":"\#(job).sh","schedule":"0 3 * * *"}"#
    let manifest = #"{"name":"\#(name)","capabilities":{"jobs":{"handlers":[\#(handler)]}}}"#
    return ApplyModuleRequest(manifest: Bytes(manifest.utf8), enable: true)
  }

  /// Three ways to say "the job `ours`".
  static let narrowings = [
    Binding(modules: ["ours"]), Binding(queues: ["ours"]), Binding(names: ["ou*"]),
  ]

  @discardableResult
  mutating func grant(
    _ principal: String, _ role: Access.Role, _ narrowing: Binding = Binding()
  ) -> CommandOutcome {
    var binding = narrowing
    (binding.principal, binding.role) = (principal, role)
    return send(
      .createToken,
      CreateTokenRequest(
        token: Token(principal: principal), secretHash: SingleNode.hash(principal), binding: binding
      ))
  }

  func query(_ kind: QueryKind, _ message: some WireMessage, by principal: String) -> CommandOutcome
  {
    var query = Query(kind, message.encoded())
    query.principal = principal
    return self.query(query)
  }

  /// The audit events that the last entry wrote.
  var audited: [AuditRecord] {
    output.changes.filter { $0.key.first == Keys.Kind.audit.rawValue }
      .compactMap { AuditRecord($0.value ?? []) }
  }
}

extension Command {
  init(_ kind: CommandKind, _ message: some WireMessage, by principal: String) {
    self.init(CommandHeader(kind, principal: principal), body: message.encoded())
  }
}
