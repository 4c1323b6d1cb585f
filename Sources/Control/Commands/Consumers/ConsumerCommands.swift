internal import ArgumentParser
internal import Messages
internal import Units

struct ConsumerCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "consumer",
    abstract: "Manage and read consumers, which get each event until it is acknowledged.",
    subcommands: [
      ResourceList<Consumer>.self, ResourceGet<Consumer>.self, ConsumerCreate.self,
      ResourceUpdate<Consumer>.self, ConsumerPause.self, ConsumerResume.self, ConsumerSeek.self,
      ConsumerFollow.self, ConsumerFetch.self, ConsumerAcknowledge.self, ConsumerReject.self,
      DeadLetterCommand.self, ResourceDelete<Consumer>.self,
    ], defaultSubcommand: ResourceList<Consumer>.self, aliases: ["consumers"])
}

struct ConsumerCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Create a consumer; by default it begins with the next event.",
    discussion: """
      Examples:
        clusterctl consumer create cmdb --events 'vm.*' --from-start
        clusterctl consumer create large --events vm.created --filter 'payload.cores > 8' --job bill
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Lower-case letters, digits, dots, dashes and underscores.") var name: String
  @Flag(help: "Begin with the oldest event that is stored.") var fromStart = false
  @Option(help: .init("Begin at this offset.", valueName: "offset")) var from: UInt64?
  @Option(help: .init("Begin at this local time, or this span before now.", valueName: "time"))
  var since: String?
  @OptionGroup var settings: FieldFlags<ConsumerOptions>
  @Flag(help: "Check the definition, and create nothing.") var dryRun = false

  func definition() async throws -> Consumer {
    guard [fromStart, from != nil, since != nil].count(where: \.self) <= 1 else {
      throw Problem("give only one of --from-start, --from and --since", status: .usage)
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
    commandName: "pause", abstract: "Pause a consumer: its events wait, and none is delivered.",
    discussion: """
      Examples:
        clusterctl consumer pause cmdb --note 'the database is being moved'
        clusterctl consumer pause cmdb --until 06:00
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Name or id.", completion: Consumer.completion) var consumer: String
  @Option(help: "Why, for whoever finds it stopped.") var note = ""
  @Option(help: .init("Resume at this local time, or after this span.", valueName: "time"))
  var until: String?

  func run(on cluster: Cluster) async throws {
    let end = try until.map { try MomentText.local(.future).read($0, "--until").local }
    let paused: Consumer = try await cluster.write(
      Methods.ConsumerService.pauseConsumer,
      PauseConsumerRequest(consumer: consumer, note: note, untilTime: end))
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
  @Argument(help: "Name or id.", completion: Consumer.completion) var consumer: String

  func run(on cluster: Cluster) async throws {
    let resumed: Consumer = try await cluster.write(
      Methods.ConsumerService.resumeConsumer, ResumeConsumerRequest(consumer: consumer))
    resumed.report("resumed", on: cluster)
  }
}

struct ConsumerSeek: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "seek", abstract: "Move a consumer back or ahead in the order of events.",
    discussion: """
      It forgets what is pending and in flight. Its dead letters stay.

      Examples:
        clusterctl consumer seek cmdb --time 2h
        clusterctl consumer seek cmdb --to-end --yes
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "Name or id.", completion: Consumer.completion) var consumer: String
  @Flag(help: "Continue with the oldest event that is stored.") var toStart = false
  @Flag(help: "Skip all stored events, and continue with the next one.") var toEnd = false
  @Option(help: "Continue at this offset.") var offset: UInt64?
  @Option(help: "Continue at this local time, or this span before now.") var time: String?

  func run(on cluster: Cluster) async throws {
    guard [toStart, toEnd, offset != nil, time != nil].count(where: \.self) == 1 else {
      throw Problem("give one of --to-start, --to-end, --offset and --time", status: .usage)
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
