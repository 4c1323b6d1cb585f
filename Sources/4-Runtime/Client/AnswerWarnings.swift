public import Messages

extension WireMessage {
  /// The warnings in the response to a write or in a stream message, including the warnings of its
  /// items.
  public var answerWarnings: [String] {
    switch self {
    case let answer as Job: answer.warnings
    case let answer as Schedule: answer.warnings
    case let answer as Execution: answer.warnings
    case let answer as Operation: answer.warnings
    case let answer as Settings: answer.warnings
    case let answer as EventType: answer.warnings
    case let answer as NoticeChannel: answer.warnings
    case let answer as Secret: answer.warnings
    case let answer as DeleteSecretResponse: answer.warnings
    case let answer as RotateSecretKeyResponse: answer.warnings
    case let answer as ForgetHostResponse: answer.warnings
    case let answer as AddHostResponse: answer.warnings
    case let answer as AssignHostResponse: answer.warnings
    case let answer as Team: answer.warnings
    case let answer as EnqueueResponse: answer.warnings
    case let answer as ApplyModuleResponse: answer.warnings
    case let answer as FollowExecutionResponse: answer.warnings
    case let answer as OpenSessionResponse: answer.welcome?.warnings ?? []
    case let answer as EnqueueBatchResponse: answer.responses.flatMap(\.warnings)
    case let answer as RequeueExecutionsResponse:
      answer.warnings + (answer.operation?.warnings ?? [])
    case let answer as ApplyJobsResponse:
      answer.items.flatMap { item -> [String] in
        if let after = item.after { return after.warnings.map { "\(item.job): \($0)" } }
        // A pruned job is the subject of a warning if flows need it.
        let all = item.before?.codedWarnings ?? []
        return all.filter { $0.code == .stepJobMissing && $0.subjects == [item.job] }.map(\.message)
      }
    default: []
    }
  }
}
