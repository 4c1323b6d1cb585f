internal import ArgumentParser
internal import Messages
internal import Units

struct SecretCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "secret", abstract: "Manage passwords and keys for jobs, hooks and notifications.",
    subcommands: [
      ResourceList<Secret>.self, ResourceGet<Secret>.self, SecretSet.self,
      ResourceUpdate<Secret>.self, ResourceDelete<Secret>.self, SecretKeyCommand.self,
    ], defaultSubcommand: ResourceList<Secret>.self, aliases: ["secrets"])
}

enum SecretOptions: FlagTable {
  static let type = MessageType(Secret.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "modules", "module",
      "Allow only this module to use the secret. Can be repeated (default: all modules).",
      valueName: "name", completion: Completion.modules, clearFlag: "all-modules"
    ) { texts in
      let names = ChoiceText.split(texts)
      // An unset shell variable must not make the secret available to every job.
      guard names.contains(where: { !$0.isEmpty }) else {
        throw Problem(
          "--module must not be empty", hint: "specify a module, or use --all-modules",
          status: .usage)
      }
      return ["modules": try FieldValue(names, as: .texts, for: "--module")]
    },
    FlagRow(
      "no_jobs", "jobs",
      """
      Whether jobs may use the secret. With --no-jobs, only hooks, notifications and hosts may \
      (default: yes).
      """
    ) {
      ["no_jobs": .number($0 == ["true"] ? 0 : 1)]
    },
    FlagRow(
      "admin_only", "admin-only",
      "Whether only admins may change the secret's modules, which then need a worker of their own."),
    FlagRow("description", "description", "A description of the secret."),
    FlagRow("labels", "label", "A label for the secret. Can be repeated.", clearFlag: "no-labels"),
  ]
}

struct SecretSet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "set", abstract: "Create a secret or change its value.",
    discussion: """
      Reads the value from standard input, or prompts for it on a terminal without showing it. \
      A single line of text is stored as UTF-8, without its byte order mark and final line ends. \
      Any other value is stored byte for byte. Settings that you do not specify are unchanged.

      Examples:
        clusterctl secret set db/password --module billing
        clusterctl secret set smtp/password --no-jobs --description 'the mail relay'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the secret, such as db/password.", completion: Secret.completion)
  var name: String
  /// Captures a value passed as an argument, so that it can be rejected without being printed.
  @Argument(help: .private) var values: [String] = []
  @OptionGroup var settings: FieldFlags<Updating<SecretOptions>>
  @Flag(help: "Store a single line of text byte for byte, too.") var exact = false
  @Flag(help: "Validate the secret without storing it.") var dryRun = false

  func validate() throws {
    guard values.isEmpty, !name.contains("=") else {
      throw ValidationError(
        """
        do not pass the value as an argument, where other users can see it; use standard input: \
        clusterctl secret set NAME < FILE
        """
      )
    }
  }

  func run(on cluster: Cluster) async throws {
    var secret: Secret = try await settings.given.message(["name": .text(name)])
    secret.value =
      try Terminal.isInputTerminal ? SecretInput.ask(name) : SecretInput.read("-", isExact: exact)
    let stored: Secret
    do {
      stored = try await update(secret, on: cluster)
    } catch let problem as Problem where problem.status == .missing {
      stored = try await create(secret, on: cluster)
    }
    let change =
      dryRun ? "would be set" : stored.version == 1 ? "created" : "set to version \(stored.version)"
    stored.report(
      """
      \(change): \(NumberText.count(UInt64(secret.value.count), "byte")), usable by \
      \(stored.audience)
      """,
      on: cluster)
  }

  private func update(_ secret: Secret, on cluster: Cluster) async throws -> Secret {
    try await secret.update(
      ["value"] + settings.given.paths, version: 0, isDryRun: dryRun, on: cluster)
  }

  private func create(_ secret: Secret, on cluster: Cluster) async throws -> Secret {
    do {
      let made: Secret = try await cluster.write(
        Methods.SecretService.createSecret,
        CreateSecretRequest(secret: secret, validateOnly: dryRun))
      // For a team's operator, reading the keys would only add a denial to the audit log.
      let caller: WhoAmIResponse? = try? await cluster.read(
        Methods.AccessService.whoAmI, WhoAmIRequest())
      if caller?.accessEnabled != true || caller?.role == .admin {
        let keys: SecretKeys? = try? await cluster.read(
          Methods.SecretService.getSecretKeys, GetSecretKeysRequest())
        Terminal.warn(keys?.warnings ?? [])
      }
      // The request cannot express --jobs, which overrides the default for the cluster's own secrets.
      let isOverridden = made.noJobs != secret.noJobs && settings.given.paths.contains("no_jobs")
      return isOverridden && !dryRun ? try await update(secret, on: cluster) : made
    } catch let problem as Problem where problem.status == .data {
      // Another client may have created the secret in the meantime.
      guard (try? await Secret.get(name, on: cluster)) != nil else { throw problem }
      return try await update(secret, on: cluster)
    }
  }
}
