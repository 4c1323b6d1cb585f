import Messages
import Units

/// `/holds`: the keys, jobs, queues and pools that handlers have put on hold.
enum HoldPages {
  static func list(_ visit: RequestContext) async throws -> Page {
    var listing = Listing(visit, searching: "name")
    let list: ListHoldsResponse = try await listing.read(
      Methods.QueueService.listHolds,
      ListHoldsRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter), visit)
    var table = Table(
      "holds", [.init("On hold", .wide), "Requested by", .init("Since", .minor), "Until", .actions])
    for hold in listing.sorted(list.holds, more: list.nextPageToken, by: \.name) {
      table.add(
        hold.id,
        [
          "\(hold.scope.word.lowercased()) \(HTML.code(hold.name))", author(of: hold),
          .time(hold.startTime), .time(hold.untilTime), button(hold, visit),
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

  static func release(_ visit: RequestContext) async throws -> Form {
    var form = Form("Release hold", [], visit, back: .holds)
    form.about = "The held executions start now, although a handler requested a pause."
    form.command = CLICommand("hold release", visit.name)
    try await form.tryOut(visit) { _ in
      let list: ListHoldsResponse = try await visit.read(
        Methods.QueueService.listHolds, ListHoldsRequest(pageSize: 1_000))
      guard let hold = list.holds.first(where: { $0.id == visit.name }) else { return "" }
      // Lists cannot select executions by key or pool.
      let (scope, isExact) = (hold.scope.word.lowercased(), [.job, .queue].contains(hold.scope))
      let effect = isExact ? AffectedWork.unblocked : "can start if the \(scope) is '\(hold.name)'"
      let wider = FilterText.term("job", hold.scope == .key ? hold.job : "")
      return try await visit.plan(
        [.waiting(effect)], of: isExact ? FilterText.term(scope, hold.name) : wider)
    }
    return form.submits("Release", done: "Hold released.") { _ in
      try await visit.perform(
        Methods.QueueService.releaseHold, ReleaseHoldRequest(hold: visit.name))
    }
  }

  /// Returns a banner for the page of a queue or a pool, or nothing if it is not on hold.
  static func callout(_ scope: Hold.Scope, _ name: String, _ visit: RequestContext) async throws
    -> HTML
  {
    let list: ListHoldsResponse? = try await visit.readIfServed(
      Methods.QueueService.listHolds,
      ListHoldsRequest(filter: "scope = \(scope.word) AND \(FilterText.term("name", name))"))
    guard let hold = list?.holds.first else { return "" }
    return .callout(
      .paused,
      .line("A handler has put this on hold until \(HTML.time(hold.untilTime))", author(of: hold)),
      actions: button(hold, visit))
  }

  private static func author(of hold: HoldRecord) -> HTML {
    hold.job.isEmpty
      ? "" : "\(HTML.link(hold.job, .job(hold.job))) \(HTML.execution(hold.execution))"
  }

  private static func button(_ hold: HoldRecord, _ visit: RequestContext) -> HTML {
    let own =
      switch hold.scope {
      case .pool: visit.overCluster
      case .queue: visit.over(queue: hold.name)
      default: visit.over(module: nil, queue: nil, name: hold.job)
      }
    return own.button("Release…", .holds / hold.id / "release")
  }
}
