internal import ArgumentParser
internal import Messages

struct IssuerCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "issuer", abstract: "Manage the OpenID Connect providers for single sign-on.",
    subcommands: [
      ResourceList<Issuer>.self, ResourceGet<Issuer>.self, IssuerAdd.self,
      ResourceUpdate<Issuer>.self,
      ResourceDelete<Issuer>.self,
    ], defaultSubcommand: ResourceList<Issuer>.self, aliases: ["issuers"])
}

enum IssuerOptions: FlagTable {
  static let type = MessageType(Issuer.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "url", "url", "The provider's issuer URL, exactly as in its tokens.", valueName: "url",
      isRequired: true),
    FlagRow("client_id", "client", "The console's client ID at the provider.", valueName: "id"),
    FlagRow(
      "client_secret_name", "client-secret",
      "The name of the secret that contains the client secret.",
      valueName: "secret"),
    FlagRow(
      "groups_claim", "groups-claim",
      "The claim that lists a user's groups, as a name or a JSON pointer (default: groups).",
      valueName: "claim"),
    FlagRow(
      "scopes", "scope", "A scope to request besides openid, profile and email. Can be repeated.",
      clearFlag: "no-scopes"),
    FlagRow("audience", "audience", "The audience of the tokens that programs or a proxy present."),
    FlagRow(
      "bound_claims", "claim",
      "A claim that every token must have; * matches any text. Can be repeated.",
      clearFlag: "no-claims"),
    FlagRow(
      "sign_in_lifetime", "lifetime",
      "How long a sign-in lasts (default: 12h, or 1h without --client)."),
    FlagRow(
      "trusted_certificates", "trust",
      "A PEM file of certificate authorities to trust in addition to the system's.",
      valueName: "file", completion: .file(), clearFlag: "no-trust"
    ) {
      let pem = try NotificationSettingsOptions.read($0[0], for: "--trust")
      return ["trusted_certificates": .text(String(decoding: pem, as: UTF8.self))]
    },
    FlagRow(
      "proxy", "proxy", "The proxy for requests to the provider: http://HOST:PORT.",
      valueName: "url"),
    FlagRow("description", "description", "A description of the issuer."),
    FlagRow("labels", "label", "A label for the issuer. Can be repeated.", clearFlag: "no-labels"),
  ]
}

struct IssuerAdd: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "add", abstract: "Trust an OpenID Connect provider.",
    discussion: """
      With --client, people can sign in to the console through the provider. For a CI service, give \
      --audience and at least one --claim instead. Nobody is let in until you grant a role to \
      group:NAME/GROUP or user:NAME/SUBJECT.

      Examples:
        clusterctl access issuer add company --url https://id.example.org \\
          --client carillon --client-secret oidc/secret
        clusterctl access issuer add ci --url https://gitlab.example.org \\
          --audience carillon --claim project_path=ops/jobs --claim ref=main
      """, aliases: ["create"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the issuer, which the sign-in page shows.") var name: String
  @OptionGroup var settings: FieldFlags<IssuerOptions>
  @Flag(help: "Validate the issuer without adding it.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let issuer: Issuer = try await settings.given.message(["name": .text(name)])
    let made: Issuer = try await cluster.write(
      Methods.AccessService.createIssuer, CreateIssuerRequest(issuer: issuer, validateOnly: dryRun))
    if dryRun { return made.report("would be added", on: cluster) }
    Printer(format: cluster.output).object(made, name: name) {
      var lines = ["access issuer \(name) added (\(made.id))"]
      if !made.clientId.isEmpty {
        lines.append("register this redirect URI at the provider: \(made.redirectURI)")
      }
      return lines + ["grant roles with 'clusterctl access grant group:\(name)/GROUP ROLE'"]
    }
    await made.warnIfUnusable(on: cluster)
  }
}
