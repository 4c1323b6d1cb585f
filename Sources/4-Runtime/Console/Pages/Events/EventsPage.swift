import Client
import HummingbirdCore
import Messages
import Units

/// `/events`: the latest events, updated live.
enum EventsPage {
  /// The maximum number of events that are sent from one burst. The newest are kept.
  private static let maxAtOnce = 50
  /// The maximum number of chains for which a stream looks up the triggered jobs in one update.
  private static let maxLiveChains = 8

  private static func table(_ changes: Table.Changes) -> Table {
    Table(
      "events", changes: changes,
      [
        Table.Column("Time", .plain).sorted(by: "time", descendingFirst: true), "Event",
        .init("Source", .minor), .init("Key", .minor), .init("Payload", .wide),
        .init("Triggered", .named),
      ])
  }

  static func render(_ context: RequestContext) async throws -> Page {
    let query = EventQuery(context)
    let offsets = try await query.offsets(context)
    let later = query.time.pinning(context.here).with("page.offsets", offsets)
    var listing = Listing(
      context, at: later, typed: query.typed,
      within: (query.terms + [offsets]).filter { !$0.isEmpty },
      problem: query.time.problem)
    let list = try await query.read(&listing, context)
    let passwords = try await context.eventPasswords()
    let top = [
      heading(query, list.events, context),
      tabs(query.isDelayed ? .delayedEvents : .events, delayed: list.delayedCount),
      try await controls(query, listing, context),
      SearchBar.unfinished(
        list.note, noun: "event", found: list.events.count,
        further: later.with("page", list.nextPageToken)),
    ]
    let pager = listing.pager(list.events.isEmpty ? "" : list.nextPageToken, list.note)
    if query.isDelayed {
      return Page(
        "Delayed events", refresh: listing.typed.isEmpty ? 2 : Page.slowRefresh,
        top + [delayed(list.events, passwords, context), pager])
    }
    let isNewest =
      listing.pageToken.isEmpty && !listing.isRefused && !query.isOldestFirst
      && query.time.end == nil && query.time.start ?? .epoch <= context.now
    // A subscription cannot filter by module, so such a list is refreshed by polling.
    let isLive = isNewest && query.module.isEmpty
    var table = table(isLive ? .streamed : .shown)
    table.order = (query.isOldestFirst ? "time" : "time desc", context.here.firstPage)
    let started = try await StartedJobs(by: list.events, maxChains: Int(Listing.pageSize), context)
    for event in list.events { table.add(event.id, cells(event, passwords, started)) }
    let follow = Link(segments: ["events", "-", "follow"], query: context.here.query)
    let stream: HTML =
      isLive ? #" data-follow="\#(follow)" data-position="\#(list.lastOffset)""# : ""
    let own = HTML.link("Include system events", context.here.firstPage.with("system", "true"))
    let nothing: HTML =
      listing.isRefused
      ? listing.nothing("event", otherwise: "")
      : "No matching events yet. \(if: !query.includesSystem && query.module.isEmpty, own)"
    return Page(
      "Events", refresh: isNewest && !isLive ? Page.slowRefresh : 0,
      top + [
        #"<div id="stream"\#(stream)>\#(table.html)<p class="empty">\#(nothing)</p></div>"#, pager,
      ])
  }

  private static func heading(_ query: EventQuery, _ shown: [Event], _ context: RequestContext)
    -> HTML
  {
    let replay = ReplayForm.link(for: query.selection)
      .with(
        "filter.include_system", shown.contains(where: \.system) ? "true" : context.input["system"]
      )
      .with("range.start_time", FormValues.text(of: query.time.start))
      .with("range.end_time", FormValues.text(of: query.time.end))
    return .heading(
      "Events",
      actions: [
        #"<span id="stream-state" data-keep></span>"#,
        context.over(name: nil).button("Publish…", .events / "-" / "publish", for: .publisher),
      ], menu: [query.module.isEmpty ? context.button("Replay…", replay) : ""])
  }

