import Definitions
import Messages
import Units

/// Converts the messages that clients send to schedules.
extension ScheduleState {
  /// Returns the schedule named `default` that a job defines, or nil if the job defines none.
  static func ofJob(_ job: Job, _ path: String) throws(Refusal) -> ScheduleState? {
    if job.schedule.isEmpty { return nil }
    try ScheduleValidation.check(scheduleOf: job, path)
    var schedule = ScheduleState()
    schedule.expression = job.schedule
    schedule.zone = job.zone.isEmpty ? "UTC" : job.zone
    return schedule
  }

  static func definition(_ message: Schedule, _ settings: MachineSettings, _ path: String)
    throws(Refusal) -> ScheduleState
  {
    try ScheduleValidation.check(message, payloadLimit: settings.payloadLimit, path)
    var schedule = ScheduleState()
    if !message.name.isEmpty { schedule.name = message.name }
    schedule.expression = try ScheduleValidation.expression(of: message)
    if case .interval(let interval) = message.timing {
      schedule.anchor = interval.anchorTime ?? .epoch
    }
    if case .atTime(let time) = message.timing { schedule.once = time }
    schedule.zone = message.zone.isEmpty ? "UTC" : message.zone
    schedule.isEnabled = message.enabled ?? true
    schedule.start = message.startTime ?? .epoch
    schedule.end = message.endTime ?? .epoch
    schedule.overlap = try overlap(message.overlap, "\(path).overlap") ?? .skip
    schedule.catchUp =
      switch message.catchUp {
      case .each: .all
      case .nothing: .none
      default: .latest
      }
    schedule.catchUpLimit = message.catchUpLimit == 0 ? 100 : message.catchUpLimit
    schedule.catchUpWindow = message.catchUpWindow ?? .milliseconds(Int64(settings.catchUpWindow))
    schedule.lateness = message.lateness ?? .milliseconds(Int64(settings.lateness))
    schedule.bufferLimit = message.bufferLimit == 0 ? 1_000 : message.bufferLimit
    schedule.runs = message.maxRuns
    schedule.payload = message.payload
    schedule.contentType = message.contentType
    schedule.jitter = message.jitter ?? .zero
    schedule.spread = message.spread ?? .zero
    schedule.options = ScheduleState.Options(message)
    schedule.resource = stored(message).encoded()
    return schedule
  }

  static func overlap(
    _ value: Schedule.Overlap, _ field: String
  ) throws(Refusal) -> OverlapPolicy? {
    switch value {
    case .unspecified: return nil
    case .allow: return .allow
    case .skip: return .skip
    case .bufferOne: return .bufferOne
    case .bufferAll: return .bufferAll
    case .cancelOther: return .cancelOther
    case .terminateOther: return .terminateOther
    case .unrecognized(let value):
      throw .unknownValue(field, value: value)
    }
  }

  /// Returns a copy of the message with only the fields that `ScheduleState` does not store
  /// separately.
  static func stored(_ schedule: Schedule) -> Schedule {
    var plain = Schedule()
    plain.description = schedule.description
    plain.labels = schedule.labels
    plain.timing = schedule.timing
    ScheduleState.Options(schedule).fill(&plain)
    return plain
  }
}
