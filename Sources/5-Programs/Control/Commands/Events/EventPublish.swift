internal import ArgumentParser
internal import Messages
internal import Units

enum EventOptions: FlagTable {
  static let type = MessageType(EventDraft.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "key", "key",
      """
      The subject of the event, such as a host. Consumers receive events with the same key in \
      order.
      """),
    FlagRow(
      "content_type", "content-type", "The content type of the payload. Default: application/json.",
      valueName: "type"),
    FlagRow("payload", "payload", "The payload, as JSON, @FILE, or @- for standard input."),
    FlagRow("source", "source", "The system or program that the event comes from."),
    FlagRow("headers", "header", "A header for the event. Can be repeated."),
    FlagRow(
      "causation", "causation", "The ID of the event or execution that caused this one.",
      valueName: "id"),
    FlagRow(
      "correlation", "correlation", "An ID that groups related events and executions in traces.",
      valueName: "id"),
    FlagRow("not_before_time", "not-before", "Delay the event until this local time."),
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
    help: "The name of the event, with parts separated by dots, such as vm.created.",
    completion: EventType.completion)
  var name: String
  @OptionGroup var settings: FieldFlags<EventOptions>
  @Option(help: .init("Delay the event by this duration, such as 12h.", valueName: "duration"))
  var delay: String?
  @Flag(help: "Validate the event without publishing it.") var dryRun = false

  func draft() async throws -> EventDraft {
    var draft: EventDraft = try await settings.given.message(["name": .text(name)])
    guard let delay else { return draft }
    guard draft.notBeforeTime == nil else {
      throw Problem("--delay and --not-before cannot be used together", status: .usage)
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
    commandName: "cancel", abstract: "Cancel a delayed event that has not been published yet.",
    discussion: """
      Examples:
        clusterctl event cancel 0000000D80001
        clusterctl event list --delayed --key vm-0911 -o name | xargs -rn1 clusterctl event cancel
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The ID of the delayed event.", completion: Completion.delayedEvents) var event:
    String

  func run(on cluster: Cluster) async throws {
    let answer: Empty = try await cluster.write(
      Methods.EventService.cancelEvent, CancelEventRequest(event: event))
    Printer(format: cluster.output).object(answer, name: event) { ["event \(event) cancelled"] }
  }
}
