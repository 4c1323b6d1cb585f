import Messages
import Units

extension RequestContext {
  func queue() async throws -> Queue {
    try await read(Methods.QueueService.getQueue, GetQueueRequest(queue: name))
  }
}

/// `/queues`: what is running and waiting in each queue, and why.
enum QueuePages {
  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    // Despite its name, this order sorts queues by name.
    let list: ListQueuesResponse = try await listing.read(
      Methods.QueueService.listQueues,
      ListQueuesRequest(
        pageToken: listing.pageToken, filter: listing.filter, orderBy: "create_time asc"), context)
    var table = Table(
      "queues",
      [
        "Queue", .init("Running", .number), .init("Waiting", .number),
        .init("Waiting reasons", .wide),
        .init("Longest wait", .number), .init("Workers", .number), .actions,
      ])
    for queue in list.queues {
      let reasons = queue.depths.map { "\(DisplayName.of($0.reason)): \($0.count.grouped)" as HTML }
      table.add(
        queue.name,
        [
          .link(queue.name, .queue(queue.name)), running(queue), waiting(queue),
          .line(paused(queue), HTML(reasons, separator: ", ")),
          .duration(queue.oldestPendingTime.map { context.now - $0 }),
          .count(queue.workers, .workers), pauseButton(queue, context),
        ])
    }
    return Page(
      "Queues",
      [
        .heading("Queues", actions: [FreezePages.button(context)]), tabs(.queues),
        listing.box(example: "Search by name, or filter: paused = true"),
        table.html(
          ifEmpty: listing.nothing(
            "queue",
            otherwise: context.overCluster.may(.viewer)
              ? "No queues yet. A queue is created with its first job."
              : "Your role does not cover any queue. "
                + .link("View your waiting executions", .executions(where: FilterText.waiting))
          )),
        listing.pager(list.nextPageToken, list.note),
      ])
  }

  /// Returns the tabs of the Queues section.
  static func tabs(_ current: Link) -> HTML {
    let all: [(HTML, Link)] = [("Queues", .queues), ("Pools", .pools), ("Holds", .holds)]
    return .tabs("Limits", all.map { ($0, $1, $1 == current) })
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let queue = try await context.queue()
    let own = context.over(queue: queue.name)
    let (link, scope) = (Link.queue(queue.name), FilterText.term("queue", queue.name))
    var depths = Table(
      "depths", ["Reason", .init("Executions", .number), .init("Waiting since", .wide)])
    for depth in queue.depths {
      depths.add(
        depth.reason,
        [.text(DisplayName.of(depth.reason)), .text(depth.count.grouped), .time(depth.oldestTime)])
    }
    let oldest = try await context.executions(
      scope, FilterText.waiting, maximum: 10, oldestFirst: true
    )
    .executions
    let front = ExecutionsPage.table(oldest, within: scope, changes: .shown, context)
    let actions = [
      own.button("Edit…", link / "edit", isMain: queue.pause == nil),
      queue.pause == nil ? pauseButton(queue, context) : "",
    ]
    let menu = [
      own.button("Change priority…", link / "reprioritize"), own.button("Purge…", link / "purge"),
    ]
    let resume =
      own.formButton("Resume…", link / "resume", isMain: true)
      + own.permanenceButton(queue.pause, form: link / "pause")
    let held = try await HoldPages.callout(.queue, queue.name, context)
    let statistics = HTML.facts([
      ("Running", running(queue)), ("Waiting", waiting(queue)),
      ("Workers", .count(queue.workers, .workers)),
      ("Max queue length", .text(queue.depthLimit.grouped)), ("Labels", .labels(queue.labels)),
    ])
    return Page(
      "Queue \(queue.name)",
      [
        .heading(
          "Queue \(queue.name)", about: .excerpt(queue.description, bytes: 4_000), actions: actions,
          menu: menu),
        .callout(.paused, paused(queue), actions: resume),
        held, #"<div class="figures">\#(statistics)</div>"#,
        .section("Limits", limits(queue)),
        .section("Waiting reasons", depths.isEmpty ? "" : depths.html),
        .section("Longest waiting", front.html(ifEmpty: "No executions are waiting.")),
      ])
  }

  private static func limits(_ queue: Queue) -> HTML {
    .facts([
      ("Blackout windows", CalendarPages.windows(queue.windows)),
      ("Next blackout", CalendarPages.closure(of: queue)),
      ("Rate", queue.rate.map { .text($0.summary) }),
      ("Max running per key", .nonzero(queue.concurrencyPerKey)),
      ("Max waiting per key", .nonzero(queue.depthLimitPerKey)),
      ("Weights", .labels(queue.weights.map { Label($0.key, "\($0.weight)") })),
    ])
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

  private static func pauseButton(_ queue: Queue, _ context: RequestContext) -> HTML {
    let (link, context) = (Link.queue(queue.name), context.over(queue: queue.name))
    return queue.pause == nil
      ? context.button("Pause…", link / "pause") : context.formButton("Resume…", link / "resume")
  }
}
