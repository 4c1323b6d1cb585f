import Client
import HummingbirdCore
import Messages
import Units

/// `/events`: the newest events, and those that come.
enum EventsPage {
  /// Of a burst, the newest so many are sent.
  private static let mostAtOnce = 50

  private static var table: Table {
    Table(
      "events",
      [
        "Time", "Event", .init("Source", .minor), .init("Key", .minor), .init("Payload", .wide),
        "Started",
      ])
  }

  /// What the address asks for, in the terms that both lists and subscriptions know.
  private static func wanted(_ input: Parameters) -> EventFilter {
    let name = input["name"].trimmed
    return EventFilter(
      names: name.isEmpty ? [] : [name], source: input["source"].trimmed, key: input["key"].trimmed,
      predicate: FilterText.search(input["filter"].trimmed, in: "name"),
      includeSystem: input["system"] == "true")
  }

  static func render(_ visit: Visit) async throws -> Page {
    let wanted = wanted(visit.input)
    let isDelayed = visit.input["delayed"] == "true"
    var listing = Listing(
      visit, searching: "name",
      within: [
        FilterText.term("source", wanted.source), FilterText.term("key", wanted.key),
        wanted.includeSystem ? "" : "system = false",
      ])
    let heading = HTML.heading(
      "Events",
      actions: [
        #"<span id="stream-state" data-keep></span>"#,
        visit.button("Publish…", .events / "-" / "publish", for: .publisher),
        visit.button("Replay…", ReplayForm.link(for: wanted)),
      ])
    let list: ListEventsResponse = try await listing.read(
      Methods.EventService.listEvents,
      ListEventsRequest(
        pageToken: listing.pageToken, filter: listing.filter, name: wanted.names.first ?? "",
        delayed: isDelayed), visit)
    let passwords = try await visit.eventPasswords()
    let top = [
      heading, tabs(isDelayed ? .delayedEvents : .events, delayed: list.delayedCount),
      box(wanted, listing, isDelayed: isDelayed), listing.refusal,
    ]
    let pager = listing.pager(list.nextPageToken, list.note)
    if isDelayed {
      return Page(
        "Delayed events", refresh: listing.typed.isEmpty ? 2 : Page.slowRefresh,
        top + [delayed(list.events, passwords, visit), pager])
    }
    var table = table
    for event in list.events { table.add(event.id, cells(event, passwords)) }
    let follow = Link(segments: ["events", "-", "follow"], query: visit.here.query)
    let isLive = listing.pageToken.isEmpty && !listing.isRefused
    let stream: HTML =
      isLive ? #" data-follow="\#(follow)" data-position="\#(list.lastOffset)""# : ""
    return Page(
      "Events", refresh: 0,
      top + [
        #"<div id="stream"\#(stream)>\#(table.html)<p class="empty">No such event so far.</p></div>"#,
        pager,
      ])
  }

  /// Links between the pages that the navigation has under Events.
  static func tabs(_ current: Link, delayed: UInt64 = 0) -> HTML {
    let all: [(HTML, Link)] = [
      ("Published", .events), ("Delayed\(if: delayed > 0, " \(delayed.grouped)")", .delayedEvents),
      ("Types", .eventTypes), ("Consumers", .consumers),
    ]
    return .tabs("Events", all.map { ($0, $1, $1 == current) })
  }

  private static func delayed(_ events: [Event], _ passwords: EventPasswords, _ visit: Visit)
    -> HTML
  {
    var table = Table(
      "delayed",
      [
        "Due", "Event", .init("Source", .minor), .init("Key", .minor), .init("Payload", .wide),
        .actions,
      ])
    for event in events {
      table.add(
        event.id,
        [
          .time(event.notBeforeTime), .link(event.name, .event(event.id)),
          .excerpt(event.source, bytes: 40), .excerpt(event.key, bytes: 40),
          passwords.excerpt(of: event), visit.button("Cancel…", .event(event.id) / "cancel"),
        ])
    }
    return table.html(ifEmpty: "No such event waits for its time.")
  }

  static func follow(_ visit: Visit) async throws -> Response {
    let passwords = try await visit.eventPasswords()
    let after = UInt64(visit.input["position"])
    let cursor = EventCursor(SubscribeRequest(filter: wanted(visit.input)), after: after)
    return try LiveStream(gathering: .milliseconds(250)).response(cursor, visit) { items in
      guard let position = items.last?.position else { return [] }
      var rows = HTML()
      let newest = try items.suffix(mostAtOnce).reversed().map {
        try SubscribeResponse(decoding: $0.message).item
      }
      for case .event(let event)? in newest { rows += table.row(event.id, cells(event, passwords)) }
      if items.count > mostAtOnce {
        let remark = HTML.muted(
          "about \((items.count - mostAtOnce).grouped) more came too fast to show")
        rows += table.row("", ["", "", "", "", remark, ""])
      }
      return [LiveStream.Piece(markup: rows, position: position)]
    }
  }

  private static func cells(_ event: Event, _ passwords: EventPasswords) -> [HTML] {
    [
      .time(event.time), .link(event.name, .event(event.id)), .excerpt(event.source, bytes: 40),
      .excerpt(event.key, bytes: 40), passwords.excerpt(of: event),
      HTML(event.executions.prefix(3).map(HTML.execution), separator: " "),
    ]
  }

  private static func box(_ wanted: EventFilter, _ listing: Listing, isDelayed: Bool) -> HTML {
    func field(_ name: String, _ label: String, _ value: String, _ example: String) -> HTML {
      """
      <input name="\(name)" aria-label="\(label)" placeholder="\(example)" value="\(value: value)">
      """
    }
    let system: HTML = """
      <label><input type="checkbox" name="system" value="true"\(if: wanted.includeSystem, " checked")> \
      Also the runtime's own</label>
      """
    let delayed = Form.hidden([Parameters.Pair(name: "delayed", value: "true")])
    return """
      <form class="filter" id="filter" action="\(Link.events)" data-keep>\
      \(field("name", "Name", wanted.names.first ?? "", "Name, or vm.* or vm.**"))\
      \(field("source", "Source", wanted.source, "Source"))\(field("key", "Key", wanted.key, "Key"))\
      \(listing.input(example: "payload.size > 10"))\(isDelayed ? delayed : system)\
      <button>Filter</button></form>
      """
  }
}
