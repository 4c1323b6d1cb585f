internal import ArgumentParser
internal import Messages
internal import Units

struct EventTypeCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "type",
    abstract: "Manage event types, which give events an owner, a schema and a retention rule.",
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
      """
      A JSON Schema that each payload must satisfy. Give the JSON itself, a file, or - for \
      standard input.
      """,
      valueName: "schema", completion: .file(), clearFlag: "no-schema"
    ) { ["schema": .bytes(try schema($0[0]))] },
    FlagRow("description", "description", "A description of the event type."),
    FlagRow(
      "owner", "owner",
      "The person or team responsible for these events. Default: the creator of the type."),
    FlagRow("retention.age", "keep", "How long to keep these events, such as 7d."),
    FlagRow("retention.count", "keep-count", "The maximum number of these events to keep."),
    FlagRow("retention.bytes", "keep-size", "The maximum total size of these events."),
    FlagRow(
      "consumers_win", "keep-for-consumers",
      "Keep events beyond the retention limits while a consumer still needs them."
    ),
    FlagRow(
      "hard_cap_bytes", "hard-cap",
      """
      With --keep-for-consumers: reject new events when the stored ones reach this size. \
      Default: 1GiB.
      """
    ),
    FlagRow(
      "labels", "label", "A label for the event type. Can be repeated.", clearFlag: "no-labels"),
  ]

  private static func schema(_ text: String) throws -> Bytes {
    if text.first(where: { !$0.isWhitespace }) == "{" || Bool(text) != nil {
      return Bytes(text.utf8)
    }
    return try JobOptions.schema(text, removedBy: "clusterctl event type update NAME --no-schema")
  }
}

struct EventTypeCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create", abstract: "Create an event type for a name or a pattern.",
    discussion: """
      Examples:
        clusterctl event type create vm.created --schema vm.json --owner platform
        clusterctl event type create 'audit.**' --keep 90d --keep-for-consumers --hard-cap 2GiB
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The event name, or a pattern such as vm.* or vm.**.") var name: String
  @OptionGroup var settings: FieldFlags<EventTypeOptions>
  @Flag(help: "Validate the definition without creating anything.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let type: EventType = try await settings.given.message(["name": .text(name)])
    let made: EventType = try await cluster.write(
      Methods.EventService.createEventType,
      CreateEventTypeRequest(eventType: type, validateOnly: dryRun))
    made.report(dryRun ? "would be created" : "created (\(made.id))", on: cluster)
  }
}
