import Messages
import Units

/// The overview's table of what needs a person: one row for each job.
struct Attention {
  private static let mostJobs = 8
  /// A shorter wait for a free worker is a queue at work.
  private static let longWait = Timeout.minutes(5)

  private let visit: Visit
  private(set) var table = Table(
    "attention", ["State", "Job", .init("Why", .wide), "Since", .actions])
  private(set) var jobs = Set<String>()
  /// Whether the node had to read executions that no index finds.
  private(set) var wasCostly = false

  init(_ visit: Visit) async throws {
    self.visit = visit
    try await addDeadLetters()
    try await addStuck()
  }

  private mutating func addDeadLetters() async throws {
    // One job's flood must not hide the others, so a second list leaves out the jobs that are known.
    for _ in 0..<2 where jobs.count < Attention.mostJobs {
      wasCostly = !jobs.isEmpty
      let others = FilterText.all(jobs.sorted().map { FilterText.term("job", $0, "!=") })
      let list = try await visit.executions("dead_letter = true", others, most: 200)
      for newest in list.executions
      where jobs.count < Attention.mostJobs && jobs.insert(newest.job).inserted {
        add(
          newest, of: list.executions.count { $0.job == newest.job },
          isAll: list.nextPageToken.isEmpty)
      }
      if list.nextPageToken.isEmpty { break }
    }
  }

  private mutating func add(_ newest: Execution, of count: Int, isAll: Bool) {
    let filter = FilterText.all([FilterText.term("job", newest.job), "dead_letter = true"])
    let all = HTML.link(
      count.of("dead letter") + (isAll ? "" : " or more"), .executions(where: filter))
    let isOnly = count == 1 && isAll
    let requeue =
      isOnly
      ? Link.execution(newest.id) / "requeue"
      : (.executions / "-" / "requeue").with("filter", filter)
    let discard = (Link.executions / "-" / "discard").with("filter", filter)
    table.add(
      "dead " + newest.job,
      [
        newest.badge, .link(newest.job, .execution(newest.id)),
        .line(newest.why, isOnly ? nil : all),
        .time(newest.endTime),
        visit.button("Requeue…", requeue) + visit.button("Discard…", discard),
      ])
  }

  /// Jobs whose oldest execution does not get its turn. Behind a backlog they are found by the queues'
  /// counts, since searching for "any other job" would read every execution of the backlog.
  private mutating func addStuck() async throws {
    let first = try await visit.executions("state = PENDING", most: 20, oldestFirst: true)
    var (oldest, stuck) = (first.executions, [(queue: String, depth: Queue.Depth)]())
    if !first.nextPageToken.isEmpty {
      let list: ListQueuesResponse = try await visit.read(
        Methods.QueueService.listQueues, ListQueuesRequest(pageSize: 200))
      for queue in list.queues {
        stuck += queue.depths.filter {
          isStuck(Waiting.Reason(protoName: $0.reason), since: $0.oldestTime)
        }
        .map { (queue.name, $0) }
      }
      for name in Set(stuck.map(\.queue)).subtracting(oldest.map(\.queue)).sorted().prefix(4) {
        let scope = FilterText.term("queue", name)
        oldest += try await visit.executions("state = PENDING", scope, most: 5, oldestFirst: true)
          .executions
      }
    }
    var seen = Set<String>()
    oldest = oldest.filter { seen.count < Attention.mostJobs && seen.insert($0.job).inserted }
    for execution in try await visit.withReasons(oldest) {
      guard let reason = execution.waiting?.reason, isStuck(reason, since: execution.dueTime) else {
        continue
      }
      jobs.insert(execution.job)
      let counted = reason == .behind ? Waiting.Reason.noCapacity : reason
      stuck.removeAll { $0.queue == execution.queue && $0.depth.reason == counted.word }
      table.add(
        "stuck " + execution.job,
        [
          execution.badge, .link(execution.job, .execution(execution.id)), execution.why,
          .time(execution.dueTime), WayOut.button(execution, visit),
        ])
    }
    for (queue, depth) in stuck.prefix(Attention.mostJobs) {
      table.add(
        "queue \(queue) \(depth.reason)",
        [
          Badge.html(state: "PENDING"), .link("in the queue \(queue)", .queue(queue)),
          "\(HTML.code(depth.reason)) \(depth.count.of("execution"))", .time(depth.oldestTime), "",
        ])
    }
  }

  /// A freeze and a hold stand above every page.
  private func isStuck(_ reason: Waiting.Reason?, since: Instant?) -> Bool {
    guard let reason, ![.frozen, .held, .notBefore].contains(reason) else { return false }
    return WayOut.needPerson.contains(reason)
      || visit.now - (since ?? visit.now) > Attention.longWait
  }
}
