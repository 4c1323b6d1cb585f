import Messages
import Units

/// `/search`: searches by ID or ID suffix, by words in a name, description or error, or by filter.
struct SearchPage {
  private struct Hit {
    let name: String
    let link: Link
    var about = ""
    var badge = HTML()
    var action = HTML()
  }

  private static let maxShown = 10
  /// The maximum number of records that are read for each kind whose descriptions the API cannot
  /// search.
  private static let maxRead: UInt32 = 500
  private static let maxGuesses: UInt64 = 32

  private let context: RequestContext
  private let text: String
  private let words: [String]
  private var sections: [HTML] = []
  /// Links that continue the searches that stopped early.
  private var unfinished: [HTML] = []

  static func render(_ context: RequestContext) async throws -> Page {
    let text = context.input["q"].trimmed.prefix(bytes: 400)
    let search = TypedSearch(text, fields: ExecutionQuery.fields)
    var page = SearchPage(context: context, text: text, words: search.words)
    if search.isFilter {
      page.add("Filter", [Hit(name: "Executions where " + text, link: .executions(where: text))])
    }
    if !text.isEmpty {
      try await page.findIDs()
      try await page.findJobs()
      try await page.findErrors()
      try await page.findEvents()
      try await page.findOthers()
    }
    let box: HTML = """
      <form class="filter" action="\(context.here.withoutQuery)"><input name="q" \
      aria-label="Search terms" value="\(value: text)" spellcheck="false" \
      autocapitalize="off"><button>Search</button></form>
      """
    let nothing: HTML = """
      <p class="empty">\(if: !text.isEmpty, "No results. ")Enter an ID or its last seven \
      characters, words from a name, description or error, or a filter.</p>
      """
    let further = HTML(page.unfinished, separator: ", ")
    let logs = HTML.link("Search the logs of a job", Link("logs").with("q", text))
    return Page(
      "Search", refresh: 0,
      [
        .heading("Search"), box,
        page.sections.isEmpty ? nothing : #"<div id="found">\#(page.sections)</div>"#,
        further.isEmpty
          ? ""
          : #"<p class="note">Only recent records were searched. Continue in \#(further).</p>"#,
        #"<p class="note">This search does not cover logs. \#(logs).</p>"#,
      ])
  }

  /// - Parameter more: a link to the remaining results.
  private mutating func add(_ title: String, _ hits: [Hit], more: HTML = "") {
    guard !hits.isEmpty else { return }
    func list(_ hits: ArraySlice<Hit>) -> HTML {
      let items = hits.map { hit -> HTML in
        let about = HTML.muted(.excerpt(hit.about))
        return "<li>\(HTML.link(hit.name, hit.link)) \(hit.badge) \(about) \(hit.action)</li>"
      }
      return hits.isEmpty ? "" : #"<ul class="hits">\#(items)</ul>"#
    }
    let rest = hits.dropFirst(SearchPage.maxShown)
    sections.append(
      .section(
        title, aside: more,
        list(hits.prefix(SearchPage.maxShown)) + .fold("\(rest.count) more", list(rest))))
  }

  /// Adds the records that contain all search words.
  private mutating func sift(_ title: String, _ records: [Hit]?, next: String?, _ list: Link) {
    let wanted = words.map { $0.lowercased() }
    let hits = (records ?? []).filter { record in
      let text = (record.name + " " + record.about).lowercased()
      return wanted.allSatisfy { text.contains($0) }
    }
    add(title, hits.sorted { $0.name < $1.name })
    if next?.isEmpty == false {
      unfinished.append(.link(title.lowercased(), list.with("filter", text)))
    }
  }

  /// Returns the possible IDs with the given suffix, newest first. An ID begins with its log index,
  /// and the seven characters that lists show omit the high bits. `next` is the `index` from which
  /// to continue.
  static func ids(endingIn text: String, upTo index: UInt64) -> (ids: [String], next: UInt64?) {
    let end = text.drop { "….".contains($0) }
    guard (7...13).contains(end.count), end.contains(where: \.isNumber) || end.count < text.count,
      let low = RecordID(text: String(repeating: "0", count: 13 - end.count) + end)
    else { return ([], nil) }
    guard end.count < 13 else { return ([low.text], nil) }
    let bits = UInt64(5 * end.count)
    let newest = min(index, 1 << 48 - 1) >> (bits - 16)
    let oldest = newest - min(newest, maxGuesses - 1)
    return (
      (oldest...newest).reversed().map { RecordID($0 << bits | low.rawValue).text },
      oldest == 0 ? nil : oldest << (bits - 16) - 1
    )
  }

  private mutating func findIDs() async throws {
    let applied = try await context.node.identify(within: .seconds(5)).index
    let guesses = SearchPage.ids(
      endingIn: text, upTo: UInt64(context.input["page"]) ?? UInt64(applied) ?? 0)
    var hits: [Hit] = []
    for id in guesses.ids {
      if let one = try await context.executionIfStored(id) {
        hits.append(
          Hit(
            name: "\(one.job) \(id)", link: .execution(id), about: DisplayName.error(one.error),
            badge: one.badge))
      }
      if let one: Event = try await context.readIfServed(
        Methods.EventService.getEvent, GetEventRequest(event: id))
      {
        hits.append(Hit(name: "\(one.name) \(id)", link: .event(id), about: "event"))
      }
      if let one: Operation = try await context.readIfServed(
        Methods.OperationService.getOperation, GetOperationRequest(operation: id))
      {
        hits.append(Hit(name: "Operation \(id)", link: .operation(id), about: one.description))
      }
    }
    add("Matching IDs", hits)
    if let next = guesses.next {
      unfinished.append(.link("older IDs", context.here.with("page", String(next))))
    }
  }

