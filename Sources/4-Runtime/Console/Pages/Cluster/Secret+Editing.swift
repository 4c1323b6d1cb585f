import Messages

extension Secret: EditableResource {
  static let noun = "secret"
  static let home = Link.secrets
  static let nameHint = "For example, db/password."
  static let adminPaths = ["admin_only"]

  var deletion: HTML {
    """
    The value cannot be \
    recovered.\(if: !users.isEmpty, " These will fail without it: \(users.joined(separator: ", ")).")
    """
  }

  var editing: HTML { "Attempts that have already received the value keep it." }

  private var isForJobs: Bool {
    get { !noJobs }
    set { noJobs = !newValue }
  }

  static func rows(for stored: Secret?) -> [FormRow<Secret>] {
    [
      .lines(
        "modules", \.modules, "module", "Allowed modules",
        hint: """
          Enter one per line. If this is empty, every job outside teams can use the secret, but a new \
          secret named TEAM/… is limited to that team.
          """, text: { $0 },
        parse: { $0.trimmed }
      ).repeated(clearedBy: "all-modules"),
      .flag(
        "no_jobs", \.isForJobs, "jobs", "Available to jobs",
        hint: "Hooks and notifications can use the secret even if this is off."),
      .flag(
        "admin_only", \.adminOnly, "admin-only", "Admin only",
        hint: "Only admins may change the allowed modules, which need a worker of their own."),
      .text("description", \.description, "description", "Description", .lines(2)),
      .labels("labels", \.labels, "label", "Labels", hint: "Enter one KEY=VALUE per line."),
    ]
  }

  static func find(_ context: RequestContext) async throws -> Secret {
    try await context.read(Methods.SecretService.getSecret, GetSecretRequest(secret: context.name))
  }

  func create(_ context: RequestContext) async throws {
    try await context.perform(Methods.SecretService.createSecret, CreateSecretRequest(secret: self))
  }

  func update(_ mask: [String], version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.SecretService.updateSecret,
      UpdateSecretRequest(secret: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.SecretService.deleteSecret,
      DeleteSecretRequest(secret: name, expectedVersion: version))
  }
}
