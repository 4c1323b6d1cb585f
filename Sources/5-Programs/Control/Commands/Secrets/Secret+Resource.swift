internal import Messages
internal import Units

extension Secret: NamedResource {
  typealias Flags = SecretOptions

  static let help = ResourceHelp(
    noun: "secret", details: "who may use a secret and when it was last used, but never its value",
    deletion: "the value is lost, and anything that uses the secret will fail",
    exampleName: "db/password",
    exampleFilter: "labels.team = billing",
    exampleUpdates: ["--module billing --module reports", "--no-jobs --dry-run"])

  /// A phrase that says which jobs may use the secret.
  var audience: String {
    guard !modules.isEmpty else { return noJobs ? "no jobs" : "all jobs" }
    let names = modules.joined(separator: ", ")
    return (noJobs ? "\(names), only for hooks and SSH hosts" : "the jobs of \(names)")
      + (adminOnly ? " (admin only)" : "")
  }

  var lines: [String] {
    ["\(name)   version \(version)   id \(id)"]
      + FieldLine.all([
        "description": description, "usable by": audience,
        "used by": users.isEmpty ? "nothing" : users.joined(separator: ", "),
        "updated": Secret.text(updateTime), "last used": Secret.text(resolveTime), "key": key,
        "labels": labels.map { "\($0.key)=\($0.value)" }.joined(separator: ", "),
      ])
  }

  private static func text(_ time: Instant?) -> String {
    time.map { TimeText.moment($0, now: TimeText.now()) } ?? "–"
  }

  static func table(_ secrets: [Secret], wide: Bool) -> Table {
    var table = Table(
      [
        .init("SECRET"), .init("VERSION", .right), .init("USABLE BY"), .init("UPDATED"),
        .init("LAST USED"), .init("DESCRIPTION"),
      ],
      width: wide ? nil : Terminal.width)
    for secret in secrets {
      table.add([
        secret.name, "\(secret.version)", secret.audience, text(secret.updateTime),
        text(secret.resolveTime), secret.description,
      ])
    }
    return table
  }

  static func get(_ name: String, on cluster: Cluster) async throws -> Secret {
    try await cluster.read(Methods.SecretService.getSecret, GetSecretRequest(secret: name))
  }

  static func page(_ size: UInt32, _ token: String, filter: String, on cluster: Cluster)
    async throws -> (items: [Secret], next: String)
  {
    let page: ListSecretsResponse = try await cluster.read(
      Methods.SecretService.listSecrets,
      ListSecretsRequest(pageSize: size, pageToken: token, filter: filter))
    return (page.secrets, page.nextPageToken)
  }

  func update(_ mask: [String], version: UInt64, isDryRun: Bool, on cluster: Cluster) async throws
    -> Secret
  {
    try await cluster.write(
      Methods.SecretService.updateSecret,
      UpdateSecretRequest(
        secret: self, updateMask: mask, expectedVersion: version, validateOnly: isDryRun))
  }

  func delete(isDryRun: Bool, on cluster: Cluster) async throws {
    let _: DeleteSecretResponse = try await cluster.write(
      Methods.SecretService.deleteSecret,
      DeleteSecretRequest(secret: name, expectedVersion: version, validateOnly: isDryRun))
  }

  var deletionWarnings: [String] {
    users.isEmpty ? [] : ["\(name) is used by \(users.joined(separator: ", "))"]
  }
}
