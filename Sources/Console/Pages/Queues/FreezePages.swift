import Messages
import Units

/// `/freezes`: stop everything until six.
enum FreezePages {
  static func button(_ visit: RequestContext) -> HTML {
    visit.overCluster.button("Freeze…", .freezes / "-" / "new")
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

  static func list(_ visit: RequestContext) async throws -> Page {
    let listing = Listing(visit, searching: "")
    let list: ListFreezesResponse = try await visit.read(
      Methods.QueueService.listFreezes,
      ListFreezesRequest(
        pageSize: Listing.pageSize, pageToken: listing.pageToken, includeEnded: true))
    var table = Table(
      "freezes",
      [
        "State", "Scope", .init("Why", .wide), .init("End", .named), .init("Left out", .number),
        .actions,
      ])
    for freeze in list.freezes {
      let isOver = freeze.endTime != nil
      let end = HTML.time(freeze.endTime ?? freeze.pause?.untilTime)
      let ending = Link.freezes / freeze.id / "unfreeze"
      let makeUp: HTML =
        freeze.madeUp > 0
        ? "made up by \(freeze.madeUp.of("run"))"
        : freeze.leftOut > 0
          ? visit.overCluster.button("Make up…", ending.with("ended", "true")) : ""
      table.add(
        freeze.id,
        [
          isOver ? Badge.html("ENDED", .quiet) : Badge.html("IN FORCE", .paused),
          "\(freeze.scope.word.lowercased())\(selection(of: freeze))",
          .author(of: freeze.pause),
          "\(end)\(if: !freeze.endedBy.isEmpty, " by \(HTML.excerpt(freeze.endedBy))")",
          .text(freeze.leftOut.of("due time")),
          isOver ? makeUp : visit.overCluster.button("Unfreeze…", ending),
        ])
    }
    return Page(
      "Freezes",
      [
        .heading("Freezes", actions: [button(visit)]),
        table.html(ifEmpty: "Nothing was frozen so far."), listing.pager(list.nextPageToken),
      ])
  }

  static func freeze(_ visit: RequestContext) async throws -> Form {
    let scopes = [
      ("EVERYTHING", "Everything"), ("SCHEDULES", "Only schedules: due times are skipped"),
      ("QUEUES", "Only queues: executions wait"), ("MODULES", "The jobs of modules"),
    ]
    let fields = [
      Field("until_time", "Until", .moment, hint: "Empty is until somebody unfreezes it.")
        .suggesting("morning"),
      .note, Field("scope", "What", .choice(scopes), "EVERYTHING"),
      Field(
        "filter", "Only",
        hint: "A filter, such as name = billing. With “Everything” it selects jobs. Empty is all."),
    ]
    var form = Form("Freeze", fields, visit, back: .overview)
    form.about = """
      Nothing starts, and due times are skipped and recorded. Running executions go on, and new \
      ones wait. \
      \(HTML.link("Earlier freezes", .freezes))
      """
    let end = (try? form.values.moment("until_time")) ?? nil
    let wait = end.map { $0 - visit.now }
    form.preview =
      wait.map {
        $0 > .zero ? "<p>That is in \(HTML.duration($0)).</p>" : "<p>That time has passed.</p>"
      } ?? ""
    form.command = CLICommand("freeze").option("until", end?.stamp ?? "").option(
      "note", form["note"]
    )
    .option("scope", form["scope"] == "EVERYTHING" ? "" : form["scope"].lowercased())
    .option("filter", form["filter"])
    return form.submits("Freeze", done: "") { values in
      try await visit.perform(
        Methods.QueueService.freeze,
        FreezeRequest(
          scope: values.choice("scope"), filter: values.text("filter"), note: values.text("note"),
          untilTime: try values.moment("until_time")))
    }
  }

  static func unfreeze(_ visit: RequestContext) async throws -> Form {
    let isOver = visit.input["ended"] == "true"
    let verb = isOver ? "Make up" : "Unfreeze"
    let rule = "Each schedule runs what it would after an outage: once for all, each, or nothing."
    let box = Field("make_up", "Make up what was left out", .checkbox, hint: rule)
    var form = Form(verb, [isOver ? .hidden("ended", "true") : box], visit, back: .freezes)
    form.about =
      isOver
      ? .text(rule) : "What waits starts at once, and schedules fire from their next due time on."
    form.command = CLICommand("unfreeze", visit.name).flag(
      "make-up", if: isOver || form.values.flag("make_up"))
    return form.submits(verb, done: isOver ? "It is being made up." : "The freeze has ended.") {
      values in
      try await visit.perform(
        Methods.QueueService.unfreeze,
        UnfreezeRequest(freeze: visit.name, makeUp: isOver || values.flag("make_up")))
    }
  }
}
