import Messages
import Units

extension RequestContext {
  func queue() async throws -> Queue {
    try await read(Methods.QueueService.getQueue, GetQueueRequest(queue: name))
  }
}

/// `/queues`: where is it stuck?
enum QueuePages {
  static func list(_ visit: RequestContext) async throws -> Page {
    var listing = Listing(visit, searching: "name")
    // The order of queues is that of their names, whatever it is called.
    let list: ListQueuesResponse = try await listing.read(
      Methods.QueueService.listQueues,
      ListQueuesRequest(
        pageToken: listing.pageToken, filter: listing.filter, orderBy: "create_time asc"), visit)
    var table = Table(
      "queues",
      [
        "Queue", .init("Running", .number), .init("Waiting", .number),
        .init("Why they wait", .wide),
        .init("Oldest", .number), .init("Workers", .number), .actions,
      ])
    for queue in list.queues {
      let reasons = queue.depths.map { "\($0.count.grouped) \(HTML.code($0.reason))" as HTML }
      table.add(
        queue.name,
        [
          .link(queue.name, .queue(queue.name)), running(queue), waiting(queue),
          .line(paused(queue), HTML(reasons, separator: ", ")),
          .duration(queue.oldestPendingTime.map { visit.now - $0 }),
          .count(queue.workers, .workers), pauseButton(queue, visit),
        ])
    }
    return Page(
      "Queues",
      [
        .heading("Queues", actions: [FreezePages.button(visit)]), tabs(.queues),
        listing.box(example: "A part of the name, or paused = true"),
        table.html(
          ifEmpty: listing.nothing(
            "queue",
            otherwise: visit.overCluster.may(.viewer)
              ? "A queue appears with its first job."
              : "Your role covers no queue. "
                + .link("See which of your executions wait", .executions(where: FilterText.waiting))
          )),
        listing.pager(list.nextPageToken, list.note),
      ])
  }

  /// Links between the pages that the navigation has under Queues.
  static func tabs(_ current: Link) -> HTML {
    let all: [(HTML, Link)] = [("Queues", .queues), ("Pools", .pools), ("Holds", .holds)]
    return .tabs("Limits", all.map { ($0, $1, $1 == current) })
  }

  static func one(_ visit: RequestContext) async throws -> Page {
    let queue = try await visit.queue()
    let own = visit.over(queue: queue.name)
    let (link, scope) = (Link.queue(queue.name), FilterText.term("queue", queue.name))
    var depths = Table(
      "depths", ["Reason", .init("Executions", .number), .init("The oldest waits since", .wide)])
    for depth in queue.depths {
      depths.add(
        depth.reason, [.code(depth.reason), .text(depth.count.grouped), .time(depth.oldestTime)])
    }
    let oldest = try await visit.executions(
      scope, FilterText.waiting, maximum: 10, oldestFirst: true
    )
    .executions
    let front = ExecutionsPage.table(
      try await visit.withReasons(oldest), within: scope, changes: .shown, visit)
    let actions = [
      queue.pause == nil ? pauseButton(queue, visit) : "", own.button("Edit…", link / "edit"),
      own.button("Change priorities…", link / "reprioritize"),
      own.button("Purge…", link / "purge"),
    ]
    let held = try await HoldPages.callout(.queue, queue.name, visit)
    let statistics = HTML.facts([
      ("Running", running(queue)), ("Waiting", waiting(queue)),
      ("Workers", .count(queue.workers, .workers)),
      ("Holds at most", .text(queue.depthLimit.grouped)), ("Labels", .labels(queue.labels)),
    ])
    return Page(
      "Queue \(queue.name)",
      [
        .heading(
          "Queue \(queue.name)", about: .excerpt(queue.description, bytes: 4_000), actions: actions),
        .callout(.paused, paused(queue), actions: pauseButton(queue, visit)),
        held, #"<div class="figures">\#(statistics)</div>"#,
        .section("Limits", limits(queue)),
        .section("Why they wait", depths.isEmpty ? "" : depths.html),
        .section(
          "Waiting longest",
          aside: front.isEmpty
            ? ""
            : .link(
              "All \((queue.pending + queue.delayed + queue.blocked).grouped)",
              .executions(where: scope, FilterText.waiting)),
          front.html(ifEmpty: "Nothing waits.")),
      ])
  }

  private static func limits(_ queue: Queue) -> HTML {
    let facts: [(String, HTML?)] = [
      ("Windows", CalendarPages.windows(queue.windows)),
      ("Closed", CalendarPages.closure(of: queue)),
      ("Rate", queue.rate.map { .text($0.summary) }),
      (
        "Running with one key",
        queue.concurrencyPerKey == 0 ? nil : "at most \(queue.concurrencyPerKey.grouped)"
      ),
      (
        "Waiting with one key",
        queue.depthLimitPerKey == 0 ? nil : "at most \(queue.depthLimitPerKey.grouped)"
      ),
      (
        "Weights",
        queue.weights.isEmpty ? nil : .labels(queue.weights.map { Label($0.key, "\($0.weight)") })
      ),
    ]
    return facts.contains { $0.1 != nil } ? .facts(facts) : ""
  }

  private static func running(_ queue: Queue) -> HTML {
    let count = HTML.count(
      queue.running, .executions(where: FilterText.term("queue", queue.name), "state = RUNNING"))
    return "\(count)\(if: queue.concurrency > 0, " of \(queue.concurrency.grouped)")"
  }

  private static func waiting(_ queue: Queue) -> HTML {
    .count(
      queue.pending + queue.delayed + queue.blocked,
      .executions(where: FilterText.term("queue", queue.name), FilterText.waiting))
  }

  private static func paused(_ queue: Queue) -> HTML {
    guard let pause = queue.pause else { return "" }
    return .line(
      "\(Badge.html(state: "PAUSED")) \(HTML.author(of: pause))",
      pause.untilTime.map { "resumes \(HTML.time($0))" })
  }

  private static func pauseButton(_ queue: Queue, _ visit: RequestContext) -> HTML {
    let (link, visit) = (Link.queue(queue.name), visit.over(queue: queue.name))
    return queue.pause == nil
      ? visit.button("Pause…", link / "pause") : visit.post("Resume", link / "resume")
  }
}
