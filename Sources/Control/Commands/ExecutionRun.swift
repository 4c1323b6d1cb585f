internal import ArgumentParser
internal import Messages
internal import Units

/// The flags of `execution run`: one row for each field.
enum ExecutionOptions: FlagTable {
  static let type = MessageType(EnqueueRequest.self)

  static let rows: [FlagRow] = [
    own,
    JobOptions.rowsOfExecution("deduplication.key_pointer", "deduplication.window", "placement"),
    FlowFlags.ofExecution, LimitFlags.ofExecution, JobOptions.rowsOfExecution("timeouts", "retry"),
  ].flatMap { $0 }

  private static let own: [FlagRow] = [
    FlagRow(
      "content_type", "content-type", "Of the payload (default: application/json).",
      valueName: "type"),
    FlagRow("payload", "payload", "JSON, @file, or @- for standard input."),
    FlagRow(
      "queue", "queue", "Instead of the job's queue.", valueName: "name",
      completion: Completion.queues),
    FlagRow("priority", "priority", "1 (highest) to 9."),
    FlagRow("labels", "label", "A label to find it by; may be repeated."),
    FlagRow("delay", "delay", "Start no sooner than after this span."),
    FlagRow("not_before_time", "not-before", "Start no sooner than at this local time."),
    FlagRow("start_by_time", "start-by", "It expires if it has not started by this local time."),
    FlagRow(
      "dedup_key", "dedup-key", "The job has at most one live execution with this key.",
      valueName: "key"),
    FlagRow(
      "deduplication.conflict", "on-duplicate",
      "If that key is taken (default: as the job says, or keep)."
    ),
    FlagRow("causation", "causation", "The event or execution that caused it.", valueName: "id"),
    FlagRow("correlation", "correlation", "What it belongs to, for traces.", valueName: "id"),
    FlagRow(
      "finish_by_time", "finish-by",
      "Report the execution as late if it has not finished by this local time."),
  ]
}

struct ExecutionRun: ClusterCommand {
  /// A manual trigger where that has all the fields that are given, and else an enqueue.
  enum Request: Hashable {
    case execute(ExecuteJobRequest)
    case enqueue(EnqueueRequest)
  }

  static let configuration = CommandConfiguration(
    commandName: "run",
    abstract: "Run a job, now or later; with --wait, print its log until it ends.",
    discussion: """
      Examples:
        clusterctl execution run sync-inventory --wait
        clusterctl execution run report --payload '{"month":"2027-03"}' -o name
        clusterctl execution run report --delay 2h --dedup-key 2027-03
        clusterctl execution run patch --on role=hypervisor --target all --wave 5 --stop-after 2 --wait
      """, aliases: ["enqueue"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Name or id.", completion: Completion.jobs) var job: String
  @OptionGroup var settings: FieldFlags<ExecutionOptions>
  @Flag(help: "Print its log, waves or steps until it ends, and exit with 1 unless it completes.")
  var wait = false
  @Flag(help: "With --wait: also print the events and executions that it led to.")
  var events = false
  @Flag(help: "Run it whatever the job's deduplication says.") var force = false
  @Flag(help: "Check the request, and run nothing.") var dryRun = false

  func request(_ inherited: FieldValues = [:]) async throws -> Request {
    let values = try await settings.given.applied(
      to: inherited.merging(["job": .text(job), "validate_only": .number(dryRun ? 1 : 0)]) { $1 }
    ) { try MomentText.local(.future).read($0, $1).local }
    let manual = MessageType(ExecuteJobRequest.self)
    guard let other = values.keys.sorted().first(where: { manual[$0] == nil }) else {
      var request: ExecuteJobRequest = try values.message()
      request.force = force
      return .execute(request)
    }
    guard !force else {
      let flag = ExecutionOptions.rows.first { other.isOrIsIn($0.path) }?.flag ?? other
      throw Problem("give one of --force and --\(flag), not both", status: .usage)
    }
    return .enqueue(try values.message())
  }

  func run(on cluster: Cluster) async throws {
    let made = try await submit(on: cluster)
    if made.waiting?.reason == .approval, cluster.output == .table {
      Terminal.printError("it waits for approval: clusterctl execution approve \(made.id)")
    }
    if made.waiting?.reason == .jobDisabled {
      Terminal.warn([
        "the run waits until the job is enabled; "
          + "to withdraw it, use 'clusterctl execution cancel \(made.id)'"
      ])
    }
    guard wait, !dryRun else {
      if let waiting = made.waiting, waiting.reason == .noWorker, cluster.output == .table {
        Terminal.warn(["it waits: \(waiting.detail)"])
      }
      return Printer(format: cluster.output).object(made, name: made.id) {
        [
          duplicateLine(made)
            ?? (dryRun ? "an execution of \(job) would be created" : "execution \(made.id)")
        ]
      }
    }
    if let line = duplicateLine(made) { Terminal.printError(line) }
    try await FlowFollower(cluster: cluster, id: made.id)
      .wait(mayBeFlow: made.state == .blocked, showsEvents: events)
  }

  private func duplicateLine(_ made: Execution) -> String? {
    let gets = dryRun ? "would get" : "gets"
    return switch made.disposition {
    case .kept: "execution \(made.id) is live with this key; no other is created"
    case .replaced: "execution \(made.id) has not started, and \(gets) this payload"
    case .debounced:
      "execution \(made.id) has not started, and \(gets) this payload and a new window"
    case .after: "execution \(made.id) runs after the one that has this key"
    case .throttled: "execution \(made.id) began this key's window; no other is created"
    default: nil
    }
  }

  private func submit(on cluster: Cluster) async throws -> Execution {
    switch try await request(FlowFlags.inherited(from: job, by: settings.given, on: cluster)) {
    case .execute(let request):
      return try await cluster.write(Methods.JobService.executeJob, request)
    case .enqueue(let request):
      let answer: EnqueueResponse = try await cluster.write(
        Methods.ExecutionService.enqueue, request)
      var made = Execution(id: answer.execution, state: answer.state)
      if !wait, !made.id.isEmpty, [.json, .yaml].contains(cluster.output) {
        // It exists whether or not it can be read, so a failed read must not fail the command.
        let read: Execution? = try? await cluster.read(
          Methods.ExecutionService.getExecution, GetExecutionRequest(execution: made.id))
        made = read ?? made
      }
      if answer.disposition != .created { made.disposition = answer.disposition }
      return made
    }
  }
}

/// The same below `job`. A type that has two parents would name the first in the help of both.
struct JobRun: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "run", abstract: "Run a job, as 'execution run' does.",
    discussion: """
      Examples:
        clusterctl job run backup --wait
        clusterctl job run backup --on host=db2
      """)

  @OptionGroup var command: ExecutionRun

  var global: GlobalOptions { command.global }

  func run(on cluster: Cluster) async throws { try await command.run(on: cluster) }
}
