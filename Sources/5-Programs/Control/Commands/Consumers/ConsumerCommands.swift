internal import ArgumentParser
internal import Messages
internal import Units

struct ConsumerCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "consumer",
    abstract: "Manage consumers, which receive each event until they acknowledge it.",
    subcommands: [
      ResourceList<Consumer>.self, ResourceGet<Consumer>.self, ConsumerCreate.self,
      ResourceUpdate<Consumer>.self, ConsumerPause.self, ConsumerResume.self, ConsumerSeek.self,
      DeadLetterCommand.self, ResourceDelete<Consumer>.self,
    ],
    groupedSubcommands: [
      CommandGroup(
        name: "Receiving events",
        subcommands: [
          ConsumerFollow.self, ConsumerFetch.self, ConsumerAcknowledge.self, ConsumerReject.self,
          ConsumerRelease.self, ConsumerExtend.self,
        ])
    ], defaultSubcommand: ResourceList<Consumer>.self, aliases: ["consumers"])
}

struct ConsumerCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create",
    abstract: "Create a consumer. By default, it starts with the next published event.",
    discussion: """
      Examples:
        clusterctl consumer create cmdb --events 'vm.*' --from-start
        clusterctl consumer create large --events vm.created --filter 'payload.cores > 8' --job bill
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The name of the consumer: lower-case letters, digits, dots, dashes and underscores.")
  var name: String
  @Flag(help: "Start with the oldest stored event.") var fromStart = false
  @Option(help: .init("Start at this offset.", valueName: "offset")) var from: UInt64?
  @Option(help: .init("Start at this local time, or this long ago, such as 2h.", valueName: "time"))
  var since: String?
  @OptionGroup var settings: FieldFlags<ConsumerOptions>
  @Flag(help: "Validate the definition without creating anything.") var dryRun = false

  func definition() async throws -> Consumer {
    guard [fromStart, from != nil, since != nil].count(where: \.self) <= 1 else {
      throw Problem("use only one of --from-start, --from and --since", status: .usage)
    }
    var consumer: Consumer = try await settings.given.message(["name": .text(name)])
    // In the request, offset 0 would mean the next event.
    if let offset = fromStart ? 1 : from { consumer.start = .startOffset(max(1, offset)) }
    if let since {
      consumer.start = .startTime(try MomentText.local(.past).read(since, "--since").local)
    }
    return consumer
  }

  func run(on cluster: Cluster) async throws {
    let consumer = try await definition()
    let made: Consumer = try await Problem.showing(filter: consumer.filter?.predicate) {
      try await cluster.write(
        Methods.ConsumerService.createConsumer,
        CreateConsumerRequest(consumer: consumer, validateOnly: dryRun))
    }
    made.report(dryRun ? "would be created" : "created (\(made.id))", on: cluster)
  }
}

struct ConsumerPause: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "pause", abstract: "Pause a consumer. Its events wait until it is resumed.",
    discussion: """
      Examples:
        clusterctl consumer pause cmdb --note 'the database is being moved'
        clusterctl consumer pause cmdb --for 2h
        clusterctl consumer pause cmdb --until 06:00
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion) var consumer:
    String
  @OptionGroup var pause: PauseOptions

  func run(on cluster: Cluster) async throws {
    let end = try pause.end()
    let paused: Consumer = try await cluster.write(
      Methods.ConsumerService.pauseConsumer,
      PauseConsumerRequest(consumer: consumer, note: pause.note, untilTime: end))
    paused.report(
      end.map { "paused until \(TimeText.moment($0, now: TimeText.now()))" } ?? "paused",
      on: cluster)
  }
}

struct ConsumerResume: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "resume", abstract: "Resume a paused consumer.",
    discussion: """
      Examples:
        clusterctl consumer resume cmdb
        clusterctl consumer resume cmdb -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion) var consumer:
    String

  func run(on cluster: Cluster) async throws {
    let resumed: Consumer = try await cluster.write(
      Methods.ConsumerService.resumeConsumer, ResumeConsumerRequest(consumer: consumer))
    resumed.report("resumed", on: cluster)
  }
}

struct ConsumerSeek: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "seek", abstract: "Move a consumer to an earlier or later event.",
    discussion: """
      The consumer forgets its pending and in-flight deliveries, but keeps its dead letters.

      Examples:
        clusterctl consumer seek cmdb --time 2h
        clusterctl consumer seek cmdb --to-end --yes
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "The name or ID of the consumer.", completion: Consumer.completion) var consumer:
    String
  @Flag(help: "Continue with the oldest stored event.") var toStart = false
  @Flag(help: "Skip all stored events, and continue with the next published event.") var toEnd =
    false
  @Option(name: [.long, .customLong("from")], help: "Continue at this offset.") var offset: UInt64?
  @Option(
    name: [.long, .customLong("since")],
    help: "Continue at this local time, or this long ago, such as 2h.") var time: String?

  func run(on cluster: Cluster) async throws {
    guard [toStart, toEnd, offset != nil, time != nil].count(where: \.self) == 1 else {
      throw Problem("use exactly one of --to-start, --to-end, --offset and --time", status: .usage)
    }
    let (target, place) = try await target(on: cluster)
    let stored = try await Consumer.get(consumer, on: cluster)
    try confirmation.ask(
      "move consumer \(stored.name), which is \(NumberText.count(stored.lag, "event")) behind, "
        + "to \(place)")
    let moved: Consumer = try await cluster.write(
      Methods.ConsumerService.seekConsumer,
      SeekConsumerRequest(consumer: stored.name, to: target, expectedVersion: stored.version))
    moved.report("moved to \(place)", on: cluster)
  }

  private func target(on cluster: Cluster) async throws -> (SeekConsumerRequest.To, String) {
    if toStart || offset == 0 || offset == 1 { return (.offset(1), "the oldest event") }
    if let offset { return (.offset(offset), "#\(offset)") }
    if let time {
      let moment = try MomentText.local(.past).read(time, "--time").local
      return (.time(moment), TimeText.utc(moment))
    }
    let newest: ListEventsResponse = try await cluster.read(
      Methods.EventService.listEvents, ListEventsRequest(pageSize: 1, omitPayloads: true))
    return (.offset(newest.lastOffset + 1), "the end, #\(newest.lastOffset + 1)")
  }
}
