internal import Masking
internal import Messages
internal import StateMachine
internal import Units

/// The values of a request that belong in its audit event, before they are masked.
struct AuditValues: Sendable {
  /// These fields of notifications often hold credentials that no pattern recognizes.
  private static let opaque = [
    "channel.url", "channel.headers", "channel.body_template", "settings.heartbeat_url",
  ]
  /// The keys of these maps are not the names of fields.
  private static let maps = ["labels", "headers", "header_secrets", "bound_claims"]

  /// The job that receives the payload, and the execution that is decided.
  var job = ""
  var execution = ""
  var payload: Bytes = []
  var fields: [FieldChange] = []
  var isIncomplete = false

  /// Returns the type of a request whose fields are recorded. Requests that hold secrets or tokens must
  /// never be listed. Apply itself records the changes of jobs and schedules.
  static func requestType(of kind: CommandKind) -> (any WireMessage.Type)? {
    switch kind {
    case .executeJob: ExecuteJobRequest.self
    case .addHost: AddHostRequest.self
    case .runCommand: RunCommandRequest.self
    case .triggerSchedule: TriggerScheduleRequest.self
    case .requeue: RequeueExecutionsRequest.self
    case .approveExecution: ApproveExecutionRequest.self
    case .refuseExecution: RefuseExecutionRequest.self
    case .skipDueTimes: SkipDueTimesRequest.self
    case .dismissTimes: DismissScheduledTimesRequest.self
    case .startBackfill: BackfillScheduleRequest.self
    case .startReplay: ReplayEventsRequest.self
    case .startReprioritize: ReprioritizeQueueRequest.self
    case .createConsumer: CreateConsumerRequest.self
    case .updateConsumer: UpdateConsumerRequest.self
    case .seekConsumer: SeekConsumerRequest.self
    case .createEventType: CreateEventTypeRequest.self
    case .updateEventType: UpdateEventTypeRequest.self
    case .createCalendar: CreateCalendarRequest.self
    case .updateCalendar: UpdateCalendarRequest.self
    case .createPool: CreatePoolRequest.self
    case .updatePool: UpdatePoolRequest.self
    case .createIssuer: CreateIssuerRequest.self
    case .updateIssuer: UpdateIssuerRequest.self
    case .createNoticeChannel: CreateNoticeChannelRequest.self
    case .updateNoticeChannel: UpdateNoticeChannelRequest.self
    case .updateNoticeSettings: UpdateNoticeSettingsRequest.self
    case .updateSettings: UpdateSettingsRequest.self
    case .updateQueue: UpdateQueueRequest.self
    default: nil
    }
  }

  /// Adds the fields of a request. For an update, these are the fields that its mask names.
  mutating func add(request: some WireMessage) {
    let json = (try? JSON(parsing: request.json)) ?? .null
    let omitted = ["job", "execution", "note", "wait", "payload", "children", "updateMask"]
    let members = (json.objectMembers ?? []).filter { !omitted.contains($0.key) }
    var found = Self.values(in: .object(members), at: "")
    if let mask = json["updateMask"]?.text, mask != "*" {
      let resource =
        members.first { $0.value.objectMembers != nil }.map { Self.snakeCase($0.key) + "." } ?? ""
      found = mask.split(separator: ",").prefix(256).flatMap { name in
        let path = resource + Self.snakeCase(String(name))
        let given = found.filter { ($0.field + ".").hasPrefix(path + ".") }
        return given.isEmpty ? [FieldChange(field: path)] : given
      }
    }
    fields += found
  }

  /// Adds what an approver decides about.
  mutating func add(_ run: Execution, _ plan: RunPlan, requesters: [String]) {
    (job, payload) = (run.job, run.payload)
    var rows = [
      ("requesters", requesters.joined(separator: ", ")),
      ("item.payload", String(decoding: run.item, as: UTF8.self)),
    ]
    rows += plan.overrides.map { ($0.field, $0.after) }
    for part in plan.parts {
      let path = part.path.isEmpty ? "" : "steps.\(part.path)."
      rows += [
        ("runs", "\(part.job) version \(part.jobVersion)"), ("command", part.command),
        ("handler", part.handler),
        ("user", part.user), ("hosts", part.hosts.map(\.name).joined(separator: ", ")),
      ].map { (path + $0, $1) }
    }
    fields += rows.filter { !$1.isEmpty }.map { FieldChange(field: $0, after: $1) }
  }

  private static func values(in json: JSON, at path: String) -> [FieldChange] {
    guard let members = json.objectMembers, !path.hasSuffix(".schema") else {
      let isOpaque = opaque.contains { (path + ".").hasPrefix($0 + ".") }
      return [FieldChange(field: path, after: isOpaque ? Masker.marker : json.text ?? json.encoded)]
    }
    let (prefix, isMap) = (path.isEmpty ? "" : path + ".", maps.contains { path.hasSuffix($0) })
    return members.flatMap {
      values(in: $0.value, at: prefix + (isMap ? $0.key : snakeCase($0.key)))
    }
  }

  private static func snakeCase(_ name: String) -> String {
    name.map { $0.isUppercase ? "_" + $0.lowercased() : String($0) }.joined()
  }
}
