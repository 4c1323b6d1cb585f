internal import ArgumentParser
internal import Messages
internal import Units

struct JobCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "job", abstract: "Create and manage jobs, which define what to run.",
    subcommands: [
      JobList.self, JobGet.self, JobCreate.self, JobUpdate.self, JobRun.self, JobLogs.self,
      JobEnable.self, JobDisable.self, JobOutcomes.self, JobExport.self, JobApply.self,
      JobHistoryList.self, JobRollBack.self, JobRenameCommand.self, JobDelete.self,
    ], defaultSubcommand: JobList.self, aliases: ["jobs"])
}

struct JobList: WatchableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List jobs with their schedules and health.",
    discussion: """
      Examples:
        clusterctl job list
        clusterctl job list --health unhealthy
        clusterctl job list --filter 'module = "datacenter"' -o json
      """, aliases: ["ls"])

  @OptionGroup var watching: WatchOption
  @OptionGroup var global: GlobalOptions
  @Option(help: "Show only jobs that match this filter, such as 'queue = \"nightly\"'.")
  var filter = ""
  @OptionGroup var hosts: HostFilterOption
  @Flag(help: "Show only jobs that have failed and not succeeded since.") var failing = false
  @Option(
    help: ArgumentHelp(
      "Show only jobs with this health. Use unhealthy for any problem.", valueName: "state"))
  var health: Health?
  @Option(name: .limit, help: ArgumentHelp("The maximum number of jobs to list.", valueName: "n"))
  var limit = 1_000

  enum Health: String, ExpressibleByArgument, CaseIterable {
    case healthy, unhealthy, failing, overdue, stuck, stale

    /// Selects jobs in the client, because the filter of ListJobs has no field for their health.
    func select(_ jobs: [Job]) throws(Problem) -> [Job] {
      guard jobs.isEmpty || jobs.contains(where: { $0.health != nil }) else {
        throw Problem(
          "your role cannot see the health of jobs", hint: "omit --health", status: .notPermitted)
      }
      return jobs.filter { job in
        guard let state = job.health?.state, state != .unspecified else { return false }
        return self == .unhealthy ? state != .healthy : ChoiceText.name(state) == rawValue
      }
    }
  }

  func run(on cluster: Cluster) async throws {
    let filter = FilterText.all([self.filter, try hosts.term(), failing ? "failing = true" : ""])
    let jobs = try await Listing<Job>(limit: max(1, limit)) { size, token in
      let page: ListJobsResponse = try await cluster.read(
        Methods.JobService.listJobs,
        ListJobsRequest(pageSize: health == nil ? size : 1_000, pageToken: token, filter: filter))
      return (try health?.select(page.jobs) ?? page.jobs, page.nextPageToken)
    }
    let isTable = cluster.output == .table || cluster.output == .wide
    // A runner receives neither the programs nor the history of jobs, which the usual table shows.
    if !jobs.items.isEmpty, jobs.items.allSatisfy(\.isShownToRunner) {
      Printer(format: cluster.output).list(jobs.items, names: \.name) { jobs, _ in
        var table = Table([.init("JOB"), .init("DESCRIPTION")], width: Terminal.width)
        for job in jobs { table.add([job.name, job.description]) }
        return table
      }
      return jobs.reportTruncation("-n")
    }
    let schedules = isTable ? try await schedules(of: jobs.items, on: cluster) : []
    let former = await cluster.formerDurations(of: jobs.items, filter: filter)
    Printer(format: cluster.output).list(jobs.items, names: \.name) {
      JobText.table($0, schedules: schedules, former: former, wide: $1, now: TimeText.now())
    }
    if isTable, jobs.items.contains(where: { $0.nextRunTime != nil }),
      let local = try? ImportHost.zone(),
      JobText.zones(of: jobs.items, schedules).values.contains(where: { $0 != local })
    {
      Terminal.printError("NEXT and the other times are in \(local), the time zone of this machine")
    }
    jobs.reportTruncation("-n")
  }

  /// Reads the schedules, because a job includes only the expression of its `default` schedule. The
  /// limit keeps the list fast in a cluster with very many schedules.
  private func schedules(of jobs: [Job], on cluster: Cluster) async throws -> [Schedule] {
    guard !jobs.isEmpty else { return [] }
    return try await cluster.allSchedules(limit: 5_000)
  }
}

