import Messages
import Units

/// Actions on a consumer and its dead letters.
enum ConsumerForms {
  static func pause(_ context: RequestContext) async throws -> Form {
    let until = Field(
      "until_time", "Until", .moment,
      hint: "Leave empty to pause until someone resumes the consumer.")
    var form = form("Pause", [.note, until], context)
    form.about = """
      No events are delivered while the consumer is paused. Pending events are kept for as long \
      as retention allows.
      """
    form.command = CLICommand("consumer pause", context.name).option("note", form["note"])
      .option("until", form.values.stamp("until_time"))
    try await form.tryOut(context) { _ in try await backlog(context) }
    return form.submits("Pause", done: "Paused consumer \(context.name).") { values in
      try await context.perform(
        Methods.ConsumerService.pauseConsumer,
        PauseConsumerRequest(
          consumer: context.name, note: values.text("note"),
          untilTime: try values.moment("until_time")))
    }
  }

  static func resume(_ context: RequestContext) async throws -> Form {
    var form = form("Resume", [], context)
    form.about = "Delivery of pending events continues."
    form.command = CLICommand("consumer resume", context.name)
    try await form.tryOut(context) { _ in try await backlog(context) }
    return form.submits("Resume", done: "Resumed consumer \(context.name).") { _ in
      try await context.perform(
        Methods.ConsumerService.resumeConsumer, ResumeConsumerRequest(consumer: context.name))
    }
  }

  private static func backlog(_ context: RequestContext) async throws -> HTML {
    "<p>The consumer is <b>\(try await Consumer.find(context).lag.of("event"))</b> behind.</p>"
  }

  static func seek(_ context: RequestContext) async throws -> Form {
    let consumer = try await Consumer.find(context)
    let fields = [
      Field("offset", "Offset", .number, hint: "1 is the oldest stored event."),
      Field("time", "Or time", .moment),
    ]
    var form = form("Seek", fields, context)
    form.about = """
      The consumer has acknowledged all events up to offset \(consumer.acknowledgedOffset), and \
      is \(consumer.lag.of("event")) behind. Seeking discards its pending and in-flight \
      deliveries. Dead letters are kept.
      """
    (form.destroys, form.version) = (true, consumer.version)
    form.command = CLICommand("consumer seek", consumer.name)
      .option("offset", form.values.text("offset")).option("time", form.values.stamp("time"))
    return form.submits("Seek", done: "Moved consumer \(consumer.name) to the new position.") {
      values in
      var request = SeekConsumerRequest(consumer: consumer.name, expectedVersion: values.version)
      switch (try values.number("offset") as UInt64?, try values.moment("time")) {
      case (let offset?, nil): request.to = .offset(offset)
      case (nil, let time?): request.to = .time(time)
      default: throw Failure.field("offset", .fieldInvalid, "enter either an offset or a time")
      }
      try await context.perform(Methods.ConsumerService.seekConsumer, request)
    }
  }

  /// The form includes the end offset at the time it was shown. It therefore skips no event that
  /// was published later, and a second submission is recognized as a retry.
  static func skip(_ context: RequestContext) async throws -> Form {
    let consumer = try await Consumer.find(context)
    let newest: ListEventsResponse = try await context.read(
      Methods.EventService.listEvents, ListEventsRequest(pageSize: 1, omitPayloads: true))
    let end = Field.hidden("offset", String(newest.lastOffset + 1))
    var form = Form(
      "Skip pending events of consumer \(consumer.name)", [end], context, back: consumer.link)
    form.about = """
      The consumer is \(consumer.lag.of("event")) behind. These events will not be delivered, \
      and the consumer continues with the next event that is published. Dead letters are kept.
      """
    (form.destroys, form.version) = (true, consumer.version)
    form.command = CLICommand("consumer seek", consumer.name).flag("to-end", if: true)
    return form.submits("Skip events", done: "Skipped the pending events of \(consumer.name).") {
      values in
      guard let offset = try values.number("offset") as UInt64? else {
        throw Failure.field("offset", .fieldInvalid, "the offset is missing: reload the form")
      }
      try await context.perform(
        Methods.ConsumerService.seekConsumer,
        SeekConsumerRequest(
          consumer: consumer.name, to: .offset(offset), expectedVersion: values.version))
    }
  }

  static func requeue(_ context: RequestContext) async throws -> Form {
    var form = deadLetters(
      "Redeliver", CLICommand("consumer dead-letters requeue", context.name), context)
    form.about = """
      The events are delivered again, even if later events with the same key have been \
      acknowledged.
      """
    return try await BulkForms.counted(form, "Redeliver", of: "dead letter", context) {
      try await context.write(
        Methods.ConsumerService.requeueDeadLetters,
        RequeueDeadLettersRequest(
          consumer: context.name, selection: selection($0), validateOnly: $1))
    }
  }

  static func discard(_ context: RequestContext) async throws -> Form {
    var form = deadLetters(
      "Discard", CLICommand("consumer dead-letters discard", context.name), context)
    form.about =
      """
      The events are removed from the dead letters and the overview, and are not delivered \
      again.
      """
    form.destroys = true
    return try await BulkForms.counted(form, "Discard", of: "dead letter", context) {
      try await context.write(
        Methods.ConsumerService.discardDeadLetters,
        DiscardDeadLettersRequest(
          consumer: context.name, selection: selection($0), validateOnly: $1))
    }
  }

  private static func form(_ verb: String, _ fields: [Field], _ context: RequestContext) -> Form {
    Form("\(verb) consumer \(context.name)", fields, context, back: .consumer(context.name))
  }

  private static func deadLetters(_ verb: String, _ command: CLICommand, _ context: RequestContext)
    -> Form
  {
    let field = Field(
      "filter", "Filter", hint: #"For example, reason:"timeout". Leave empty for all."#)
    var form = form("\(verb) dead letters of", [field], context)
    let filter = form.values.text("filter")
    form.command = command.option("filter", filter).flag("all", if: filter.isEmpty)
    return form
  }

  private static func selection(_ values: FormValues) -> Selection {
    Selection(filter: values.text("filter").isEmpty ? "name:*" : values["filter"])
  }
}
