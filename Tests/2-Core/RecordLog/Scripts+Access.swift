import Definitions
import Messages
import StateMachine
import Units

/// Tokens, bindings, sign-ins and audit events. A principal's secret is its name.
extension Scripts {
  static func secret(_ text: String) -> Bytes { ContentHash(of: Bytes(text.utf8)).bytes }

  static func addPrincipal(_ leader: inout Leader, _ name: String, _ binding: Binding) {
    var request = token(name, secret: name)
    request.binding = binding
    request.binding?.principal = name
    leader.expectAccepted(.createToken, request)
  }

  private static func token(_ principal: String, secret text: String) -> CreateTokenRequest {
    CreateTokenRequest(token: Token(principal: principal), secretHash: secret(text))
  }

  static func tokens(_ leader: inout Leader) {
    // Tokens are made, and audited, while access control is still off.
    signIn(&leader, by: "ann", as: "early", expecting: "signIn.accessOff")
    leader.expect("required", .createToken, CreateTokenRequest())
    leader.expect("badSecretHash", .createToken, CreateTokenRequest(token: Token(principal: "a")))
    for name in ["anonymous", "No"] {
      leader.expect("badName", .createToken, token(name, secret: ""))
    }
    leader.expect("textTooLong", .createToken, token(text(101), secret: ""))
    for _ in 0..<2 { leader.expectAccepted(.createToken, token("bob", secret: "bob")) }
    leader.expect("belongsToAnother", .createToken, token("eve", secret: "bob"))
    var enable = EnableAccessRequest(principal: "ann", secretHash: secret("ann"))
    enable.lifetime = .minutes(5)
    leader.expect("lastAdmin", .enableAccess, enable)
    enable.lifetime = .hours(24 * 3_661)
    leader.expect("durationOutOfRange", .enableAccess, enable)
    enable.lifetime = nil
    for _ in 0..<2 { leader.expectAccepted(.enableAccess, enable) }

    // A certificate's subject is granted again to change its end.
    var certificate = CreateTokenRequest(token: Token(principal: "host", subject: "host"))
    leader.expect("badName", .createToken, certificate)
    certificate.token?.subject = "CN=host"
    for lifetime: TimeSpan? in [nil, nil, .hours(48)] {
      certificate.lifetime = lifetime
      leader.expectAccepted(.createToken, certificate)
    }
    certificate.secretHash = secret("host")
    leader.expect("exclusive", .createToken, certificate)

    var rotate = RotateTokenRequest(token: "bob", overlap: .hours(1), secretHash: secret("ann"))
    leader.expect("belongsToAnother", .rotateToken, rotate)
    rotate.secretHash = secret("bob 2")
    for _ in 0..<2 { leader.expectAccepted(.rotateToken, rotate) }
    let answer = leader.expectAccepted(.createToken, token("bob", secret: "bob 3"))
    let second = (try? CreateTokenResponse(decoding: answer))?.token?.id ?? ""
    leader.expect("ambiguous", .rotateToken, rotate)
    leader.expectAccepted(
      .rotateToken,
      RotateTokenRequest(token: second, lifetime: .hours(2), secretHash: secret("bob 4")))
    rotate.token = "nobody"
    leader.expect("notFound", .rotateToken, rotate)

    leader.expect("exclusive", .revokeToken, RevokeTokenRequest(token: second, principal: "bob"))
    for request in [RevokeTokenRequest(token: second), RevokeTokenRequest(principal: "bob")] {
      leader.expectAccepted(.revokeToken, request)
      leader.expect("notFound", .revokeToken, request)
    }
    leader.expect("lastAdmin", .revokeToken, RevokeTokenRequest(principal: "ann"))
  }

  static func bindings(_ leader: inout Leader) {
    let bad: [(String, Change<Binding>)] = [
      ("unknownValue", { $0.role = .unspecified }), ("badName", { $0.name = "No" }),
      ("badName", { $0.names = ["a b"] }), ("unknownReference", { $0.modules = ["nobody"] }),
      ("unknownReference", { $0.queues = ["nobody"] }),
      ("tooMany", { $0.names = Array(repeating: "a", count: 65) }),
      ("outOfRange", { $0.quota = Binding.Quota(bytesPerSecond: 1) }),
      ("belongsToAnother", { $0.name = "ann-admin" }),
    ]
    var binding = Binding(principal: "cy", role: .viewer)
    for (rule, change) in bad {
      var changed = binding
      change(&changed)
      leader.expect(rule, .createBinding, CreateBindingRequest(binding: changed))
    }
    leader.expect("required", .createBinding, CreateBindingRequest())
    let publisher = Binding(principal: "cy", role: .publisher, queues: ["q"])
    leader.expect("publisherScope", .createBinding, CreateBindingRequest(binding: publisher))
    for _ in 0..<2 { leader.expectAccepted(.createBinding, CreateBindingRequest(binding: binding)) }
    binding.quota = Binding.Quota(callsPerSecond: 10, streams: 2, bytesPerSecond: 4_096)
    leader.expectAccepted(.createBinding, CreateBindingRequest(binding: binding))
    leader.expect(
      "versionMismatch", .deleteBinding,
      DeleteBindingRequest(binding: "cy-viewer", expectedVersion: 1))
    leader.expectAccepted(.deleteBinding, DeleteBindingRequest(binding: "cy-viewer"))
    leader.expect("notFound", .deleteBinding, DeleteBindingRequest(binding: "cy-viewer"))
    leader.expect("lastAdmin", .deleteBinding, DeleteBindingRequest(binding: "ann-admin"))

    // The owner of a data directory is above the limit for one principal, and may take a name.
    let many = (0..<65).map {
      CreateBindingRequest(binding: Binding(name: "b\($0)", principal: "cy", role: .viewer))
    }
    leader.apply(many.dropLast().map { Leader.command(.createBinding, $0.encoded()) })
    leader.expect("tooMany", .createBinding, many[64])
    leader.principal = BuiltInPrincipal.owner("n1")
    leader.expectAccepted(.createBinding, many[64])
    leader.expectAccepted(
      .createBinding,
      CreateBindingRequest(binding: Binding(name: "b0", principal: "di", role: .admin)))
    leader.principal = "ann"
    leader.expectAccepted(.revokeToken, RevokeTokenRequest(principal: "cy"))
  }