extension Cluster {
  /// Returns what the jobs that have become much slower used to take, by name. A failure is ignored,
  /// because the durations are only a note.
  fileprivate func formerDurations(of jobs: [Job], filter: String) async -> [String: TimeSpan] {
    guard output == .table || output == .wide, jobs.contains(where: { $0.usualDuration != nil })
    else { return [:] }
    let list: SummarizeJobsResponse? = try? await read(
      Methods.JobService.summarizeJobs,
      SummarizeJobsRequest(
        pageSize: 1_000, filter: filter, orderBy: "usual_duration desc", compareDurations: true))
    return (list?.jobs ?? []).reduce(into: [:]) { $0[$1.name] = $1.formerDuration }
  }
}

extension Job {
  /// Whether the cluster has sent only the fields that the runner role may see.
  var isShownToRunner: Bool { createTime == nil && !id.isEmpty }
}

struct JobGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Show a job and its settings.",
    discussion: """
      Examples:
        clusterctl job get sync-inventory
        clusterctl job get sync-inventory -o yaml
      """, aliases: ["show"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the job.", completion: Completion.jobs) var job: String

  func run(on cluster: Cluster) async throws {
    let job: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: job))
    let former = await cluster.formerDurations(of: [job], filter: "name = \"\(job.name)\"")
    Printer(format: cluster.output).object(job, name: job.name) {
      JobText.lines(job, former: former)
    }
  }
}

enum JobText {
  static func table(
    _ jobs: [Job], schedules: [Schedule] = [], former: [String: TimeSpan] = [:], wide: Bool,
    now: Instant
  ) -> Table {
    let byJob = Dictionary(grouping: schedules, by: \.job)
    func timing(_ job: Job) -> String {
      let own = byJob[job.name] ?? []
      let first = job.schedule.isEmpty ? own.first.map(ScheduleText.timing) ?? "" : job.schedule
      let times = own.count > 1 ? "\(first) (+\(own.count - 1))" : first
      return [times, job.atBoot ? Job.bootSchedule : ""].filter { !$0.isEmpty }.joined(
        separator: ", ")
    }
    func moment(_ time: Instant?) -> String { time.map { TimeText.moment($0, now: now) } ?? "–" }
    let hasNotes = jobs.contains { !whyDisabled($0).isEmpty }
    let zones = zones(of: jobs, schedules)
    var titles = ["JOB", "MODULE", "HANDLER", "SCHEDULE"] + (zones.isEmpty ? [] : ["ZONE"])
    titles += ["NEXT", "LAST", "STATE"]
    titles += (wide ? ["QUEUE", "ID"] : []) + ["HEALTH", "SUCCESS", "FAILURE", "USUALLY"]
    titles += hasNotes ? ["DISABLED"] : []
    var table = Table(titles.map { .init($0) }, width: Terminal.width)
    for job in jobs {
      var cells = [job.name, job.module, program(of: job, wide: wide), timing(job)]
      if !zones.isEmpty { cells.append(zones[job.name] ?? "") }
      cells += [
        ScheduleText.next(job.nextRunTime, isSkipped: job.nextRunSkipped, now: now) ?? "–",
        moment(job.lastRunTime),
        job.enabled ?? true && !job.isModuleDisabled
          ? ExecutionText.state(job.lastState) : "disabled",
      ]
      if wide { cells += [job.queue, job.id] }
      cells.append(HealthText.state(job.health))
      cells += [moment(job.lastSuccess?.endTime), moment(job.lastFailure?.endTime)]
      cells.append(usually(job, former) ?? "–")
      if hasNotes { cells.append(whyDisabled(job)) }
      table.add(cells)
    }
    return table
  }

