public import Messages
import Units

/// The parts of a refusal that programs read: status, reason, field and metadata. They never
/// change.
extension Refusal {
  /// Converts the refusal to the error that a client receives.
  ///
  /// - Parameter sentence: the human-readable message, which says what was wrong and how to fix it.
  public func failure(_ sentence: String = "") -> Failure {
    let (code, reason) = status
    guard let field else {
      return Failure(code, reason, sentence, metadata: metadata, retryAfter: retryAfter)
    }
    return Failure(
      code, reason, "\(field): \(sentence)",
      violations: [FieldViolation(field: field, description: sentence)], metadata: metadata)
  }

  /// The machine-readable reason code.
  public var reason: Reason { status.1 }

  private var status: (StatusCode, Reason) {
    switch self {
    case .required, .tooMany, .textTooLong, .outOfRange, .durationOutOfRange, .unknownValue,
      .badHash,
      .badPath, .badLabelKey, .givenTwice, .exclusive, .endsBeforeStart, .notUpdatable,
      .reservedSource, .wrongType, .unknownMember, .meaningless, .numberExpected, .noTiming,
      .ambiguous, .chunkSize, .rerunNotConfirmed, .badSecretHash, .publisherScope, .badPointer,
      .timeOutOfRange, .badLaunch, .needsSetting:
      (.invalidArgument, .fieldInvalid)
    case .unreadable(let field):
      (.invalidArgument, field.isEmpty ? .messageMalformed : .fieldInvalid)
    case .tooLarge: (.invalidArgument, .payloadTooLarge)
    case .badFilter, .badSelector: (.invalidArgument, .filterSyntax)
    case .offsetOutOfRange(_, let offset, let first, _):
      (.outOfRange, offset < first ? .offsetTrimmed : .fieldInvalid)
    case .notDelivered, .consumerHasJob: (.failedPrecondition, .fieldInvalid)
    case .badName: (.invalidArgument, .nameInvalid)
    case .badID: (.invalidArgument, .idInvalid)
    case .emptyExpression: (.invalidArgument, .cronSyntax)
    case .jsonSyntax: (.invalidArgument, .jsonSyntax)
    case .unknownReference: (.invalidArgument, .notFound)
    case .idempotencyKeyReused: (.invalidArgument, .idempotencyKeyReused)
    case .unsupportedHere: (.unimplemented, .unimplemented)
    case .definitionGone: (.failedPrecondition, .versionMismatch)
    case .notFound, .jobDeleted, .moduleDisabled, .jobOfExecutionDeleted, .executionGone,
      .noModuleVersion:
      (.notFound, .notFound)
    case .exists, .scheduleExists, .keptWhileLive, .foreignJob, .belongsToAnother:
      (.alreadyExists, .alreadyExists)
    case .denied, .foreignSession, .rightsLost: (.permissionDenied, .permissionDenied)
    case .signIn(.credentialEnded), .signIn(.ticketUsed): (.unauthenticated, .unauthenticated)
    case .signIn(.noMachineTicket), .signIn(.machineTicketUsed), .signIn(.machineTicketExpired):
      (.unauthenticated, .unauthenticated)
    case .signIn(.unboundIssuer): (.invalidArgument, .fieldInvalid)
    case .signIn(.issuedBeforeRevocation): (.unauthenticated, .unauthenticated)
    case .signIn(.tooManyLogins): (.resourceExhausted, .rateLimited)
    case .signIn(.lastingToken), .signIn(.lockedOut): (.permissionDenied, .permissionDenied)
    case .signIn: (.failedPrecondition, .fieldInvalid)
    case .gate(let refusal): refusal.status
    case .team(let refusal): refusal.status
    case .secret(let refusal): refusal.status
    case .flow(let refusal): refusal.status
    case .calendar(let refusal): refusal.status
    case .host(let refusal): refusal.status
    case .approval(let refusal): refusal.status
    case .rename: (.failedPrecondition, .nameInvalid)
    case .revision(let refusal): refusal.status
    case .pool(let refusal): refusal.status
    case .lastAdmin: (.failedPrecondition, .lastAdmin)
    case .duplicateExecution: (.alreadyExists, .duplicateExecution)
    case .versionMismatch, .zonesChanged: (.aborted, .versionMismatch)
    case .jobWatched, .jobNotWatched: (.failedPrecondition, .fieldInvalid)
    case .jobHasLiveExecutions: (.failedPrecondition, .jobHasLiveExecutions)
    case .executionLive: (.failedPrecondition, .executionLive)
    case .executionEnded: (.failedPrecondition, .executionTerminal)
    case .moduleEnabled, .routeDisabled, .newestMember, .dueTimeDecided, .operationEnded,
      .superseded, .timeTaken, .backfillOverlaps, .scheduleOwesTimes:
      (.failedPrecondition, .fieldInvalid)
    case .sessionExpired: (.failedPrecondition, .sessionExpired)
    case .bundleUnknown, .bundleIncomplete: (.failedPrecondition, .bundleUnknown)
    case .tooManyListeners: (.failedPrecondition, .tooManyListeners)
    case .chainTooDeep, .chainTooLong, .filtersTooCostly: (.failedPrecondition, .quotaExceeded)
    case .logGap, .chunkGap: (.outOfRange, .logGap)
    case .bundleCorrupt: (.dataLoss, .bundleCorrupt)
    case .entryFull, .quota, .hookCallsFull:
      (.resourceExhausted, .quotaExceeded)
    case .undeclaredEvent, .foreignEvent, .eventTypeInUse, .builtInEventType, .emitterConflict:
      (.failedPrecondition, .fieldInvalid)
    case .eventTypeFull(_, _, let isFinal):
      (isFinal ? .failedPrecondition : .resourceExhausted, .quotaExceeded)
    case .badHardCap: (.invalidArgument, .fieldInvalid)
    case .tooManyTypePatterns, .tooManyPlacements: (.resourceExhausted, .quotaExceeded)
    case .delayedEventsFull(_, _, let isFinal):
      (isFinal ? .failedPrecondition : .resourceExhausted, .quotaExceeded)
    case .queueFull: (.resourceExhausted, .queueFull)
    case .idempotencyKeysFull: (.resourceExhausted, .idempotencyWindowFull)
    }
  }

