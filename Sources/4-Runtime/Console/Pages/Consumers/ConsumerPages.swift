import Gateway
import Messages
import Units

/// `/consumers`: the consumers, their lag and their dead letters.
enum ConsumerPages {
  private static let alerts = "dead_letters > 0 OR lost > 0"
  private static let maxOnOverview = 8
  private static let reasons = [
    "HELD": "The cluster is on hold after a restore.",
    "JOB_MISSING": "The consumer's job does not exist.",
    "QUEUE_FULL": "The queue of the consumer's job is full.",
    "DEAD_LETTERS_FULL":
      "The consumer has reached its limit of dead letters. Redeliver or discard some of them.",
    "IN_FLIGHT_LIMIT": "The consumer is waiting for acknowledgements.",
    "SUSPECT_IN_FLIGHT":
      "Events whose deliveries keep timing out are being delivered one at a time.",
    "WINDOW_FULL": "Too many events are waiting behind unacknowledged events.",
  ]

  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListConsumersResponse = try await listing.read(
      Methods.ConsumerService.listConsumers,
      ListConsumersRequest(pageToken: listing.pageToken, filter: listing.filter), context)
    var table = Table(
      "consumers",
      [
        "Consumer", "State", .init("Events", .wide), .init("Lag", .number),
        .init("Oldest pending", .number),
        .init("In flight", .number), .init("Dead letters", .number), .init("Lost", .number),
        .actions,
      ])
    for one in listing.sorted(list.consumers, more: list.nextPageToken, by: \.name) {
      table.add(
        one.name,
        [
          .link(one.name, one.link), badge(one),
          .line(
            .selection(one.filter),
            one.pause.map { .muted("paused \(HTML.author(of: $0, bytes: 160))") }), lag(one),
          .duration(one.oldestPendingTime.map { context.now - $0 }), .text(one.inFlight.grouped),
          .count(one.deadLetters, one.link), .count(one.lost, one.link), pauseButton(one, context),
        ])
    }
    return Consumer.listPage(
      "Consumers", tabs: EventsPage.tabs(.consumers), listing, table, next: list.nextPageToken,
      example: "lag > 1000",
      ifEmpty: """
        No consumers yet. A consumer receives each matching event until it acknowledges the \
        event.
        """, context)
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let consumer = try await Consumer.find(context)
    let own = context.over(name: consumer.name)
    let menu = [
      own.button("Seek…", consumer.link / "seek"),
      consumer.lag > 0 && !consumer.lagging ? skipButton(consumer.name, context) : "",
      own.button("Replay…", Link.replay.with("consumer", consumer.name)),
    ]
    let statistics = HTML.facts([
      ("Lag", lag(consumer)),
      ("Oldest pending", .duration(consumer.oldestPendingTime.map { context.now - $0 })),
      (consumer.job.isEmpty ? "Last event fetched" : "Last run enqueued", lastDelivery(consumer)),
      ("In flight", .text(consumer.inFlight.grouped)),
      ("Acknowledged", .text(consumer.acknowledged.grouped)),
      ("Redelivered", .text(consumer.redeliveries.grouped)),
      ("Coalesced", .nonzero(consumer.coalesced)),
      ("Dead letters", .text(consumer.deadLetters.grouped)),
    ])
    return Page(
      "Consumer \(consumer.name)", refresh: context.input["filter"].isEmpty ? 2 : Page.slowRefresh,
      [
        consumer.heading(
          "Consumer", about: consumer.description,
          actions: consumer.pause == nil ? [pauseButton(consumer, context)] : [], menu: menu,
          isEditMain: false, context),
        lagWarning(consumer, context), standstill(consumer, context),
        .callout(
          .warning, losses(consumer),
          actions: consumer.expiredDeadLetters > 0 ? remedies(consumer, "", context) : ""),
        #"<div class="figures">\#(statistics)</div>"#, try await deadLetters(consumer, context),
        .section("Details", details(consumer)),
      ])
  }

  /// Returns the consumers with dead letters or lost events. Those with dead letters come first.
  static func withAlerts(_ context: RequestContext) async throws -> [Consumer] {
    let list: ListConsumersResponse? = try await context.readIfServed(
      Methods.ConsumerService.listConsumers, ListConsumersRequest(pageSize: 200, filter: alerts))
    let all = list?.consumers ?? []
    return all.filter(\.hasDeadLetterAlert) + all.filter { !$0.hasDeadLetterAlert }
  }

  /// Returns the overview's section about these consumers.
  static func attention(_ withAlerts: [Consumer], notes: [String: HTML], _ context: RequestContext)
    -> HTML
  {
    var table = Table(
      "troubled", ["Consumer", .init("Problem", .wide), .init("Lag", .number), .actions])
    for one in withAlerts.prefix(maxOnOverview) {
      let hasDead = one.deadLetters > 0
      table.add(
        one.name,
        [
          .link(one.name, one.link),
          .line(
            hasDead ? Badge.html(one.deadLetters.of("dead letter"), .warning) : nil, losses(one),
            notes["dead-letters/\(one.name)"]),
          lag(one), one.hasDeadLetterAlert ? remedies(one, "", context) : "",
        ])
    }
    return .section(
      "Consumers",
      aside: .link("View all", Link.consumers.with("filter", alerts)),
      table.isEmpty ? "" : table.html)
  }

  private static func deadLetters(_ consumer: Consumer, _ context: RequestContext) async throws
    -> HTML
  {
    guard consumer.deadLetters > 0 else { return "" }
    var listing = Listing(context, searching: "reason")
    let list: ListDeadLettersResponse
    do {
      list = try await listing.read(
        Methods.ConsumerService.listDeadLetters,
        ListDeadLettersRequest(
          pageSize: 20, pageToken: listing.pageToken, filter: listing.filter,
          consumer: consumer.name),
        context)
    } catch let problem as HTTPProblem where problem.failure.code == .permissionDenied {
      // A role may cover the consumer's name but not its events.
      return .section("Dead letters", .failure(problem.failure))
    }
    var table = Table(
      "dead-letters", changes: .held,
      [
        "Event", .init("Key", .minor), .init("Reason", .wide), .init("Deliveries", .number),
        "Since",
        .actions,
      ])
    let passwords = try await context.eventPasswords()
    for letter in list.deadLetters {
      let event = letter.event.orEmpty
      table.add(
        String(event.offset),
        [
          .link("\(event.name) #\(event.offset)", .event(event.id)), .excerpt(event.key, bytes: 40),
          .line(
            .excerpt(DisplayName.reason(letter.reason), bytes: 400), passwords.excerpt(of: event)),
          .text(letter.deliveries.grouped), .time(letter.time),
          remedies(consumer, "offset = \(event.offset)", context),
        ])
    }
    return .section(
      "Dead letters",
      aside: table.isEmpty ? "" : remedies(consumer, listing.filter, extent: " all", context),
      HTML([
        listing.box(example: #"Search by reason, or filter: payload.rack = "b4""#),
        table.html(ifEmpty: listing.nothing("dead letter", otherwise: "No dead letters.")),
        listing.pager(list.nextPageToken),
      ]))
  }

  private static func remedies(
    _ consumer: Consumer, _ filter: String, extent: String = "", _ context: RequestContext
  ) -> HTML {
    let verbs = [("Redeliver", "requeue"), ("Discard", "discard")]
    let buttons = verbs.dropFirst(consumer.deadLetters == 0 ? 1 : 0).map { label, path in
      context.over(name: consumer.name).button(
        "\(label)\(extent)…", (consumer.link / path).with("filter", filter),
        isMain: !extent.isEmpty && path == "requeue" && consumer.pause == nil)
    }
    return HTML(buttons, separator: " ")
  }

  private static func details(_ consumer: Consumer) -> HTML {
    let backoff = consumer.backoff.orEmpty
    let first = HTML.duration(backoff.delay ?? .seconds(1))
    let waits = HTML.line(
      backoff.backoff == .fixed
        ? first : "\(first), increasing up to \(HTML.duration(backoff.maxDelay ?? .minutes(5)))",
      backoff.jitterPercent == 0 ? nil : "±\(backoff.jitterPercent)%")
    let order = HTML.line(
      Consumer.orders.first { $0.key == consumer.mode }.map { .text($0.value) },
      consumer.coalesce ? "only the latest pending event for each key" : nil)
    let (done, delivered) = (consumer.acknowledgedOffset, consumer.deliveredOffset)
    let position: HTML =
      "acknowledged up to offset \(done)\(if: delivered > done, ", delivered up to \(delivered)")"
    return .facts([
      ("Events", .selection(consumer.filter)), ("Ordering", order),
      ("Job", .link(consumer.job, .job(consumer.job))), ("Position", position),
      ("Oldest pending event expires", .time(consumer.cutTime)),
      ("Max events in flight", .nonzero(consumer.maxInFlight)),
      ("Max delivery attempts", .nonzero(consumer.maxDeliveries)),
      (
        "Acknowledgement timeout",
        consumer.job.isEmpty ? .duration(consumer.acknowledgeTimeout) : nil
      ),
      ("Retry delay", waits), ("Max re-entries", .nonzero(consumer.reenter)),
      ("Lag alert threshold", .duration(consumer.laggingAfter)),
      ("Labels", .labels(consumer.labels)),
      ("Author", .person(consumer.author)),
      ("Created", .author(of: Pause(author: consumer.creator, startTime: consumer.createTime))),
    ])
  }

  private static func standstill(_ consumer: Consumer, _ context: RequestContext) -> HTML {
    if let pause = consumer.pause {
      let about = HTML.line(pause.untilTime.map { "until \(HTML.time($0))" }, .author(of: pause))
      return .callout(
        .paused, "\(badge(consumer)) \(about)",
        actions: pauseButton(consumer, isMain: true, context))
    }
    guard !consumer.waiting.isEmpty else { return "" }
    return .callout(
      .waiting, "\(Badge.html(consumer.waiting, .waiting)) \(reasons[consumer.waiting] ?? "")")
  }

  private static func lagWarning(_ consumer: Consumer, _ context: RequestContext) -> HTML {
    guard consumer.lagging else { return "" }
    return .callout(
      .warning, "\(Badge.html("LAGGING", .warning)) The oldest pending event has waited too long.",
      actions: skipButton(consumer.name, context))
  }

  static func skipButton(_ name: String, _ context: RequestContext) -> HTML {
    context.over(name: name).button("Skip to latest…", .consumer(name) / "skip")
  }

  /// Earlier releases did not record the time, so a missing time does not always mean "never".
  private static func lastDelivery(_ consumer: Consumer) -> HTML {
    if let time = consumer.lastDeliveryTime { return .time(time) }
    return consumer.deliveredOffset == 0 && consumer.acknowledged == 0 ? .muted("never") : ""
  }

  private static func losses(_ consumer: Consumer) -> HTML {
    consumer.lost == 0
      ? ""
      : """
      \(consumer.lost.of("event")) expired before the consumer acknowledged \
      \(consumer.lost == 1 ? "it" : "them" as String).
      """
  }

  private static func badge(_ consumer: Consumer) -> HTML {
    if consumer.pause != nil { return Badge.html(state: "PAUSED") }
    if consumer.lagging { return Badge.html("LAGGING", .warning) }
    return consumer.waiting.isEmpty
      ? Badge.html(state: "ACTIVE") : Badge.html(consumer.waiting, .waiting)
  }

  private static func lag(_ consumer: Consumer) -> HTML {
    "\(consumer.lag.grouped)\(if: consumer.counting, "+")"
  }

  private static func pauseButton(
    _ consumer: Consumer, isMain: Bool = false, _ context: RequestContext
  ) -> HTML {
    let own = context.over(name: consumer.name)
    guard consumer.pause != nil else { return own.button("Pause…", consumer.link / "pause") }
    return own.formButton("Resume…", consumer.link / "resume", isMain: isMain)
  }
}

extension Consumer {
  var hasDeadLetterAlert: Bool { deadLetters > 0 || expiredDeadLetters > 0 }
}
