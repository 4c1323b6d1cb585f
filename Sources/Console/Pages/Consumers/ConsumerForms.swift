import Messages
import Units

/// Actions on a consumer and its dead letters.
enum ConsumerForms {
  static func pause(_ visit: RequestContext) async throws -> Form {
    let until = Field("until_time", "Until", .moment, hint: "Empty is until somebody resumes it.")
    var form = form("Pause", [.note, until], visit)
    form.about = "Nothing is delivered meanwhile. Its events wait, as long as retention keeps them."
    form.command = CLICommand("consumer pause", visit.name).option("note", form["note"])
      .option("until", form.values.stamp("until_time"))
    return form.submits("Pause", done: "The consumer \(visit.name) is paused.") { values in
      try await visit.perform(
        Methods.ConsumerService.pauseConsumer,
        PauseConsumerRequest(
          consumer: visit.name, note: values.text("note"),
          untilTime: try values.moment("until_time")))
    }
  }

  static func resume(_ visit: RequestContext) async throws -> Form {
    var form = form("Resume", [], visit)
    form.about = "What waits for it is delivered."
    form.command = CLICommand("consumer resume", visit.name)
    return form.submits("Resume", done: "The consumer \(visit.name) is resumed.") { _ in
      try await visit.perform(
        Methods.ConsumerService.resumeConsumer, ResumeConsumerRequest(consumer: visit.name))
    }
  }

  static func seek(_ visit: RequestContext) async throws -> Form {
    let consumer = try await Consumer.find(visit)
    let fields = [
      Field("offset", "Continue at offset", .number, hint: "1 is the oldest stored event."),
      Field("time", "Or at the time", .moment),
    ]
    var form = form("Move", fields, visit)
    form.about = """
      It is done up to offset \(consumer.acknowledgedOffset), and is \
      \(consumer.lag.of("event")) behind. It forgets what is pending and in flight. \
      Its dead letters stay.
      """
    (form.destroys, form.version) = (true, consumer.version)
    form.command = CLICommand("consumer seek", consumer.name)
      .option("offset", form.values.text("offset")).option("time", form.values.stamp("time"))
    return form.submits("Move", done: "The consumer \(consumer.name) is moved.") { values in
      var request = SeekConsumerRequest(consumer: consumer.name, expectedVersion: values.version)
      switch (try values.number("offset") as UInt64?, try values.moment("time")) {
      case (let offset?, nil): request.to = .offset(offset)
      case (nil, let time?): request.to = .time(time)
      default: throw Failure.field("offset", .fieldInvalid, "give either an offset or a time")
      }
      try await visit.perform(Methods.ConsumerService.seekConsumer, request)
    }
  }

  /// The form carries the offset that it was shown with. So it skips no event that came later, and a form
  /// that is sent twice is recognized as a repeat.
  static func skip(_ visit: RequestContext) async throws -> Form {
    let consumer = try await Consumer.find(visit)
    let newest: ListEventsResponse = try await visit.read(
      Methods.EventService.listEvents, ListEventsRequest(pageSize: 1, omitPayloads: true))
    let end = Field.hidden("offset", String(newest.lastOffset + 1))
    var form = Form(
      "Skip the events of the consumer \(consumer.name)", [end], visit, back: consumer.link)
    form.about = """
      The consumer is \(consumer.lag.of("event")) behind. Pending events are not delivered, and it \
      continues with the next event that is published. Its dead letters stay.
      """
    (form.destroys, form.version) = (true, consumer.version)
    form.command = CLICommand("consumer seek", consumer.name).flag("to-end", if: true)
    return form.submits("Skip them", done: "The events of \(consumer.name) are skipped.") {
      values in
      guard let offset = try values.number("offset") as UInt64? else {
        throw Failure.field("offset", .fieldInvalid, "the offset is missing: reload the form")
      }
      try await visit.perform(
        Methods.ConsumerService.seekConsumer,
        SeekConsumerRequest(
          consumer: consumer.name, to: .offset(offset), expectedVersion: values.version))
    }
  }

  static func requeue(_ visit: RequestContext) async throws -> Form {
    var form = deadLetters(
      "Requeue", CLICommand("consumer dead-letters requeue", visit.name), visit)
    form.about = "They are delivered again, also if later events of their key are done."
    return try await BulkForms.counted(form, "Requeue", of: "dead letter", visit) {
      try await visit.write(
        Methods.ConsumerService.requeueDeadLetters,
        RequeueDeadLettersRequest(consumer: visit.name, selection: selection($0), validateOnly: $1))
    }
  }

  static func discard(_ visit: RequestContext) async throws -> Form {
    var form = deadLetters(
      "Discard", CLICommand("consumer dead-letters discard", visit.name), visit)
    form.about =
      "They leave the list of dead letters and the overview, and are not delivered again."
    form.destroys = true
    return try await BulkForms.counted(form, "Discard", of: "dead letter", visit) {
      try await visit.write(
        Methods.ConsumerService.discardDeadLetters,
        DiscardDeadLettersRequest(consumer: visit.name, selection: selection($0), validateOnly: $1))
    }
  }

  private static func form(_ verb: String, _ fields: [Field], _ visit: RequestContext) -> Form {
    Form("\(verb) the consumer \(visit.name)", fields, visit, back: .consumer(visit.name))
  }

  private static func deadLetters(_ verb: String, _ command: CLICommand, _ visit: RequestContext)
    -> Form
  {
    let field = Field("filter", "Filter", hint: #"Such as reason:"timeout". Empty is all."#)
    var form = form("\(verb) dead letters of", [field], visit)
    let filter = form.values.text("filter")
    form.command = command.option("filter", filter).flag("all", if: filter.isEmpty)
    return form
  }

  private static func selection(_ values: FormValues) -> Selection {
    Selection(filter: values.text("filter").isEmpty ? "name:*" : values["filter"])
  }
}
