import Messages
import Units

/// `/event-types`: the event types, with their publishers and listeners.
enum EventTypePages {
  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListEventTypesResponse = try await listing.read(
      Methods.EventService.listEventTypes,
      ListEventTypesRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter),
      context)
    var table = Table(
      "types",
      [
        "Type", .init("Owner", .minor), .init("Description", .wide), .init("Stored", .number),
        .init("Publishers", .number), .init("Listeners", .number), .init("Consumers", .number),
      ])
    let types = listing.sorted(list.eventTypes, more: list.nextPageToken, by: \.name)
    for type in types.filter({ !$0.isBuiltIn }) + types.filter(\.isBuiltIn) {
      table.add(
        type.name,
        [
          .link(type.name, type.link), owner(type), .muted(.excerpt(type.shownDescription)),
          type.isBuiltIn ? .muted("–") : .count(type.count, events(type)),
          .count(type.emitters.count, type.link),
          .count(type.listeners.count, type.link), .count(type.consumers.count, type.link),
        ])
    }
    return EventType.listPage(
      "Event types", tabs: EventsPage.tabs(.eventTypes), listing, table, next: list.nextPageToken,
      example: "system = false", ifEmpty: "There are no event types that your role can view.",
      context
    )
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let type = try await EventType.find(context)
    func links(_ names: [String], _ target: (String) -> Link) -> HTML {
      names.isEmpty ? .muted("none") : .list(names) { .link($0, target($0)) }
    }
    let emitters = links(type.emitters) { .module(String($0.prefix { $0 != "/" })) }
    let users = HTML.facts([
      ("Publishers", type.system ? "Carillon" : emitters),
      ("Listeners", links(type.listeners, Link.job)),
      ("Consumers", links(type.consumers, Link.consumer)),
    ])
    let stored = HTML.line(
      .link(type.count.of("event"), events(type)), .text(ByteCount(type.bytes).description))
    let retention = HTML.line(
      type.retention?.words.map(HTML.text)
        ?? .muted("inherited from a broader type or the cluster settings"),
      type.consumersWin ? "extended until all consumers have processed them" : nil)
    let details = HTML.facts([
      ("Owner", owner(type)), ("Declared by", context.link(module: type.module)),
      ("Stored", type.isBuiltIn ? .link("view events", events(type)) : stored),
      ("Retention", retention),
      (
        "Hard limit", type.hardCapBytes == 0 ? nil : .text(ByteCount(type.hardCapBytes).description)
      ),
      ("Labels", .labels(type.labels)), ("Updated", .time(type.updateTime)),
    ])
    let publish = context.over(name: type.name).button(
      "Publish…", (.events / "-" / "publish").with("name", type.name), for: .publisher)
    let actions = type.system || type.name.contains("*") ? [] : [publish]
    let declare = context.overCluster.button(
      "Set retention…", (.eventTypes / "-" / "new").with("name", type.name), isMain: true)
    return Page(
      "Event type \(type.name)", refresh: 2,
      [
        type.isBuiltIn
          ? .heading(
            "\(HTML.link("Event type", .eventTypes)) \(type.name)",
            about: .text(type.shownDescription), actions: [declare])
          : type.heading("Event type", about: type.description, actions: actions, context),
        .warnings(type.warnings),
        .columns(.section("Publishers and subscribers", users), .section("Details", details)),
        .section(
          "Payload schema",
          type.schema.isEmpty
            ? #"<p class="empty">This type has no schema.</p>"# : Payload(type.schema).html()),
      ])
  }

  private static func owner(_ type: EventType) -> HTML {
    type.isBuiltIn ? .muted("Carillon") : .excerpt(type.owner, bytes: 60)
  }

  private static func events(_ type: EventType) -> Link {
    Link.events.with("name", type.name).with("system", type.system ? "true" : "")
  }
}

extension EventType {
  /// Whether this is a system event for which no type has been created.
  fileprivate var isBuiltIn: Bool { id.isEmpty }

  /// The node writes the descriptions of system events, so only those may contain API names.
  fileprivate var shownDescription: String {
    isBuiltIn ? DisplayName.message(description) : description
  }
}
