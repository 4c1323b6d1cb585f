import Messages
import Units

/// `/cluster/access/issuers`: the OpenID Connect providers that the cluster trusts.
enum IssuerPages {
  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListIssuersResponse = try await listing.read(
      Methods.AccessService.listIssuers,
      ListIssuersRequest(
        pageSize: Listing.pageSize, pageToken: listing.pageToken, filter: listing.filter),
      context)
    var table = Table("issuers", ["Issuer", .init("URL", .wide), "Used by"])
    for issuer in list.issuers {
      table.add(
        issuer.id,
        [
          .link(issuer.name, issuer.link), .excerpt(issuer.url),
          issuer.clientId.isEmpty ? "programs" : "people",
        ])
    }
    return Issuer.listPage(
      "Single sign-on", tabs: "", listing, table, next: list.nextPageToken,
      example: "labels.team = billing",
      ifEmpty:
        "No issuers yet. Add your OpenID Connect provider to let people sign in with their accounts.",
      context)
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let issuer = try await Issuer.find(context)
    func code(_ text: String) -> HTML? { text.isEmpty ? nil : HTML.code(text) }
    let grant = context.button(
      "Grant a role…", (Link.access / "grant").with("principal", "group:\(issuer.name)/"),
      for: .admin)
    let test = context.button("Test…", issuer.link / "test", for: .admin)
    let facts: [(String, HTML?)] = [
      ("URL", code(issuer.url)), ("Client ID", code(issuer.clientId)),
      ("Name of the client secret", code(issuer.clientSecretName)),
      (
        "Path of the redirect URI",
        code(issuer.clientId.isEmpty ? "" : CodeFlow.callback(of: issuer.name).text)
      ),
      ("Groups claim", code(issuer.groupsClaim.isEmpty ? "groups" : issuer.groupsClaim)),
      ("Additional scopes", code(issuer.scopes.joined(separator: " "))),
      ("Audience", code(issuer.audience)),
      (
        "Bound claims",
        code(issuer.boundClaims.map { "\($0.key)=\($0.value)" }.joined(separator: ", "))
      ),
      ("Sign-in lifetime", code(issuer.signInLifetime?.exact ?? "")), ("Proxy", code(issuer.proxy)),
      ("Labels", issuer.labels.isEmpty ? nil : HTML.labels(issuer.labels)),
    ]
    return Page(
      "Issuer \(issuer.name)", refresh: 0,
      [
        issuer.heading("Issuer", about: issuer.description, actions: [test, grant], context),
        .facts(facts),
      ])
  }

  static func test(_ context: RequestContext) async throws -> Form {
    let issuer = try await Issuer.find(context)
    var form = Form("Test issuer \(issuer.name)", [], context, back: issuer.link)
    form.about =
      "This node reads the provider's configuration and keys from \(HTML.code(issuer.url))."
    return form.submits("Test", done: "The provider has responded within the last minute.") { _ in
      let _: SignInOptions = try await context.read(
        Methods.AccessService.getSignInOptions, GetSignInOptionsRequest(issuer: issuer.name))
    }
  }
}
