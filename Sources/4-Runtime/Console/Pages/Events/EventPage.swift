import HummingbirdCore
import Messages
import Units

/// `/events/ID`: one event, with its causes and effects.
enum EventPage {
  static func render(_ context: RequestContext) async throws -> Page {
    let event = try await find(context)
    let payload = try await context.eventPasswords().payload(of: event)
    let all = Link.events.with("system", event.system ? "true" : "")
    let isWaiting = event.offset == 0
    let delay = HTML.callout(
      .waiting, "\(Badge.html(state: "DELAYED")) until \(HTML.time(event.notBeforeTime))",
      actions: context.over(name: event.name).button("Cancel…", .event(event.id) / "cancel"))
    return Page(
      event.name, refresh: 2,
      [
        .heading(
          .title(event.name, all.with("name", event.name), id: event.id),
          about: .line(.exactTime(event.time), isWaiting ? nil : "offset \(event.offset.grouped)")),
        isWaiting
          ? delay
          : .section("Causes and effects", try await Trace.html(of: event.id, context)),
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

  static func payload(_ context: RequestContext) async throws -> Response {
    .download(
      "\(context.name).payload", try await context.eventPasswords().payload(of: find(context)).bytes
    )
  }

  static func publish(_ context: RequestContext) async throws -> Form {
    let fields = [
      Field("name", "Name", hint: "For example, vm.created.").required, Field("key", "Key"),
      Field("payload", "Payload", .lines(6), hint: "Optional JSON."),
      Field("not_before_time", "Delay until", .moment, hint: "Leave empty to publish immediately."),
    ]
    var form = Form("Publish event", fields, context, back: .events)
    form.about = "Each listener for this event starts an execution."
    form.command = CLICommand("event publish", form["name"]).option("key", form["key"])
      .option("payload", form.values.text("payload")).option(
        "not-before", form.values.stamp("not_before_time"))
    @Sendable func send(_ values: FormValues, dryRun: Bool) async throws -> PublishEventsResponse {
      let draft = EventDraft(
        name: values.text("name"), payload: values.bytes("payload"), key: values.text("key"),
        notBeforeTime: try values.moment("not_before_time"))
      let request = PublishEventsRequest(events: [draft], validateOnly: dryRun)
      return try await context.write(Methods.EventService.publishEvents, request)
    }
    try await form.tryOut(context) { values in
      guard !values.text("name").isEmpty else { return "" }
      _ = try await send(values, dryRun: true)
      let graph = try await EventGraph(from: values.text("name"), context)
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

  static func cancel(_ context: RequestContext) async throws -> Form {
    var form = Form("Cancel delayed event", [], context, back: .event(context.name))
    form.about =
      "Event \(HTML.id(context.name, .event(context.name))) is deleted and will not be published."
    form.destroys = true
    form.command = CLICommand("event cancel", context.name)
    return form.submits("Cancel event") { _ in
      try await context.perform(
        Methods.EventService.cancelEvent, CancelEventRequest(event: context.name))
      return .done("Event cancelled.", at: .delayedEvents)
    }
  }

  private static func find(_ context: RequestContext) async throws -> Event {
    try await context.read(Methods.EventService.getEvent, GetEventRequest(event: context.name))
  }
}
