import Messages
import Units

/// The pages for the runner role: the jobs that the user may run, and the user's own runs.
enum SelfService {
  typealias Render = @Sendable (RequestContext) async throws -> Page

  static let address = Link("self-service")
  private static let maxRuns: UInt32 = 20

  /// Replaces a page with the list of jobs to run, for users who could see nothing on that page.
  static func instead(of render: @escaping Render) -> Render {
    { visit in visit.isOnlyRunner ? try await list(visit) : try await render(visit) }
  }

  static func list(_ visit: RequestContext) async throws -> Page {
    let search = visit.input["q"].trimmed.prefix(bytes: 400)
    var listing = Listing(visit, searching: "name", within: [FilterText.search(search, in: "name")])
    let list: ListJobsResponse = try await listing.read(
      Methods.JobService.listJobs,
      ListJobsRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter), visit)
    var table = Table("jobs", ["Job", .init("Description", .wide), .actions])
    for job in listing.sorted(list.jobs, more: list.nextPageToken, by: \.name)
    where visit.over(job).may(.runner) {
      table.add(job.id, [.link(job.name, job.link), about(job), button(job, visit)])
    }
    let hint: HTML =
      listing.filter.isEmpty
      ? "Your role does not cover any job yet. Ask an admin for access."
      : "No job matches your search. \(HTML.link("Show all", address))"
    return Page(
      "Run a job",
      [
        .heading("Run a job"), listing.refusal, table.html(ifEmpty: hint),
        listing.pager(list.nextPageToken), try await runs(of: "", visit),
      ])
  }

  /// Renders a job's usual page, or a short one if the user may only run the job.
  static func jobPage(_ visit: RequestContext) async throws -> Page {
    guard visit.isRunner, case let job = try await visit.job(), !visit.over(job).may(.viewer) else {
      return try await JobPages.one(visit)
    }
    return Page(
      job.name,
      [
        .heading(.text(job.name), about: about(job), actions: [button(job, visit)]),
        try await runs(of: job.name, visit),
      ])
  }

  /// Returns the form that runs a job without any overrides.
  static func run(_ job: Job, _ visit: RequestContext) throws -> Form {
    try visit.over(job).requireForForm(.runner)
    let input = PayloadInput(schema: job.payloadSchema, visit)
    let fields = job.payloadSchema.isEmpty ? [] : input.fields
    var form = Form("Run \(job.name)", fields, visit, back: job.link)
    form.about = about(job)
    let shown = Passwords(schemas: [job.payloadSchema]).hiding(
      in: (try? input.payload(form.values)) ?? [])
    form.command = CLICommand("run", job.name).payload(shown, of: job)
    return form.submits("Run") { values in
      let execution: Execution = try await visit.write(
        Methods.JobService.executeJob,
        ExecuteJobRequest(job: job.name, payload: input.payload(values)))
      return .done(execution.disposition.notice, at: .execution(execution.id))
    }
  }

  private static func about(_ job: Job) -> HTML {
    .line(
      .excerpt(job.description, bytes: 1_000),
      job.enabled == false ? .muted("Disabled: runs wait until the job is enabled") : nil,
      (job.approval?.by ?? .unspecified) == .unspecified ? nil : .muted("Needs approval"))
  }

  private static func button(_ job: Job, _ visit: RequestContext) -> HTML {
    visit.button("Run…", job.link / "run", for: .runner)
  }

  private static func runs(of job: String, _ visit: RequestContext) async throws -> HTML {
    let list = try await visit.executions(
      FilterText.term("job", job), #"parent = """#, maximum: maxRuns)
    var table = Table("runs", ["Execution", "Job", "State", "Created", .init("Details", .wide)])
    for run in list.executions {
      table.add(
        run.id,
        [
          .execution(run.id), .link(run.job, .job(run.job)), run.badge, .time(run.createTime),
          run.why,
        ])
    }
    return .section(
      visit.isOnlyRunner || !job.isEmpty ? "Your recent runs" : "Recent runs",
      table.html(ifEmpty: "There are no recent runs."))
  }
}
