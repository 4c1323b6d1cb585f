import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

private let user = "user:company/u1"
private let company = Issuer(name: "company", url: "https://id.invalid", clientId: "carillon")

extension SingleNode {
  /// The groups `ops` and `root` have the roles operator and admin.
  fileprivate static func withIssuer() -> SingleNode {
    var node = SingleNode.withTwoTeams()
    node.send(.createIssuer, CreateIssuerRequest(issuer: company))
    node.bind("group:company/ops", .operator)
    node.bind("group:company/root", .admin)
    return node
  }

  @discardableResult
  fileprivate mutating func bind(_ principal: String, _ role: Access.Role) -> CommandOutcome {
    send(.createBinding, CreateBindingRequest(binding: Binding(principal: principal, role: role)))
  }

  fileprivate func exchange(
    _ secret: String, _ groups: [String], as who: String = user, issued: Instant? = nil
  ) -> Command {
    let issuer = machine.access.trustedIssuers[0]
    var command = ExchangeTokenCommand(
      issuer: issuer.id, issuerVersion: issuer.version, displayName: "u1@example.org",
      groups: groups.map { "group:company/\($0)" }, secretHash: Self.hash(secret))
    command.issued = issued
    return Command(CommandHeader(.exchangeToken, principal: who), body: command.encoded())
  }

  @discardableResult
  fileprivate mutating func enter(_ secret: String, _ groups: String..., as who: String = user)
    -> CommandOutcome
  {
    apply([exchange(secret, groups, as: who)])[0]
  }

  @discardableResult
  fileprivate mutating func lock(_ who: String, _ locked: Bool = true) -> CommandOutcome {
    send(.setLockOut, SetLockOutRequest(principal: who, locked: locked))
  }

  @discardableResult
  fileprivate mutating func personalToken(_ secret: String) -> CommandOutcome {
    send(
      .createToken, CreateTokenRequest(token: Token(principal: user), secretHash: Self.hash(secret))
    )
  }

  /// Confirms a browser login with the sign-in "a".
  fileprivate mutating func confirm(_ secret: String, start: Instant) -> CommandOutcome {
    var command = SignInCommand(
      SignInRequest(secretHash: Self.hash(secret)), by: .token(ContentHash(of: Bytes("a".utf8))))
    command.loginStart = start
    return apply([Command(CommandHeader(.signIn, principal: user), body: command.encoded())])[0]
  }

  fileprivate func expiry(_ secret: String) -> Instant? {
    machine.access.holder(of: .token(ContentHash(of: Bytes(secret.utf8))))?.end
  }

  fileprivate var roles: [Access.Role] { machine.access.rights(of: user).grants.map(\.role) }
}

@Suite struct SingleSignOnTests {
  @Test func userHasOwnAndGroupRolesAlsoAfterARestart() throws {
    var node = SingleNode.withIssuer()
    node.bind(user, .publisher)
    let first = node.enter("a", "ops", "unbound", "ops")
    #expect(node.expiry("a") == node.clock + .hours(12))
    #expect(node.audited.map(\.displayName) == ["u1@example.org"])
    #expect(node.enter("a", "ops") == first)
    #expect(node.roles == [.publisher, .operator])
    let reloaded = try node.reloaded()
    #expect(reloaded.memoryLines == node.machine.memoryLines)
    #expect(reloaded.access.rights(of: user) == node.machine.access.rights(of: user))
  }

