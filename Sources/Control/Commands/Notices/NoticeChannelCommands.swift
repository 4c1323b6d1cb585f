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
    FlagRow("all_jobs", "all-jobs", "Whether it hears of all jobs, not only those that name it."),
    FlagRow(
      "modules", "module", "It hears of this module's jobs; may be repeated.", valueName: "name",
      clearFlag: "no-modules"),
    FlagRow(
      "on", "on", "With --all-jobs or --module: only this kind; may be repeated.",
      clearFlag: "all-kinds"),
    FlagRow("description", "description", "Who reads it."),
  ]
}

/// Unlike `ResourceList` it has no filter, as the API has none for channels.
struct NoticeChannelList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List notice channels, with their receivers.",
    discussion: NoticeChannel.help.examples(["list", "list -o json"]), aliases: ["ls"])

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let found = try await Listing<NoticeChannel> { size, token in
      try await NoticeChannel.page(size, token, filter: "", on: cluster)
    }
    Printer(format: cluster.output).list(
      found.items.sorted { $0.name < $1.name }, names: \.name, table: NoticeChannel.table)
  }
}

struct NoticeChannelCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Create a channel, which jobs name with --notify.",
    discussion: NoticeChannel.help.examples([
      "create ops --mail ana@example.org --mail bo@example.org --all-jobs",
      "create pager --url https://pager.example.org/in --signing-secret pager/key",
      "create chat --url-secret slack/url --format slack",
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
