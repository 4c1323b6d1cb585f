import Messages
import Units

/// The schedules that match a page's module and search, with their jobs. All of them are read,
/// because the API can neither sort nor count schedules.
struct ScheduleCatalog {
  static let pageSize: UInt32 = 1_000
  static let maxPages = 5

  var listing: Listing
  /// The filter that is sent to the node. Plain words are matched here instead.
  let filter: String
  private(set) var schedules: [Schedule] = []
  private(set) var jobs: [String: JobSummary] = [:]
  /// The number of schedules with each expression, among those that `filter` selects.
  private(set) var expressionCounts: [String: Int] = [:]
  /// Warnings to show if there were too many schedules or jobs to read.
  private(set) var remarks: [String] = []

  init(_ context: RequestContext) async throws {
    listing = Listing(context, searching: "job", within: [context.moduleTerm])
    let search = TypedSearch(listing.typed)
    filter = search.isFilter ? listing.filter : context.moduleTerm
    try await readSchedules(context)
    guard !schedules.isEmpty else { return }
    for schedule in schedules { expressionCounts[schedule.expression, default: 0] += 1 }
    try await readJobs(context)
    let words = search.words.map { $0.lowercased() }
    guard !search.isFilter, !words.isEmpty else { return }
    // A word also matches the schedules that can run on the host of that name.
    var onHost: [String: Set<String>] = [:]
    for word in search.words {
      let request = ListSchedulesRequest(
        pageSize: Self.pageSize,
        filter: FilterText.all([filter, FilterText.term("host", FilterText.term("host", word))]))
      let page: ListSchedulesResponse? = try? await context.read(
        Methods.ScheduleService.listSchedules, request)
      onHost[word.lowercased()] = Set(page?.schedules.map(\.id) ?? [])
    }
    schedules = schedules.filter { schedule in
      let job = jobs[schedule.job]
      let text = [
        schedule.path, schedule.description, schedule.inWords, schedule.zone, job?.module ?? "",
        job?.description ?? "",
      ].joined(separator: " ").lowercased()
      return words.allSatisfy { text.contains($0) || onHost[$0]?.contains(schedule.id) == true }
    }
  }

  private mutating func readSchedules(_ context: RequestContext) async throws {
    var request = ListSchedulesRequest(pageSize: Self.pageSize, filter: filter)
    for _ in 1...Self.maxPages {
      let page: ListSchedulesResponse = try await listing.read(
        Methods.ScheduleService.listSchedules, request, context)
      schedules += page.schedules
      request.pageToken = page.nextPageToken
      if page.nextPageToken.isEmpty { return }
    }
    remarks.append(
      """
      Only the newest \(schedules.count.of("schedule")) are searched and counted. To find the \
      others, choose a module or enter a filter such as job:backup.
      """)
  }

  private mutating func readJobs(_ context: RequestContext) async throws {
    var request = SummarizeJobsRequest(pageSize: Self.pageSize, module: context.module)
    for _ in 1...Self.maxPages {
      let page: SummarizeJobsResponse = try await context.read(
        Methods.JobService.summarizeJobs, request)
      for job in page.jobs { jobs[job.name] = job }
      request.skip += UInt32(page.jobs.count)
      if request.skip >= page.total { return }
    }
    remarks.append(
      """
      Modules and outcomes are shown only for the first \(jobs.count.of("job")). Choose a \
      module to see the others.
      """
    )
  }
}

extension RequestContext {
  /// Narrows the roles to those that cover a job's schedules. Without `summary`, only the job's
  /// name is checked.
  func over(job name: String, _ summary: JobSummary?) -> RequestContext {
    over(module: summary?.module, queue: summary?.queue, name: name)
  }
}