  /// Maps each job to the time zone of the schedule that the list shows, if that is a cron
  /// expression.
  static func zones(of jobs: [Job], _ schedules: [Schedule]) -> [String: String] {
    let first = Dictionary(schedules.map { ($0.job, $0) }) { first, _ in first }
    var zones: [String: String] = [:]
    for job in jobs {
      var (expression, zone) = (job.schedule, job.zone)
      if expression.isEmpty, let schedule = first[job.name], case .cron(let text) = schedule.timing
      {
        (expression, zone) = (text, schedule.zone)
      }
      if !expression.isEmpty, !expression.hasPrefix("@every") {
        zones[job.name] = zone.isEmpty ? "UTC" : zone
      }
    }
    return zones
  }

  /// Returns the handler, or the beginning of the command.
  private static func program(of job: Job, wide: Bool) -> String {
    if !job.steps.isEmpty { return NumberText.count(UInt64(job.steps.count), "step") }
    guard job.isCommand else { return job.handler }
    let lines = job.command.split(maxSplits: 1, whereSeparator: \.isNewline)
    let start = LogText.printable(String(lines.first ?? "")) + (lines.count > 1 ? " …" : "")
    return "$ " + Table.cut(start, to: wide ? 200 : 40)
  }

  private static func usually(_ job: Job, _ former: [String: TimeSpan]) -> String? {
    let note = former[job.name].map { " (slower, was \(TimeText.duration($0)))" } ?? ""
    return job.usualDuration.map { TimeText.duration($0) + note }
  }

  private static func whyDisabled(_ job: Job) -> String {
    [job.disabled.map(who) ?? "", job.isModuleDisabled ? "with module \(job.module)" : ""]
      .filter { !$0.isEmpty }.joined(separator: "; ")
  }

  private static func who(_ off: Pause) -> String {
    [off.author.isEmpty ? "" : "by \(People.name(off.author))", off.note].filter { !$0.isEmpty }
      .joined(separator: ": ") + (off.permanent ? " (permanent)" : "")
  }

  /// The fields that `lines` formats itself. All other fields are shown with their labels.
  private static let ownLines: Set = [
    "name", "module", "handler", "enabled", "description", "queue", "priority", "config",
    "retry.retries", "timeouts.attempt", "schedule", "zone", "labels", "payload_schema",
    "indexed_labels", "command", "input", "environment", "steps", "import_record", "edition",
  ]