  @Test func changeAppliesToExistingSignInsAndToThoseInProgress() {
    func update(_ path: String) -> Command {
      let issuer = Issuer(name: "company", clientId: "other", description: "new")
      return Command(
        .updateIssuer, UpdateIssuerRequest(issuer: issuer, updateMask: [path]), by: "ann")
    }
    let unbind = DeleteBindingRequest(binding: "group.company.ops-operator")
    let cases: [(Command, isSignedIn: Bool, roles: [Access.Role], bindings: Int)] = [
      (update("description"), true, [.operator], 3), (update("client_id"), false, [], 3),
      (Command(.deleteBinding, unbind, by: "ann"), true, [], 2),
      (Command(.deleteIssuer, DeleteIssuerRequest(issuer: "company"), by: "ann"), false, [], 1),
    ]
    for (change, isSignedIn, roles, bindings) in cases {
      var node = SingleNode.withIssuer()
      node.enter("a", "ops")
      let outcomes = node.apply([change, node.exchange("b", ["ops"])])
      #expect(outcomes[1] == .refused(.signIn(.issuerChanged)))
      #expect((node.expiry("a") != nil) == isSignedIn)
      #expect(node.roles == roles)
      #expect(node.machine.access.bindings.count == bindings)
    }
  }

  @Test func rejectedSignInTakesTheGroupsFromEarlierTokens() throws {
    var node = SingleNode.withIssuer()
    node.enter("a", "ops")
    node.personalToken("p")
    let old = node.exchange("b", ["ops"], issued: node.clock - .seconds(5))
    let issuer = node.machine.access.trustedIssuers[0]
    let body = ExchangeTokenCommand(
      issuer: issuer.id, issuerVersion: issuer.version, displayName: "", groups: [], secretHash: [])
    node.apply([Command(CommandHeader(.exchangeToken, principal: user), body: body.encoded())])
    #expect(node.expiry("a") == nil && node.expiry("p") != nil && node.roles.isEmpty)
    #expect(node.apply([old]) == [.refused(.signIn(.issuedBeforeRevocation))])
    try node.expectSameAfterRestart()
  }

  @Test func signInNeverGainsTheGroupsOfALaterOne() {
    var node = SingleNode.withIssuer()
    for number in 0..<40 { node.enter("\(number)", "ops") }
    #expect(node.machine.access.signIns == StateMachine.maxSignInsOfOne)
    node.enter("b", "root")
    #expect(node.machine.access.signIns == 1)
    #expect(node.roles == [.admin])
  }

  @Test func adminOfAnIssuerCreatesNoTokenAndIsNotTheLastAdmin() {
    var node = SingleNode.withIssuer()
    node.enter("a", "root")
    let hash = SingleNode.hash("new")
    let outcomes = node.apply([
      Command(
        .createToken, CreateTokenRequest(token: Token(principal: "x"), secretHash: hash), by: user),
      Command(.rotateToken, RotateTokenRequest(token: "ann", secretHash: hash), by: user),
      Command(.enableAccess, EnableAccessRequest(secretHash: hash), by: user),
      Command(.revokeToken, RevokeTokenRequest(principal: "ann"), by: user),
    ])
    let lasting = CommandOutcome.refused(.signIn(.lastingToken))
    #expect(outcomes == [lasting, lasting, lasting, .refused(.lastAdmin)])
    #expect(node.grant("group:company/ops", .viewer).reason == .nameInvalid)
    #expect(node.grant(user, .admin).isSuccess)
    #expect(node.lock("ann") == .refused(.lastAdmin))

    node.tick(after: .hours(11))
    let again = SignInCommand(
      SignInRequest(secretHash: hash), by: .token(ContentHash(of: Bytes("a".utf8))))
    node.apply([Command(CommandHeader(.signIn, principal: user), body: again.encoded())])
    #expect(node.expiry("new") == node.expiry("a"))
    node.send(.deleteIssuer, DeleteIssuerRequest(issuer: "company"), principal: user)
    #expect(!node.machine.access.tokens.contains { $0.principal == user })
    #expect(node.audited.map(\.displayName) == ["u1@example.org"])
  }

