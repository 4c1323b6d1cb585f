import Definitions
import Messages
import StateMachine
import Units

/// Identity providers, the runner role and the renewal of tokens.
extension Scripts {
  static func issuers(_ leader: inout Leader) {
    let plain = Issuer(name: "sso", url: "https://sso.example.org", clientId: "carillon")
    var full = plain
    (full.audience, full.boundClaims, full.groupsClaim) = ("a", [Label("org", "ours")], "teams")
    (full.scopes, full.signInLifetime, full.clientSecretName) = (["email"], .hours(1), "sso")
    lifeCycle(
      &leader, "sso", [.createIssuer, .updateIssuer, .deleteIssuer], plain, full,
      paths: "audience bound_claims groups_claim scopes sign_in_lifetime client_secret_name",
      create: CreateIssuerRequest.init, update: UpdateIssuerRequest.init,
      delete: DeleteIssuerRequest.init)
    leader.expect(
      "signIn.unboundIssuer", .createIssuer,
      CreateIssuerRequest(issuer: Issuer(name: "ci", url: plain.url)))
    let answer = leader.expectAccepted(.createIssuer, CreateIssuerRequest(issuer: plain))
    let id = (try? Issuer(decoding: answer))?.id ?? ""
    for principal in ["group:sso/ops", "user:sso/eve"] {
      leader.expectAccepted(
        .createBinding, CreateBindingRequest(binding: Binding(principal: principal, role: .admin)))
    }
    func exchange(_ user: String, _ text: String, _ groups: [String], expecting rule: String? = nil)
    {
      let command = ExchangeTokenCommand(
        issuer: id, issuerVersion: 1, displayName: user, groups: groups, secretHash: secret(text))
      leader.principal = "user:sso/\(user)"
      leader.expect(rule, .exchangeToken, bytes: command.encoded())
    }
    let groups = ["group:sso/ops", "group:sso/other"]
    exchange("joe", "1", [], expecting: "signIn.issuerChanged")
    for text in ["1", "1", "2"] { exchange("joe", text, groups) }
    exchange("eve", "1", [], expecting: "belongsToAnother")
    leader.pass(.hours(24 * 31))
    exchange("eve", "3", groups)
    exchange("eve", "4", [])
    leader.expect(
      "signIn.lastingToken", .createToken,
      CreateTokenRequest(token: Token(principal: "eve"), secretHash: secret("5")))
    leader.expectAccepted(.updateIssuer, UpdateIssuerRequest(issuer: full))
    exchange("eve", "6", [], expecting: "signIn.issuerChanged")
    leader.principal = "ann"
    leader.expectAccepted(.deleteIssuer, DeleteIssuerRequest(issuer: "sso"))
    leader.apply(
      (0...64).map {
        Leader.command(
          .createIssuer,
          CreateIssuerRequest(issuer: Issuer(name: "i\($0)", url: "u", clientId: "c")).encoded())
      })
  }

  static func runnersAndRenewal(_ leader: inout Leader) {
    flowJobs(&leader)
    addPrincipal(&leader, "ci", Binding(role: .runner, names: ["chain", "a"]))
    let foreign = leader.enqueue("a")
    leader.principal = "ci"
    let own = leader.enqueue("chain")
    leader.expectAccepted(.executeJob, ExecuteJobRequest(job: "a"))
    leader.expect("denied", .enqueue, EnqueueRequest(job: "a", priority: 1))
    for id in leader.startReady().map(\.execution) + [foreign, own] { leader.cancel(id) }
    leader.principal = "ann"
    leader.drain()
    for name in ["renewed", "fixed"] {
      var request = CreateTokenRequest(
        token: Token(principal: name, fixedExpiry: name == "fixed"), secretHash: secret(name))
      (request.binding, request.lifetime) = (Binding(principal: name, role: .worker), .hours(9))
      leader.expectAccepted(.createToken, request)
      let renewal = RenewTokenCommand(secretHash: ContentHash(of: json(name)))
      for _ in 0..<2 { leader.propose(.renewToken, renewal.encoded(), after: .hours(2)) }
    }
  }
}
