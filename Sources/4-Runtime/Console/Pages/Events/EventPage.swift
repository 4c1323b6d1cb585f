import HummingbirdCore
import Messages
import Units

/// `/events/ID`: one event, with its causes and effects.
enum EventPage {
  static func render(_ visit: RequestContext) async throws -> Page {
    let event = try await find(visit)
    let payload = try await visit.eventPasswords().payload(of: event)
    let all = Link.events.with("system", event.system ? "true" : "")
    let isWaiting = event.offset == 0
    let delay = HTML.callout(
      .waiting, "\(Badge.html(state: "DELAYED")) until \(HTML.time(event.notBeforeTime))",
      actions: visit.over(name: event.name).button("Cancel…", .event(event.id) / "cancel"))
    return Page(
      event.name, refresh: 2,
      [
        .heading(
          .title(event.name, all.with("name", event.name), id: event.id),
          about: .line(.exactTime(event.time), isWaiting ? nil : "offset \(event.offset.grouped)")),
        isWaiting
          ? delay
          : .section("Causes and effects", try await Trace.html(of: event.id, visit)),
        .section("Payload", payload.html(download: .event(event.id) / "payload")),
        .section(
          "Details",
          .facts([
            ("Source", .link(event.source, all.with("source", event.source))),
            ("Key", .link(event.key, all.with("key", event.key))),
            ("Published by", .person(event.creator)),
            ("Delayed until", isWaiting ? nil : .time(event.notBeforeTime)),
            ("Content type", .code(event.contentType)), ("Headers", .labels(event.headers)),
          ])),
      ])
  }

  static func payload(_ visit: RequestContext) async throws -> Response {
    .download(
      "\(visit.name).payload", try await visit.eventPasswords().payload(of: find(visit)).bytes)
  }

  static func publish(_ visit: RequestContext) async throws -> Form {
    let fields = [
      Field("name", "Name", hint: "For example, vm.created.").required, Field("key", "Key"),
      Field("payload", "Payload", .lines(6), hint: "Optional JSON."),
      Field("not_before_time", "Delay until", .moment, hint: "Leave empty to publish immediately."),
    ]
    var form = Form("Publish event", fields, visit, back: .events)
    form.about = "Each listener for this event starts an execution."
    form.command = CLICommand("event publish", form["name"]).option("key", form["key"])
      .option("payload", form.values.text("payload")).option(
        "not-before", form.values.stamp("not_before_time"))
    @Sendable func send(_ values: FormValues, dryRun: Bool) async throws -> PublishEventsResponse {
      let draft = EventDraft(
        name: values.text("name"), payload: values.bytes("payload"), key: values.text("key"),
        notBeforeTime: try values.moment("not_before_time"))
      let request = PublishEventsRequest(events: [draft], validateOnly: dryRun)
      return try await visit.write(Methods.EventService.publishEvents, request)
    }
    try await form.tryOut(visit) { values in
      guard !values.text("name").isEmpty else { return "" }
      _ = try await send(values, dryRun: true)
      let graph = try await EventGraph(from: values.text("name"), visit)
      let jobs = graph.edges.map { edge -> HTML in
        """
        <li>\(HTML.job(edge.to.name))\(if: !edge.condition.isEmpty, " if ")\
        \(HTML.code(edge.condition))</li>
        """
      }
      return .warnings(graph.omissions.sorted())
        + """
        <p>This event triggers <b>\(jobs.count.of("job"))</b>.</p>\
        <ul class="affected">\(jobs)</ul>
        """
    }
    return form.submits("Publish") { values in
      let item = try await send(values, dryRun: false).items.first
      return .done(
        item?.offset == 0 ? "The event will be published at the chosen time." : "Published.",
        at: .event(item?.id ?? ""))
    }
  }

  static func cancel(_ visit: RequestContext) async throws -> Form {
    var form = Form("Cancel delayed event", [], visit, back: .event(visit.name))
    form.about =
      "Event \(HTML.id(visit.name, .event(visit.name))) is deleted and will not be published."
    form.destroys = true
    form.command = CLICommand("event cancel", visit.name)
    return form.submits("Cancel event") { _ in
      try await visit.perform(
        Methods.EventService.cancelEvent, CancelEventRequest(event: visit.name))
      return .done("Event cancelled.", at: .delayedEvents)
    }
  }

  private static func find(_ visit: RequestContext) async throws -> Event {
    try await visit.read(Methods.EventService.getEvent, GetEventRequest(event: visit.name))
  }
}