  /// Returns the tabs of the Events section.
  static func tabs(_ current: Link, delayed: UInt64 = 0) -> HTML {
    let all: [(HTML, Link)] = [
      ("Published", .events), ("Delayed\(if: delayed > 0, " \(delayed.grouped)")", .delayedEvents),
      ("Types", .eventTypes), ("Consumers", .consumers), ("Graph", .eventGraph),
    ]
    return .tabs("Events", all.map { ($0, $1, $1 == current) })
  }

  private static func delayed(
    _ events: [Event], _ passwords: EventPasswords, _ context: RequestContext
  )
    -> HTML
  {
    var table = Table(
      "delayed",
      [
        "Delayed until", "Event", .init("Source", .minor), .init("Key", .minor),
        .init("Payload", .wide),
        .actions,
      ])
    for event in events {
      table.add(
        event.id,
        [
          .time(event.notBeforeTime), .link(event.name, .event(event.id)),
          .excerpt(event.source, bytes: 40), .excerpt(event.key, bytes: 40),
          passwords.excerpt(of: event),
          context.over(name: event.name).button("Cancel…", .event(event.id) / "cancel"),
        ])
    }
    return table.html(ifEmpty: "No matching delayed events.")
  }

  static func follow(_ context: RequestContext) async throws -> Response {
    let passwords = try await context.eventPasswords()
    let after = UInt64(context.input["position"])
    let cursor = EventCursor(SubscribeRequest(filter: EventQuery(context).selection), after: after)
    return try LiveStream(gathering: .milliseconds(250)).response(cursor, context) { items in
      guard let position = items.last?.position else { return [] }
      var rows = HTML()
      let newest = try items.suffix(maxAtOnce).reversed().map {
        try SubscribeResponse(decoding: $0.message).item
      }
      var events: [Event] = []
      for case .event(let event)? in newest { events.append(event) }
      let started = try await StartedJobs(by: events, maxChains: maxLiveChains, context)
      let table = table(.streamed)
      for event in events { rows += table.row(event.id, cells(event, passwords, started)) }
      if items.count > maxAtOnce {
        let remark = HTML.muted(
          "about \((items.count - maxAtOnce).grouped) more events arrived too quickly to show")
        rows += table.row("", ["", "", "", "", remark, ""])
      }
      return [LiveStream.Piece(markup: rows, position: position)]
    }
  }

  private static func cells(_ event: Event, _ passwords: EventPasswords, _ started: StartedJobs)
    -> [HTML]
  {
    [
      .exactTime(event.time), .link(event.name, .event(event.id)),
      .excerpt(event.source, bytes: 40),
      .excerpt(event.key, bytes: 40), passwords.excerpt(of: event),
      started.html(event),
    ]
  }

  private static func controls(_ query: EventQuery, _ listing: Listing, _ context: RequestContext)
    async throws
    -> HTML
  {
    let bar = SearchBar(context.input)
    let modules: ListModulesResponse? = try await context.readIfServed(
      Methods.ModuleService.listModules, ListModulesRequest(pageSize: 100))
    let names = (modules?.modules ?? []).map(\.name).sorted()
    let module =
      modules?.nextPageToken.isEmpty == false
      ? bar.text("module", "Module", example: "Any module")
      : bar.choice("module", "Module", [("", "Any module")] + names.map { ($0, $0) })
    let system: HTML = """
      <label><input type="checkbox" name="system" \
      value="true"\(if: context.input["system"] == "true", " checked")> Include system \
      events</label>
      """
    return bar.html(
      .events, listing, example: "Search by name, source or key, or filter: payload.size > 10",
      kept: ["delayed", "order"],
      [
        bar.job, query.time.html, #"<hr aria-hidden="true">"#,
        bar.text("name", "Name", example: "vm.created or vm.*"), module,
        bar.text("source", "Source", example: "Any source"),
        bar.text("key", "Key", example: "Any key"), query.isDelayed ? "" : system,
      ])
  }
}