  private mutating func findJobs() async throws {
    let list: SummarizeJobsResponse = try await context.read(
      Methods.JobService.summarizeJobs,
      SummarizeJobsRequest(
        pageSize: UInt32(SearchPage.maxShown),
        words: words.flatMap { $0.split(whereSeparator: \.isWhitespace) }.prefix(32).joined(
          separator: " ")))
    let hits = list.jobs.map { job in
      Hit(
        name: job.name, link: .job(job.name), about: job.description,
        badge: job.failingSince == nil ? "" : Badge.html("FAILING", .failed),
        action: .link("Search its logs", Link("logs").with("job", job.name)))
    }
    let all = Link.jobs.with("filter", text)
    add(
      "Jobs", hits,
      more: list.total > hits.count ? .link("View all \(list.total.of("job"))", all) : "")
    if list.note?.stoppedEarly == true { unfinished.append(.link("jobs", all)) }
    let named = FilterText.words(words, in: ["name"])
    let schedules: ListSchedulesResponse = try await context.read(
      Methods.ScheduleService.listSchedules,
      ListSchedulesRequest(pageSize: UInt32(SearchPage.maxShown), filter: named))
    add(
      "Schedules", schedules.schedules.map { Hit(name: $0.path, link: $0.link) },
      more: schedules.nextPageToken.isEmpty
        ? "" : .link("More schedules", Link.schedules.with("filter", named)))
  }

  private mutating func findErrors() async throws {
    let list = try await context.executions(
      FilterText.all(words.map { FilterText.term("error", $0, ":") }), maximum: 5)
    let hits = list.executions.map {
      Hit(
        name: $0.job, link: .execution($0.id), about: DisplayName.error($0.error),
        badge: "\($0.badge) \(HTML.time($0.endTime))")
    }
    add(
      "Recent errors", hits,
      more: .link("View all matching executions", .executions(where: text)))
    if list.note?.stoppedEarly == true {
      unfinished.append(.link("executions", .executions(where: text)))
    }
  }

  /// Searches the event types and also the latest events, because an event does not need a type.
  private mutating func findEvents() async throws {
    let types: ListEventTypesResponse? = try await context.readIfServed(
      Methods.EventService.listEventTypes, ListEventTypesRequest(pageSize: SearchPage.maxRead))
    sift(
      "Event types",
      types?.eventTypes.map { Hit(name: $0.name, link: $0.link, about: $0.description) },
      next: types?.nextPageToken, .eventTypes)
    let list: ListEventsResponse? = try await context.readIfServed(
      Methods.EventService.listEvents,
      ListEventsRequest(
        pageSize: 200,
        filter: FilterText.all(["system = false", FilterText.words(words, in: ["name"])]),
        omitPayloads: true))
    let names = Set((list?.events ?? []).map(\.name)).sorted()
    add("Events", names.map { Hit(name: $0, link: Link.events.with("name", $0)) })
    if list?.nextPageToken.isEmpty == false {
      unfinished.append(.link("events", Link.events.with("filter", text)))
    }
  }

  private mutating func findOthers() async throws {
    let size = SearchPage.maxRead
    let workers: ListWorkersResponse? = try await context.readIfServed(
      Methods.WorkerService.listWorkers, ListWorkersRequest(pageSize: size))
    let hosts = workers?.workers.map { worker in
      Hit(
        name: worker.name, link: Link.workers.with("filter", FilterText.term("name", worker.name)),
        about: worker.labels.last { $0.key == "host" }?.value ?? worker.host,
        badge: Badge.html(worker.state))
    }
    sift("Workers", hosts, next: workers?.nextPageToken, .workers)
    let known: ListHostsResponse? = try await context.readIfServed(
      Methods.HostService.listHosts, ListHostsRequest(pageSize: size, filter: "state = AWAY"))
    sift(
      "Offline hosts", known?.hosts.map { Hit(name: $0.name, link: .host($0.name)) },
      next: known?.nextPageToken, .hosts)
    let modules: ListModulesResponse? = try await context.readIfServed(
      Methods.ModuleService.listModules, ListModulesRequest(pageSize: size))
    sift(
      "Modules",
      modules?.modules.map { Hit(name: $0.name, link: .module($0.name), about: $0.description) },
      next: modules?.nextPageToken, .modules)
    let queues: ListQueuesResponse? = try await context.readIfServed(
      Methods.QueueService.listQueues, ListQueuesRequest(pageSize: size))
    sift(
      "Queues",
      queues?.queues.map { Hit(name: $0.name, link: .queue($0.name), about: $0.description) },
      next: queues?.nextPageToken, .queues)
    let consumers: ListConsumersResponse? = try await context.readIfServed(
      Methods.ConsumerService.listConsumers, ListConsumersRequest(pageSize: size))
    sift(
      "Consumers",
      consumers?.consumers.map { Hit(name: $0.name, link: $0.link, about: $0.description) },
      next: consumers?.nextPageToken, .consumers)
  }
}
