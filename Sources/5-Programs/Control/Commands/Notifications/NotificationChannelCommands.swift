internal import ArgumentParser
internal import Messages

struct NotificationChannelCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "channel",
    abstract: "Manage notification channels: webhooks and lists of email addresses.",
    subcommands: [
      NotificationChannelList.self, ResourceGet<NoticeChannel>.self, NotificationChannelCreate.self,
      ResourceUpdate<NoticeChannel>.self, ResourceDelete<NoticeChannel>.self,
    ], defaultSubcommand: NotificationChannelList.self, aliases: ["channels"])
}

enum NotificationChannelOptions: FlagTable {
  static let type = MessageType(NoticeChannel.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "addresses", "mail", "An email address to notify. Can be repeated.", valueName: "address",
      clearFlag: "no-mail"),
    FlagRow("url", "url", "The URL of a webhook.", valueName: "url"),
    FlagRow(
      "url_secret", "url-secret", "The name of a secret that contains the webhook's URL.",
      valueName: "secret"),
    FlagRow("format", "format", "The format of the webhook's request body (default: json)."),
    FlagRow(
      "signing_secret", "signing-secret",
      "The name of the secret with which webhook requests are signed.", valueName: "secret"),
    FlagRow(
      "headers", "header", "An HTTP header to send to the webhook. Can be repeated.",
      valueName: "name=value", clearFlag: "no-headers"),
    FlagRow(
      "header_secrets", "header-secret",
      "An HTTP header whose value is taken from a secret. Can be repeated.",
      valueName: "name=secret", clearFlag: "no-header-secrets"),
    FlagRow(
      "body_template", "template",
      "Use a built-in body template: \(SuppliedTemplates.names.joined(separator: ", ")).",
      valueName: "name", completion: .list(SuppliedTemplates.names)
    ) { try template(at: SuppliedTemplates.path(of: $0[0]), for: "--template") },
    FlagRow(
      "body_template", "body-file", "Read a custom body template from this file.",
      valueName: "file",
      completion: .file()
    ) { try template(at: $0[0], for: "--body-file") },
    FlagRow(
      "body_template", "body",
      "A custom body template: JSON with placeholders such as {{summary}}.",
      valueName: "json"),
    FlagRow(
      "separate", "separate",
      "Send one webhook request for each notification, instead of combining several into a digest."),
    FlagRow(
      "all_jobs", "all-jobs", "Subscribe the channel to all jobs, not only to those that name it."),
    FlagRow(
      "modules", "module", "Subscribe the channel to the jobs of this module. Can be repeated.",
      valueName: "name",
      clearFlag: "no-modules"),
    FlagRow(
      "on", "on", "Limit --all-jobs or --module to this kind of notification. Can be repeated.",
      clearFlag: "all-kinds"),
    FlagRow("description", "description", "A description of the channel, such as who reads it."),
  ]

  private static func template(at path: String, for flag: String) throws(Problem) -> FieldValues {
    let bytes = try NotificationSettingsOptions.read(path, for: flag)
    return ["body_template": .text(String(decoding: bytes, as: UTF8.self))]
  }
}

/// Lists channels. Unlike `ResourceList`, it has no filter, because the API cannot filter channels.
struct NotificationChannelList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List notification channels.",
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

struct NotificationChannelCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create",
    abstract: "Create a notification channel that jobs can name with --notify.",
    discussion: NoticeChannel.help.examples([
      "create ops --mail ana@example.org \\\n    --mail bo@example.org --all-jobs",
      "create pager --signing-secret pager/key \\\n    --url https://pager.example.org/in",
      "create chat --url-secret slack/url \\\n    --format slack",
      "create teams --url-secret teams/url \\\n    --template teams",
    ]))

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the channel.") var name: String
  @OptionGroup var settings: FieldFlags<NotificationChannelOptions>
  @Flag(help: "Validate the channel without creating it.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let channel: NoticeChannel = try await settings.given.message(["name": .text(name)])
    guard channel.on.isEmpty || channel.allJobs || !channel.modules.isEmpty else {
      throw Problem("--on has no effect without --all-jobs or --module", status: .data)
    }
    let made: NoticeChannel = try await cluster.write(
      Methods.NoticeService.createNoticeChannel,
      CreateNoticeChannelRequest(channel: channel, validateOnly: dryRun))
    made.report(dryRun ? "would be created" : "created (\(made.id))", on: cluster)
  }
}
