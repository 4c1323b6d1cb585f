import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

extension SingleNode {
  fileprivate static func withViewer() -> SingleNode {
    var node = SingleNode.withTwoTeams()
    node.grant("bob", .viewer)
    return node
  }

  fileprivate static func credential(_ secret: String) -> Credential {
    .token(ContentHash(of: Bytes(secret.utf8)))
  }

  fileprivate static func signIn(
    _ secret: String, with shown: Credential?, ticket: Bool = false, as who: String = "bob"
  ) -> Command {
    let request = SignInRequest(secretHash: hash(secret), ticket: ticket)
    return Command(
      CommandHeader(.signIn, principal: who), body: SignInCommand(request, by: shown).encoded())
  }

  @discardableResult
  fileprivate mutating func signIn(
    _ secret: String, with shown: String = "bob", ticket: Bool = false, as who: String = "bob"
  ) -> CommandOutcome {
    let credential = SingleNode.credential(shown)
    return apply([SingleNode.signIn(secret, with: credential, ticket: ticket, as: who)])[0]
  }

  fileprivate mutating func signOut(_ shown: String) -> CommandOutcome {
    let body = SignInCommand(by: SingleNode.credential(shown)).encoded()
    return apply([Command(CommandHeader(.signOut, principal: "bob"), body: body)])[0]
  }

  fileprivate func end(_ secret: String) -> Instant? {
    machine.access.holder(of: SingleNode.credential(secret))?.end
  }

  fileprivate func tokenID(_ secret: String) -> String {
    machine.access.token(SingleNode.credential(secret))?.id.text ?? "none"
  }
}

@Suite struct SignInTests {
  @Test func signInLastsTwelveHoursAndCannotProlongItself() throws {
    var node = SingleNode.withViewer()
    let first = node.signIn("a")
    let end = node.clock + .hours(12)
    let token = try #require(first.message(Token.self))
    #expect(token.principal == "bob" && token.parent == node.tokenID("bob"))
    #expect(token.expireTime == end && node.audited.map(\.method) == ["SignIn"])
    #expect(node.signIn("a") == first && node.output.changes.isEmpty)
    node.tick(after: .hours(11))
    #expect(node.signIn("b", with: "a").message(Token.self)?.parent == token.parent)
    node.signIn("ticket", with: "b", ticket: true)
    node.signIn("c", with: "ticket")
    #expect(node.end("b") == end && node.end("c") == end)
    #expect(try node.reloaded().memoryLines == node.machine.memoryLines)
    node.tick(after: .hours(1))
    #expect(node.machine.access.tokens.count == 2 && node.machine.access.signIns == 0)
    #expect(node.signIn("d", with: "c") == .refused(.signIn(.credentialEnded)))
  }

  @Test func ticketMakesOneSignIn() {
    var node = SingleNode.withViewer()
    node.signIn("ticket", ticket: true)
    #expect(node.end("ticket") == node.clock + .minutes(2))
    #expect(node.signIn("x", with: "ticket", ticket: true) == .refused(.signIn(.ticketForTicket)))
    #expect(node.signIn("ticket", with: "ticket").reason == .alreadyExists)
    #expect(node.signOut("ticket") == .refused(.signIn(.noSignIn)))
    let race = node.apply(
      ["a", "b", "a"].map { SingleNode.signIn($0, with: SingleNode.credential("ticket")) })
    #expect(race[0].isSuccess && race[1] == .refused(.signIn(.ticketUsed)) && race[2] == race[0])
    #expect(node.end("a") == node.clock + .hours(12) && node.machine.access.signIns == 1)
    // The used ticket has no power over the sign-in, and is not free again after it.
    #expect(node.signOut("ticket") == .refused(.signIn(.noSignIn)))
    #expect(node.signOut("a").isSuccess && node.audited.map(\.method) == ["SignOut"])
    #expect(node.signIn("a", with: "ticket") == .refused(.signIn(.credentialEnded)))
    node.signIn("late", ticket: true)
    node.clock = node.clock + .minutes(2)
    #expect(node.signIn("c", with: "late") == .refused(.signIn(.credentialEnded)))
  }

  @Test(arguments: [false, true])
  func signInsGoWithTheirParent(byPrincipal: Bool) {
    var node = SingleNode.withViewer()
    node.signIn("a")
    node.signIn("b", with: "a")
    node.signIn("hers", with: "ann", as: "ann")
    let revoke =
      byPrincipal ? RevokeTokenRequest(principal: "bob") : .init(token: node.tokenID("bob"))
    let outcomes = node.apply([
      Command(.revokeToken, revoke, by: "ann"),
      SingleNode.signIn("c", with: SingleNode.credential("a")),
    ])
    #expect(outcomes.map(\.reason) == [nil, .unauthenticated])
    #expect(node.machine.access.tokens.map(\.principal) == ["ann", "ann"])
  }

