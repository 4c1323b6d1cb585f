import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Tokens, bindings and audit events in the replicated state.
@Suite struct AccessTableTests {
  @Test(
    arguments: [
      ("bob", .operator, Binding(modules: ["nowhere"]), "binding.modules[0]"),
      ("bob", .operator, Binding(modules: [""]), "binding.modules[0]"),
      ("bob", .worker, Binding(queues: ["ours", "nowhere"]), "binding.queues[1]"),
      ("bob", .viewer, Binding(names: ["a b"]), "binding.names[0]"),
      ("bob", .viewer, Binding(names: Array(repeating: "a", count: 65)), "binding.names"),
      ("bob", .publisher, Binding(queues: ["ours"]), "binding.queues"),
      ("bob", .viewer, Binding(quota: .init(bytesPerSecond: 1)), "binding.quota.bytes_per_second"),
      ("bob", .anyone, Binding(), "binding.role"),
      ("anonymous", .viewer, Binding(), "token.principal"),
      ("owner:n1", .viewer, Binding(), "token.principal"),
      ("", .viewer, Binding(), "token.principal"),
    ] as [(String, Access.Role, Binding, String)])
  func badGrantMakesNeitherTokenNorBinding(
    who: String, role: Access.Role, binding: Binding, field: String
  ) {
    var node = SingleNode.withTwoTeams()
    #expect(node.grant(who, role, binding).failure?.violations.first?.field == field)
    #expect(node.output.changes.isEmpty && node.machine.access.tokens.count == 1)
  }

  @Test func repeatsChangeNothingAndTheOldSecretServesForTheOverlap() {
    var node = SingleNode.withTwoTeams()
    let first = node.grant("bob", .viewer)
    #expect(node.grant("bob", .viewer) == first && node.output.changes.isEmpty)
    let rotate = RotateTokenRequest(
      token: "bob", overlap: .hours(1), secretHash: SingleNode.hash("new"))
    let (rotated, time) = (node.send(.rotateToken, rotate), node.clock)
    #expect(node.send(.rotateToken, rotate) == rotated && node.output.changes.isEmpty)
    func ends() -> [Instant?] {
      ["bob", "new"].map {
        node.machine.access.holder(of: .token(ContentHash(of: Bytes($0.utf8))))?.end
      }
    }
    #expect(ends() == [time + .hours(1), time + .hours(24 * 90)])
    node.send(.revokeToken, RevokeTokenRequest(principal: "bob"))
    #expect(ends() == [nil, nil])
  }

  @Test func lastAdminStays() {
    var node = SingleNode.withTwoTeams()
    node.grant("narrow", .admin, Binding(modules: ["ours"]))
    let brief = RotateTokenRequest(
      token: "ann", lifetime: .seconds(1), secretHash: SingleNode.hash("x"))
    let narrowed = Binding(principal: "ann", role: .admin, names: ["*"])
    let outcomes = node.apply([
      Command(.revokeToken, RevokeTokenRequest(principal: "ann"), by: "ann"),
      Command(
        .revokeToken, RevokeTokenRequest(token: node.machine.access.tokens[0].id.text), by: "ann"),
      Command(.deleteBinding, DeleteBindingRequest(binding: "ann-admin"), by: "ann"),
      Command(.createBinding, CreateBindingRequest(binding: narrowed), by: "ann"),
      Command(.rotateToken, brief, by: "ann"),
    ])
    #expect(Set(outcomes) == [.refused(.lastAdmin)])
    node.grant("bob", .admin)
    let each = ["ann", "bob"].map {
      Command(.revokeToken, RevokeTokenRequest(principal: $0), by: $0)
    }
    #expect(node.apply(each).map(\.reason) == [nil, .lastAdmin])
  }