  @Test(arguments: [false, true])
  func rightsOutlastTheSignInUntilTheUserIsRevokedOrForgotten(isRevoked: Bool) {
    var node = SingleNode.withIssuer()
    node.enter("a", "ops")
    node.tick(after: .hours(13))
    node.enter("b", "ops", as: "user:company/u2")
    #expect(node.expiry("a") == nil)
    #expect(node.roles == [.operator])
    if isRevoked {
      node.send(.revokeToken, RevokeTokenRequest(principal: user))
    } else {
      node.tick(after: .hours(24 * 30))
      node.enter("c", "ops", as: "user:company/u2")
    }
    #expect(node.roles.isEmpty)
    #expect(node.machine.access.shownName(of: user) == "u1@example.org (\(user))")
  }

  @Test func revocationRejectsEarlierIDTokensEvenAfterANewSignIn() {
    var node = SingleNode.withIssuer()
    let old = node.exchange("b", ["root"], issued: node.clock)
    node.enter("a", "root")
    node.send(.revokeToken, RevokeTokenRequest(principal: user))
    #expect(node.machine.access.isLockedOut(user))
    #expect(node.apply([old]) == [.refused(.signIn(.issuedBeforeRevocation))])
    node.tick(after: .seconds(1))
    let outcomes = node.apply([node.exchange("c", ["ops"], issued: node.clock), old])
    #expect(outcomes[1] == .refused(.signIn(.issuedBeforeRevocation)))
    #expect(node.roles == [.operator] && !node.machine.access.isLockedOut(user))
  }

  /// Some providers set `iat` five minutes back.
  @Test func revocationFollowsTheTimesOfTheProvider() throws {
    var node = SingleNode.withIssuer()
    let issuer = node.machine.access.trustedIssuers[0]
    var browser = ExchangeTokenCommand(
      issuer: issuer.id, issuerVersion: issuer.version, displayName: "",
      groups: ["group:company/ops"],
      secretHash: SingleNode.hash("a"))
    browser.fetched = node.clock - .minutes(5)
    node.apply([Command(CommandHeader(.exchangeToken, principal: user), body: browser.encoded())])
    node.tick(after: .seconds(10))
    let old = node.exchange("b", ["ops"], issued: node.clock - .minutes(5))
    node.send(.revokeToken, RevokeTokenRequest(principal: user))
    node.tick(after: .seconds(5))
    try node.continueReloaded()
    let new = node.exchange("c", ["ops"], issued: node.clock - .minutes(5))
    #expect(node.apply([old, new]).map(\.isSuccess) == [false, true])
  }

  @Test func addressIsLockedOutBeforeItsFirstSignIn() {
    var node = SingleNode.withIssuer()
    let address = AccessTable.principal(ofAddress: "U1@example.org")
    node.lock(address)
    #expect(node.enter("a", "ops") == .refused(.signIn(.lockedOut)))
    node.lock(address, false)
    #expect(node.enter("a", "ops").isSuccess)
  }

  @Test func adminOfAnIssuerCreatesTokensOnlyForWorkers() {
    var node = SingleNode.withIssuer()
    node.enter("a", "root")
    let join = CreateTokenRequest(
      token: Token(principal: "db1"), secretHash: SingleNode.hash("w"),
      binding: Binding(principal: "db1", role: .worker))
    #expect(node.send(.createToken, join, principal: user).isSuccess)
    let more = CreateBindingRequest(binding: Binding(principal: "db1", role: .admin))
    #expect(node.send(.createBinding, more, principal: user) == .refused(.signIn(.lastingToken)))
  }

