import Messages
import Units

/// `/freezes`: stop everything until six.
enum FreezePages {
  static func button(_ visit: Visit) -> HTML {
    visit.overCluster.button("Freeze…", .freezes / "-" / "new")
  }

  static func verdict(_ scope: FreezeRequest.Scope) -> String {
    scope == .schedules
      ? "Schedules are frozen" : scope == .queues ? "Queues are frozen" : "Everything is frozen"
  }

  static func list(_ visit: Visit) async throws -> Page {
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
      table.add(
        freeze.id,
        [
          isOver ? Badge.html("ENDED", .quiet) : Badge.html("IN FORCE", .paused),
          .text(freeze.scope.word.lowercased()),
          .author(of: freeze.pause),
          "\(end)\(if: !freeze.endedBy.isEmpty, " by \(HTML.excerpt(freeze.endedBy))")",
          .text(freeze.leftOut.of("due time")),
          isOver ? "" : visit.overCluster.button("Unfreeze…", .freezes / freeze.id / "unfreeze"),
        ])
    }
    return Page(
      "Freezes",
      [
        .heading("Freezes", actions: [button(visit)]),
        table.html(ifEmpty: "Nothing was frozen so far."), listing.pager(list.nextPageToken),
      ])
  }

  static func freeze(_ visit: Visit) async throws -> Form {
    let scopes = [
      ("EVERYTHING", "Everything"), ("SCHEDULES", "Only schedules: due times are skipped"),
      ("QUEUES", "Only queues: executions wait"),
    ]
    let fields = [
      Field("until_time", "Until", .moment, hint: "Empty is until somebody unfreezes it.")
        .suggesting("morning"),
      .note, Field("scope", "What", .choice(scopes), "EVERYTHING"),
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
        $0 > .zero ? "<p>That is in \(HTML.span($0)).</p>" : "<p>That time has passed.</p>"
      } ?? ""
    form.command = Command("freeze").option("until", end?.stamp ?? "").option("note", form["note"])
      .option("scope", form["scope"] == "EVERYTHING" ? "" : form["scope"].lowercased())
    return form.submits("Freeze", done: "") { values in
      try await visit.perform(
        Methods.QueueService.freeze,
        FreezeRequest(
          scope: values.choice("scope"), note: values.text("note"),
          untilTime: try values.moment("until_time")))
    }
  }

  static func unfreeze(_ visit: Visit) async throws -> Form {
    var form = Form("Unfreeze", [], visit, back: .freezes)
    form.about = """
      What waits starts at once, and schedules fire from their next due time on. A schedule's \
      page offers to make up what was skipped.
      """
    form.command = Command("unfreeze", visit.name)
    return form.submits("Unfreeze", done: "The freeze has ended.") { _ in
      try await visit.perform(Methods.QueueService.unfreeze, UnfreezeRequest(freeze: visit.name))
    }
  }
}
