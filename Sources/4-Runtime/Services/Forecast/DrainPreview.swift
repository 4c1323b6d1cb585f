internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `PreviewDrain`, which combines a host with a forecast of the runs that need it.
enum DrainPreview {
  static func start(_ call: NodeCall, _ context: ServiceContext) throws(Failure) {
    let request = try PreviewDrainRequest(decoding: call.request)
    let (duration, now) = (request.duration ?? .hours(1), context.node.wallClock)
    guard duration > .zero, duration <= .hours(24 * 366) else {
      throw .field("duration", .fieldInvalid, "the duration must be positive and at most 366 days")
    }
    let end = now + duration + .hours(7 * 24)
    try ForecastCall.start(
      call, context, ForecastRequest(range: TimeRange(endTime: end), pageSize: 1_000),
      needing: request.host
    ) { host, forecast in
      let waiting = context.node.readMachine {
        $0.waitingRuns(needing: request.host, at: now, for: call.requester.principal.name)
      }
      let host = (try? Host(decoding: host[...])) ?? Host()
      return response(host, forecast, duration, in: now...end, waiting: waiting ?? []).encoded()
    }
  }

  static func response(
    _ host: Host, _ forecast: ForecastResponse, _ duration: TimeSpan,
    in search: ClosedRange<Instant>, waiting: [ForecastResponse.Item] = []
  ) -> PreviewDrainResponse {
    let now = search.lowerBound
    let runs = (waiting + forecast.items).filter { $0.outlook == .expected && !$0.skipped }
      .sorted { ($0.dueTime ?? now) < ($1.dueTime ?? now) }
    let end =
      forecast.nextPageToken.isEmpty ? search.upperBound : forecast.items.last?.dueTime ?? now
    var quiet = host.work.compactMap(\.usualEndTime).reduce(now, max)
    for run in runs {
      guard let due = run.dueTime, due < quiet + duration else { break }
      // A run needs time to start, and a job that has never completed has no usual duration.
      quiet = max(quiet, due + max(run.usualDuration ?? .zero, .minutes(1)))
    }
    let disturbed = runs.filter { $0.dueTime ?? now < now + duration }
    return PreviewDrainResponse(
      host: host, runs: Array(disturbed.prefix(20)), runCount: UInt32(disturbed.count),
      quietTime: quiet + duration <= end ? quiet : nil, searchEndTime: end)
  }
}
