import Messages
import Units

/// `/events/-/replay`: counts the matching events, and then replays them as an operation.
enum ReplayForm {
  private typealias Row = FormRow<ReplayEventsRequest>

  private static let rows = Row.namesAndPredicate + Row.origin.under("Source and key")

  /// Returns a link to the form with the filter filled in.
  static func link(for filter: EventFilter) -> Link {
    Link.replay.with("filter.names", filter.names.joined(separator: ", "))
      .with("filter.predicate", filter.predicate).with("filter.source", filter.source)
      .with("filter.key", filter.key)
      .with("filter.include_system", filter.includeSystem ? "true" : "")
  }

  static func fields(now: Instant) -> [Field] {
    let main = [
      Field("consumer", "Target consumer"),
      Field(
        "job", "Or target job", hint: "If the job is not a listener, also fill in Events below."),
      Field("range.start_time", "From", .moment, FormValues.text(of: now - .hours(1))),
      Field("range.end_time", "Until (exclusive)", .moment, hint: "Default: the latest event."),
      Field("rate", "Max events per second", .number, hint: "Default: no limit."),
    ]
    let offsets = [
      Field(
        "first_offset", "First offset", .number, hint: "If this is set, the times are ignored."),
      Field("last_offset", "Last offset", .number),
    ]
    return main + rows.map { $0.field(ReplayEventsRequest()) }
      + offsets.map { $0.under("Select by offset instead of time") }
  }

  static func make(_ context: RequestContext) async throws -> Form {
    var form = Form("Replay events", fields(now: context.now), context, back: .events)
    form.about = """
      Delivers stored events again to one consumer or job, marked as replayed. The target \
      receives only events that it subscribes to. Use Events and Filter to narrow them further.
      """
    form.command = command(form.values)
    form = try await BulkForms.counted(form, "Replay", of: "event", context) { values, isDryRun in
      var request = try request(values)
      request.validateOnly = isDryRun
      return try await context.write(Methods.EventService.replayEvents, request)
    }
    if (form["consumer"] + form["job"]).isEmpty {
      form.preview = .muted("Enter a consumer or a job to see how many events it would receive.")
    } else if case let job = form.values.text("job"), !job.isEmpty {
      var plan = await context.situation(of: PreviewRunRequest(request: EnqueueRequest(job: job)))
      // Each run gets its values from its event.
      plan.values = []
      form.preview = form.preview.map { $0 + plan.situation }
    }
    return form
  }

  static func request(_ values: FormValues) throws(Failure) -> ReplayEventsRequest {
    var request = try rows.read(values, into: ReplayEventsRequest())
    let (consumer, job) = (values.text("consumer"), values.text("job"))
    guard consumer.isEmpty != job.isEmpty else {
      throw .field("consumer", .fieldInvalid, "enter either a consumer or a job")
    }
    request.into = job.isEmpty ? .consumer(consumer) : .job(job)
    if let permits: UInt32 = try values.number("rate") {
      guard permits > 0 else {
        throw .field("rate", .fieldInvalid, "enter 1 or more, or leave the field empty")
      }
      request.rate = RateLimit(permits: permits, period: .seconds(1))
    }
    let last: UInt64? = try values.number("last_offset")
    if let first: UInt64 = try values.number("first_offset") {
      // In the request, a last offset of 0 would mean the newest event.
      (request.firstOffset, request.lastOffset) = (max(1, first), last ?? 0)
      guard last ?? .max >= request.firstOffset else {
        throw .field(
          "last_offset", .fieldInvalid, "the last offset must not be before the first offset")
      }
    } else if last != nil {
      throw .field("first_offset", .fieldInvalid, "enter a first offset, or clear the last offset")
    } else if let start = try values.moment("range.start_time") {
      request.range = TimeRange(startTime: start, endTime: try values.moment("range.end_time"))
    } else {
      throw .field("range.start_time", .fieldInvalid, "enter a start time or a first offset")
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
