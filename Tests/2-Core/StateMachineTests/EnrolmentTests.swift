import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

@Suite struct EnrolmentTests {
  private var node = SingleNode()

  private static func hash(_ text: String) -> ContentHash { ContentHash(of: Bytes(text.utf8)) }

  private mutating func create(_ secret: String, _ machine: Machine, lifetime: TimeSpan? = nil)
    -> CommandOutcome
  {
    var token = Token(principal: machine.name.isEmpty ? "x" : machine.name)
    token.machine = machine
    return node.send(
      .createToken,
      CreateTokenRequest(token: token, lifetime: lifetime, secretHash: Self.hash(secret).bytes))
  }

  private mutating func redeem(
    _ secret: String, key: String, after duration: TimeSpan = .seconds(1)
  )
    -> CommandOutcome
  {
    let command = EnrolCommand.ticket(Self.hash(secret), key: Self.hash(key))
    return node.propose(.enrol, command.encoded(), after: duration)
  }

  private func owner(of key: String) -> String? {
    node.machine.access.holder(of: .key(Self.hash(key)))?.principal
  }

  @Test mutating func anEarlierTicketCannotReplaceTheMachineOfALaterOne() {
    for secret in ["old", "new"] {
      #expect(create(secret, Machine(kind: .worker, name: "db1", ticket: true)).isSuccess)
    }
    #expect(create("other", Machine(kind: .worker, name: "db2", ticket: true)).isSuccess)
    #expect(redeem("new", key: "k").isSuccess)
    #expect(redeem("old", key: "thief") == .refused(.signIn(.noMachineTicket)))
    #expect(redeem("other", key: "k2").isSuccess && owner(of: "k") == "db1")
  }

  @Test mutating func aRestoreKeepsOnlyItsOwnNodesKeyAndTheWorkers() {
    for (name, kind) in [("n1", Machine.Kind.node), ("n2", .node), ("db1", .worker)] {
      #expect(create(name, Machine(kind: kind, name: name, ticket: true)).isSuccess)
      #expect(redeem(name, key: name).isSuccess)
    }
    let recover = RecoverCommand(
      .restore, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(1),
      member: MemberRecord(node: NodeID(4), name: "n1", address: "x:4"), done: .epoch, note: "",
      holds: true)
    node.apply([Command(CommandHeader(.recover), body: recover.encoded())])
    #expect(["n1", "n2", "db1"].compactMap(owner) == ["n1", "db1"])
  }

  @Test mutating func aTicketEnrolsOneKeyWithinItsLifetime() {
    let machine = Machine(kind: .worker, name: "db1", ticket: true)
    for secret in ["a", "b", "late"] { #expect(create(secret, machine).isSuccess) }
    #expect(node.machine.access.holder(of: .token(Self.hash("a"))) == nil)
    #expect(redeem("unknown", key: "k") == .refused(.signIn(.noMachineTicket)))
    for _ in 0..<2 { #expect(redeem("a", key: "k").isSuccess) }
    #expect(create("a", machine).isSuccess, "a late repeat of the request")
    #expect(redeem("a", key: "other") == .refused(.signIn(.machineTicketUsed)))
    #expect(!redeem("b", key: "k").isSuccess && owner(of: "k") == "db1")
    #expect(redeem("b", key: "new").isSuccess)
    #expect(owner(of: "k") == nil && owner(of: "new") == "db1")
    #expect(redeem("late", key: "x", after: .hours(1)) == .refused(.signIn(.machineTicketExpired)))
  }

  @Test(arguments: [
    Machine(name: "a"), Machine(kind: .worker), Machine(kind: .worker, name: "a b"),
    Machine(kind: .node, name: "a"), Machine(kind: .pool, name: "a", ticket: true),
    Machine(kind: .pool, name: "a", labels: [Label("host", "db1")]),
    Machine(kind: .node, name: "a", labels: [Label("a", "b")], ticket: true),
    Machine(kind: .pool, name: "a", host: "h"),
    Machine(kind: .worker, name: "a", replacesLiveMember: true),
  ])
  mutating func aMachineThatMakesNoSenseIsRejected(machine: Machine) {
    #expect(!create("a", machine).isSuccess && node.machine.access.tokens.isEmpty)
  }

  @Test mutating func aTicketLastsAtMostADay() {
    let machine = Machine(kind: .node, name: "n", ticket: true)
    #expect(!create("a", machine, lifetime: .hours(25)).isSuccess)
    #expect(create("a", machine, lifetime: .hours(24)).isSuccess)
  }

  @Test mutating func aRecordKeepsItsMachineAndItsTicket() throws {
    _ = create("a", Machine(kind: .worker, name: "db1", labels: [Label("a", "b")], ticket: true))
    _ = redeem("a", key: "k")
    let token = try #require(node.machine.access.tokens.first)
    #expect(token.usedTicket != nil && TokenRecord(token.id, token.encoded()) == token)
  }

  @Test mutating func aNodesKeyEndsWithItsLastMembership() {
    func set(_ number: UInt64, isGone: Bool = false) {
      var member = MemberRecord(
        node: NodeID(number), name: "n", address: "a:1", incarnation: Incarnation(number))
      member.isGone = isGone
      #expect(
        node.propose(.setMember, MemberCommand(member).encoded(), after: .seconds(1)).isSuccess)
    }
    func enrol(_ key: String) {
      _ = create(key, Machine(kind: .node, name: "n", ticket: true))
      #expect(redeem(key, key: key).isSuccess)
    }
    enrol("first")
    set(1)
    #expect(
      node.send(.revokeToken, RevokeTokenRequest(principal: "n")) == .refused(.signIn(.keyOfMember))
    )
    // The node has lost its log, and joins again with the same key.
    set(2)
    set(1, isGone: true)
    #expect(node.machine.access.nodeKeys == ["n": Self.hash("first")])
    // Its successor has enrolled, but not joined yet.
    enrol("second")
    set(2, isGone: true)
    #expect(node.machine.access.nodeKeys == ["n": Self.hash("second")])
    set(3)
    set(3, isGone: true)
    #expect(node.machine.access.nodeKeys.isEmpty)
  }
}