  static func lines(_ job: Job, former: [String: TimeSpan] = [:]) -> [String] {
    var lines = ["\(job.name)   version \(job.version)   id \(job.id)"]
    func add(_ key: String, _ value: String) {
      guard !value.isEmpty else { return }
      lines.append(FieldLine.text(key, value))
    }
    func add(_ key: String, block text: String) {
      guard !text.isEmpty else { return }
      var rows = LogText.printableLines(text).split(
        separator: "\n", omittingEmptySubsequences: false)
      if rows.last == "" { rows.removeLast() }
      lines += rows.enumerated().map { FieldLine.text($0 == 0 ? key : "", String($1)) }
    }
    add("description", job.description)
    lines += HealthText.lines(job.health)
    if job.isCommand || !job.steps.isEmpty || job.isShownToRunner {
      add("command", block: job.command)
      add("steps", block: StepFlags.block(job.steps))
      add("module", job.module)
    } else {
      add("handler", job.module.isEmpty ? job.handler : "\(job.module)/\(job.handler)")
    }
    add("parameters", block: ParameterFlags.lines(job.parameters).joined(separator: "\n"))
    add("input", block: job.input)
    let variables = job.environment.map { LogText.printable("\($0.key)=\($0.value)") }
    add("environment", block: variables.joined(separator: "\n"))
    add("used by", job.usedBy.joined(separator: ", "))
    add("owner", job.owner)
    add("runtime", job.runtime)
    add("enabled", job.enabled ?? true ? "yes" : "no")
    if let off = job.disabled { lines += ModuleText.disabled(off) }
    add("queue", job.isShownToRunner ? "" : "\(job.queue), priority \(job.priority)")
    // A job whose steps all run other jobs has no attempts.
    if job.steps.isEmpty || job.hasStepCommands {
      let timeout = job.timeouts?.attempt.map { DurationText.exact($0) }
      add("timeout", timeout ?? (job.runsCommands ? "none" : ""))
      if let retries = job.retry?.retries { add("retries", "\(retries)") }
    }
    lines += StatedJob.values(of: job).lines(of: StatedJob.type, except: ownLines)
    add(
      "schedule",
      job.schedule.isEmpty ? "" : "\(job.schedule)  \(job.zone.isEmpty ? "UTC" : job.zone)")
    if job.schedule.isEmpty { add("zone", job.zone) }
    let now = TimeText.now()
    add("next", ScheduleText.next(job.nextRunTime, isSkipped: job.nextRunSkipped, now: now) ?? "")
    add("last", job.lastRunTime.map { TimeText.moment($0, now: now) } ?? "")
    for case (let key, let ended?) in [("success", job.lastSuccess), ("failure", job.lastFailure)] {
      add(
        key, "\(TimeText.moment(ended.endTime ?? .epoch, now: now))  execution \(ended.execution)")
    }
    add("usually", usually(job, former) ?? "")
    add(
      "schema",
      job.payloadSchema.isEmpty || job.parameters?.isWholeSchema == true
        ? "" : Table.cut(JSONLine.payload(job.payloadSchema), to: 400))
    let labels = job.indexedLabels.map { $0.pointer.isEmpty ? $0.key : "\($0.key)=\($0.pointer)" }
    add("labels", job.labels.map { "\($0.key)=\($0.value)" }.joined(separator: " "))
    add("indexed", labels.joined(separator: ", "))
    add("config", job.config.isEmpty ? "" : JSONLine.payload(job.config))
    for count in job.counts where count.count > 0 {
      add(count.name.lowercased(), NumberText.grouped(count.count))
    }
    for warning in job.warnings { lines.append("warning: \(warning)") }
    return lines
  }
}

