import Messages
import Units

/// `/cluster/secrets`: which secrets are there, who uses them, and do all nodes have the key?
enum SecretPages {
  private static let value = Field(
    "value", "Value", .secret,
    hint: "One line, which is never shown again. For a file, use the command below."
  ).required

  static func list(_ visit: RequestContext) async throws -> Page {
    var listing = Listing(visit, searching: "name")
    let list: ListSecretsResponse = try await listing.read(
      Methods.SecretService.listSecrets,
      ListSecretsRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter), visit
    )
    let keys: SecretKeys = try await visit.read(
      Methods.SecretService.getSecretKeys, GetSecretKeysRequest())
    var table = Table(
      "secrets", ["Secret", "For", .init("About", .wide), .init("Changed", .minor), "Last use"])
    for secret in listing.sorted(list.secrets, more: list.nextPageToken, by: \.name) {
      table.add(
        secret.name,
        [
          .link(secret.name, secret.link), audience(secret), .muted(.excerpt(secret.description)),
          .time(secret.updateTime), .time(secret.resolveTime),
        ])
    }
    let actions = [
      visit.button("New secret…", .secrets / "-" / "new", for: .admin, isMain: true),
      visit.button("Rotate the key…", .secrets / "-" / "rotate", for: .admin),
    ]
    return Page(
      "Secrets", refresh: 5,
      [
        ClusterPage.heading(actions: actions, visit), .warnings(keys.warnings),
        listing.box(example: "A part of the name, or labels.team = billing"),
        table.html(ifEmpty: listing.nothing("secret", otherwise: "There are no secrets yet.")),
        listing.pager(list.nextPageToken), .section("Keys", holders(keys)),
      ])
  }

  static func one(_ visit: RequestContext) async throws -> Page {
    let secret = try await Secret.find(visit)
    let uses = Link.audit.with("filter", FilterText.term("subject", secret.name))
    let details = HTML.facts([
      ("For", audience(secret)),
      (
        "Named by",
        secret.users.isEmpty ? .muted("nothing") : .text(secret.users.joined(separator: ", "))
      ),
      ("Last use", .line(.time(secret.resolveTime), .link("all uses and changes", uses))),
      ("Version", .text(String(secret.version))), ("Changed", .time(secret.updateTime)),
      ("Key", .code(secret.key)), ("Labels", .labels(secret.labels)),
    ])
    return Page(
      "Secret \(secret.name)", refresh: 5,
      [
        .heading(
          "\(HTML.link("Secret", .secrets)) \(secret.name)",
          about: .excerpt(secret.description, bytes: 4_000),
          actions: [visit.button("New value…", secret.link / "set", for: .admin)]
            + secret.editButtons(visit)),
        .section("Details", details),
      ])
  }

  /// The value is no row, so that it never gets into the command line.
  static func create(_ visit: RequestContext) async throws -> Form {
    let rows = Secret.rows(for: nil)
    let name = Field("name", "Name", hint: Secret.nameHint).required
    var form = Form(
      "New secret", [name, value] + rows.map { $0.field(Secret()) }, visit, back: .secrets)
    form.command = rows.command(CLICommand("secret set", form["name"]), form.values)
    return form.submits("Create") { values in
      let secret = try rows.read(
        values, into: Secret(name: values.text("name"), value: values.bytes("value")))
      try await secret.create(visit)
      return .done("Created.", at: secret.link)
    }
  }

  static func set(_ visit: RequestContext) async throws -> Form {
    let stored = try await Secret.find(visit)
    var form = Form("New value for \(stored.name)", [value], visit, back: stored.link)
    (form.about, form.version) = ("Attempts that start afterwards get it.", stored.version)
    form.command = CLICommand("secret set", stored.name)
    return form.submits("Save", done: "Saved.") { values in
      try await Secret(name: stored.name, value: values.bytes("value")).update(
        ["value"], version: values.version, visit)
    }
  }

  static func rotate(_ visit: RequestContext) async throws -> Form {
    var form = Form("Rotate the key", [], visit, back: .secrets)
    form.about = """
      Seals all secrets with the last key of the key file. First add one with \
      \(HTML.code("clusterctl secret key new FILE")), and copy the file to every node.
      """
    form.command = CLICommand("secret key rotate")
    return form.submits("Rotate", done: "The last key seals all secrets.") { _ in
      try await visit.perform(Methods.SecretService.rotateSecretKey, RotateSecretKeyRequest())
    }
  }

  private static func audience(_ secret: Secret) -> HTML {
    guard !secret.modules.isEmpty else { return secret.noJobs ? "no job" : "every job" }
    let modules = HTML(secret.modules.map { .link($0, .module($0)) }, separator: ", ")
    return secret.noJobs ? "the hooks of \(modules)" : "the jobs of \(modules)"
  }

  private static func holders(_ all: SecretKeys) -> HTML {
    var table = Table("key-files", ["Node", .init("Keys in its file", .wide)])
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
