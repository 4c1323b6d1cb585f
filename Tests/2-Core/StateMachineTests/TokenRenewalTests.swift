import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct TokenRenewalTests {
  private static func days(_ count: Int64) -> TimeSpan { .hours(24 * count) }
  private static func hash(_ secret: String) -> ContentHash { ContentHash(of: Bytes(secret.utf8)) }

  /// The principal `w` is a worker, and its token `w` is valid for 30 days.
  private func makeNode(version: UInt32 = StateMachine.newestVersion, fixedExpiry: Bool = false)
    -> SingleNode
  {
    var node = SingleNode(version: version)
    var request = CreateTokenRequest(
      token: Token(principal: "w"), lifetime: Self.days(30), secretHash: SingleNode.hash("w"),
      binding: Binding(principal: "w", role: .worker))
    request.token?.fixedExpiry = fixedExpiry
    #expect(node.send(.createToken, request).isSuccess)
    return node
  }

  private func end(_ node: SingleNode, _ secret: String = "w") -> Instant? {
    node.machine.access.holder(of: .token(Self.hash(secret)))?.end
  }

  /// Returns whether the token's expiry has moved.
  private func renews(_ node: inout SingleNode, _ secret: String = "w", after duration: TimeSpan)
    -> Bool
  {
    let before = end(node, secret)
    let body = RenewTokenCommand(secretHash: Self.hash(secret)).encoded()
    #expect(node.propose(.renewToken, body, after: duration).isSuccess)
    #expect(node.audited.map(\.method) == (end(node, secret) == before ? [] : ["RenewToken"]))
    return end(node, secret) != before
  }

  private func listed(_ node: SingleNode) -> Token? {
    node.query(.listTokens, ListTokensRequest()).message(ListTokensResponse.self)?.tokens.first
  }

  @Test(arguments: [(9, false), (10, true), (29, true), (30, false)] as [(Int64, Bool)])
  func tokenIsRenewedFromAThirdOfItsLifetimeUntilItExpires(age: Int64, isRenewed: Bool) {
    var node = makeNode()
    #expect(renews(&node, after: Self.days(age)) == isRenewed)
  }

  @Test func everyRenewalAndRotationGrantsTheOriginalLifetime() throws {
    var node = makeNode()
    for _ in 0..<5 {
      #expect(renews(&node, after: Self.days(20)) && end(node) == node.clock + Self.days(30))
      #expect(listed(node)?.renewTime == node.clock && listed(node)?.renewable == true)
      #expect(!renews(&node, after: .seconds(1)))
      try node.continueReloaded()
    }
    let rotate = RotateTokenRequest(
      token: "w", overlap: Self.days(20), secretHash: SingleNode.hash("new"))
    node.send(.rotateToken, rotate)
    #expect(end(node, "new") == node.clock + Self.days(30))
    #expect(!renews(&node, after: Self.days(15)), "the secret from before the rotation")
    #expect(renews(&node, "new", after: .seconds(1)))
    try node.expectSameAfterRestart()
  }

  @Test func fixedExpirySurvivesARestartAndARotation() throws {
    var node = makeNode(fixedExpiry: true)
    try node.continueReloaded()
    #expect(listed(node)?.fixedExpiry == true && listed(node)?.renewable == false)
    #expect(!renews(&node, after: Self.days(20)))
    node.send(.rotateToken, RotateTokenRequest(token: "w", secretHash: SingleNode.hash("new")))
    #expect(!renews(&node, "new", after: Self.days(20)))
  }

  @Test(arguments: [Access.Role.viewer, .publisher, .operator, .admin, .worker])
  func anyOtherRolePreventsRenewal(role: Access.Role) {
    var node = makeNode()
    let binding = Binding(name: "second", principal: "w", role: role)
    #expect(node.send(.createBinding, CreateBindingRequest(binding: binding)).isSuccess)
    #expect(renews(&node, after: Self.days(20)) == (role == .worker))
  }

  @Test func revokedTokenOrRoleIsNotRenewed() {
    var (revoked, unbound) = (makeNode(), makeNode())
    revoked.send(.revokeToken, RevokeTokenRequest(principal: "w"))
    unbound.send(.deleteBinding, DeleteBindingRequest(binding: "w-worker"))
    #expect(!renews(&revoked, after: Self.days(20)) && end(revoked) == nil)
    #expect(!renews(&unbound, after: Self.days(20)))
  }

  @Test func signInIsNotRenewed() {
    var node = makeNode()
    node.send(.enableAccess, EnableAccessRequest(secretHash: SingleNode.hash("admin")))
    let request = SignInRequest(secretHash: SingleNode.hash("browser"))
    let body = SignInCommand(request, by: .token(Self.hash("w"))).encoded()
    #expect(node.apply([Command(CommandHeader(.signIn, principal: "w"), body: body)])[0].isSuccess)
    #expect(!renews(&node, "browser", after: .hours(8)))
  }

  @Test func tokenOfAnEarlierReleaseIsRenewedAfterTheUpgrade() {
    var node = makeNode(version: 9)
    node.tick(after: Self.days(20))
    node.raiseVersion(to: 12)
    #expect(renews(&node, after: .seconds(1)))
  }
}