struct JobCreate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create",
    abstract: "Create a job that runs a command, a script, a handler or a flow of steps.",
    discussion: """
      Examples:
        clusterctl job create backup --command 'backup.sh --full' --schedule '0 2 * * *' --on \
      db1
        clusterctl job create dump --script dump.sh --user postgres --secret \
      db/password=PGPASSWORD
        clusterctl job create resync --module datacenter --handler jobs/sync-inventory.py \
      --retries 2
        clusterctl job create nightly --handler sync --schedule '30 2 * * *' --zone \
      Europe/Berlin
        clusterctl job create reload --command 'systemctl reload "$service"' --param 'service=web|db'
        clusterctl job create release --step build --step test:build --step ship=deploy:test
        clusterctl job create restart --on role=web --target all --wave 25% --canary 1 \\
          --step 'stop -- systemctl stop app' \\
          --step 'start when=always undoes=stop -- systemctl start app'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the job: letters, digits, dots, dashes and underscores.")
  var name: String
  @OptionGroup var settings: FieldFlags<JobOptions>
  @OptionGroup var edition: EditionOption
  @Option(help: ParameterFlags.definitionHelp) var param: [String] = []
  @Flag(help: "Validate the definition without creating anything.") var dryRun = false

  func validate() throws {
    guard settings.given.paths.contains(where: ["handler", "command", "steps"].contains) else {
      throw ValidationError(
        "the job has nothing to run: use --command, --script, --handler or --step")
    }
  }

  func definition() async throws -> Job {
    var job = try await settings.given.job(["name": .text(name)], isNew: true)
    // Only an update can remove a placement. Here, an empty value usually comes from an unset variable.
    if settings.given.paths.contains("placement.required") {
      _ = try PlacementFlags.selector([job.placement?.required ?? ""], "on")
    }
    job.payloadSchema = try ParameterFlags.schema(job.payloadSchema, setting: param)
    job.edition = edition.stated
    return job
  }

  func run(on cluster: Cluster) async throws {
    let job = try await definition()
    let made: Job = try await cluster.write(
      Methods.JobService.createJob, CreateJobRequest(job: job, validateOnly: dryRun))
    var meaning = made.atBoot ? ["runs on each matching host after that host boots"] : []
    if !made.schedule.isEmpty {
      var timing = Schedule(zone: job.zone)
      timing.timing = .cron(job.schedule)
      if let text = await ScheduleMeaning.text(timing, on: cluster) { meaning += ["runs \(text)"] }
    }
    Printer(format: cluster.output).object(made, name: made.name) {
      [dryRun ? "job \(made.name) would be created" : "job \(made.name) created (\(made.id))"]
        + meaning
    }
  }
}

struct JobEnable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "enable", abstract: "Enable a job, so that its executions can start.",
    discussion: """
      Examples:
        clusterctl job enable report
        clusterctl job enable report -o json
      """, aliases: ["resume"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the job.", completion: Completion.jobs) var job: String

  func run(on cluster: Cluster) async throws {
    let job: Job = try await cluster.write(
      Methods.JobService.enableJob, EnableJobRequest(job: job))
    Printer(format: cluster.output).object(job, name: job.name) { ["job \(job.name) enabled"] }
  }
}

struct JobDisable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "disable",
    abstract: "Disable a job. Running executions continue, but no new ones start.",
    discussion: """
      Examples:
        clusterctl job disable report
        clusterctl job disable report --note 'until the disk is replaced'
      """, aliases: ["pause"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or ID of the job.", completion: Completion.jobs) var job: String
  @Option(
    name: .note,
    help: ArgumentHelp(
      "The reason for disabling the job, which other users will see.", valueName: "text"))
  var note = ""
  @OptionGroup var stop: PermanenceOption

  func run(on cluster: Cluster) async throws {
    let job: Job = try await cluster.write(
      Methods.JobService.disableJob,
      DisableJobRequest(job: job, note: note, permanent: stop.permanent))
    Printer(format: cluster.output).object(job, name: job.name) { ["job \(job.name) disabled"] }
  }
}

struct JobDelete: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "delete", abstract: "Delete a job and its schedules.",
    discussion: """
      Examples:
        clusterctl job delete report --yes
        clusterctl job delete report --yes --live cancel
      """, aliases: ["rm"])

  enum Live: String, ExpressibleByArgument, CaseIterable { case refuse, cancel, orphan }

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: "The name or ID of the job.", completion: Completion.jobs) var job: String
  @Option(
    help: ArgumentHelp(
      """
      What to do with unfinished executions: refuse to delete the job, cancel them, or orphan them (let \
      them run to their end).
      """, valueName: "action"))
  var live = Live.refuse

  func run(on cluster: Cluster) async throws {
    let found: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: job))
    if let broken = Warning(removing: found.name, usedBy: found.usedBy) {
      Terminal.warn([broken.message])
    }
    try confirmation.ask("delete job \(job) and its schedules")
    let policy: DeleteJobRequest.LiveExecutions =
      switch live {
      case .refuse: .refuse
      case .cancel: .cancel
      case .orphan: .orphan
      }
    do {
      let _: Empty = try await cluster.write(
        Methods.JobService.deleteJob, DeleteJobRequest(job: job, liveExecutions: policy))
    } catch var problem as Problem where problem.code.hasSuffix("JOB_HAS_LIVE_EXECUTIONS") {
      problem.hint =
        "add --live cancel to cancel its executions, or --live orphan to let them finish"
      throw problem
    }
    Terminal.print("job \(job) deleted")
  }
}