  @Test(arguments: [false, true]) func lockOutEndsAllAccessUntilItIsUndone(isRevoked: Bool) throws {
    var node = SingleNode.withIssuer()
    func addTwin(_ name: String) {
      node.send(
        .createIssuer,
        CreateIssuerRequest(issuer: Issuer(name: name, url: company.url, clientId: "a")))
    }
    addTwin("twin")
    node.enter("a", "ops")
    #expect(node.personalToken("p").isSuccess)
    #expect(node.enter("t", "ops", as: "user:twin/u1").isSuccess)
    let old = node.exchange("b", ["ops"], issued: node.clock)
    node.lock(user)
    #expect(["a", "p", "t"].compactMap(node.expiry).isEmpty && node.roles.isEmpty)
    addTwin("later")
    if isRevoked { node.send(.revokeToken, RevokeTokenRequest(principal: "user:twin/u1")) }
    for issuer in ["company", "twin", "later"] {
      #expect(node.enter("c", "ops", as: "user:\(issuer)/u1") == .refused(.signIn(.lockedOut)))
    }
    #expect(node.personalToken("q") == .refused(.signIn(.lockedOut)))
    #expect(try node.reloaded().access.isLockedOut(user))

    node.lock(user, false)
    #expect(node.roles == (isRevoked ? [] : [.operator]) && node.expiry("p") == nil)
    #expect(node.apply([old]) == [.refused(.signIn(.issuedBeforeRevocation))])
    #expect(node.enter("c", "ops").isSuccess)
    for name in ["nobody", "group:company/ops", "user:other/u1"] {
      #expect(node.lock(name).reason == .notFound)
    }
  }

  @Test(arguments: [(["ops"], false), (["ops", "root"], true)])
  func earlierIDTokenDoesNotRestoreALostGroup(_ groups: [String], _ isAccepted: Bool) {
    var node = SingleNode.withIssuer()
    node.enter("a", "root")
    let old = node.exchange("b", ["root"], issued: node.clock - .seconds(10))
    let new = ["c", "d"].map { node.exchange($0, groups, issued: node.clock - .seconds(5)) }
    #expect(node.apply(new + [old]).map(\.isSuccess) == [true, true, isAccepted])
    #expect(node.roles.contains(.admin) == isAccepted)
  }

  @Test(arguments: [true, false]) func lockOutOutlastsItsIssuer(hasSameURL: Bool) throws {
    var node = SingleNode.withIssuer()
    node.lock(user)
    node.send(.deleteIssuer, DeleteIssuerRequest(issuer: "company"))
    try node.continueReloaded()
    let url = hasSameURL ? company.url : "https://other.invalid"
    node.send(
      .createIssuer, CreateIssuerRequest(issuer: Issuer(name: "new", url: url, clientId: "a")))
    for name in ["u1", "u2"] { node.bind("user:new/\(name)", .viewer) }
    #expect(node.enter("a", as: "user:new/u1").isSuccess == !hasSameURL)
    #expect(node.enter("b", as: "user:new/u2").isSuccess)
    node.lock("user:new/u1", false)
    #expect(node.enter("c", as: "user:new/u1").isSuccess)
  }

  @Test func accessResetUnlocksTheAdmin() {
    var node = SingleNode.withIssuer()
    node.grant("admin", .admin)
    #expect(node.lock("admin").isSuccess)
    let reset = CreateTokenRequest.admin(hash: SingleNode.hash("new"))
    node.send(.createToken, reset, principal: BuiltInPrincipal.owner("n1"))
    #expect(node.machine.access.rights(of: "admin").hasEverywhere(.admin))
  }

  @Test func personalTokenHasTheGroupsOfTheLatestSignIn() {
    var node = SingleNode.withIssuer()
    node.enter("a", "root")
    node.personalToken("p")
    node.enter("b", "ops")
    #expect(node.expiry("p") != nil && node.expiry("a") == nil && node.roles == [.operator])
  }

  @Test func addressStandsAloneOnlyWhileOnePersonHasIt() {
    var node = SingleNode.withIssuer()
    node.enter("a", "ops")
    #expect(node.machine.access.shownNames(of: [user, "ann"]) == ["u1@example.org", "ann"])
    node.enter("b", "ops", as: "user:company/u2")
    #expect(node.machine.access.shownName(of: user) == "u1@example.org (\(user))")
    #expect(node.machine.access.people(withAddress: "U1@example.org") == [user, "user:company/u2"])
  }

