internal import ArgumentParser
internal import Messages
internal import Units

struct EventReplay: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "replay", abstract: "Give stored events to one consumer or job again.",
    discussion: """
      The events are marked as replayed, and nobody else gets them again. The selection narrows what the
      consumer or the listener takes; a job that is no listener needs --events.

      Examples:
        clusterctl event replay --since 24h --to on-vm-created --dry-run
        clusterctl event replay --from 40000 --through 41000 --to cmdb --rate 100/s --yes
      """)

  @OptionGroup var global: GlobalOptions
  @Option(
    help: .init(
      "A consumer or a job; consumer:NAME or job:NAME if both have the name.", valueName: "name"),
    completion: Completion.replayTargets)
  var to: String
  @Option(help: .init("The start: a local time, or a span before now.", valueName: "time"))
  var since: String?
  @Option(help: .init("With --since: the end, which is not included.", valueName: "time"))
  var until: String?
  @Option(help: .init("The first offset, instead of a time.", valueName: "offset"))
  var from: UInt64?
  @Option(help: .init("With --from: the last offset.", valueName: "offset")) var through: UInt64?
  @Option(help: "The most events in a span, as in 10/s or 100/5m.") var rate: String?
  @OptionGroup(title: "Selection") var selection: FieldFlags<EventFilterOptions>
  @OptionGroup var options: OperationOptions

  func run(on cluster: Cluster) async throws {
    var request = try await request()
    let target = try await target(on: cluster)
    request.into = target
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
          problem.hint = "a job that is no listener needs --events, as in --events 'vm.*'"
        }
        throw problem.showing(filter: request.filter?.predicate ?? "", example: nil)
      }
    }
  }

  /// Without its target, which takes a cluster to find.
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
        "a replay takes either times or offsets, and needs a start",
        hint: "--since TIME [--until TIME], or --from OFFSET [--through OFFSET]", status: .usage)
    }
    return request
  }

  private func target(on cluster: Cluster) async throws -> ReplayEventsRequest.Into {
    if to.hasPrefix("consumer:") { return .consumer(String(to.trimmingPrefix("consumer:"))) }
    if to.hasPrefix("job:") { return .job(String(to.trimmingPrefix("job:"))) }
    // A narrowed role may see only one of the two.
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
          "there is no consumer and no job '\(to)'",
          hint: "see clusterctl consumer list; clusterctl module get shows each listener's job",
          status: .missing)
    default:
      throw Problem(
        "'\(to)' is both a consumer and a job", hint: "write --to consumer:\(to) or --to job:\(to)",
        status: .usage)
    }
  }
}
