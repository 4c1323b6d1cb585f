public import Checkers
public import Messages
public import Units

extension RequestPlan {
  /// Decodes a successful response. Returns nil if the bytes are not a valid response, which
  /// violates the API.
  public func answer(_ bytes: Bytes) -> Answer? {
    switch operation {
    case .define(_, _, .delete): return .done
    case .define(.job, _, _):
      guard let job = try? Job(decoding: bytes) else { return nil }
      return .record(
        value: job.description, isOn: job.enabled ?? true, version: job.version)
    case .define(.schedule, _, _):
      guard let schedule = try? Schedule(decoding: bytes),
        case .cron(let expression)? = schedule.timing
      else { return nil }
      return .record(
        value: ScheduleReconstruction.value(
          expression, in: schedule.zone.isEmpty ? "UTC" : schedule.zone),
        isOn: schedule.pause == nil, version: schedule.version)
    case .enqueue:
      guard let response = try? EnqueueResponse(decoding: bytes),
        let id = RecordID(text: response.execution)
      else { return nil }
      return .execution(id, isNew: response.disposition == .created)
    case .readExecution:
      guard let execution = try? Execution(decoding: bytes) else { return nil }
      return History.State(execution.state).map { .state($0) }
    case .publish:
      let response = try? PublishEventsResponse(decoding: bytes)
      return response?.items.first.map { .event(offset: $0.offset) }
    case .report, .openSession, .renew: return nil
    }
  }

  /// Maps a failure to its outcome: decided by the state machine, certainly without effect, or
  /// unknown.
  public static func outcome(of failure: Failure) -> History.Outcome<Answer> {
    if let refusal = Answer.Refusal(rawValue: failure.reason.rawValue) {
      return .acknowledged(.refused(refusal))
    }
    switch failure.code {
    case .deadlineExceeded, .cancelled, .unknown, .internal: return .unknown
    // If the leader changed after the write was proposed, it may still be committed.
    case .unavailable: return failure.reason == .leaderChanged ? .unknown : .refused
    default: return .refused
    }
  }
}
