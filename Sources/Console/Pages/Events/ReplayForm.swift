import Messages
import Units

/// `/events/-/replay`: says how many events it would give, and then runs as an operation.
enum ReplayForm {
  private typealias Row = FormRow<ReplayEventsRequest>

  private static let rows = Row.namesAndPredicate + Row.origin.under("Source and key")

  /// The form with a selection filled in.
  static func link(for filter: EventFilter) -> Link {
    Link.replay.with("filter.names", filter.names.joined(separator: ", "))
      .with("filter.predicate", filter.predicate).with("filter.source", filter.source)
      .with("filter.key", filter.key)
      .with("filter.include_system", filter.includeSystem ? "true" : "")
  }

  static func fields(now: Instant) -> [Field] {
    let main = [
      Field("consumer", "Into the consumer"),
      Field("job", "Or into the job", hint: "A job that is no listener needs Events below."),
      Field("range.start_time", "From", .moment, FormValues.text(of: now - .hours(1))),
      Field("range.end_time", "Until, not including", .moment, hint: "Empty is up to the newest."),
      Field("rate", "Events a second", .number, hint: "Empty is no limit."),
    ]
    let offsets = [
      Field("first_offset", "First offset", .number, hint: "With it, the times do not count."),
      Field("last_offset", "Last offset", .number),
    ]
    return main + rows.map { $0.field(ReplayEventsRequest()) }
      + offsets.map { $0.under("Offsets instead of times") }
  }

  static func make(_ visit: RequestContext) async throws -> Form {
    var form = Form("Replay events", fields(now: visit.now), visit, back: .events)
    form.about = """
      One consumer or job gets the stored events that it selects again, marked as replayed. Events and \
      Filter narrow them further.
      """
    form.command = command(form.values)
    form = try await BulkForms.counted(form, "Replay", of: "event", visit) { values, isDryRun in
      var request = try request(values)
      request.validateOnly = isDryRun
      return try await visit.write(Methods.EventService.replayEvents, request)
    }
    if (form["consumer"] + form["job"]).isEmpty {
      form.preview = .muted("Name a consumer or a job to see how many events it would get.")
    }
    return form
  }

  static func request(_ values: FormValues) throws(Failure) -> ReplayEventsRequest {
    var request = try rows.read(values, into: ReplayEventsRequest())
    let (consumer, job) = (values.text("consumer"), values.text("job"))
    guard consumer.isEmpty != job.isEmpty else {
      throw .field("consumer", .fieldInvalid, "name either a consumer or a job")
    }
    request.into = job.isEmpty ? .consumer(consumer) : .job(job)
    if let permits: UInt32 = try values.number("rate") {
      guard permits > 0 else { throw .field("rate", .fieldInvalid, "write 1 or more, or nothing") }
      request.rate = RateLimit(permits: permits, period: .seconds(1))
    }
    let last: UInt64? = try values.number("last_offset")
    if let first: UInt64 = try values.number("first_offset") {
      // In the request, a last offset of 0 would mean the newest event.
      (request.firstOffset, request.lastOffset) = (max(1, first), last ?? 0)
      guard last ?? .max >= request.firstOffset else {
        throw .field("last_offset", .fieldInvalid, "it is before the first offset")
      }
    } else if last != nil {
      throw .field("first_offset", .fieldInvalid, "a last offset needs a first one")
    } else if let start = try values.moment("range.start_time") {
      request.range = TimeRange(startTime: start, endTime: try values.moment("range.end_time"))
    } else {
      throw .field("range.start_time", .fieldInvalid, "give a time or a first offset")
    }
    return request
  }

  static func command(_ values: FormValues) -> CLICommand {
    let kind = ["consumer", "job"].first { !values.text($0).isEmpty }
    let start = CLICommand("event replay").option(
      "to", kind.map { "\($0):\(values.text($0))" } ?? "NAME")
    let bounded =
      values.text("first_offset").isEmpty
      ? start.option("since", values.stamp("range.start_time"))
        .option("until", values.stamp("range.end_time"))
      : start.option("from", values.text("first_offset")).option(
        "through", values.text("last_offset"))
    let rate = values.text("rate")
    return rows.command(bounded.option("rate", rate.isEmpty ? "" : rate + "/s"), values)
  }
}