  /// The path of the invalid field, spelled as in the request or the manifest.
  private var field: String? {
    switch self {
    case .required(let field), .tooMany(let field, _, _), .textTooLong(let field, _, _),
      .outOfRange(let field, _, _, _), .durationOutOfRange(let field, _, _),
      .unknownValue(let field, _),
      .badHash(let field), .badPath(let field, _), .badLabelKey(let field, _),
      .givenTwice(let field, _), .exclusive(let field, _), .endsBeforeStart(let field),
      .reservedSource(let field), .wrongType(let field, _), .unknownMember(let field, _),
      .meaningless(let field), .numberExpected(let field, _, _), .noTiming(let field),
      .ambiguous(let field, _, _, _), .tooLarge(let field, _, _), .badName(let field, _, _),
      .badID(let field, _), .emptyExpression(let field), .jsonSyntax(let field, _, _),
      .unknownReference(let field, _, _), .unsupportedHere(let field, _),
      .publisherScope(let field), .badPointer(let field, _), .timeOutOfRange(let field, _, _),
      .badFilter(let field), .badSelector(let field, _), .undeclaredEvent(let field, _),
      .emitterConflict(let field, _), .foreignEvent(let field, _),
      .offsetOutOfRange(let field, _, _, _), .needsSetting(let field, _),
      .badLaunch(let field, _, _), .filtersTooCostly(let field), .notDelivered(let field, _):
      field
    case .unreadable(let field): field.isEmpty ? nil : field
    case .notUpdatable: "update_mask"
    case .calendar(let refusal): refusal.field
    case .pool(let refusal): refusal.field.isEmpty ? nil : refusal.field
    case .flow(let refusal): refusal.field.isEmpty ? nil : refusal.field
    case .badHardCap: "event_type.hard_cap_bytes"
    case .chunkSize: "data"
    case .dueTimeDecided: "due_times"
    case .badSecretHash: "secret_hash"
    case .rerunNotConfirmed: "rerun_running"
    default: nil
    }
  }

