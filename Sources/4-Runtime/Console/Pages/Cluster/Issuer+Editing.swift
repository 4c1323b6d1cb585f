import Messages
import Units

extension Issuer: EditableResource {
  static let noun = "access issuer"
  static let displayNoun = "issuer"
  static let home = Link.access / "issuers"
  static let nameHint = "The name on the sign-in page. Use lower-case letters, digits and dashes."

  var deletion: HTML {
    "Its users are signed out, and the roles of its users and groups are removed."
  }
  var editing: HTML {
    "If you change the URL, the client ID, the audience or a claim, its users must sign in again."
  }

  static func rows(for stored: Issuer?) -> [FormRow<Issuer>] {
    let people: [FormRow<Issuer>] = [
      FormRow<Issuer>.text(
        "url", \.url, "url", "URL", hint: "The provider's issuer URL, exactly as in its tokens."
      )
      .with { $0.required },
      .text(
        "client_id", \.clientId, "client", "Client ID",
        hint: "Leave empty if only programs use this issuer."),
      .text(
        "client_secret_name", \.clientSecretName, "client-secret", "Name of the client secret",
        hint: "Store the client secret on the Secrets page first."),
      .text(
        "groups_claim", \.groupsClaim, "groups-claim", "Groups claim", hint: "Default: groups."),
      FormRow<Issuer>.lines(
        "scopes", \.scopes, "scope", "Additional scopes",
        hint: "Enter one per line, such as groups.",
        text: { $0 }, parse: { $0 }
      ).repeated(clearedBy: "no-scopes"),
    ]
    let programs: [FormRow<Issuer>] = [
      .text(
        "audience", \.audience, "audience", "Audience",
        hint: "It is accepted besides the client ID."),
      FormRow<Issuer>.labels(
        "bound_claims", \.boundClaims, "claim", "Bound claims",
        hint: "Every token must have these claims. Enter one NAME=VALUE per line; * is a wildcard."
      ).repeated(clearedBy: "no-claims"),
    ]
    let more: [FormRow<Issuer>] = [
      .duration(
        "sign_in_lifetime", \.signInLifetime, "lifetime", "Sign-in lifetime",
        hint: "Default: 12h, or 1h without a client ID."),
      .text(
        "proxy", \.proxy, "proxy", "Proxy", hint: "For requests to the provider: http://HOST:PORT."),
      FormRow<Issuer>.text(
        "trusted_certificates", \.trustedCertificates, "trust", "Trusted certificates", .lines(3),
        hint: "The provider's certificate authority in PEM format, if the system does not trust it."
      ).repeated(clearedBy: "no-trust") { _ in ["AUTHORITY.pem"] },
      .text("description", \.description, "description", "Description", .lines(2)),
      .labels("labels", \.labels, "label", "Labels", hint: "Enter one KEY=VALUE per line."),
    ]
    return people + programs.under("Programs and proxies") + more.under("More settings")
  }

  static func find(_ context: RequestContext) async throws -> Issuer {
    try await context.read(Methods.AccessService.getIssuer, GetIssuerRequest(issuer: context.name))
  }

  func create(_ context: RequestContext) async throws {
    try await context.perform(Methods.AccessService.createIssuer, CreateIssuerRequest(issuer: self))
  }

  func update(_ mask: [String], version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.AccessService.updateIssuer,
      UpdateIssuerRequest(issuer: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.AccessService.deleteIssuer,
      DeleteIssuerRequest(issuer: name, expectedVersion: version))
  }
}
