import Messages
import Units

/// The schedules that a page's module and search select, with their jobs. They are read whole, since
/// the API neither sorts nor counts a selection of schedules.
struct ScheduleCatalog {
  static let pageSize: UInt32 = 1_000
  static let maxPages = 5

  var listing: Listing
  /// What the node selects by. Plain words are searched here.
  let filter: String
  private(set) var schedules: [Schedule] = []
  private(set) var jobs: [String: JobSummary] = [:]
  /// How many schedules that `filter` selects have each expression.
  private(set) var expressionCounts: [String: Int] = [:]
  /// What the page has to say if there were too many.
  private(set) var remarks: [String] = []

  init(_ visit: RequestContext) async throws {
    listing = Listing(visit, searching: "job", within: [visit.moduleTerm])
    let search = TypedSearch(listing.typed)
    filter = search.isFilter ? listing.filter : visit.moduleTerm
    try await readSchedules(visit)
    guard !schedules.isEmpty else { return }
    for schedule in schedules { expressionCounts[schedule.expression, default: 0] += 1 }
    try await readJobs(visit)
    let words = search.words.map { $0.lowercased() }
    guard !search.isFilter, !words.isEmpty else { return }
    schedules = schedules.filter { schedule in
      let job = jobs[schedule.job]
      let text = [
        schedule.path, schedule.description, schedule.inWords, schedule.zone, job?.module ?? "",
        job?.description ?? "",
      ].joined(separator: " ").lowercased()
      return words.allSatisfy { text.contains($0) }
    }
  }

  private mutating func readSchedules(_ visit: RequestContext) async throws {
    var request = ListSchedulesRequest(pageSize: Self.pageSize, filter: filter)
    for _ in 1...Self.maxPages {
      let page: ListSchedulesResponse = try await listing.read(
        Methods.ScheduleService.listSchedules, request, visit)
      schedules += page.schedules
      request.pageToken = page.nextPageToken
      if page.nextPageToken.isEmpty { return }
    }
    remarks.append(
      "Only the newest \(schedules.count.of("schedule")) are searched and counted here. For the others, "
        + "choose a module or type a filter such as job:backup.")
  }

  private mutating func readJobs(_ visit: RequestContext) async throws {
    var request = SummarizeJobsRequest(pageSize: Self.pageSize, module: visit.module)
    for _ in 1...Self.maxPages {
      let page: SummarizeJobsResponse = try await visit.read(
        Methods.JobService.summarizeJobs, request)
      for job in page.jobs { jobs[job.name] = job }
      request.skip += UInt32(page.jobs.count)
      if request.skip >= page.total { return }
    }
    remarks.append(
      "Modules and outcomes are shown for the first \(jobs.count.of("job")). "
        + "Choose a module for the others."
    )
  }
}

extension RequestContext {
  /// With the roles that cover the schedules of a job, as far as the job is known.
  func over(job name: String, _ summary: JobSummary?) -> RequestContext {
    over(module: summary?.module, queue: summary?.queue, name: name)
  }
}
