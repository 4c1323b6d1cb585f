internal import ArgumentParser
internal import Control
internal import Messages
internal import Sealing
internal import Units

struct BackupSetup: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "setup", abstract: "Send a backup to a directory or a bucket every day.",
    discussion: """
      The leader takes a first backup now, and the settings change only if it can be read back. For a bucket, \
      the command asks for ACCESS_KEY_ID:SECRET_ACCESS_KEY, or reads that from standard input, and stores it as \
      a secret that no job can use.

      Examples:
        clusterctl backup setup --to /mnt/backups
        clusterctl backup setup --to https://s3.example.org/backups/carillon \\
          --region eu-west-1 --keep 30
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    help: ArgumentHelp(
      "A directory that all nodes have mounted, or the URL of an S3-compatible bucket. Use '' for none.",
      valueName: "destination"))
  var to: String
  @Option(help: "The bucket's region (default: us-east-1).") var region: String?
  @Option(
    help: ArgumentHelp("An existing secret with the bucket's credentials.", valueName: "name"))
  var secret: String?
  @Option(help: ArgumentHelp("The number of backups to keep there (default: 14).", valueName: "n"))
  var keep: UInt32?

  func run(on cluster: Cluster) async throws {
    var backups = BackupSettings(destination: to, region: region ?? "", secret: secret ?? "")
    let isBucket = to.contains("://")
    guard isBucket || to.isEmpty || to.hasPrefix("/") else {
      throw Problem(
        "invalid destination '\(to)'", hint: "use an absolute path, or https://HOST/BUCKET/PREFIX",
        status: .usage)
    }
    guard isBucket || region == nil && secret == nil else {
      throw Problem("--region and --secret have no effect without a bucket", status: .usage)
    }
    guard (1...1_000).contains(keep ?? 1) else {
      throw Problem("--keep must be 1 to 1,000", status: .usage)
    }
    let isNew = isBucket && secret == nil
    if isNew { backups.secret = try await storeCredentials(on: cluster) }
    var first: CreateBackupResponse?
    do {
      if !to.isEmpty {
        first = try await cluster.createBackup(CreateBackupRequest(settings: backups))
      }
    } catch {
      if isNew {
        let _: DeleteSecretResponse? = try? await cluster.write(
          Methods.SecretService.deleteSecret, DeleteSecretRequest(secret: backups.secret))
      }
      throw error
    }
    backups.keep = keep ?? 0
    let settings: Settings = try await cluster.write(
      Methods.SettingsService.updateSettings,
      UpdateSettingsRequest(
        settings: Settings(backups: backups),
        updateMask: ["destination", "region", "secret", "keep"].map { "backups." + $0 }))
    Printer(format: cluster.output).object(settings.backups ?? backups, name: to) {
      first.map { [$0.sentence, "the leader will send a backup there every day"] } ?? [
        "backups stay on the nodes"
      ]
    }
  }

  /// The name is new, so that wrong credentials never replace those of the present destination.
  private func storeCredentials(on cluster: Cluster) async throws -> String {
    let value =
      Terminal.isInputTerminal
      ? Bytes(Terminal.ask("ACCESS_KEY_ID:SECRET_ACCESS_KEY: ", isSecret: true).utf8)
      : try TextFileDecoder.utf8(SmallFile.read("-", limit: 4_096))
    guard value.contains(UInt8(ascii: ":")) else {
      throw Problem(
        "the bucket's credentials are missing",
        hint: "pipe ACCESS_KEY_ID:SECRET_ACCESS_KEY to this command, or use --secret",
        status: .usage)
    }
    let name = "backups/bucket-\(TimeText.now().seconds)"
    let _: Secret = try await cluster.write(
      Methods.SecretService.createSecret,
      CreateSecretRequest(secret: Secret(name: name, value: value, noJobs: true)))
    return name
  }
}

struct BackupCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Take the daily backup now.",
    discussion: """
      The leader stores the backup at the cluster's destination, or else on its own disk. To get a backup as a \
      file on this machine, use 'backup save'.

      Examples:
        clusterctl backup create
        clusterctl backup create -o name
      """)

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let answer = try await cluster.createBackup(CreateBackupRequest())
    Printer(format: cluster.output).object(answer, name: answer.location) { [answer.sentence] }
  }
}

struct BackupNewRecoveryKey: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "new-recovery-key",
    abstract: "Create the key that opens the cluster's keys in a backup.",
    discussion: """
      The key is shown only once. Store it outside the cluster, and apart from the backups. Earlier backups \
      still need the earlier key, so the command also takes a new backup.

      Examples:
        clusterctl backup new-recovery-key
        clusterctl backup new-recovery-key --yes -o name > recovery.key
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation

  func run(on cluster: Cluster) async throws {
    let old: Settings = try await cluster.read(
      Methods.SettingsService.getSettings, GetSettingsRequest())
    if old.backups?.recoveryPublicKey.isEmpty == false {
      try confirmation.ask("make the present recovery key useless for future backups")
    }
    // The key is printed first, because a cluster must never use a key that nobody has.
    let key = RecoveryKey()
    Printer(format: cluster.output).tree(
      .object([.init("recoveryKey", .string(key.text))]), name: key.text
    ) {
      ["recovery key (shown only once): \(key.text)"]
    }
    let _: Settings = try await cluster.write(
      Methods.SettingsService.updateSettings,
      UpdateSettingsRequest(
        settings: Settings(backups: BackupSettings(recoveryPublicKey: key.publicKey)),
        updateMask: ["backups.recovery_public_key"], expectedVersion: old.version))
    do { Terminal.printError(try await cluster.createBackup(CreateBackupRequest()).sentence) } catch
    {
      Terminal.warn(["the key is in use, but no backup has it yet: run 'clusterctl backup create'"])
    }
  }
}

extension CreateBackupResponse {
  fileprivate var sentence: String {
    "\(node) has stored and verified \(location) (\(ByteCount(size)))"
  }
}