  private var metadata: [Failure.Entry] {
    switch self {
    case .notFound(let kind, let name):
      [Failure.Entry("kind", kind.name), Failure.Entry("name", name)]
    case .definitionGone(let id, let version, let newest):
      [
        Failure.Entry("execution", id.text), Failure.Entry("version", "\(newest)"),
        Failure.Entry("expected", "\(version)"),
      ]
    case .moduleDisabled(_, let module), .routeDisabled(let module):
      [Failure.Entry("module", module)]
    case .exists(_, _, let id), .keptWhileLive(_, let id): [Failure.Entry("id", id.text)]
    case .versionMismatch(_, _, let has, let expected):
      [Failure.Entry("version", "\(has)"), Failure.Entry("expected", "\(expected)")]
    case .rename(.outdatedSet, _, let name): [Failure.Entry("renamed_to", name)]
    case .zonesChanged(let inForce, _): [Failure.Entry("hash", inForce.description)]
    case .jobHasLiveExecutions(_, let live): [Failure.Entry("live", "\(live)")]
    case .executionEnded(let id), .duplicateExecution(let id):
      [Failure.Entry("execution", id.text)]
    case .sessionExpired(let id): [Failure.Entry("session", id.text)]
    case .offsetOutOfRange(_, _, let first, let last):
      [Failure.Entry("first_offset", "\(first)"), Failure.Entry("last_offset", "\(last)")]
    case .logGap(let end, _): [Failure.Entry("next_offset", "\(end)")]
    case .chunkGap(_, _, let received), .bundleIncomplete(_, let received):
      [Failure.Entry("received", "\(received)")]
    case .queueFull(let queue, let waiting, let maximum):
      [
        Failure.Entry("queue", queue), Failure.Entry("depth", "\(waiting)"),
        Failure.Entry("cap", "\(maximum)"),
      ]
    case .eventTypeFull(let type, let cap, _):
      [Failure.Entry("event_type", type), Failure.Entry("cap", "\(cap)")]
    case .denied(let denial):
      [
        Failure.Entry("method", denial.method), Failure.Entry("role", denial.role.name),
        Failure.Entry("principal", denial.principal),
      ]
    default: []
    }
  }

  /// How long the client should wait before it retries, or nil if a retry cannot succeed.
  var retryAfter: TimeSpan? {
    switch self {
    case .entryFull: .milliseconds(10)
    case .secret(let refusal) where refusal.rule == .keyChanged: .milliseconds(50)
    case .flow(let refusal) where refusal.rule == .stillEnding || refusal.rule == .memoryFull:
      .seconds(5)
    case .gate(let refusal) where refusal.rule == .keyFull: .seconds(1)
    case .queueFull: .seconds(1)
    case .eventTypeFull(_, _, isFinal: false): .seconds(10)
    case .quota(.session, _), .delayedEventsFull(_, _, false), .hookCallsFull: .seconds(10)
    case .idempotencyKeysFull: .seconds(60)
    default: nil
    }
  }
}

extension Refusal.ResourceKind {
  /// The name of the kind, as it appears in the metadata of a NOT_FOUND error.
  public var name: String {
    switch self {
    case .job: "job"
    case .schedule: "schedule"
    case .queue: "queue"
    case .module: "module"
    case .settings: "settings"
    case .worker: "worker"
    case .execution: "execution"
    case .deadLetter: "dead letter"
    case .bundle: "bundle"
    case .member: "member"
    case .session: "session"
    case .token: "token"
    case .binding: "binding"
    case .issuer: "issuer"
    case .team: "team"
    case .principal: "principal"
    case .event: "event"
    case .operation: "operation"
    case .freeze: "freeze"
    case .eventType: "event type"
    case .consumer: "consumer"
    case .secret: "secret"
    case .calendar: "calendar"
    case .host: "host"
    case .pool: "pool"
    case .hold: "hold"
    case .route: "route"
    case .delayedEvent: "delayed event"
    case .noticeChannel: "channel"
    case .incident: "incident"
    case .silence: "silence"
    }
  }
}
