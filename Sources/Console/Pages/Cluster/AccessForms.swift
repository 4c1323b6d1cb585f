import Gateway
import Messages
import Units

/// Gives and takes roles and tokens.
enum AccessForms {
  static func grant(_ visit: RequestContext) async throws -> Form {
    let roles = Access.Role.grantable.reversed().map { (value: $0.word, label: $0.name) }
    let narrowings = [
      ("modules", "Modules"), ("queues", "Queues"), ("names", "Names, with * for any text"),
    ]
    let fields =
      [
        Field("principal", "Principal", hint: "The name of a person or program.").required,
        Field("role", "Role", .choice(roles), "VIEWER"),
        Field(
          "lifetime", "A new token, valid for so many days", .number, "90",
          hint: "Empty makes no token."),
        Field(
          "fixed_expiry", "Fixed expiry", .checkbox,
          hint: "Otherwise a worker's token is renewed while the worker is connected."),
      ]
      + narrowings.map { Field($0, $1, hint: "With commas between them.").under("Only over some") }
    var form = Form("Grant a role", fields, visit, back: .access)
    form.about = "It replaces the principal's binding of the same role."
    form.command = CLICommand("access grant", form["principal"], form["role"].lowercased())
      .options("module", form.values.list("modules")).options("queue", form.values.list("queues"))
      .options("name", form.values.list("names")).option("days", form["lifetime"]).flag("new-token")
      .flag("fixed-expiry", if: form.values.flag("fixed_expiry"))
    // The command gives a principal without a token one in any case.
    if UInt16(form.values.text("lifetime")) ?? 0 == 0 { form.command = nil }
    return form.submits("Grant") { values in
      let binding = Binding(
        principal: values.text("principal"), role: values.choice("role"),
        modules: values.list("modules"),
        names: values.list("names"), queues: values.list("queues"))
      guard let days: UInt16 = try values.number("lifetime"), days > 0 else {
        try await visit.perform(
          Methods.AccessService.createBinding, CreateBindingRequest(binding: binding))
        return .done("Granted.", at: .access)
      }
      let token = Token(principal: binding.principal, fixedExpiry: values.flag("fixed_expiry"))
      return try await issue(Methods.AccessService.createToken, to: binding.principal, visit) {
        CreateTokenRequest(
          token: token, lifetime: .hours(24 * Int64(days)),
          secretHash: $0, binding: binding)
      }
    }
  }

  static func rotate(_ visit: RequestContext) async throws -> Form {
    let token = try await token(visit)
    let overlaps = [
      ("0s", "No longer"), ("1h", "For an hour"), ("24h", "For a day"), ("168h", "For a week"),
    ]
    let fields = [
      Field("overlap", "The old token still serves", .choice(overlaps), "1h"),
      Field(
        "lifetime", "The new one is valid for so many days", .number,
        hint: "Empty is as long as the old one was."),
    ]
    var form = Form("Rotate a token of \(token.principal)", fields, visit, back: .access)
    form.about = "\(HTML.code(token.id)) gets a new secret. Its sign-ins end with the old one."
    form.command = CLICommand("access rotate", token.id).option("overlap", form["overlap"])
      .option("days", form["lifetime"])
    return form.submits("Rotate") { values in
      let overlap = try values.duration("overlap")
      let days: UInt16? = try values.number("lifetime")
      return try await issue(Methods.AccessService.rotateToken, to: token.principal, visit) {
        RotateTokenRequest(
          token: token.id, overlap: overlap, lifetime: days.map { .hours(24 * Int64($0)) },
          secretHash: $0)
      }
    }
  }

  /// Draws a secret, sends the request with its hash, and shows the secret.
  private static func issue(
    _ method: Messages.Method, to principal: String, _ visit: RequestContext,
    request: (Bytes) -> some WireMessage
  ) async throws -> Form.Outcome {
    var random = SystemRandomNumberGenerator()
    let token = AccessToken(using: &random)
    do {
      let _: CreateTokenResponse = try await visit.node.write(
        method, request(token.hash.bytes), form: visit.input[Form.keyName], isDrawn: true)
    } catch let problem as HTTPProblem where problem.failure.reason == .idempotencyKeyReused {
      return .done(
        "That form has made its token already. If you do not have it, revoke it.", at: .access)
    }
    let shown: HTML = """
      <div class="form"><h1>The token of \(principal)</h1>\
      <p>Copy it now. It is shown only this once: the cluster keeps just its hash.</p>\
      <pre class="command" id="secret">\(token.secret)</pre>\
      <p>\(HTML.link("Back to Access", .access))</p></div>
      """
    return .show(Page("New token", refresh: 0, [shown]))
  }

  private static func token(_ visit: RequestContext) async throws -> Token {
    let list: ListTokensResponse = try await visit.read(
      Methods.AccessService.listTokens, ListTokensRequest(pageSize: 1_000, filter: owner(visit)))
    guard let token = list.tokens.first(where: { $0.id == visit.name }) else {
      throw Failure.notFound("token", visit.name)
    }
    return token
  }

  static func revoke(_ visit: RequestContext) async throws -> Form {
    let token = try await token(visit)
    var form = Form("Revoke a token of \(token.principal)", [], visit, back: .access)
    form.about = "\(HTML.code(token.id)) stops working at once, with its open streams."
    if token.parent.isEmpty { form.about += " So do the sign-ins that were made with it." }
    form.destroys = true
    form.command = CLICommand("access revoke").option("id", token.id)
    return form.submits("Revoke", done: "Revoked.") { _ in
      try await visit.perform(
        Methods.AccessService.revokeToken, RevokeTokenRequest(token: token.id))
    }
  }

  static func unbind(_ visit: RequestContext) async throws -> Form {
    let list: ListBindingsResponse = try await visit.read(
      Methods.AccessService.listBindings, ListBindingsRequest(pageSize: 1_000, filter: owner(visit))
    )
    guard let binding = list.bindings.first(where: { $0.id == visit.name }) else {
      throw Failure.notFound("binding", visit.name)
    }
    var form = Form(
      "Take the role \(binding.role.name) from \(binding.principal)", [], visit, back: .access)
    form.about = "The principal keeps its tokens and its other roles."
    (form.destroys, form.version) = (true, binding.version)
    form.command = CLICommand("access revoke").option("binding", binding.name)
    return form.submits("Remove", done: "Removed.") { values in
      try await visit.perform(
        Methods.AccessService.deleteBinding,
        DeleteBindingRequest(binding: binding.name, expectedVersion: values.version))
    }
  }

  /// The API reads tokens and bindings only as lists, so the address names their principal.
  private static func owner(_ visit: RequestContext) -> String {
    FilterText.term("principal", visit.input["of"])
  }
}
