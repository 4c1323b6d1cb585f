import HummingbirdCore
import Messages
import Units

/// `/events/ID`: what caused it, and what followed.
enum EventPage {
  static func render(_ visit: Visit) async throws -> Page {
    let event = try await find(visit)
    let all = Link.events.with("system", event.system ? "true" : "")
    return Page(
      event.name, refresh: 2,
      [
        .heading(
          .title(event.name, all.with("name", event.name), id: event.id),
          about: .line(.time(event.time), "offset \(event.offset.grouped)")),
        .warnings(event.stoppedListeners),
        .section("Caused by, and what followed", try await Trace.html(of: event.id, visit)),
        .section("Payload", Payload(event.payload).html(download: .event(event.id) / "payload")),
        .section(
          "Details",
          .facts([
            ("Source", .link(event.source, all.with("source", event.source))),
            ("Key", .link(event.key, all.with("key", event.key))),
            ("Published by", .excerpt(event.creator)),
            ("Content type", .code(event.contentType)), ("Headers", .labels(event.headers)),
          ])),
      ])
  }

  static func payload(_ visit: Visit) async throws -> Response {
    .download("\(visit.name).payload", try await find(visit).payload)
  }

  static func publish(_ visit: Visit) async throws -> Form {
    let fields = [
      Field("name", "Name", hint: "Such as vm.created.").required, Field("key", "Key"),
      Field("payload", "Payload", .lines(6), hint: "JSON, or nothing."),
    ]
    var form = Form("Publish an event", fields, visit, back: .events)
    form.about = "Each listener for its name gets an execution."
    form.command = Command("event publish", form["name"]).option("key", form["key"])
      .option("payload", form.values.text("payload"))
    return form.submits("Publish") { values in
      let draft = EventDraft(
        name: values.text("name"), payload: values.bytes("payload"), key: values.text("key"))
      let answer: PublishEventsResponse = try await visit.write(
        Methods.EventService.publishEvents, PublishEventsRequest(events: [draft]))
      return .done("Published.", at: .event(answer.items.first?.id ?? ""))
    }
  }

  private static func find(_ visit: Visit) async throws -> Event {
    try await visit.read(Methods.EventService.getEvent, GetEventRequest(event: visit.name))
  }
}
