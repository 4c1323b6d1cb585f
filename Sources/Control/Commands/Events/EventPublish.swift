internal import ArgumentParser
internal import Messages
internal import Units

enum EventOptions: FlagTable {
  static let type = MessageType(EventDraft.self)

  static let rows: [FlagRow] = [
    FlagRow("key", "key", "What it is about, such as a host; consumers keep the order of a key."),
    FlagRow(
      "content_type", "content-type", "Of the payload (default: application/json).",
      valueName: "type"),
    FlagRow("payload", "payload", "JSON, @file, or @- for standard input."),
    FlagRow("source", "source", "Where it comes from."),
    FlagRow("headers", "header", "A header; may be repeated."),
    FlagRow("causation", "causation", "The event or execution that caused it.", valueName: "id"),
    FlagRow("correlation", "correlation", "What it belongs to, for traces.", valueName: "id"),
    FlagRow("not_before_time", "not-before", "Hold it back until this local time."),
  ]
}

struct EventPublish: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "publish", abstract: "Publish an event, now or later.",
    discussion: """
      Examples:
        clusterctl event publish vm.created --key vm-0911 --payload '{"name":"vm-0911"}'
        clusterctl event publish lease.ended --key vm-0911 --delay 12h -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The event's name: parts separated by dots, as in vm.created.",
    completion: EventType.completion)
  var name: String
  @OptionGroup var settings: FieldFlags<EventOptions>
  @Option(help: .init("Hold it back for this span.", valueName: "span")) var delay: String?
  @Flag(help: "Check the event, and publish nothing.") var dryRun = false

  func draft() async throws -> EventDraft {
    var draft: EventDraft = try await settings.given.message(["name": .text(name)])
    guard let delay else { return draft }
    guard draft.notBeforeTime == nil else {
      throw Problem("give one of --delay and --not-before, not both", status: .usage)
    }
    draft.notBeforeTime = TimeText.now() + (try DurationText.read(delay, "--delay"))
    return draft
  }

  func run(on cluster: Cluster) async throws {
    let draft = try await draft()
    let answer: PublishEventsResponse = try await cluster.write(
      Methods.EventService.publishEvents,
      PublishEventsRequest(events: [draft], validateOnly: dryRun))
    Printer(format: cluster.output).object(answer, name: answer.items.first?.id ?? "") {
      if dryRun { return ["event \(name) would be published"] }
      return answer.items.map { item in
        guard item.offset == 0, let due = draft.notBeforeTime else {
          return EventText.published(name, item)
        }
        return "event \(name) (\(item.id)) is delayed until \(TimeText.utc(due))"
      }
    }
  }
}

struct EventCancel: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "cancel", abstract: "Remove a delayed event that still waits for its time.",
    discussion: """
      Examples:
        clusterctl event cancel 0000000D80001
        clusterctl event list --delayed --key vm-0911 -o name | xargs -rn1 clusterctl event cancel
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Its id.", completion: Completion.delayedEvents) var event: String

  func run(on cluster: Cluster) async throws {
    let answer: Empty = try await cluster.write(
      Methods.EventService.cancelEvent, CancelEventRequest(event: event))
    Printer(format: cluster.output).object(answer, name: event) { ["event \(event) cancelled"] }
  }
}
