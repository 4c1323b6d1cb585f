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
      includeSystem: input["system"] == "true")
  }

  static func render(_ visit: Visit) async throws -> Page {
    let wanted = wanted(visit.input)
    var listing = Listing(visit, searching: "name")
    let filter = FilterText.all([
      FilterText.term("source", wanted.source), FilterText.term("key", wanted.key),
      wanted.includeSystem ? "" : "system = false",
    ])
    let heading = HTML.heading(
      "Events",
      actions: [
        #"<span id="stream-state" data-keep></span>"#,
        visit.button("Publish…", .events / "-" / "publish", for: .publisher),
      ])
    let list: ListEventsResponse = try await listing.read(
      Methods.EventService.listEvents,
      ListEventsRequest(
        pageToken: listing.pageToken, filter: filter, name: wanted.names.first ?? ""), visit)
    var table = table
    for event in list.events { table.add(event.id, cells(event)) }
    let follow = Link(segments: ["events", "-", "follow"], query: visit.here.query)
    let isLive = listing.pageToken.isEmpty && !listing.isRefused
    let stream: HTML =
      isLive ? #" data-follow="\#(follow)" data-position="\#(list.lastOffset)""# : ""
    return Page(
      "Events", refresh: 0,
      [
        heading, box(wanted), listing.refusal,
        #"<div id="stream"\#(stream)>\#(table.html)<p class="empty">No such event so far.</p></div>"#,
        listing.pager(list.nextPageToken, list.note),
      ])
  }

  static func follow(_ visit: Visit) throws -> Response {
    let after = UInt64(visit.input["position"])
    let cursor = EventCursor(SubscribeRequest(filter: wanted(visit.input)), after: after)
    return try LiveStream(gathering: .milliseconds(250)).response(cursor, visit) { items in
      guard let position = items.last?.position else { return [] }
      var rows = HTML()
      let newest = try items.suffix(mostAtOnce).reversed().map {
        try SubscribeResponse(decoding: $0.message).item
      }
      for case .event(let event)? in newest { rows += table.row(event.id, cells(event)) }
      if items.count > mostAtOnce {
        let remark = HTML.muted(
          "about \((items.count - mostAtOnce).grouped) more came too fast to show")
        rows += table.row("", ["", "", "", "", remark, ""])
      }
      return [LiveStream.Piece(markup: rows, position: position)]
    }
  }

  private static func cells(_ event: Event) -> [HTML] {
    [
      .time(event.time), .link(event.name, .event(event.id)), .excerpt(event.source, bytes: 40),
      .excerpt(event.key, bytes: 40), Payload(event.payload).excerpt,
      HTML(event.executions.prefix(3).map(HTML.execution), separator: " "),
    ]
  }

  private static func box(_ wanted: EventFilter) -> HTML {
    func field(_ name: String, _ label: String, _ value: String, _ example: String) -> HTML {
      """
      <input name="\(name)" aria-label="\(label)" placeholder="\(example)" value="\(value: value)">
      """
    }
    return """
      <form class="filter" action="\(Link.events)">\
      \(field("name", "Name", wanted.names.first ?? "", "Name, or vm.* or vm.**"))\
      \(field("source", "Source", wanted.source, "Source"))\(field("key", "Key", wanted.key, "Key"))\
      <label><input type="checkbox" name="system" value="true"\(if: wanted.includeSystem, " checked")> \
      Also the runtime's own</label><button>Filter</button></form>
      """
  }
}
