import Messages
import Units

/// `/freezes`: lists, starts and ends freezes, which stop work for a time.
enum FreezePages {
  static func button(_ context: RequestContext) -> HTML {
    context.overCluster.button("Freeze…", .freezes / "-" / "new")
  }

  static func verdict(_ freeze: FreezeRecord) -> HTML {
    if freeze.scope == .everything, freeze.filter.isEmpty { return "Everything is frozen" }
    let nouns: [FreezeRequest.Scope: String] = [
      .schedules: "Schedules", .queues: "Queues", .modules: "Modules",
    ]
    return "\(nouns[freeze.scope] ?? "Jobs")\(selection(of: freeze)) are frozen"
  }

  private static func selection(of freeze: FreezeRecord) -> HTML {
    freeze.filter.isEmpty ? "" : " with <code>\(HTML.excerpt(freeze.filter, bytes: 120))</code>"
  }

  static func list(_ context: RequestContext) async throws -> Page {
    let listing = Listing(context, searching: "")
    let list: ListFreezesResponse = try await context.read(
      Methods.QueueService.listFreezes,
      ListFreezesRequest(
        pageSize: Listing.pageSize, pageToken: listing.pageToken, includeEnded: true))
    var table = Table(
      "freezes",
      [
        "State", "Scope", .init("Reason", .wide), .init("End", .named), .init("Skipped", .number),
        .actions,
      ])
    for freeze in list.freezes {
      let isOver = freeze.endTime != nil
      let end = HTML.time(freeze.endTime ?? freeze.pause?.untilTime)
      let ending = Link.freezes / freeze.id / "unfreeze"
      let makeUp: HTML =
        freeze.madeUp > 0
        ? "\(freeze.madeUp.of("catch-up run"))"
        : freeze.leftOut > 0
          ? context.overCluster.button("Run missed…", ending.with("ended", "true")) : ""
      table.add(
        freeze.id,
        [
          isOver ? Badge.html("ENDED", .quiet) : Badge.html("Active", .paused),
          "\(freeze.scope.word.lowercased())\(selection(of: freeze))",
          .author(of: freeze.pause),
          "\(end)\(if: !freeze.endedBy.isEmpty, " by \(HTML.person(freeze.endedBy))")",
          .text(freeze.leftOut.of("run")),
          isOver ? makeUp : context.overCluster.button("Unfreeze…", ending),
        ])
    }
    return Page(
      "Freezes",
      [
        .heading("Freezes", actions: [button(context)]),
        table.html(ifEmpty: "No freezes yet."), listing.pager(list.nextPageToken),
      ])
  }

  static func freeze(_ context: RequestContext) async throws -> Form {
    let scopes = [
      ("EVERYTHING", "Everything"), ("SCHEDULES", "Schedules only: scheduled runs are skipped"),
      ("QUEUES", "Queues only: executions wait"), ("MODULES", "Jobs in modules"),
    ]
    let fields = [
      Field(
        "until_time", "Until", .moment, hint: "Leave empty to freeze until someone ends the freeze."
      )
      .suggesting("morning"),
      .permanent, .note, Field("scope", "Scope", .choice(scopes), "EVERYTHING"),
      Field(
        "filter", "Filter",
        hint: """
          For example, name = billing. With the scope “Everything”, the filter selects jobs. \
          Leave empty to freeze the whole scope.
          """),
    ]
    var form = Form("Freeze", fields, context, back: .overview)
    form.about = """
      No executions start during a freeze, and scheduled runs are skipped and recorded. Running \
      executions continue, and new ones wait. \(HTML.link("View freeze history", .freezes))
      """
    let end = try? form.values.stopEnd()
    @Sendable func request(_ values: FormValues, isDryRun: Bool) throws -> FreezeRequest {
      FreezeRequest(
        scope: values.choice("scope"), filter: values.text("filter"), note: values.text("note"),
        untilTime: try values.stopEnd(), validateOnly: isDryRun, permanent: values.isPermanent)
    }
    try await form.tryOut(context) { values in
      let freeze: FreezeRecord = try await context.write(
        Methods.QueueService.freeze, request(values, isDryRun: true))
      let kinds = freeze.scope == .queues ? AffectedWork.hold : AffectedWork.stop
      let ending: HTML =
        end.map { "<p>The freeze ends in \(HTML.duration($0 - context.now)).</p>" } ?? ""
      return ending + (try await plan(kinds, of: freeze, until: end, context))
    }
    form.command = CLICommand("freeze").option("until", end?.stamp ?? "").option(
      "note", form["note"]
    )
    .flag("permanent", if: form.values.isPermanent)
    .option("scope", form["scope"] == "EVERYTHING" ? "" : form["scope"].lowercased())
    .option("filter", form["filter"])
    return form.submits("Freeze", done: "") { values in
      try await context.perform(Methods.QueueService.freeze, request(values, isDryRun: false))
    }
  }

  /// Lists cannot evaluate a freeze's filter, so a partial freeze shows only the node's count.
  private static func plan(
    _ kinds: [AffectedWork], of freeze: FreezeRecord, until end: Instant?, _ context: RequestContext
  ) async throws -> HTML {
    guard freeze.filter.isEmpty, freeze.scope != .modules else {
      return "<p>Matching jobs, queues and schedules: <b>\(freeze.touches)</b></p>"
    }
    return try await context.plan(
      freeze.scope == .schedules ? kinds.suffix(1) : kinds, of: "", until: end)
  }

  static func unfreeze(_ context: RequestContext) async throws -> Form {
    let isOver = context.input["ended"] == "true"
    let verb = isOver ? "Run missed" : "Unfreeze"
    let rule = """
      Each schedule follows its catch-up policy, as it would after an outage: it runs once, \
      runs every missed time, or does not run.
      """
    let box = Field("make_up", "Run missed schedules", .checkbox, hint: rule)
    var form = Form(verb, [isOver ? .hidden("ended", "true") : box], context, back: .freezes)
    form.about =
      isOver
      ? .text(rule)
      : """
      Waiting executions start immediately, and schedules continue with their next scheduled \
      run.
      """
    form.command = CLICommand("unfreeze", context.name).flag(
      "run-missed", if: isOver || form.values.flag("make_up"))
    try await form.tryOut(context) { _ in
      let list: ListFreezesResponse = try await context.read(
        Methods.QueueService.listFreezes, ListFreezesRequest(pageSize: 1_000, includeEnded: true))
      guard let freeze = list.freezes.first(where: { $0.id == context.name }) else { return "" }
      return "<p>The freeze has skipped <b>\(freeze.leftOut.of("scheduled run"))</b>.</p>"
        + (isOver ? "" : try await plan(AffectedWork.resume, of: freeze, until: nil, context))
    }
    return form.submits(
      verb, done: isOver ? "The missed runs are being started." : "The freeze has ended."
    ) {
      values in
      try await context.perform(
        Methods.QueueService.unfreeze,
        UnfreezeRequest(freeze: context.name, makeUp: isOver || values.flag("make_up")))
    }
  }
}
