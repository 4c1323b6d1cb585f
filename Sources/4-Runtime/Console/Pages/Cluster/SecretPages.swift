import Messages
import Units

/// `/cluster/secrets`: the secrets, their users, and the encryption keys on each node.
enum SecretPages {
  private static let value = Field(
    "value", "Value", .secret,
    hint: "A single line, which is never shown again. To store a file, use the command below."
  ).required

  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListSecretsResponse = try await listing.read(
      Methods.SecretService.listSecrets,
      ListSecretsRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter),
      context
    )
    // A team's operators may not read the keys, and a denied call would be recorded in the audit log.
    var keys: SecretKeys?
    if context.overCluster.may(.admin) {
      keys =
        try await context.read(Methods.SecretService.getSecretKeys, GetSecretKeysRequest())
        as SecretKeys
    }
    let hostKeys = try await readHostKeys(among: list.secrets, context)
    var table = Table(
      "secrets",
      [
        "Secret", "Available to", .init("Description", .wide), .init("Updated", .minor),
        "Last used",
      ])
    for secret in listing.sorted(list.secrets, more: list.nextPageToken, by: \.name) {
      table.add(
        secret.name,
        [
          .link(secret.name, secret.link), audience(secret, hostKeys),
          .muted(.excerpt(secret.description)),
          .time(secret.updateTime), .time(secret.resolveTime),
        ])
    }
    let actions = [
      context.button("New secret…", .secrets / "-" / "new", for: context.managerRole, isMain: true),
      context.button("Rotate key…", .secrets / "-" / "rotate", for: .admin),
    ]
    return Page(
      "Secrets", refresh: 5,
      [
        ClusterPage.heading(actions: actions, context), .warnings(keys?.warnings ?? []),
        listing.box(example: "Search by name, or filter: labels.team = billing"),
        table.html(ifEmpty: listing.nothing("secret", otherwise: "No secrets yet.")),
        listing.pager(list.nextPageToken), .section("Encryption keys", keys.map(holders) ?? HTML()),
      ])
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let secret = try await Secret.find(context)
    let uses = Link.audit.with("filter", FilterText.term("subject", secret.name))
    let audit = context.overCluster.may(.admin) ? HTML.link("View audit log", uses) : HTML()
    let hostKeys = try await readHostKeys(among: [secret], context)
    let details = HTML.facts([
      ("Available to", audience(secret, hostKeys)),
      (
        "Used by",
        secret.users.isEmpty ? .muted("nothing") : .text(secret.users.joined(separator: ", "))
      ),
      ("Last used", .line(.time(secret.resolveTime), audit)),
      ("Version", .text(String(secret.version))), ("Updated", .time(secret.updateTime)),
      ("Encryption key", .code(secret.key)), ("Labels", .labels(secret.labels)),
    ])
    let update = context.button(
      "Update value…", secret.link / "set", for: context.managerRole, isMain: true)
    return Page(
      "Secret \(secret.name)", refresh: 5,
      [
        secret.heading(
          "Secret", about: secret.description, actions: [update], isEditMain: false, context),
        .section("Details", details),
      ])
  }

  /// The value is not a `FormRow`, so that it never appears in the equivalent command.
  static func create(_ context: RequestContext) async throws -> Form {
    let rows = Secret.visibleRows(for: nil, context)
    let name = Field("name", "Name", hint: teamHint(context) ?? Secret.nameHint).required
    var form = Form(
      "New secret", [name, value] + rows.map { $0.field(Secret()) }, context, back: .secrets)
    form.about = .text(try await missingKey(for: "secrets", context) ?? "")
    form.command = rows.command(CLICommand("secret set", form["name"]), form.values)
    return form.submits("Create") { values in
      let secret = try rows.read(
        values, into: Secret(name: values.text("name"), value: values.password("value")))
      try await secret.create(context)
      return .done("Created.", at: secret.link)
    }
  }

  static func set(_ context: RequestContext) async throws -> Form {
    let stored = try await Secret.find(context)
    var form = Form("Update value of \(stored.name)", [value], context, back: stored.link)
    (form.about, form.version) = (
      "Attempts that start from now on receive the new value.", stored.version
    )
    form.command = CLICommand("secret set", stored.name)
    return form.submits("Save", done: "Saved.") { values in
      try await Secret(name: stored.name, value: values.password("value")).update(
        ["value"], version: values.version, context)
    }
  }

  static func rotate(_ context: RequestContext) async throws -> Form {
    var form = Form("Rotate encryption key", [], context, back: .secrets)
    form.about = """
      Re-encrypts all secrets with the last key in the key file. Before you continue, add a key \
      with \(HTML.code("clusterctl secret key new FILE")) and copy the file to every node.
      """
    form.command = CLICommand("secret key rotate")
    return form.submits("Rotate", done: "All secrets are now encrypted with the newest key.") { _ in
      try await context.perform(Methods.SecretService.rotateSecretKey, RotateSecretKeyRequest())
    }
  }

  /// Returns a warning if this node has no encryption key. Only admins may read the keys.
  static func missingKey(for what: String, _ context: RequestContext) async throws -> String? {
    guard context.overCluster.may(.admin) else { return nil }
    let keys: SecretKeys? = try await context.readIfServed(
      Methods.SecretService.getSecretKeys, GetSecretKeysRequest(local: true))
    guard let own = keys?.nodes.first, own.keys.isEmpty else { return nil }
    return "Node \(own.node) cannot store \(what) yet, because \(own.problem)."
  }

  /// Explains the names of new secrets to a user who may create them only within a team.
  static func teamHint(_ context: RequestContext) -> String? {
    guard let team = context.ownTeams.first, !context.overCluster.may(.admin) else { return nil }
    return "Begin with the name of your team, as in \(team)/password."
  }

  /// Returns the names of the keys of SSH hosts, if one of the secrets could be mistaken for a hook's.
  private static func readHostKeys(among secrets: [Secret], _ context: RequestContext) async throws
    -> Set<String>
  {
    guard secrets.contains(where: { $0.noJobs && !$0.modules.isEmpty }) else { return [] }
    let list: ListHostsResponse? = try await context.readIfServed(
      Methods.HostService.listHosts, ListHostsRequest(pageSize: 1_000))
    return Set((list?.hosts ?? []).compactMap { $0.definition?.connection?.secret })
  }

  static func audience(_ secret: Secret, _ hostKeys: Set<String>) -> HTML {
    guard !secret.modules.isEmpty else { return secret.noJobs ? "no jobs" : "all jobs" }
    let modules = HTML(secret.modules.map { .link($0, .module($0)) }, separator: ", ")
    if secret.noJobs, hostKeys.contains(secret.name) {
      return "SSH connections for the jobs of \(modules)"
    }
    return secret.noJobs
      ? "hooks of \(modules)" : "jobs of \(modules)\(if: secret.adminOnly, " (admin only)")"
  }

  private static func holders(_ all: SecretKeys) -> HTML {
    var table = Table("key-files", ["Node", .init("Keys in key file", .wide)])
    for node in all.nodes {
      let keys = node.keys.map { id -> HTML in
        "\(HTML.code(id))\(if: all.keys.contains { $0.id == id }, " (in use)")"
      }
      table.add(
        node.node,
        [.text(node.node), keys.isEmpty ? .text(node.problem) : HTML(keys, separator: ", ")])
    }
    return table.html
  }
}