  @Test func ownerGetsInWhateverTheTableHas() {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .viewer, Binding(name: "admin-admin"))
    node.tick(after: .hours(24 * 400))
    #expect(node.machine.access.adminsEnd < node.clock)
    node.send(
      .createToken, CreateTokenRequest.admin(hash: SingleNode.hash("x")), principal: "owner:n1")
    #expect(node.machine.access.adminsEnd > node.clock && node.machine.access.tokens.count == 1)
  }

  @Test(arguments: Sample.oneIn(3, of: UInt64(1)...6))
  func randomChangesLeaveAnAdminAndTheSameStateOnEveryNode(seed: UInt64) throws {
    var node = SingleNode.withTwoTeams()
    var follower = node
    follower.output.wantsAnswers = false
    var random = SeededGenerator(seed: seed)
    func pick<Item>(_ items: [Item]) -> Item { items[Int(random.below(UInt64(items.count)))] }
    let people = ["ann", "bob", "eve"]
    for _ in 0..<150 {
      let commands = (0..<3).map { _ in
        let (by, who, hash) = (pick(people), pick(people), SingleNode.hash("\(random.below(30))"))
        var binding = pick(SingleNode.narrowings + [Binding(), Binding()])
        (binding.principal, binding.role) = (who, pick([.admin, .admin, .operator]))
        let create = CreateTokenRequest(
          token: Token(principal: who), secretHash: hash, binding: binding)
        let id = pick(node.machine.access.tokens).id.text
        let move = Job(name: "theirs", queue: pick(["ours", "theirs"]))
        return pick([
          Command(.createToken, create, by: by), Command(.createToken, create, by: by),
          Command(.rotateToken, RotateTokenRequest(token: id, secretHash: hash), by: by),
          Command(
            .revokeToken, pick([.init(token: id), RevokeTokenRequest(principal: who)]), by: by),
          Command(.deleteBinding, DeleteBindingRequest(binding: "\(who)-admin"), by: by),
          Command(.updateJob, UpdateJobRequest(job: move, updateMask: ["queue"]), by: by),
          Command(.executeJob, ExecuteJobRequest(job: "theirs"), by: by),
        ])
      }
      node.apply(commands)
      if random.below(5) == 0 { follower.machine = try follower.reloaded() }
      follower.apply(entry: try #require(node.log.last))
      try #require(node.machine.access.adminsEnd > node.clock)
      try #require(follower.machine.digest == node.machine.digest)
    }
    #expect(node.machine.access.revision > 20)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
  }

  // MARK: Audit

  @Test func equalChangesOfAnEntryAreOneEventAndADryRunIsNone() {
    var node = SingleNode.withTwoTeams()
    node.apply(
      Array(repeating: Command(.enqueue, EnqueueRequest(job: "ours"), by: "ann"), count: 40))
    #expect(node.audited.map { "\($0.subject) \($0.count)" } == ["ours 40"])
    #expect(node.send(.enqueue, EnqueueRequest(job: "ours", validateOnly: true)).isSuccess)
    #expect(node.audited.isEmpty)
    node.send(.disableAccess, Empty())
    #expect(node.audited.map(\.method) == ["DisableAccess"])
    node.grant("bob", .viewer, Binding(modules: ["ours"]))
    #expect(node.audited.map(\.subject) == ["bob role=viewer modules=ours"])
  }

  @Test(arguments: ["", "create_time"])
  func pagesHaveEachEventOnce(order: String) throws {
    var node = SingleNode()
    for entry in 0..<20 {
      let records = (entry * 60..<(entry + 1) * 60).map {
        AuditRecord(principal: "p\($0 % 100)", origin: "", method: "", subject: "\($0)")
      }
      node.propose(.recordAudit, AuditCommand(records).encoded())
    }
    var request = ListAuditEventsRequest(pageSize: 7, filter: "principal = p3", orderBy: order)
    var found: [String] = []
    repeat {
      let page = try #require(node.query(.listAudit, request).message(ListAuditEventsResponse.self))
      found += page.events.map(\.subject)
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
    #expect((order.isEmpty ? found.reversed() : found) == (0..<12).map { "\($0 * 100 + 3)" })
  }

  @Test func auditEventsHaveTheirOwnRetention() throws {
    var node = SingleNode.withTwoTeams()
    let update = UpdateSettingsRequest(
      settings: Settings(auditAge: .hours(24 * 20)), updateMask: ["audit_age"])
    node.send(.updateSettings, update, after: .hours(24 * 10))
    #expect(try node.reloaded().settings == node.machine.settings)
    for left in [8, 1, 0] {
      node.tick(after: .hours(24 * 9))
      node.clean()
      #expect(
        node.query(.listAudit, Empty()).message(ListAuditEventsResponse.self)?.events.count == left)
    }
  }
}
