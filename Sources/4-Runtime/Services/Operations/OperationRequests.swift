internal import Definitions
internal import Messages
internal import Queries
internal import StateMachine
internal import Units

/// Parses the requests that start an operation, and rejects those that are invalid regardless of
/// the state.
enum OperationRequests {
  typealias Reading = (spec: OperationSpec, isDryRun: Bool)

  static func cancel(_ request: CancelExecutionsRequest) throws(Failure) -> Reading {
    var spec = try spec(.cancel, request.selection)
    spec.reason = request.reason
    spec.grace = request.grace
    return (spec, request.validateOnly)
  }

  static func discard(_ request: DiscardExecutionsRequest) throws(Failure) -> Reading {
    (try spec(.discard, request.selection), request.validateOnly)
  }

  static func requeue(_ request: RequeueExecutionsRequest) throws(Failure) -> Reading {
    var spec = try spec(.requeue, request.selection)
    guard request.payload.isEmpty, request.contentType.isEmpty else {
      throw .field(
        "payload", .fieldInvalid,
        """
        cannot replace the payload of executions selected by a filter: select them by ID instead
        """)
    }
    guard request.fromStep.isEmpty, request.fingerprints.isEmpty else {
      throw .field(
        request.fromStep.isEmpty ? "fingerprints" : "from_step", .fieldInvalid,
        "this option cannot be used with a filter: select the executions by ID instead")
    }
    spec.failedOnly = request.failedOnly
    spec.keepsDefinition = request.keepDefinition
    return (spec, request.validateOnly)
  }

  static func replay(_ request: ReplayEventsRequest) throws(Failure) -> Reading {
    (try OperationSpec(replay: request), request.validateOnly)
  }

  static func requeueEvents(_ request: RequeueDeadLettersRequest) throws(Failure) -> Reading {
    let spec = try OperationSpec(.requeueEvents, consumer: request.consumer, request.selection)
    return (spec, request.validateOnly)
  }

  static func discardEvents(_ request: DiscardDeadLettersRequest) throws(Failure) -> Reading {
    let spec = try OperationSpec(.discardEvents, consumer: request.consumer, request.selection)
    return (spec, request.validateOnly)
  }

  static func purge(_ request: PurgeQueueRequest) throws(Failure) -> Reading {
    (try spec(.purge, queue: request.queue, request.filter), request.validateOnly)
  }

  static func reprioritize(_ request: ReprioritizeQueueRequest) throws(Failure) -> Reading {
    var spec = try spec(.reprioritize, queue: request.queue, request.filter)
    guard (1...9).contains(request.priority) else {
      throw Refusal.outOfRange("priority", value: Int64(request.priority), minimum: 1, maximum: 9)
        .clientFailure
    }
    spec.priority = UInt8(request.priority)
    return (spec, request.validateOnly)
  }

  private static func spec(_ kind: OperationSpec.Kind, queue: String, _ filter: String)
    throws(Failure)
    -> OperationSpec
  {
    var spec = OperationSpec(kind)
    spec.subject = queue
    spec.filter = filter
    try spec.checkFilter()
    return spec
  }

  private static func spec(_ kind: OperationSpec.Kind, _ selection: Selection?) throws(Failure)
    -> OperationSpec
  {
    let (filter, ids) = (selection?.filter ?? "", selection?.ids ?? [])
    // An unset variable in a script must not select everything.
    guard !ids.isEmpty || !filter.allSatisfy(\.isWhitespace) else {
      throw .field(
        "selection.ids", .fieldInvalid,
        "execution IDs or a filter are required; the filter 'state:*' selects all executions")
    }
    guard ids.isEmpty || filter.isEmpty else {
      throw Refusal.exclusive("selection.filter", other: "selection.ids").clientFailure
    }
    guard ids.count <= OperationSpec.maxIDs else {
      throw Refusal.tooMany("selection.ids", count: ids.count, maximum: OperationSpec.maxIDs)
        .clientFailure
    }
    var spec = OperationSpec(kind)
    spec.filter = filter
    var seen: Set<RecordID> = []
    for (index, text) in ids.enumerated() {
      guard let id = RecordID(text: text), id != .none else {
        throw Refusal.badID("selection.ids[\(index)]", text: text).clientFailure
      }
      if seen.insert(id).inserted { spec.ids.append(id) }
    }
    do throws(Failure) {
      try spec.checkFilter()
    } catch {
      throw .field("selection.filter", error.reason, error.violations.first?.description ?? "")
    }
    return spec
  }

  // MARK: Backfill

  static let maxDueTimes: UInt64 = 1_000_000
  private static let maxDays: Int64 = 3_660

  /// Explains why a range contains fewer scheduled runs than its length suggests.
  static func warnings(
    about range: OperationSpec.Backfill, of schedule: ScheduleState, count: UInt64
  ) -> [String] {
    var warnings: [String] = []
    let isInterval = schedule.expression.hasPrefix("@every")
    if isInterval, range.start < schedule.intervalAnchor, schedule.start <= schedule.intervalAnchor
    {
      warnings.append(
        """
        the interval has no runs before its start at \(schedule.intervalAnchor): to backfill \
        earlier runs, give the schedule an earlier 
        """
          + (schedule.anchor == .epoch ? "start_time" : "anchor_time"))
    } else if range.start < schedule.start {
      warnings.append("the schedule has no runs before its start time, \(schedule.start)")
    }
    if schedule.end != .epoch, schedule.end < range.end {
      warnings.append("the schedule has no runs after its end time, \(schedule.end)")
    }
    return count == 0 && warnings.isEmpty ? ["the schedule has no runs in this range"] : warnings
  }

  /// - Parameter now: the latest possible end of the range.
  static func backfill(_ request: BackfillScheduleRequest, now: Instant) throws(Failure)
    -> OperationSpec.Backfill
  {
    var backfill = OperationSpec.Backfill()
    guard let start = request.range?.startTime else {
      throw Refusal.required("range.start_time").clientFailure
    }
    backfill.start = start
    backfill.end = min(request.range?.endTime ?? now, now)
    guard start < now else {
      throw .field(
        "range.start_time", .fieldInvalid,
        "\(start) is in the future: a backfill can only cover the times before \(now)")
    }
    guard start < backfill.end else {
      throw Refusal.endsBeforeStart("range.end_time").clientFailure
    }
    guard start > .epoch else {
      throw .field(
        "range.start_time", .fieldInvalid, "\(start) is too early: use a time after 1970-01-01")
    }
    guard backfill.end - start <= .hours(24 * maxDays) else {
      throw .field(
        "range", .fieldInvalid,
        "the range is longer than \(maxDays) days: split it into shorter ranges")
    }
    switch request.overlap {
    case .unspecified, .bufferAll: backfill.overlap = .bufferAll
    case .allow: backfill.overlap = .allow
    case .skip: backfill.overlap = .skip
    default:
      throw .field(
        "overlap", .fieldInvalid,
        "a backfill supports only the overlap policies BUFFER_ALL, ALLOW and SKIP")
    }
    backfill.spacing = try OperationSpec.spacing(of: request.rate)
    backfill.stopsOnFailure = request.stopOnFailure
    (backfill.repeats, backfill.isOwedOnly) = (request.again, request.owedOnly)
    return backfill
  }
}
