internal import ArgumentParser
internal import Messages
internal import Units

/// The flags of `execution run`, with one row for each field.
enum ExecutionOptions: FlagTable {
  static let type = MessageType(EnqueueRequest.self)
  static let flagsOutsideTable: [String]? = ["wait", "events", "force", "dry-run"]

  static let rows: [FlagRow] = [
    own,
    JobOptions.rowsOfExecution("deduplication.key_pointer", "deduplication.window", "placement"),
    FlowFlags.ofExecution, LimitFlags.ofExecution, JobOptions.rowsOfExecution("timeouts", "retry"),
  ].flatMap { $0 }

  private static let own: [FlagRow] = [
    FlagRow(
      "content_type", "content-type", "The content type of the payload. Default: application/json.",
      valueName: "type"),
    FlagRow("payload", "payload", "The payload, as JSON, @FILE, or @- for standard input."),
    FlagRow(
      "queue", "queue", "The queue to use. Default: the job's queue.", valueName: "name",
      completion: Completion.queues),
    FlagRow(
      "priority", "priority", "The priority, from 1 (highest) to 9. Default: the job's priority."),
    FlagRow("labels", "label", "A label for finding the execution later. Can be repeated."),
    FlagRow("delay", "delay", "Wait at least this long before starting, such as 2h."),
    FlagRow("not_before_time", "not-before", "Do not start before this local time."),
    FlagRow(
      "start_by_time", "start-by", "Expire the execution if it has not started by this local time."),
    FlagRow(
      "dedup_key", "dedup-key",
      "A deduplication key. The job has at most one unfinished execution with this key.",
      valueName: "key"),
    FlagRow(
      "deduplication.conflict", "on-duplicate",
      "What to do if the deduplication key is in use. Default: the job's setting, or keep."
    ),
    FlagRow(
      "causation", "causation", "The ID of the event or execution that caused this one.",
      valueName: "id"),
    FlagRow(
      "correlation", "correlation", "An ID that groups related events and executions in traces.",
      valueName: "id"),
    FlagRow(
      "finish_by_time", "finish-by",
      "Report the execution as late if it has not finished by this local time."),
  ]
}

struct ExecutionRun: ClusterCommand {
  /// The request to send: a manual run if that supports all the given fields, and otherwise an
  /// enqueue.
  enum Request: Hashable {
    case execute(ExecuteJobRequest)
    case enqueue(EnqueueRequest)

    /// The fields that determine the run's plan.
    var asEnqueue: EnqueueRequest {
      switch self {
      case .enqueue(let request): request
      case .execute(let request):
        EnqueueRequest(
          job: request.job, payload: request.payload, contentType: request.contentType,
          queue: request.queue, priority: request.priority,
          placement: request.placement, target: request.target)
      }
    }
  }

  static let configuration = CommandConfiguration(
    commandName: "run",
    abstract: "Run a job, now or later.",
    discussion: """
      The flags override the job's settings for this execution only.

      Examples:
        clusterctl execution run sync-inventory --wait
        clusterctl execution run restart service=db wait=10
        clusterctl execution run report --payload '{"month":"2027-03"}' -o name
        clusterctl execution run report --delay 2h --dedup-key 2027-03
        clusterctl execution run patch --on role=hypervisor --target all --wave 5 --stop-after \
      2 --wait
      """, aliases: ["enqueue"])

  @OptionGroup var global: GlobalOptions
  /// Optional for the parser, because `clusterctl run` shares these options with one-off commands.
  @Argument(help: "The name or ID of the job.", completion: Completion.jobs) var job = ""
  @OptionGroup var arguments: ParameterArguments
  @OptionGroup var settings: FieldFlags<ExecutionOptions>
  @Flag(
    help: """
      Print the log, waves or steps until the execution finishes. Exit with status 1 if it does \
      not succeed.
      """)
  var wait = false
  @Flag(help: "With --wait: also print the events and executions that this run caused.")
  var events = false
  @Flag(help: "Ignore the job's deduplication rule.") var force = false
  @Flag(
    help: "Validate the request and list its values, hosts and steps, without running anything.")
  var dryRun = false

  private var parameters: [String] { arguments.words }

  func validate() throws { try ParameterFlags.check(parameters) }

