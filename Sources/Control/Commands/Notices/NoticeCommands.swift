internal import ArgumentParser
internal import Client
internal import Messages
internal import Units

struct NoticeCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "notice", abstract: "Tell people of jobs in trouble, by mail, webhook or Slack.",
    subcommands: [
      NoticeList.self, NoticeSetup.self, NoticeChannelCommand.self, NoticeTest.self,
      NoticeDiscard.self,
    ], defaultSubcommand: NoticeList.self, aliases: ["notices"])
}

struct NoticeList: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List notices, newest first, and say why any is undelivered.",
    discussion: """
      Examples:
        clusterctl notice list --undelivered
        clusterctl notice list --job backup -o json
      """, aliases: ["ls"])

  @OptionGroup var global: GlobalOptions
  @Option(help: "Only those of this job.") var job = ""
  @Option(help: "Only those to this mail address or channel.") var to = ""
  @Flag(help: "Only those that no receiver has taken yet.") var undelivered = false
  @Option(name: [.customShort("n"), .long], help: "The most to list.") var limit = 50

  func run(on cluster: Cluster) async throws {
    try Problem.check(rows: limit)
    let found = try await Listing<JobNotice>(limit: limit) { size, token in
      let page: ListNoticesResponse = try await cluster.read(
        Methods.NoticeService.listNotices,
        ListNoticesRequest(
          pageSize: size, pageToken: token, job: job, recipient: to, undelivered: undelivered))
      return (page.notices, page.nextPageToken)
    }
    Printer(format: cluster.output).list(found.items, names: \.id, table: NoticeList.table)
    found.reportTruncation("-n")
    Terminal.warn(found.items.filter(\.isHeldUp).map { "\($0.recipient): \($0.lastError)" })
  }

  static func table(_ notices: [JobNotice], wide: Bool) -> Table {
    var table = Table(
      [
        .init("TIME"), .init("JOB"), .init("KIND"), .init("TO"), .init("STATE"),
        .init("TRIES", .right), .init("HOST"), .init("ERROR"),
      ], width: wide ? nil : Terminal.width)
    let now = TimeText.now()
    for notice in notices {
      let kind = notice.kind == .unspecified ? "various" : ChoiceText.name(notice.kind)
      table.add([
        notice.time.map { TimeText.moment($0, now: now) } ?? "",
        notice.job.isEmpty ? "(various)" : notice.job,
        notice.count > 1 ? "\(kind) ×\(notice.count)" : kind, notice.recipient,
        ChoiceText.name(notice.state), "\(notice.tries)", notice.host,
        notice.error.isEmpty ? notice.reason : notice.error,
      ])
    }
    return table
  }
}

struct NoticeTest: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "test", abstract: "Have the leader send a sample, and say whether it was taken.",
    discussion: """
      Examples:
        clusterctl notice test ops@example.org
        clusterctl notice test chat
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "A mail address, or a channel.", completion: NoticeChannel.completion)
  var recipient: String

  func run(on cluster: Cluster) async throws {
    let settings = try await NoticeSetup.stored(on: cluster)
    // A hedged call would send a second sample.
    let answer: TestNoticeResponse = try await cluster.change(
      Methods.NoticeService.testNotice, TestNoticeRequest(recipient: recipient),
      timeout: cluster.limit ?? settings.testTimeout)
    Printer(format: cluster.output).object(answer, name: answer.messageId) {
      ["test notice sent to \(recipient) (\(answer.messageId))"]
    }
  }
}

struct NoticeDiscard: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "discard", abstract: "Give up the undelivered notices of one recipient.",
    discussion: """
      Examples:
        clusterctl notice discard opps@example.org
        clusterctl notice discard old-chat --yes
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "A mail address, or a channel.") var recipient: String

  func run(on cluster: Cluster) async throws {
    try confirmation.ask("discard the undelivered notices to \(recipient)")
    let answer: DiscardNoticesResponse = try await cluster.write(
      Methods.NoticeService.discardNotices, DiscardNoticesRequest(recipient: recipient))
    Printer(format: cluster.output).object(answer, name: recipient) {
      ["\(NumberText.count(answer.discarded, "notice")) to \(recipient) discarded"]
    }
  }
}