  /// Shows one secret and makes a sign-in with another. Returns the id of its token.
  @discardableResult
  static func signIn(
    _ leader: inout Leader, by shown: String, as new: String, isTicket: Bool = false,
    expecting rule: String? = nil, line: UInt = #line
  ) -> String {
    let request = SignInRequest(secretHash: secret("sign-in \(new)"), ticket: isTicket)
    let command = SignInCommand(request, by: .token(ContentHash(of: Bytes(shown.utf8))))
    let answer = leader.expect(rule, .signIn, bytes: command.encoded(), line: line)
    return (try? Token(decoding: answer))?.id ?? ""
  }

  static func signIns(_ leader: inout Leader) {
    func signOut(_ shown: String) -> Bytes {
      SignInCommand(by: .token(ContentHash(of: Bytes(shown.utf8)))).encoded()
    }
    leader.expect("signIn.noCredential", .signIn, bytes: SignInCommand(by: nil).encoded())
    leader.expect("signIn.noSignIn", .signOut, bytes: SignInCommand(by: nil).encoded())
    leader.expect("signIn.noSignIn", .signOut, bytes: signOut("ann"))
    signIn(&leader, by: "unknown", as: "a", expecting: "signIn.credentialEnded")
    signIn(&leader, by: "ann", as: "a")
    let id = signIn(&leader, by: "ann", as: "a")
    signIn(&leader, by: "ann", as: "a", isTicket: true, expecting: "belongsToAnother")
    leader.expect(
      "signIn.notRotatable", .rotateToken, RotateTokenRequest(token: id, secretHash: secret("x")))
    signIn(&leader, by: "sign-in a", as: "t", isTicket: true)
    signIn(&leader, by: "sign-in t", as: "u", isTicket: true, expecting: "signIn.ticketForTicket")
    for _ in 0..<2 { signIn(&leader, by: "sign-in t", as: "b") }
    signIn(&leader, by: "sign-in t", as: "c", expecting: "signIn.ticketUsed")
    for _ in 0..<2 { leader.expect(nil, .signOut, bytes: signOut("sign-in b")) }

    // The oldest sign-in gives way to the 33rd. A rotation ends the others with its overlap.
    for number in 0..<33 { signIn(&leader, by: "ann", as: "\(number)") }
    leader.expectAccepted(
      .rotateToken,
      RotateTokenRequest(token: "ann", overlap: .minutes(1), secretHash: secret("ann 2")))
    leader.tick(after: .minutes(2))
    signIn(&leader, by: "ann", as: "late", expecting: "signIn.credentialEnded")
    signIn(&leader, by: "ann 2", as: "late")
    leader.principal = "host"
    let request = SignInRequest(secretHash: secret("host"))
    leader.expect(
      nil, .signIn, bytes: SignInCommand(request, by: .certificate("CN=host")).encoded())
    leader.principal = "ann"
    leader.tick(after: .hours(13))
  }

  static func audit(_ leader: inout Leader) {
    var denied = AuditRecord(
      principal: "eve", origin: "10.0.0.7", method: "DeleteJob", subject: "a")
    denied.code = .permissionDenied
    denied.reason = "PERMISSION_DENIED"
    denied.count = 3
    let backup = AuditRecord(principal: "ann", origin: "", method: "Backup")
    leader.propose(.recordAudit, AuditCommand([denied, backup, denied]).encoded())
    // Equal events of one entry are summed up.
    let enqueue = Leader.command(.enqueue, EnqueueRequest(job: "ours").encoded())
    leader.apply([enqueue, enqueue, enqueue])

    var settings = Settings()
    settings.auditAge = .minutes(1)
    let mask = ["audit_age"]
    leader.expect(
      "outOfRange", .updateSettings, UpdateSettingsRequest(settings: settings, updateMask: mask))
    settings.auditAge = .hours(2)
    leader.expectAccepted(
      .updateSettings, UpdateSettingsRequest(settings: settings, updateMask: mask))
    leader.clean()

    // A new token removes those that ended more than 30 days ago.
    leader.tick(after: .hours(24 * 125))
    leader.expectAccepted(.createToken, token("last", secret: "last"))
    for _ in 0..<2 { leader.expectAccepted(.disableAccess, DisableAccessRequest()) }
    leader.principal = BuiltInPrincipal.anonymous
    leader.enqueue("ours")
    leader.clean()
  }
}
