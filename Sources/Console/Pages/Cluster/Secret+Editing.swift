import Messages
import Units

extension Secret: EditableResource {
  static let noun = "secret"
  static let home = Link.secrets
  static let nameHint = "Such as db/password."

  var deletion: HTML {
    "Its value is lost.\(if: !users.isEmpty, " These fail without it: \(users.joined(separator: ", ")).")"
  }

  var editing: HTML { "Attempts that have its value already keep it." }

  private var isForJobs: Bool {
    get { !noJobs }
    set { noJobs = !newValue }
  }

  static func rows(for stored: Secret?) -> [FormRow<Secret>] {
    [
      .lines(
        "modules", \.modules, "module", "Modules that may use it",
        hint: "One a line. Without any, every job may.", text: { $0 }, parse: { $0.trimmed }
      ).repeated(clearedBy: "all-modules"),
      .flag(
        "no_jobs", \.isForJobs, "jobs", "Jobs get it", hint: "Hooks and notices do not need this."),
      .text("description", \.description, "description", "Description", .lines(2)),
      .labels("labels", \.labels, "label", "Labels", hint: "KEY=VALUE, one a line."),
    ]
  }

  static func find(_ visit: RequestContext) async throws -> Secret {
    try await visit.read(Methods.SecretService.getSecret, GetSecretRequest(secret: visit.name))
  }

  func create(_ visit: RequestContext) async throws {
    try await visit.perform(Methods.SecretService.createSecret, CreateSecretRequest(secret: self))
  }

  func update(_ mask: [String], version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.SecretService.updateSecret,
      UpdateSecretRequest(secret: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.SecretService.deleteSecret,
      DeleteSecretRequest(secret: name, expectedVersion: version))
  }
}