  /// - Parameter stored: the job, which is needed only to read the values of parameters.
  func request(_ inherited: FieldValues = [:], of stored: Job? = nil) async throws -> Request {
    var values = try await settings.given.applied(
      to: inherited.merging(["job": .text(job), "validate_only": .number(dryRun ? 1 : 0)]) { $1 }
    ) { try MomentText.local(.future).read($0, $1).local }
    if !parameters.isEmpty {
      let given: EnqueueRequest = try values.message()
      values["payload"] = .bytes(
        try ParameterFlags.payload(given.payload, adding: parameters, job: job, stored?.parameters))
    }
    let manual = MessageType(ExecuteJobRequest.self)
    guard let other = values.keys.sorted().first(where: { manual[$0] == nil }) else {
      var request: ExecuteJobRequest = try values.message()
      request.force = force
      return .execute(request)
    }
    guard !force else {
      let flag = ExecutionOptions.rows.first { other.isOrIsIn($0.path) }?.flag ?? other
      throw Problem("--force and --\(flag) cannot be used together", status: .usage)
    }
    return .enqueue(try values.message())
  }

  func run(on cluster: Cluster) async throws {
    guard !job.isEmpty else {
      throw Problem(
        "missing argument JOB",
        hint: "name a job, or run a one-off command with 'clusterctl run --on HOST -- COMMAND'",
        status: .usage)
    }
    var stored: Job?
    if !parameters.isEmpty {
      stored = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: job)) as Job
    }
    let request = try await request(
      FlowFlags.inherited(from: job, by: settings.given, on: cluster), of: stored)
    let preview = PreviewRunRequest(request: request.asEnqueue)
    if !dryRun { try await cluster.warn(before: preview) }
    let made = try await submit(request, on: cluster)
    guard dryRun, duplicateLine(made) == nil else {
      return try await report(made, waits: wait, on: cluster)
    }
    let plan = try await cluster.plan(Methods.ExecutionService.previewRun, preview)
    let details = await PlanDetails(of: plan, on: cluster)
    try Printer(format: cluster.output)
      .dryRun(made, plan, details, headline: "an execution of \(job) would be created")
  }

  /// Prints a new execution, or follows it until it ends.
  func report(_ made: Execution, waits: Bool, on cluster: Cluster) async throws {
    if made.waiting?.reason == .approval, cluster.output == .table {
      Terminal.printError(
        """
        the execution is waiting for approval; to approve it, use 'clusterctl execution approve \
        \(made.id)'
        """)
    }
    if made.waiting?.reason == .jobDisabled {
      Terminal.warn([
        "the run waits until the job is enabled; "
          + "to withdraw it, use 'clusterctl execution cancel \(made.id)'"
      ])
    }
    guard waits, !dryRun else {
      if let waiting = made.waiting, waiting.reason == .noWorker, cluster.output == .table {
        Terminal.warn(["the execution is waiting: \(waiting.detail)"])
      }
      Terminal.warn(made.omissions)
      return Printer(format: cluster.output).object(made, name: made.id) {
        [duplicateLine(made) ?? "execution \(made.id)"]
      }
    }
    if let line = duplicateLine(made) { Terminal.printError(line) }
    try await FlowFollower(cluster: cluster, id: made.id)
      .wait(mayBeFlow: made.state == .blocked, showsEvents: events)
  }

  private func duplicateLine(_ made: Execution) -> String? {
    let gets = dryRun ? "would get" : "gets"
    return switch made.disposition {
    case .kept:
      "execution \(made.id) already holds this deduplication key, so no new execution is created"
    case .replaced: "execution \(made.id) has not started, and \(gets) this payload"
    case .debounced:
      "execution \(made.id) has not started, and \(gets) this payload and a new deduplication window"
    case .after:
      "execution \(made.id) will run after the execution that holds this deduplication key"
    case .throttled:
      """
      execution \(made.id) opened the throttle window for this key, so no new execution is \
      created
      """
    default: nil
    }
  }

  private func submit(_ request: Request, on cluster: Cluster) async throws -> Execution {
    switch request {
    case .execute(let request):
      return try await cluster.write(Methods.JobService.executeJob, request)
    case .enqueue(var request):
      request.manual = true
      let answer: EnqueueResponse = try await cluster.write(
        Methods.ExecutionService.enqueue, request)
      var made = Execution(id: answer.execution, state: answer.state)
      // A blocked execution may be a run on many hosts, whose omitted hosts have to be reported.
      if !wait, !made.id.isEmpty, made.state == .blocked || [.json, .yaml].contains(cluster.output)
      {
        // The execution exists even if it cannot be read, so a failed read must not fail the
        // command.
        let read = try? await cluster.execution(made.id, withPayload: true)
        made = read ?? made
      }
      if answer.disposition != .created { made.disposition = answer.disposition }
      return made
    }
  }
}
