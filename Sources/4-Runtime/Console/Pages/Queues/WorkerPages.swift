import Messages
import Units

/// `/workers`: the capacity of each worker and the jobs that it is running.
enum WorkerPages {
  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListWorkersResponse = try await listing.read(
      Methods.WorkerService.listWorkers,
      ListWorkersRequest(pageToken: listing.pageToken, filter: listing.filter), context)
    let absent = try await HostPages.readAbsent(context)
    let table = try await table(list.workers, hosts: absent.hosts, context)
    let free = list.workers.filter {
      $0.state == .active && $0.problem.isEmpty && !$0.isAway(among: absent.hosts)
    }
    .reduce(0) {
      $0 + max(0, Int($1.capacity) - Int($1.busy))
    }
    let isWhole = listing.pageToken.isEmpty && list.nextPageToken.isEmpty
    let summary =
      "\(list.workers.count.of("worker")) with \(free.of("idle slot"))\(isWhole ? "" : " on this page")"
    let nothing = listing.nothing(
      "worker",
      otherwise: """
        No workers are connected, so no jobs can run. Add a host, or start a node with <code>--workers \
        4</code>.
        """)
    return Page(
      "Workers",
      [
        .heading(
          "Workers", about: table.isEmpty ? "" : .text(summary),
          actions: [JoinForm.button(isMain: true, context)]
        ),
        HostPages.tabs(.workers),
        listing.box(example: "Search by name, or filter: draining = true"),
        table.html(ifEmpty: nothing),
        listing.pager(list.nextPageToken, list.note), HostPages.section(absent: absent, context),
      ])
  }

  /// - Parameter showsFeatures: whether each row lists the worker's features and users.
  static func table(
    _ workers: [Worker], hosts: [Host], showsFeatures: Bool = false, _ context: RequestContext
  )
    async throws -> Table
  {
    let jobs = try await runningJobs(of: workers, context)
    var table = Table(
      "workers",
      [
        "Worker", "State", "Slots", .init("Accepts", .wide), .init("Running", .named),
        .init("Host", .minor), .actions,
      ])
    for (index, worker) in workers.sorted(by: { $0.name < $1.name }).enumerated() {
      // Viewers cannot see session IDs.
      let link = Link.workers / (worker.id.isEmpty ? worker.name : worker.id)
      let idle: HTML? = worker.seenTime.map {
        Badge.html("Not polling for work", .warning) + " since \(HTML.time($0))"
      }
      let problem: HTML? =
        worker.problem.isEmpty
        ? nil : Badge.html("Cannot start jobs", .warning) + HTML.text(" \(worker.problem)")
      let slots: HTML = """
        <meter aria-label="Busy" value="\(worker.busy)" max="\(max(1, worker.capacity))"></meter> \
        \(worker.busy) of \(worker.capacity) busy
        """
      let leases = HTML(
        worker.leases.prefix(3).map { lease -> HTML in
          "<div>\(HTML.job(jobs[lease.execution] ?? "")) \(HTML.execution(lease.execution))</div>"
        })
      table.add(
        worker.id.isEmpty ? "\(worker.name) \(index)" : worker.id,
        [
          .excerpt(worker.name),
          worker.isAway(among: hosts) ? Badge.html("AWAY", .warning) : Badge.html(worker.state),
          slots,
          .line(
            problem ?? idle, worker.drain.map { .excerpt($0.note) }, serves(worker),
            .labels(Array(worker.labels.prefix(6))) + rest(worker.labels.count - 6))
            + (showsFeatures ? abilities(worker) : ""),
          // Without a placeholder, the column would appear and disappear with each short run.
          worker.busy == 0 && context.overCluster.may(.viewer)
            ? .muted("idle") : leases + rest(worker.leases.count - 3),
          .link(markup: .excerpt(worker.hostLabel), .host(worker.hostLabel)),
          worker.state == .active
            ? context.overCluster.button("Drain…", link / "drain")
            : context.overCluster.formButton("Resume…", link / "resume"),
        ])
    }
    return table
  }

  /// Maps the IDs of running executions to their jobs, because a worker's leases have only the IDs.
  /// Executions beyond the first page are shown without a job.
  private static func runningJobs(of workers: [Worker], _ context: RequestContext) async throws
    -> [String: String]
  {
    guard workers.contains(where: { !$0.leases.isEmpty }) else { return [:] }
    let list: ListExecutionsResponse? = try await context.readIfServed(
      Methods.ExecutionService.listExecutions,
      ListExecutionsRequest(pageSize: 500, filter: "state = RUNNING"))
    return Dictionary((list?.executions ?? []).map { ($0.id, $0.job) }) { first, _ in first }
  }

  private static func rest(_ count: Int) -> HTML { count > 0 ? " and \(count.grouped) more" : "" }

  /// Renders a list of names. The API returns `…` for each name that the user may not see.
  private static func some(_ names: [String], limit: Int = 5) -> HTML {
    let shown = names.filter { $0 != "…" }.prefix(limit)
    guard !shown.isEmpty else { return "not visible to your role" }
    return HTML(shown.map { "<code>\(HTML.excerpt($0, bytes: 80))</code>" }, separator: ", ")
      + rest(names.count - shown.count)
  }

  private static func abilities(_ worker: Worker) -> HTML {
    guard let found = worker.capabilities, !found.features.isEmpty else { return "" }
    let users: HTML =
      found.users.isEmpty
      ? ""
      : found.users.contains("*")
        ? "Can run as any user. " : "Can run as \(some(found.userNames)). "
    return #"<p class="hint">\#(users)Features: \#(some(found.features, limit: 12))</p>"#
  }

  static func serves(_ worker: Worker) -> HTML {
    let queues: HTML = worker.queues.isEmpty ? "all queues" : "queues \(some(worker.queues))"
    let named = worker.handlers.map {
      [$0.name, $0.version, $0.bundle.prefix(bytes: 12)].filter { !$0.isEmpty }.joined(
        separator: " ")
    }
    let runtimes = worker.capabilities?.runtimes ?? []
    let functions: HTML = runtimes.isEmpty ? "" : "; functions in \(some(runtimes))"
    if named == ["*"] { return queues + "; module handlers" + functions }
    // A scoped role cannot see `*` either, so nothing is known about these handlers.
    return queues + (named.allSatisfy { $0 == "…" } ? "" : "; handlers \(some(named))") + functions
  }

  static func drain(_ context: RequestContext) async throws -> Form {
    let worker = try await find(context)
    var form = Form("Drain worker \(worker.name)", [.note], context, back: .workers)
    form.about =
      """
      The worker finishes its \(worker.busy.of("running execution")) and receives no new ones \
      until it is resumed or restarts. Before a reboot, \
      \(HTML.link("drain its host", Link.host(worker.hostLabel) / "drain")) instead.
      """
    form.command = CLICommand("worker drain", worker.name).option("note", form["note"])
    try await form.tryOut(context) { _ in
      try await context.plan([.running()], of: FilterText.term("worker", worker.name))
    }
    return form.submits("Drain", done: "Draining \(worker.name).") { values in
      try await context.perform(
        Methods.WorkerService.drainWorker,
        DrainWorkerRequest(worker: context.name, note: values.text("note")))
    }
  }

  static func resume(_ context: RequestContext) async throws -> Form {
    let worker = try await find(context)
    var form = Form("Resume worker \(worker.name)", [], context, back: .workers)
    form.command = CLICommand("worker drain", worker.name).flag("undo")
    let queues = worker.queues.map { FilterText.term("queue", $0) }.joined(separator: " OR ")
    try await form.tryOut(context) { _ in try await context.plan([.offered], of: queues) }
    return form.submits("Resume", done: "Resumed \(worker.name).") { _ in
      let resumed: Worker = try await context.write(
        Methods.WorkerService.drainWorker, DrainWorkerRequest(worker: context.name, undo: true))
      guard resumed.state != .active else { return }
      throw Failure.field(
        "worker", .fieldInvalid,
        "host '\(worker.hostLabel)' is in maintenance: resume it on its page")
    }
  }

  private static func find(_ context: RequestContext) async throws -> Worker {
    try await context.read(Methods.WorkerService.getWorker, GetWorkerRequest(worker: context.name))
  }
}

extension Worker {
  /// The name of the worker's host.
  fileprivate var hostLabel: String {
    [labels.last { $0.key == "host" }?.value ?? "", host, name].first { !$0.isEmpty } ?? ""
  }

  /// Returns whether the worker's host is offline. The API reports an unresponsive worker as active
  /// while its session lasts, so only the host shows the problem.
  fileprivate func isAway(among hosts: [Host]) -> Bool {
    hosts.contains { $0.state == .away && $0.name == hostLabel }
  }
}
