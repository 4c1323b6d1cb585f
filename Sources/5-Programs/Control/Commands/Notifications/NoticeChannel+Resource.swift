internal import Client
internal import Messages
internal import Units

extension NoticeChannel: NamedResource {
  typealias Flags = NotificationChannelOptions

  static let help = ResourceHelp(
    noun: "notification channel", details: "the recipients and subscriptions",
    deletion: "notifications to it wait until a channel with the same name is created",
    exampleName: "ops",
    exampleFilter: "", exampleUpdates: ["--mail ana@example.org", "--all-jobs"])

  var lines: [String] {
    ["\(name)   version \(version)   id \(id)"]
      + FieldLine.all(["description": description, "used by": usedBy.joined(separator: ", ")])
      + FieldValues(of: self).lines(
        of: Flags.type, except: ["name", "description", "body_template"])
      + bodyTemplate.split(whereSeparator: \.isNewline).enumerated().map {
        FieldLine.text($0 == 0 ? "template" : "", String($1))
      }
      + warnings.map { "warning: \($0)" }
  }

  var deletionWarnings: [String] {
    guard !usedBy.isEmpty else { return [] }
    return [
      """
      channel \(name) is a recipient of \(usedBy.joined(separator: ", ")); give these jobs another \
      recipient with 'clusterctl job update JOB --notify RECIPIENT'
      """
    ]
  }

  static func table(_ channels: [NoticeChannel], wide: Bool) -> Table {
    var table = Table(
      [.init("CHANNEL"), .init("TYPE"), .init("TO"), .init("SUBSCRIBED TO"), .init("DESCRIPTION")],
      width: wide ? nil : Terminal.width)
    for one in channels {
      table.add([one.name, one.formText, one.receiverText, one.scopeText, one.description])
    }
    return table
  }

  static func get(_ name: String, on cluster: Cluster) async throws -> NoticeChannel {
    try await cluster.read(
      Methods.NoticeService.getNoticeChannel, GetNoticeChannelRequest(channel: name))
  }

  static func page(_ size: UInt32, _ token: String, filter: String, on cluster: Cluster)
    async throws -> (items: [NoticeChannel], next: String)
  {
    let page: ListNoticeChannelsResponse = try await cluster.read(
      Methods.NoticeService.listNoticeChannels,
      ListNoticeChannelsRequest(pageSize: size, pageToken: token))
    return (page.channels, page.nextPageToken)
  }

  func update(_ mask: [String], version: UInt64, isDryRun: Bool, on cluster: Cluster) async throws
    -> NoticeChannel
  {
    try await cluster.write(
      Methods.NoticeService.updateNoticeChannel,
      UpdateNoticeChannelRequest(
        channel: self, updateMask: mask, expectedVersion: version, validateOnly: isDryRun))
  }

  func delete(isDryRun: Bool, on cluster: Cluster) async throws {
    let _: Empty = try await cluster.write(
      Methods.NoticeService.deleteNoticeChannel,
      DeleteNoticeChannelRequest(channel: name, expectedVersion: version, validateOnly: isDryRun))
    Terminal.warn(deletionWarnings)
  }
}
