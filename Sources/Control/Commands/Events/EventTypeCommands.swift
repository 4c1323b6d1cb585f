internal import ArgumentParser
internal import Messages
internal import Units

struct EventTypeCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "type", abstract: "Declare events, with an owner, a schema and a retention.",
    subcommands: [
      ResourceList<EventType>.self, ResourceGet<EventType>.self, EventTypeCreate.self,
      ResourceUpdate<EventType>.self, ResourceDelete<EventType>.self,
    ], defaultSubcommand: ResourceList<EventType>.self, aliases: ["types"])
}

enum EventTypeOptions: FlagTable {
  static let type = MessageType(EventType.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "schema", "schema",
      "A JSON Schema that each payload has to satisfy: JSON, a file, or - for standard input.",
      valueName: "schema", completion: .file(), clearFlag: "no-schema"
    ) { ["schema": .bytes(try schema($0[0]))] },
    FlagRow("description", "description", "What such an event means."),
    FlagRow("owner", "owner", "Whom to ask about it (default: its creator)."),
    FlagRow("retention.age", "keep", "How long its events are kept, as in 7d."),
    FlagRow("retention.count", "keep-count", "The most of them that are kept."),
    FlagRow("retention.bytes", "keep-size", "The most space that they take."),
    FlagRow(
      "consumers_win", "consumers-win",
      "Whether its events outlast the retention while a consumer needs them."),
    FlagRow(
      "hard_cap_bytes", "hard-cap",
      "With --consumers-win: the size of its events at which publishing is refused (default: 1GiB)."
    ),
    FlagRow("labels", "label", "A label of the type; may be repeated.", clearFlag: "no-labels"),
  ]

  private static func schema(_ text: String) throws -> Bytes {
    if text.first(where: { !$0.isWhitespace }) == "{" || Bool(text) != nil {
      return Bytes(text.utf8)
    }
    return try JobOptions.schema(text, removedBy: "event type update --no-schema")
  }
}

struct EventTypeCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Declare the events of a name or a pattern.",
    discussion: """
      Examples:
        clusterctl event type create vm.created --schema vm.json --owner platform
        clusterctl event type create 'audit.**' --keep 90d --consumers-win --hard-cap 2GiB
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "An event's name, or a pattern such as vm.* or vm.**.") var name: String
  @OptionGroup var settings: FieldFlags<EventTypeOptions>
  @Flag(help: "Check the definition, and create nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let type: EventType = try await settings.given.message(["name": .text(name)])
    let made: EventType = try await cluster.write(
      Methods.EventService.createEventType,
      CreateEventTypeRequest(eventType: type, validateOnly: dryRun))
    made.report(dryRun ? "would be created" : "created (\(made.id))", on: cluster)
  }
}
