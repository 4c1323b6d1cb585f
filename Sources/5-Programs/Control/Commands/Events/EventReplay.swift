internal import ArgumentParser
internal import Messages
internal import Units

struct EventReplay: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "replay", abstract: "Deliver stored events again to one consumer or job.",
    discussion: """
      The events are marked as replayed, and no other consumer or listener receives them again. \
      A consumer or listener receives only events that it subscribes to; flags such as --events and \
      --filter narrow these further. A job that is not a listener requires --events.

      Examples:
        clusterctl event replay --since 24h --to on-vm-created --dry-run
        clusterctl event replay --from 40000 --through 41000 --to cmdb --rate 100/s --yes
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    help: .init(
      """
      The consumer or job that receives the events. If both have this name, use consumer:NAME \
      or job:NAME.
      """, valueName: "name"),
    completion: Completion.replayTargets)
  var to: String
  @Option(
    help: .init("Start at this local time, or this long ago, such as 24h.", valueName: "time"))
  var since: String?
  @Option(help: .init("With --since: stop before this time.", valueName: "time"))
  var until: String?
  @Option(help: .init("Start at this offset instead of a time.", valueName: "offset"))
  var from: UInt64?
  @Option(help: .init("With --from: the last offset to replay.", valueName: "offset")) var through:
    UInt64?
  @Option(help: "The maximum rate of events, such as 10/s or 100/5m.") var rate: String?
  @OptionGroup(title: "Selection") var selection: FieldFlags<EventFilterOptions>
  @OptionGroup var options: OperationOptions

  func run(on cluster: Cluster) async throws {
    var request = try await request()
    let target = try await target(on: cluster)
    request.into = target
    if case .job(let job) = target {
      try await cluster.warn(before: PreviewRunRequest(request: EnqueueRequest(job: job)))
    }
    try await options.perform(on: cluster, nil) { count in
      switch target {
      case .consumer(let name): "replay \(count) into consumer \(name)"
      case .job(let name): "replay \(count) into job \(name)"
      }
    } start: { _, validateOnly in
      request.validateOnly = validateOnly
      do {
        return try await cluster.write(Methods.EventService.replayEvents, request)
      } catch var problem as Problem {
        if problem.field == "filter.names", selection.given["filter.names"] == nil {
          problem.hint =
            "this job is not a listener, so select its events with a flag such as --events 'vm.*'"
        }
        throw problem.showing(filter: request.filter?.predicate ?? "", example: nil)
      }
    }
  }

  /// Returns the request without its target, which must be looked up in the cluster.
  func request() async throws -> ReplayEventsRequest {
    var request: ReplayEventsRequest = try await selection.given.message([:])
    request.rate = try rate.map(ScheduleBackfill.rate)
    switch (since, from) {
    case (let since?, nil) where through == nil:
      let moments = MomentText.local(.past)
      let start = try moments.read(since, "--since").local
      let end = try until.map { try moments.read($0, "--until").local }
      if let end { try Problem.check(from: start, "--since", until: end) }
      request.range = TimeRange(startTime: start, endTime: end)
    case (nil, let from?) where until == nil:
      // In the request, a last offset of 0 would mean the newest event.
      (request.firstOffset, request.lastOffset) = (max(1, from), through ?? 0)
      if let through, through < request.firstOffset {
        throw Problem(
          "--through \(through) is before the first offset, \(request.firstOffset)", status: .usage)
      }
    default:
      throw Problem(
        "a replay needs a start, and its range must be given either as times or as offsets",
        hint: "use --since TIME [--until TIME], or --from OFFSET [--through OFFSET]", status: .usage
      )
    }
    return request
  }

  private func target(on cluster: Cluster) async throws -> ReplayEventsRequest.Into {
    if to.hasPrefix("consumer:") { return .consumer(String(to.trimmingPrefix("consumer:"))) }
    if to.hasPrefix("job:") { return .job(String(to.trimmingPrefix("job:"))) }
    // A role with a limited scope may be allowed to see only one of the two.
    var refusal: Problem?
    func find(_ read: () async throws -> String) async throws -> String? {
      do {
        return try await read()
      } catch let problem as Problem where [.missing, .notPermitted].contains(problem.status) {
        if problem.status == .notPermitted { refusal = problem }
        return nil
      }
    }
    let consumer = try await find { try await Consumer.get(to, on: cluster).name }
    let job = try await find {
      try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: to), as: Job.self).name
    }
    switch (consumer, job) {
    case (let consumer?, nil): return .consumer(consumer)
    case (nil, let job?): return .job(job)
    case (nil, nil):
      throw refusal
        ?? Problem(
          "no consumer or job is named '\(to)'",
          hint: """
            'clusterctl consumer list' shows the consumers, and 'clusterctl module get' shows \
            the job of each listener
            """,
          status: .missing)
    default:
      throw Problem(
        "'\(to)' is both a consumer and a job", hint: "use --to consumer:\(to) or --to job:\(to)",
        status: .usage)
    }
  }
}
