internal import ArgumentParser
internal import Messages
internal import Units

struct NoticeChannelCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "channel", abstract: "Name a webhook or a list of mail addresses.",
    subcommands: [
      NoticeChannelList.self, ResourceGet<NoticeChannel>.self, NoticeChannelCreate.self,
      ResourceUpdate<NoticeChannel>.self, ResourceDelete<NoticeChannel>.self,
    ], defaultSubcommand: NoticeChannelList.self, aliases: ["channels"])
}

enum NoticeChannelOptions: FlagTable {
  static let type = MessageType(NoticeChannel.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "addresses", "mail", "A mail address; may be repeated.", valueName: "address",
      clearFlag: "no-mail"),
    FlagRow("url", "url", "The URL of a webhook.", valueName: "url"),
    FlagRow("url_secret", "url-secret", "The secret that has the URL.", valueName: "secret"),
    FlagRow("format", "format", "What the webhook gets (default: json)."),
    FlagRow(
      "signing_secret", "signing-secret", "The secret that signs the webhook.", valueName: "secret"),
    FlagRow(
      "headers", "header", "An HTTP header for the webhook; may be repeated.",
      valueName: "name=value", clearFlag: "no-headers"),
    FlagRow(
      "header_secrets", "header-secret", "An HTTP header whose value is a secret; may be repeated.",
      valueName: "name=secret", clearFlag: "no-header-secrets"),
    FlagRow(
      "body_template", "template",
      "A supplied body template: \(SuppliedTemplates.names.joined(separator: ", ")).",
      valueName: "name", completion: .list(SuppliedTemplates.names)
    ) { try template(at: SuppliedTemplates.path(of: $0[0]), for: "--template") },
    FlagRow(
      "body_template", "body-file", "A file with your own body template.", valueName: "file",
      completion: .file()
    ) { try template(at: $0[0], for: "--body-file") },
    FlagRow(
      "body_template", "body", "A body template: JSON with placeholders such as {{summary}}.",
      valueName: "json"),
    FlagRow("separate", "separate", "Whether the webhook gets one request for each notification."),
    FlagRow(
      "all_jobs", "all-jobs", "Whether it is subscribed to all jobs, not only those that name it."),
    FlagRow(
      "modules", "module", "Subscribe it to this module's jobs; may be repeated.",
      valueName: "name",
      clearFlag: "no-modules"),
    FlagRow(
      "on", "on", "With --all-jobs or --module: only this kind; may be repeated.",
      clearFlag: "all-kinds"),
    FlagRow("description", "description", "Who reads it."),
  ]

  private static func template(at path: String, for flag: String) throws(Problem) -> FieldValues {
    let bytes = try NoticeSettingsOptions.read(path, for: flag)
    return ["body_template": .text(String(decoding: bytes, as: UTF8.self))]
  }
}

/// Unlike `ResourceList` it has no filter, as the API has none for channels.
struct NoticeChannelList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List notification channels, with their receivers.",
    discussion: NoticeChannel.help.examples(["list", "list -o json"]), aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let found = try await Listing<NoticeChannel> { size, token in
      try await NoticeChannel.page(size, token, filter: "", on: cluster)
    }
    Printer(format: cluster.output).list(
      listing.limited(found.items.sorted { $0.name < $1.name }), names: \.name,
      table: NoticeChannel.table)
  }
}

struct NoticeChannelCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Create a channel, which jobs name with --notify.",
    discussion: NoticeChannel.help.examples([
      "create ops --mail ana@example.org --mail bo@example.org --all-jobs",
      "create pager --url https://pager.example.org/in --signing-secret pager/key",
      "create chat --url-secret slack/url --format slack",
      "create teams --url-secret teams/url --template teams",
    ]))

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The channel's name.") var name: String
  @OptionGroup var settings: FieldFlags<NoticeChannelOptions>
  @Flag(help: "Check the definition, and create nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let channel: NoticeChannel = try await settings.given.message(["name": .text(name)])
    let made: NoticeChannel = try await cluster.write(
      Methods.NoticeService.createNoticeChannel,
      CreateNoticeChannelRequest(channel: channel, validateOnly: dryRun))
    made.report(dryRun ? "would be created" : "created (\(made.id))", on: cluster)
  }
}