  @Test func browserLoginWorksOnceAndExpires() throws {
    var node = SingleNode.withIssuer()
    node.enter("a", "ops")
    let (start, ended) = (node.clock, CommandOutcome.refused(.signIn(.loginEnded)))
    #expect(node.confirm("b", start: start + .hours(1)) == ended)
    node.tick(after: .minutes(9))
    let made = node.confirm("b", start: start).message(Token.self)
    let token = try #require(made)
    #expect(token.principal == user && node.expiry("b") == node.expiry("a"))
    #expect(node.confirm("b", start: start) == ended)
    node.send(.revokeToken, RevokeTokenRequest(token: token.id))
    #expect(node.confirm("b", start: start) == ended)
    node.tick(after: .minutes(1))
    #expect(node.confirm("c", start: start) == ended)
    #expect(node.confirm("d", start: node.clock).isSuccess)
    #expect(node.machine.access.revocations.all.count == 1)
  }

  @Test func bindingsNameGroupsExactly() {
    var node = SingleNode.withIssuer()
    let cases: [(String, Reason?)] = [
      ("group:company/K", nil), ("group:company/k", nil), ("group:company//IT/Büro 1", nil),
      ("user:company/repo:ops/jobs:ref:main", nil), ("group:other/a", .notFound),
      ("group:company/", .nameInvalid), ("group:dba", nil),
      ("node:company/a", .nameInvalid),
      ("group:company/a\nb", .nameInvalid),
    ]
    for (principal, reason) in cases {
      #expect(node.bind(principal, .viewer).reason == reason, "\(principal)")
    }
    // The Kelvin sign equals K as a Swift string.
    #expect(node.enter("a", "\u{212A}", "OPS") == .refused(.signIn(.issuerChanged)))
  }

  @Test func userCannotApproveOwnRequestThroughASecondIssuer() throws {
    var node = SingleNode.withIssuer()
    for (name, url) in [("twin", company.url), ("other", "https://other.invalid")] {
      node.send(
        .createIssuer, CreateIssuerRequest(issuer: Issuer(name: name, url: url, clientId: "a")))
      node.bind("user:\(name)/u1", .operator)
    }
    node.enter("a", "ops")
    _ = node.job("risky") { $0.approval = Approval(notSelf: true) }
    let started = node.send(.executeJob, ExecuteJobRequest(job: "risky"), principal: user)
    let id = try #require(started.message(Execution.self)).id
    let run = try #require(
      node.query(.getExecution, GetExecutionRequest(execution: id)).message(Execution.self))
    #expect(run.waiting?.detail.hasSuffix("(requested by 'u1@example.org')") == true)
    let approval = ApproveExecutionRequest(execution: id, revision: run.approval?.revision ?? 0)
    #expect(
      node.send(.approveExecution, approval, principal: "user:twin/u1").reason == .approvalRequired)
    #expect(node.send(.approveExecution, approval, principal: "user:other/u1").isSuccess)
  }

  @Test func parallelJobsOfAPipelineStaySignedIn() {
    var node = SingleNode.withIssuer()
    let issuer = Issuer(
      name: "company", url: company.url, audience: "a", boundClaims: [Label("a", "b")])
    node.send(.updateIssuer, UpdateIssuerRequest(issuer: issuer))
    for number in 0..<40 { node.enter("\(number)", "ops") }
    #expect(node.machine.access.signIns == 40)
    #expect(node.expiry("39") == node.clock + .hours(1))
  }

  @Test func issuerForProgramsNeedsABoundClaim() {
    var node = SingleNode.withIssuer()
    for (audience, value, isAccepted) in [
      ("", "a", false), ("a", "*", false), ("a", "ops/*", true),
    ] {
      let issuer = Issuer(
        name: "ci", url: company.url, audience: audience, boundClaims: [Label("repo", value)])
      #expect(node.send(.createIssuer, CreateIssuerRequest(issuer: issuer)).isSuccess == isAccepted)
    }
  }
}
