import Messages
import Units

/// `/workers`: who has room, and what keeps the others busy.
enum WorkerPages {
  static func list(_ visit: RequestContext) async throws -> Page {
    var listing = Listing(visit, searching: "name")
    let list: ListWorkersResponse = try await listing.read(
      Methods.WorkerService.listWorkers,
      ListWorkersRequest(pageToken: listing.pageToken, filter: listing.filter), visit)
    let absent = try await HostPages.readAbsent(visit)
    let table = table(list.workers, hosts: absent.hosts, visit)
    let free = list.workers.filter { $0.state == .active && !$0.isAway(among: absent.hosts) }
      .reduce(0) {
        $0 + max(0, Int($1.capacity) - Int($1.busy))
      }
    let isWhole = listing.pageToken.isEmpty && list.nextPageToken.isEmpty
    let summary =
      "\(list.workers.count.of("worker")) with \(free.of("idle slot"))\(isWhole ? "" : " on this page")"
    let joining: HTML = """
      <p class="note">To add a host, run on it what <code>clusterctl worker join-command HOST</code> \
      prints.</p>
      """
    let nothing = listing.nothing(
      "worker",
      otherwise:
        "No worker is connected, so nothing runs. Start a node with <code>--workers 4</code>.")
    return Page(
      "Workers",
      [
        .heading("Workers", about: table.isEmpty ? "" : .text(summary)),
        HostPages.tabs(.workers),
        listing.box(example: "A part of the name, or draining = true"),
        table.html(ifEmpty: nothing),
        listing.pager(list.nextPageToken, list.note), HostPages.section(absent: absent, visit),
        visit.overCluster.may(.admin) ? joining : "",
      ])
  }

  static func table(_ workers: [Worker], hosts: [Host], _ visit: RequestContext) -> Table {
    var table = Table(
      "workers",
      [
        "Worker", "State", "Slots", .init("Serves", .wide), .init("Runs", .named),
        .init("Host", .minor), .actions,
      ])
    for (index, worker) in workers.sorted(by: { $0.name < $1.name }).enumerated() {
      // Viewers are not shown the ids of sessions.
      let link = Link.workers / (worker.id.isEmpty ? worker.name : worker.id)
      let idle: HTML? = worker.seenTime.map {
        Badge.html("asks for no work", .warning) + " since \(HTML.time($0))"
      }
      let slots: HTML = """
        <meter aria-label="Busy" value="\(worker.busy)" max="\(max(1, worker.capacity))"></meter> \
        \(worker.busy) of \(worker.capacity) busy
        """
      let leases = HTML(worker.leases.prefix(3).map { .execution($0.execution) }, separator: " ")
      table.add(
        worker.id.isEmpty ? "\(worker.name) \(index)" : worker.id,
        [
          .excerpt(worker.name),
          worker.isAway(among: hosts) ? Badge.html("AWAY", .warning) : Badge.html(worker.state),
          slots,
          .line(
            idle, worker.drain.map { .excerpt($0.note) }, serves(worker),
            .labels(Array(worker.labels.prefix(6))) + rest(worker.labels.count - 6))
            + abilities(worker),
          // The column would come and go with each short run.
          worker.busy == 0 && visit.overCluster.may(.viewer)
            ? .muted("nothing") : leases + rest(worker.leases.count - 3),
          .link(markup: .excerpt(worker.hostLabel), .host(worker.hostLabel)),
          worker.state == .active
            ? visit.overCluster.button("Drain…", link / "drain")
            : visit.overCluster.post("Resume", link / "resume"),
        ])
    }
    return table
  }

  private static func rest(_ count: Int) -> HTML { count > 0 ? " and \(count.grouped) more" : "" }

  /// The API writes `…` for each name that the visitor may not see.
  private static func some(_ names: [String], limit: Int = 5) -> HTML {
    let shown = names.filter { $0 != "…" }.prefix(limit)
    guard !shown.isEmpty else { return "outside your role" }
    return HTML(shown.map { "<code>\(HTML.excerpt($0, bytes: 80))</code>" }, separator: ", ")
      + rest(names.count - shown.count)
  }

  private static func abilities(_ worker: Worker) -> HTML {
    guard let found = worker.capabilities, !found.features.isEmpty else { return "" }
    let users: HTML =
      found.users.isEmpty
      ? "" : found.users.contains("*") ? "as any user; " : "as \(some(found.userNames)); "
    return #"<p class="hint">\#(users)features \#(some(found.features, limit: 12))</p>"#
  }

  static func serves(_ worker: Worker) -> HTML {
    let queues: HTML = worker.queues.isEmpty ? "every queue" : "queues \(some(worker.queues))"
    let named = worker.handlers.map {
      [$0.name, $0.version, $0.bundle.prefix(bytes: 12)].filter { !$0.isEmpty }.joined(
        separator: " ")
    }
    let runtimes = worker.capabilities?.runtimes ?? []
    let functions: HTML = runtimes.isEmpty ? "" : "; functions in \(some(runtimes))"
    if named == ["*"] { return queues + ", the handlers of modules" + functions }
    // A narrowed role is not shown `*` either, so nothing is known about these handlers.
    return queues + (named.allSatisfy { $0 == "…" } ? "" : "; handlers \(some(named))") + functions
  }

  static func drain(_ visit: RequestContext) async throws -> Form {
    let worker = try await find(visit)
    var form = Form("Drain the worker \(worker.name)", [.note], visit, back: .workers)
    form.about =
      "It finishes its \(worker.busy.of("execution")) and gets no new ones until it is resumed."
    form.command = CLICommand("worker drain", worker.name).option("note", form["note"])
    return form.submits("Drain", done: "\(worker.name) drains.") { values in
      try await visit.perform(
        Methods.WorkerService.drainWorker,
        DrainWorkerRequest(worker: visit.name, note: values.text("note")))
    }
  }

  static func resume(_ visit: RequestContext) async throws -> Form {
    let worker = try await find(visit)
    var form = Form("Resume the worker \(worker.name)", [], visit, back: .workers)
    form.command = CLICommand("worker drain", worker.name).flag("undo")
    return form.submits("Resume", done: "\(worker.name) takes work again.") { _ in
      try await visit.perform(
        Methods.WorkerService.drainWorker, DrainWorkerRequest(worker: visit.name, undo: true))
    }
  }

  private static func find(_ visit: RequestContext) async throws -> Worker {
    try await visit.read(Methods.WorkerService.getWorker, GetWorkerRequest(worker: visit.name))
  }
}

extension Worker {
  /// The name of the host that it belongs to.
  fileprivate var hostLabel: String {
    [labels.last { $0.key == "host" }?.value ?? "", host, name].first { !$0.isEmpty } ?? ""
  }

  /// The API calls a silent worker ACTIVE, because its session lives on. Its host shows the silence.
  fileprivate func isAway(among hosts: [Host]) -> Bool {
    hosts.contains { $0.state == .away && $0.name == hostLabel }
  }
}
