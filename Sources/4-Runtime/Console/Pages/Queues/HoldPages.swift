import Messages
import Units

/// `/holds`: the keys, jobs, queues and pools that handlers have put on hold.
enum HoldPages {
  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListHoldsResponse = try await listing.read(
      Methods.QueueService.listHolds,
      ListHoldsRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter), context
    )
    var table = Table(
      "holds", [.init("On hold", .wide), "Requested by", .init("Since", .minor), "Until", .actions])
    for hold in listing.sorted(list.holds, more: list.nextPageToken, by: \.name) {
      table.add(
        hold.id,
        [
          "\(hold.scope.word.lowercased()) \(HTML.code(hold.name))", author(of: hold),
          .time(hold.startTime), .time(hold.untilTime), button(hold, context),
        ])
    }
    let hint: HTML = "No holds. A handler can temporarily put its key, job, queue or pool on hold."
    return Page(
      "Holds",
      [
        .heading("Holds"), QueuePages.tabs(.holds),
        listing.box(example: "Search by name, or filter: job = sync"),
        table.html(ifEmpty: listing.nothing("hold", otherwise: hint)),
        listing.pager(list.nextPageToken),
      ])
  }

  static func release(_ context: RequestContext) async throws -> Form {
    var form = Form("Release hold", [], context, back: .holds)
    form.about = "The held executions start now, although a handler requested a pause."
    form.command = CLICommand("hold release", context.name)
    try await form.tryOut(context) { _ in
      let list: ListHoldsResponse = try await context.read(
        Methods.QueueService.listHolds, ListHoldsRequest(pageSize: 1_000))
      guard let hold = list.holds.first(where: { $0.id == context.name }) else { return "" }
      // Lists cannot select executions by key or pool.
      let (scope, isExact) = (hold.scope.word.lowercased(), [.job, .queue].contains(hold.scope))
      let effect = isExact ? AffectedWork.unblocked : "can start if the \(scope) is '\(hold.name)'"
      let wider = FilterText.term("job", hold.scope == .key ? hold.job : "")
      return try await context.plan(
        [.waiting(effect)], of: isExact ? FilterText.term(scope, hold.name) : wider)
    }
    return form.submits("Release", done: "Hold released.") { _ in
      try await context.perform(
        Methods.QueueService.releaseHold, ReleaseHoldRequest(hold: context.name))
    }
  }

  /// Returns a banner for the page of a queue or a pool, or nothing if it is not on hold.
  static func callout(_ scope: Hold.Scope, _ name: String, _ context: RequestContext) async throws
    -> HTML
  {
    let list: ListHoldsResponse? = try await context.readIfServed(
      Methods.QueueService.listHolds,
      ListHoldsRequest(filter: "scope = \(scope.word) AND \(FilterText.term("name", name))"))
    guard let hold = list?.holds.first else { return "" }
    return .callout(
      .paused,
      .line("A handler has put this on hold until \(HTML.time(hold.untilTime))", author(of: hold)),
      actions: button(hold, context))
  }

  private static func author(of hold: HoldRecord) -> HTML {
    hold.job.isEmpty
      ? "" : "\(HTML.link(hold.job, .job(hold.job))) \(HTML.execution(hold.execution))"
  }

  private static func button(_ hold: HoldRecord, _ context: RequestContext) -> HTML {
    let own =
      switch hold.scope {
      case .pool: context.over(team: TeamName.owning(hold.name))
      case .queue: context.over(queue: hold.name)
      default: context.over(module: nil, queue: nil, name: hold.job)
      }
    return own.button("Release…", .holds / hold.id / "release")
  }
}
