internal import ArgumentParser
internal import Messages
internal import Units

struct ScheduleTrigger: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "trigger",
    abstract: "Run a schedule's job now, without affecting its scheduled runs.",
    discussion: """
      If you pass no values and the latest time is owed, the run is for it, unless it is a failed flow.

      Examples:
        clusterctl schedule trigger nightly
        clusterctl schedule trigger sync-inventory/default -o name
        clusterctl schedule trigger nightly --overlap allow --payload '{"full":true}'
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The schedule, as JOB/NAME, NAME or its ID.", completion: Completion.schedules)
  var schedule: String
  @Option(
    help: ArgumentHelp(
      """
      The overlap policy for this run: allow, skip, buffer-one, buffer-all, cancel-other or \
      terminate-other.
      """,
      valueName: "policy"), completion: Completion.choices(Schedule.Overlap.self))
  var overlap: String?
  @Option(help: ArgumentHelp("The payload for this run, as JSON or @FILE.", valueName: "json"))
  var payload: String?
  @Flag(help: "List the run's values, hosts and steps, without running anything.") var dryRun =
    false
  @Argument(help: ParameterFlags.valueHelp) var parameters: [String] = []

  func validate() throws { try ParameterFlags.check(parameters) }

  func request() throws -> TriggerScheduleRequest {
    var request = TriggerScheduleRequest(schedule: schedule)
    if let overlap { request.overlap = try ChoiceText.read(overlap, "overlap policy") }
    if let payload { request.payload = try Payload.replacement(payload) }
    return request
  }

  func run(on cluster: Cluster) async throws {
    var request = try request()
    if !parameters.isEmpty {
      let stored: Schedule = try await cluster.read(
        Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: schedule))
      request.payload = try await ParameterFlags.payload(
        payload == nil ? stored.payload : request.payload, adding: parameters, job: stored.job,
        on: cluster)
    }
    let preview = PreviewRunRequest(
      request: EnqueueRequest(payload: request.payload), schedule: schedule)
    if dryRun {
      let plan: RunPlan = try await cluster.read(Methods.ExecutionService.previewRun, preview)
      let details = await PlanDetails(of: plan, on: cluster)
      return Printer(format: cluster.output).object(plan, name: "") {
        ["the schedule would run its job once"] + PlanText.lines(plan, details)
      }
    }
    try await cluster.warn(before: preview)
    let fired: TriggerScheduleResponse = try await cluster.write(
      Methods.ScheduleService.triggerSchedule, request)
    Printer(format: cluster.output).object(fired, name: fired.execution) {
      if fired.skipped { return ["skipped: \(fired.reason)"] }
      return fired.execution.isEmpty
        ? ["the run will start when the schedule's current execution has finished"]
        : ["execution \(fired.execution)"]
          + (fired.dueTime.map { ["it runs the owed time \(TimeText.utc($0))"] } ?? [])
    }
  }
}
