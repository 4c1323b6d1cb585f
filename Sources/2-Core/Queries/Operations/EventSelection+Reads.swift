import Definitions
public import Messages
public import StateMachine
public import Units

/// Builds specs from requests, and rejects requests that are invalid regardless of the state.
extension OperationSpec {
  public init(replay request: ReplayEventsRequest) throws(Failure) {
    self.init(.replay)
    var events = EventSelection()
    switch request.into {
    case .consumer(let name): subject = name
    case .job(let name): (subject, events.target.isJob) = (name, true)
    case nil:
      throw .field(
        "consumer", .fieldInvalid, "specify the consumer or the job to replay the events into")
    }
    try EventMatcher.check(request.filter, field: "filter")
    events.filter = request.filter?.encoded() ?? []
    (events.first, events.last) = (request.firstOffset, request.lastOffset)
    events.spacing = try OperationSpec.spacing(of: request.rate)
    if let range = request.range, range.startTime != nil || range.endTime != nil {
      guard events.first == 0, events.last == 0 else {
        throw .field("range", .fieldInvalid, "specify either offsets or a time range, but not both")
      }
      guard let start = range.startTime else {
        throw .field("range.start_time", .fieldInvalid, "a time range needs a start time")
      }
      // The epoch itself means that no time is set.
      events.start = max(start, .epoch + .microseconds(1))
      events.end = range.endTime ?? .epoch
      guard range.endTime == nil || events.start < events.end else {
        throw .field("range.end_time", .fieldInvalid, "the end time must be after range.start_time")
      }
    } else if events.first == 0 {
      // An unset variable in a script must not replay everything.
      throw .field(
        "first_offset", .fieldInvalid,
        """
        specify either first_offset or range.start_time; use offset 1 to start at the oldest \
        stored event
        """)
    } else if events.last > 0, events.last < events.first {
      throw .field(
        "last_offset", .fieldInvalid,
        "the last offset must not be less than first_offset (\(events.first))")
    }
    self.events = events
  }

  /// - Parameter kind: `requeueEvents` or `discardEvents`.
  public init(_ kind: Kind, consumer: String, _ selection: Selection?) throws(Failure) {
    self.init(kind)
    var events = EventSelection()
    (subject, filter, events.named) = (consumer, selection?.filter ?? "", selection?.ids ?? [])
    let parsed: Filter
    do throws(Failure) {
      parsed = try Filter(parsing: filter, fields: DeadEventSearch.fields)
    } catch {
      throw .field("selection.filter", error.reason, error.violations.first?.description ?? "")
    }
    guard parsed.isEmpty != events.named.isEmpty, events.named.count <= OperationSpec.maxIDs else {
      throw .field(
        "selection.ids", .fieldInvalid,
        """
        specify either a filter or up to \(OperationSpec.maxIDs) ids; the filter 'reason:*' \
        selects all dead letters
        """
      )
    }
    self.events = events
  }

  /// Returns the interval between two items at the given rate, or zero if there is no rate.
  public static func spacing(of rate: RateLimit?) throws(Failure) -> TimeSpan {
    guard let rate else { return .zero }
    guard rate.burst == 0, rate.keyPointer.isEmpty else {
      throw .field(
        rate.burst == 0 ? "rate.key_pointer" : "rate.burst", .fieldInvalid,
        "an operation runs at a single constant rate: set only permits and period")
    }
    let period = rate.period ?? .seconds(1)
    guard rate.permits > 0, period > .zero, period <= .hours(24) else {
      throw .field(
        "rate", .fieldInvalid,
        "a rate needs at least 1 permit, and a period longer than 0s and at most 24h")
    }
    return .microseconds(period.microseconds / Int64(rate.permits))
  }
}
