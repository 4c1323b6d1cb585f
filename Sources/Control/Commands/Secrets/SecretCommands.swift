internal import ArgumentParser
internal import Messages
internal import Units

struct SecretCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "secret", abstract: "Store passwords and keys for jobs, hooks and notices.",
    subcommands: [
      ResourceList<Secret>.self, ResourceGet<Secret>.self, SecretSet.self,
      ResourceUpdate<Secret>.self, ResourceDelete<Secret>.self, SecretKeyCommand.self,
    ], defaultSubcommand: ResourceList<Secret>.self, aliases: ["secrets"])
}

enum SecretOptions: FlagTable {
  static let type = MessageType(Secret.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "modules", "module", "A module that may use it; may be repeated (default: all).",
      valueName: "name", completion: Completion.modules, clearFlag: "all-modules"
    ) { texts in
      let names = ChoiceText.split(texts)
      // A script's unset variable must not open the secret to every job.
      guard names.contains(where: { !$0.isEmpty }) else {
        throw Problem("--module is empty", hint: "name one, or give --all-modules", status: .usage)
      }
      return ["modules": try FieldValue(names, as: .texts, for: "--module")]
    },
    FlagRow(
      "no_jobs", "jobs", "Whether jobs get it, and not only hooks and notices (default: yes)."
    ) {
      ["no_jobs": .number($0 == ["true"] ? 0 : 1)]
    },
    FlagRow("description", "description", "What it is for."),
    FlagRow("labels", "label", "A label of the secret; may be repeated.", clearFlag: "no-labels"),
  ]
}

struct SecretSet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "set", abstract: "Create a secret, or give it a new value.",
    discussion: """
      Reads the value from standard input, at a terminal without echo. A single line of text loses its
      line end; anything else is stored byte for byte. Settings that are not given stay.

      Examples:
        clusterctl secret set db/password --module billing
        clusterctl secret set smtp/password --no-jobs --description 'the mail relay'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Such as db/password.", completion: Secret.completion) var name: String
  /// Taken only to refuse it without printing it.
  @Argument(help: .private) var values: [String] = []
  @OptionGroup var settings: FieldFlags<Updating<SecretOptions>>
  @Flag(help: "Keep the line end of a single line too.") var exact = false
  @Flag(help: "Check it, and store nothing.") var dryRun = false

  func validate() throws {
    guard values.isEmpty, !name.contains("=") else {
      throw ValidationError(
        "the value comes from standard input, since other users see arguments: secret set NAME < FILE"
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
      "\(change): \(NumberText.count(UInt64(secret.value.count), "byte")), for \(stored.audience)",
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
      let keys: SecretKeys? = try? await cluster.read(
        Methods.SecretService.getSecretKeys, GetSecretKeysRequest())
      Terminal.warn(keys?.warnings ?? [])
      return made
    } catch let problem as Problem where problem.status == .data {
      // Somebody else may have created it meanwhile.
      guard (try? await Secret.get(name, on: cluster)) != nil else { throw problem }
      return try await update(secret, on: cluster)
    }
  }
}
