import Gateway
import Messages
import Units

/// The forms that grant and revoke roles and tokens.
enum AccessForms {
  static func grant(_ context: RequestContext) async throws -> Form {
    let roles = Access.Role.grantable.reversed().map { (value: $0.word, label: $0.name) }
    let narrowings = [
      ("modules", "Modules"), ("queues", "Queues"), ("names", "Names (* is a wildcard)"),
    ]
    let team = Field(
      "team", "Team",
      hint: "Limits the role to what this team owns. Roles for other teams are kept."
    ).under("Limit the scope")
    let fields =
      [
        Field(
          "principal", "Principal",
          hint:
            "A user or service. For single sign-on: group:ISSUER/GROUP or user:ISSUER/SUBJECT."
        ).required,
        Field("role", "Role", .choice(roles), "VIEWER"),
        Field("owner", "Owner", hint: "Only for a syncer: the owner whose jobs it may apply."),
        Field(
          "lifetime", "Token lifetime in days", .number, "90",
          hint:
            "Leave empty to grant the role without creating a token. Single sign-on needs no token."
        ),
        Field(
          "fixed_expiry", "Fixed expiry", .checkbox,
          hint: "If this is off, a worker's token is renewed while the worker is connected."),
        team,
      ]
      + narrowings.map {
        Field($0, $1, hint: "Separate values with commas.").under("Limit the scope")
      }
    var form = Form("Grant a role", fields, context, back: .access)
    form.about = "If the principal already has this role, its scope is replaced."
    let isExternal = form["principal"].contains(":")
    form.command = CLICommand("access grant", form["principal"], form["role"].lowercased())
      .options("module", form.values.list("modules")).options("queue", form.values.list("queues"))
      .options("name", form.values.list("names")).option("owner", form["owner"])
      .option("team", form.values.text("team"))
    if !isExternal {
      form.command = form.command?.option("days", form["lifetime"]).flag("new-token")
        .flag("fixed-expiry", if: form.values.flag("fixed_expiry"))
      // The command always creates a token for a principal that has none, so it would not be
      // equivalent.
      if UInt16(form.values.text("lifetime")) ?? 0 == 0 { form.command = nil }
    }
    return form.submits("Grant") { values in
      let binding = Binding(
        principal: values.text("principal"), role: values.choice("role"),
        modules: values.list("modules"),
        names: values.list("names"), queues: values.list("queues"), owner: values.text("owner"),
        team: values.text("team"))
      guard !isExternal, let days: UInt16 = try values.number("lifetime"), days > 0 else {
        try await context.perform(
          Methods.AccessService.createBinding, CreateBindingRequest(binding: binding))
        return .done("Granted.", at: .access)
      }
      let token = Token(principal: binding.principal, fixedExpiry: values.flag("fixed_expiry"))
      return try await issue(Methods.AccessService.createToken, to: binding.principal, context) {
        CreateTokenRequest(
          token: token, lifetime: .hours(24 * Int64(days)),
          secretHash: $0, binding: binding)
      }
    }
  }

  static func rotate(_ context: RequestContext) async throws -> Form {
    let token = try await token(context)
    let overlaps = [
      ("0s", "Immediately"), ("1h", "In 1 hour"), ("24h", "In 1 day"), ("168h", "In 1 week"),
    ]
    let fields = [
      Field("overlap", "Old token expires", .choice(overlaps), "1h"),
      Field(
        "lifetime", "New token lifetime in days", .number,
        hint: "Default: the lifetime of the old token."),
    ]
    var form = Form("Rotate token of \(token.principal)", fields, context, back: .access)
    form.about = """
      \(HTML.code(token.id)) is replaced by a new token. Its console sessions end when the old \
      token expires.
      """
    form.command = CLICommand("access rotate", token.id).option("overlap", form["overlap"])
      .option("days", form["lifetime"])
    return form.submits("Rotate") { values in
      let overlap = try values.duration("overlap")
      let days: UInt16? = try values.number("lifetime")
      return try await issue(Methods.AccessService.rotateToken, to: token.principal, context) {
        RotateTokenRequest(
          token: token.id, overlap: overlap, lifetime: days.map { .hours(24 * Int64($0)) },
          secretHash: $0)
      }
    }
  }

  /// Generates a token, sends the request with its hash, and shows the token.
  static func issue(
    _ method: Messages.Method, to principal: String, _ context: RequestContext,
    page: ((AccessToken) -> Page)? = nil, request: (Bytes) -> some WireMessage
  ) async throws -> Form.Outcome {
    var random = SystemRandomNumberGenerator()
    let token = AccessToken(using: &random)
    do {
      let _: CreateTokenResponse = try await context.node.write(
        method, request(token.hash.bytes), form: context.input[Form.keyName], isDrawn: true)
    } catch let problem as HTTPProblem where problem.failure.reason == .idempotencyKeyReused {
      return .done(
        "This form has already created a token. If you did not copy it, revoke it.", at: .access)
    }
    if let page { return .show(page(token)) }
    let shown: HTML = """
      <div class="form"><h1>New token for \(principal)</h1><p>Copy the token now. It cannot be \
      shown again, because the cluster stores only its hash.</p><pre class="command" \
      id="secret">\(token.secret)</pre><p>\(HTML.link("Back to Access", .access))</p></div>
      """
    return .show(Page("New token", refresh: 0, [shown]))
  }

  private static func token(_ context: RequestContext) async throws -> Token {
    let list: ListTokensResponse = try await context.read(
      Methods.AccessService.listTokens, ListTokensRequest(pageSize: 1_000, filter: owner(context)))
    guard let token = list.tokens.first(where: { $0.id == context.name }) else {
      throw Failure.notFound("token", context.name)
    }
    return token
  }

  static func revoke(_ context: RequestContext) async throws -> Form {
    let token = try await token(context)
    var form = Form("Revoke token of \(token.principal)", [], context, back: .access)
    form.about =
      "\(HTML.code(token.id)) stops working immediately, and its open streams are closed."
    if token.parent.isEmpty {
      form.about += " Console sessions that were started with it also end."
    }
    form.destroys = true
    form.command = CLICommand("access revoke").option("id", token.id)
    return form.submits("Revoke", done: "Revoked.") { _ in
      try await context.perform(
        Methods.AccessService.revokeToken, RevokeTokenRequest(token: token.id))
    }
  }

  static func unbind(_ context: RequestContext) async throws -> Form {
    let list: ListBindingsResponse = try await context.read(
      Methods.AccessService.listBindings,
      ListBindingsRequest(pageSize: 1_000, filter: owner(context))
    )
    guard let binding = list.bindings.first(where: { $0.id == context.name }) else {
      throw Failure.notFound("binding", context.name)
    }
    var form = Form(
      "Remove role \(binding.role.name) from \(binding.principal)", [], context, back: .access)
    form.about = "The principal keeps its tokens and its other roles."
    (form.destroys, form.version) = (true, binding.version)
    form.command = CLICommand("access revoke").option("binding", binding.name)
    return form.submits("Remove", done: "Removed.") { values in
      try await context.perform(
        Methods.AccessService.deleteBinding,
        DeleteBindingRequest(binding: binding.name, expectedVersion: values.version))
    }
  }

  /// Returns a filter for the principal in the URL. The API can read tokens and bindings only as
  /// lists.
  private static func owner(_ context: RequestContext) -> String {
    FilterText.term("principal", context.input["of"])
  }
}
