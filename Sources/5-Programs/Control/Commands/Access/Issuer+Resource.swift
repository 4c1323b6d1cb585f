internal import Messages
internal import Units

extension Issuer: NamedResource {
  typealias Flags = IssuerOptions

  static let help = ResourceHelp(
    noun: "access issuer", details: "the provider's URL and the claims that its tokens must have",
    deletion: "its users are signed out, and the roles of its users and groups are revoked",
    exampleName: "company", exampleFilter: "name = company",
    exampleUpdates: ["--scope groups", "--lifetime 4h --dry-run"])

  /// Only the user knows the URL under which browsers reach the console.
  var redirectURI: String { "CONSOLE_URL/sign-in/callback/\(name)" }

  var lines: [String] {
    ["\(name)   version \(version)   id \(id)"]
      + FieldValues(of: self).lines(
        of: Flags.type, except: ["name", "trusted_certificates"],
        adding: [
          "trusts": trustedCertificates.isEmpty ? "" : "additional certificates (see -o json)",
          "redirect URI": clientId.isEmpty ? "" : redirectURI,
        ])
  }

  static func table(_ issuers: [Issuer], wide: Bool) -> Table {
    var table = Table(
      ["ISSUER", "URL", "CLIENT", "AUDIENCE", "CLAIMS"].map { .init($0) },
      width: wide ? nil : Terminal.width)
    for issuer in issuers {
      let claims = issuer.boundClaims.map { "\($0.key)=\($0.value)" }.joined(separator: ", ")
      table.add(
        [issuer.name, issuer.url, issuer.clientId, issuer.audience, claims].map {
          $0.isEmpty ? "–" : $0
        })
    }
    return table
  }

  static func get(_ name: String, on cluster: Cluster) async throws -> Issuer {
    try await cluster.read(Methods.AccessService.getIssuer, GetIssuerRequest(issuer: name))
  }

  static func page(_ size: UInt32, _ token: String, filter: String, on cluster: Cluster)
    async throws -> (items: [Issuer], next: String)
  {
    let page: ListIssuersResponse = try await cluster.read(
      Methods.AccessService.listIssuers,
      ListIssuersRequest(pageSize: size, pageToken: token, filter: filter))
    return (page.issuers, page.nextPageToken)
  }

  func update(_ mask: [String], version: UInt64, isDryRun: Bool, on cluster: Cluster) async throws
    -> Issuer
  {
    let changed: Issuer = try await cluster.write(
      Methods.AccessService.updateIssuer,
      UpdateIssuerRequest(
        issuer: self, updateMask: mask, expectedVersion: version, validateOnly: isDryRun))
    if !isDryRun { await changed.warnIfUnusable(on: cluster) }
    return changed
  }

  func delete(isDryRun: Bool, on cluster: Cluster) async throws {
    let _: Empty = try await cluster.write(
      Methods.AccessService.deleteIssuer,
      DeleteIssuerRequest(issuer: name, expectedVersion: version, validateOnly: isDryRun))
  }

  /// Makes a node contact the provider, so that the admin sees a wrong URL before the users do.
  func warnIfUnusable(on cluster: Cluster) async {
    do {
      let _: SignInOptions = try await cluster.read(
        Methods.AccessService.getSignInOptions, GetSignInOptionsRequest(issuer: name))
    } catch {
      Terminal.warn([(error as? Problem)?.message ?? "\(error)"])
    }
  }
}
