import MessageSchema
import Messages

/// Facts about the node's behaviour that `proto/` does not express.
/// Tests/InteropTests/rest/test_document.py checks them against a running node.
enum NodeFacts {
  /// Maps each message to the fields that every request must set, in addition to those in the path.
  private static let required: [String: [String]] = [
    "CheckAccessRequest": ["method"], "SignInRequest": ["secret_hash"],
    "ExchangeTokenRequest": ["secret_hash"], "SetLockOutRequest": ["principal"],
    "CreateTokenRequest": ["token"], "Token": ["principal"],
    "RotateTokenRequest": ["secret_hash"], "SetLogLevelRequest": ["level"],
    "AddMemberRequest": ["address"], "ReplaceMemberRequest": ["address"],
    "MoveMemberRequest": ["address"],
    "PublishEventsRequest": ["events"], "EventDraft": ["name"],
    "EnqueueRequest": ["job"], "EnqueueBatchRequest": ["requests"],
    "CancelExecutionsRequest": ["selection"], "DiscardExecutionsRequest": ["selection"],
    "RequeueDeadLettersRequest": ["selection"], "DiscardDeadLettersRequest": ["selection"],
    "RequeueExecutionsRequest": ["selection"], "ApplyModuleRequest": ["manifest"],
    "ReprioritizeQueueRequest": ["priority"], "BackfillScheduleRequest": ["range"],
    "ListScheduledTimesRequest": ["schedule"], "DismissScheduledTimesRequest": ["range"],
    "ListSkipsRequest": ["schedule"], "Hello": ["name"], "AppendLogsRequest": ["chunk"],
    "CompleteExecutionRequest": ["complete"], "ExtendLeaseRequest": ["extend"],
    "FailExecutionRequest": ["fail"], "ReportProgressRequest": ["progress"],
    "AddHostRequest": ["host", "connection"], "HostConnection": ["launcher"],
    "ResolveSecretsRequest": ["execution"], "RunCommandRequest": ["command"],
    "TestNoticeRequest": ["recipient"], "DiscardNoticesRequest": ["recipient"],
    "AcknowledgeIncidentRequest": ["incident"], "RenameJobRequest": ["new_name"],
  ]

  /// Maps a method to the fields of its resource that only this method requires.
  private static let requiredInResource: [Substring: [String]] = [
    "CreateJob": ["name"], "CreateSchedule": ["job"], "CreateCalendar": ["name"],
    "CreatePool": ["name", "units"], "CreateIssuer": ["name", "url"],
    "CreateBinding": ["principal", "role"], "CreateConsumer": ["name"], "CreateEventType": ["name"],
    "CreateSecret": ["name", "value"], "CreateNoticeChannel": ["name"],
    "CreateSilence": ["until_time"],
  ]

  static func isServed(_ route: Route) -> Bool {
    route.transfer != .unavailable
  }

  static func requiredFields(of type: MessageType) -> [Field] {
    fields(required[type.shortName], of: type)
  }

  static func requiredFields(of resource: MessageType, in route: Route) -> [Field] {
    fields(requiredInResource[route.method.name], of: resource)
  }

  private static func fields(_ names: [String]?, of type: MessageType) -> [Field] {
    (names ?? []).map { name in
      guard let field = type[name] else { preconditionFailure("\(type.name) has no field \(name)") }
      return field
    }
  }
}
