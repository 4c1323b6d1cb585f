import Masking
import Messages
import Units

/// The pages for the runner role: the jobs that the user may run, and the user's own runs.
enum SelfService {
  typealias Render = @Sendable (RequestContext) async throws -> Page

  static let address = Link("self-service")
  private static let maxRuns: UInt32 = 20

  /// Replaces a page with the list of jobs to run, for users who could see nothing on that page.
  static func instead(of render: @escaping Render) -> Render {
    { context in context.isOnlyRunner ? try await list(context) : try await render(context) }
  }

  static func list(_ context: RequestContext) async throws -> Page {
    let search = context.input["q"].trimmed.prefix(bytes: 400)
    var listing = Listing(
      context, searching: "name", within: [FilterText.search(search, in: "name")])
    let list: ListJobsResponse = try await listing.read(
      Methods.JobService.listJobs,
      ListJobsRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter), context)
    var table = Table("jobs", ["Job", .init("Description", .wide), .actions])
    for job in listing.sorted(list.jobs, more: list.nextPageToken, by: \.name)
    where context.over(job).may(.runner) {
      table.add(job.id, [.link(job.name, job.link), about(job), button(job, context)])
    }
    let hint: HTML =
      listing.filter.isEmpty
      ? "Your role does not cover any job yet. Ask an admin for access."
      : "No job matches your search. \(HTML.link("Show all", address))"
    return Page(
      "Run a job",
      [
        .heading("Run a job"), listing.refusal, table.html(ifEmpty: hint),
        listing.pager(list.nextPageToken), try await runs(of: "", context),
      ])
  }

  /// Renders a job's usual page, or a short one if the user may only run the job.
  static func jobPage(_ context: RequestContext) async throws -> Page {
    guard context.isRunner, case let job = try await context.job(), !context.over(job).may(.viewer)
    else {
      return try await JobPages.one(context)
    }
    return Page(
      job.name,
      [
        .heading(.text(job.name), about: about(job), actions: [button(job, isMain: true, context)]),
        try await runs(of: job.name, context),
      ])
  }

  /// Returns the form that runs a job without any overrides.
  static func run(_ job: Job, _ context: RequestContext) throws -> Form {
    try context.over(job).requireForForm(.runner)
    let input = PayloadInput(schema: job.payloadSchema, context)
    let fields = job.payloadSchema.isEmpty ? [] : input.fields
    var form = Form("Run \(job.name)", fields, context, back: job.link)
    form.about = about(job)
    let shown = Passwords(schemas: [job.payloadSchema]).hiding(
      in: (try? input.payload(form.values)) ?? [])
    form.command = CLICommand("run", job.name).payload(shown, of: job)
    return form.submits("Run") { values in
      let execution: Execution = try await context.write(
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

  private static func button(_ job: Job, isMain: Bool = false, _ context: RequestContext) -> HTML {
    job.watched ? "" : context.button("Run…", job.link / "run", for: .runner, isMain: isMain)
  }

  private static func runs(of job: String, _ context: RequestContext) async throws -> HTML {
    let list = try await context.executions(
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
      context.isOnlyRunner || !job.isEmpty ? "Your recent runs" : "Recent runs",
      table.html(ifEmpty: "There are no recent runs."))
  }
}
