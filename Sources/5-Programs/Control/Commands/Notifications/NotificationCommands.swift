internal import ArgumentParser
internal import Client
internal import Messages
internal import Units

struct NotificationCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "notification", abstract: "Manage email and webhook notifications about jobs.",
    subcommands: [
      NotificationList.self, NotificationSetup.self, NotificationChannelCommand.self,
      NotificationTest.self,
      NotificationRetry.self, NotificationDiscard.self,
    ], defaultSubcommand: NotificationList.self, aliases: ["notifications"])
}

struct NotificationList: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract: "List notifications, newest first.",
    discussion: """
      Shows the delivery state of each notification, and the reason if it has not been \
      delivered.

      Examples:
        clusterctl notification list --undelivered
        clusterctl notification list --job backup -o json
      """, aliases: ["ls"])

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Option(help: "List only notifications about this job.") var job = ""
  @Option(
    help: ArgumentHelp(
      "List only notifications to this email address or channel.", valueName: "recipient"))
  var to = ""
  @Flag(help: "List only notifications that are waiting, being sent or rejected.")
  var undelivered = false
  @Option(
    name: [.customShort("n"), .long],
    help: ArgumentHelp("The maximum number of notifications to list.", valueName: "n"))
  var limit = 50

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    let found = try await Listing<JobNotice>(limit: limit) { size, token in
      let page: ListNoticesResponse = try await cluster.read(
        Methods.NoticeService.listNotices,
        ListNoticesRequest(
          pageSize: size, pageToken: token, job: job, recipient: to, undelivered: undelivered))
      return (page.notices, page.nextPageToken)
    }
    Printer(format: cluster.output).list(found.items, names: \.id, table: NotificationList.table)
    found.reportTruncation("-n")
    Terminal.warn(found.items.filter(\.isHeldUp).map { "\($0.recipient): \($0.lastError)" })
  }

  static func table(_ notifications: [JobNotice], wide: Bool) -> Table {
    var table = Table(
      [
        .init("TIME"), .init("JOB"), .init("KIND"), .init("TO"), .init("STATE"),
        .init("ATTEMPTS", .right), .init("HOST"), .init("ERROR"),
      ], width: wide ? nil : Terminal.width)
    let now = TimeText.now()
    for notification in notifications {
      var kind = notification.kind == .unspecified ? "various" : ChoiceText.name(notification.kind)
      if notification.reminder { kind += " (reminder)" }
      table.add([
        notification.time.map { TimeText.moment($0, now: now) } ?? "",
        notification.finding?.id ?? (notification.job.isEmpty ? "(various)" : notification.job),
        notification.count > 1 ? "\(kind) ×\(notification.count)" : kind, notification.recipient,
        ChoiceText.name(notification.state)
          + (notification.shortened && notification.state != .rejected ? " (shortened)" : ""),
        "\(notification.tries)", notification.host,
        notification.finding?.finding
          ?? (notification.error.isEmpty ? notification.reason : notification.error),
      ])
    }
    return table
  }
}

struct NotificationTest: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "test", abstract: "Send a test notification.",
    discussion: """
      The leader sends a sample notification, and the command reports whether the mail server \
      or webhook accepted it.

      Examples:
        clusterctl notification test ops@example.org
        clusterctl notification test chat
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "An email address or the name of a channel.", completion: NoticeChannel.completion)
  var recipient: String

  func run(on cluster: Cluster) async throws {
    let settings = try await NotificationSetup.stored(on: cluster)
    // Do not hedge the call, because that would send a second notification.
    let answer: TestNoticeResponse = try await cluster.change(
      Methods.NoticeService.testNotice, TestNoticeRequest(recipient: recipient),
      timeout: cluster.limit ?? settings.testTimeout)
    Printer(format: cluster.output).object(answer, name: answer.messageId) {
      ["test notification sent to \(recipient) (\(answer.messageId))"]
    }
  }
}

struct NotificationRetry: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "retry",
    abstract: "Resend all undelivered notifications now.",
    discussion: """
      This includes notifications that the receiver rejected. Use it after you have fixed the \
      cause of the failure.

      Examples:
        clusterctl notification retry
        clusterctl notification retry -o json
      """)

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let settings: NoticeSettings = try await cluster.write(
      Methods.NoticeService.updateNoticeSettings, NotificationSetup.stored(on: cluster).retryRequest
    )
    Printer(format: cluster.output).object(settings, name: "settings") {
      [
        """
        resending undelivered notifications; to check: clusterctl notification list \
        --undelivered
        """
      ]
    }
  }
}

struct NotificationDiscard: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "discard", abstract: "Discard the undelivered notifications of one recipient.",
    discussion: """
      Examples:
        clusterctl notification discard opps@example.org
        clusterctl notification discard old-chat --yes
        clusterctl notification discard ops@example.org --rejected
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "An email address or the name of a channel.") var recipient: String
  @Flag(help: "Discard only the notifications that the receiver rejected.") var rejected = false

  func run(on cluster: Cluster) async throws {
    try confirmation.ask(
      "discard the \(rejected ? "rejected" : "undelivered") notifications to \(recipient)")
    let answer: DiscardNoticesResponse = try await cluster.write(
      Methods.NoticeService.discardNotices,
      DiscardNoticesRequest(recipient: recipient, rejectedOnly: rejected))
    Printer(format: cluster.output).object(answer, name: recipient) {
      ["\(NumberText.count(answer.discarded, "notification")) to \(recipient) discarded"]
    }
  }
}