  @Test func nothingMadeWithAnOldSecretOutlivesTheOverlap() {
    var node = SingleNode.withViewer()
    node.signIn("before")
    node.signIn("ticket", ticket: true)
    let rotate = RotateTokenRequest(
      token: "bob", overlap: .hours(1), secretHash: SingleNode.hash("new"))
    #expect(node.send(.rotateToken, rotate).isSuccess)
    let end = node.clock + .hours(1)
    for shown in ["bob", "before", "ticket"] {
      node.signIn("by \(shown)", with: shown)
      #expect(node.end("by \(shown)") == end, "\(shown)")
    }
    node.signIn("fresh", with: "new")
    #expect(node.end("before") == end && node.end("fresh") == node.clock + .hours(12))
  }

  @Test func signInEndsWithTheGrantOfItsCertificate() {
    var node = SingleNode.withTwoTeams()
    var grant = CreateTokenRequest(token: Token(principal: "bob", subject: "CN=bob"))
    node.send(.createToken, grant)
    #expect(node.apply([SingleNode.signIn("a", with: .certificate("CN=bob"))])[0].isSuccess)
    grant.lifetime = .hours(1)
    node.send(.createToken, grant)
    #expect(node.end("a") == node.clock + .hours(1))
  }

  @Test func signInIsNoLastingToken() {
    var node = SingleNode.withViewer()
    node.signIn("hers", with: "ann", as: "ann")
    let id = node.tokenID("hers")
    let hash = SingleNode.hash("new")
    let revoke = RevokeTokenRequest(token: node.tokenID("ann"))
    #expect(node.send(.revokeToken, revoke) == .refused(.lastAdmin))
    let brief = RotateTokenRequest(token: "ann", lifetime: .seconds(1), secretHash: hash)
    #expect(node.send(.rotateToken, brief) == .refused(.lastAdmin))
    let rotate = RotateTokenRequest(token: id, secretHash: hash)
    #expect(node.send(.rotateToken, rotate) == .refused(.signIn(.notRotatable)))
    let create = CreateTokenRequest(
      token: Token(principal: "ann"), secretHash: SingleNode.hash("hers"))
    #expect(node.send(.createToken, create).reason == .alreadyExists)
    #expect(node.signOut("bob") == .refused(.signIn(.noSignIn)))
    #expect(node.signIn("ann").reason == .alreadyExists)
    #expect(node.send(.revokeToken, RevokeTokenRequest(token: id)).isSuccess)
    #expect(node.end("hers") == nil && node.end("ann") != nil)
  }

  @Test func oldestSignInGivesWay() {
    var node = SingleNode.withViewer()
    node.signIn("hers", with: "ann", as: "ann")
    for number in 0..<40 { #expect(node.signIn("s\(number)").isSuccess) }
    #expect(node.machine.access.signIns == 33 && node.end("hers") != nil)
    #expect(node.end("s7") == nil && node.end("s8") != nil)
    node.signIn("ticket", with: "s8", ticket: true)
    #expect(node.end("s8") != nil && node.end("s9") == nil)
  }

  @Test func fullTableOfSignInsLeavesRoomForTokens() {
    var node = SingleNode.withViewer()
    let (first, end) = (node.machine.index.next(), node.clock + .hours(1))
    for number in 1...StateMachine.maxSignIns {
      var token = TokenRecord(
        id: RecordID(index: first, position: UInt16(number)), principal: "p\(number)",
        credential: .certificate("\(number)"), issued: node.clock, end: end)
      token.signIn = .init(parent: RecordID(1), isTicket: false, limit: end)
      node.machine.access.put(token)
    }
    node.tick(after: .seconds(1))
    #expect(node.grant("eve", .viewer).isSuccess && node.signIn("a").isSuccess)
    #expect(node.machine.access.signIns == StateMachine.maxSignIns)
  }

  @Test func signInNeedsAccessControlAndARecord() {
    var node = SingleNode.withViewer()
    let ofNode = SingleNode.signIn("a", with: nil, as: "node:n1")
    #expect(node.apply([ofNode]) == [.refused(.signIn(.noCredential))])
    node.send(.disableAccess, Empty())
    #expect(node.signIn("a") == .refused(.signIn(.accessOff)))
  }
}
