public import Units

/// The reason for which a command was rejected, as the replicated state stores it: the violated
/// rule and the values involved. A refusal contains no message. `Services` writes the message for
/// the client, so a later build can word it differently.
///
/// In most cases, the first `String` is the path of the offending field.
public enum Refusal: Error, Hashable, Sendable {
  // MARK: Invalid fields
  /// A required field is missing.
  case required(String)
  /// The request or one of its fields cannot be decoded.
  case unreadable(String)
  case textTooLong(String, bytes: Int, maximum: Int)
  /// A payload, a result or a file exceeds its size limit.
  case tooLarge(String, bytes: UInt64, maximum: UInt64)
  case tooMany(String, count: Int, maximum: Int)
  case outOfRange(String, value: Int64, minimum: Int64, maximum: Int64)
  /// A duration is negative or above the maximum.
  case durationOutOfRange(String, value: TimeSpan, maximum: TimeSpan)
  case timeOutOfRange(String, after: Instant, latest: Instant)
  /// An enumeration value is unknown, or is not allowed in this field.
  case unknownValue(String, value: Int32)
  case badName(String, kind: NameKind, name: String)
  case badID(String, text: String)
  /// A bundle hash is malformed.
  case badHash(String)
  /// The path of a handler inside its bundle is invalid.
  case badPath(String, path: String)
  case badLabelKey(String, key: String)
  case givenTwice(String, name: String)
  /// Two mutually exclusive fields are both set.
  case exclusive(String, other: String)
  case endsBeforeStart(String)
  /// The cron expression is empty.
  case emptyExpression(String)
  /// The update mask names a field that cannot be updated.
  case notUpdatable(ResourceKind, path: String)
  /// The event source is reserved for the runtime's own events.
  case reservedSource(String)
  case jsonSyntax(String, line: Int, column: Int)
  /// A member of a manifest has the wrong type.
  case wrongType(String, expected: JSONKind)
  /// An object of a manifest has an unknown member.
  case unknownMember(String, allowed: [String])
  /// The field has no meaning in this context.
  case meaningless(String)
  /// A member of a manifest must be a number in this range.
  case numberExpected(String, minimum: Int64, maximum: Int64)
  /// Other commands support the field, but this command does not.
  case unsupportedHere(String, instead: [String])
  /// A schedule has no cron expression, interval or single time.
  case noTiming(String)
  /// The text is not a valid JSON pointer.
  case badPointer(String, text: String)
  /// A filter is invalid. This case has no details, because `Services` reports the position of the
  /// error before the request reaches the log.
  case badFilter(String)
  case badSelector(String, text: String)
  case tooManyPlacements(maximum: Int)
  case offsetOutOfRange(String, offset: UInt64, first: UInt64, last: UInt64)
  /// A consumer's field requires another setting, such as `mode = KEYED`.
  case needsSetting(String, setting: String)
  case badLaunch(String, rule: LaunchRule, text: String)

  // MARK: Missing or conflicting resources
  case notFound(ResourceKind, name: String)
  /// A field refers to a resource that does not exist.
  case unknownReference(String, kind: ResourceKind, name: String)
  case ambiguous(String, kind: ResourceKind, name: String, count: Int)
  case exists(ResourceKind, name: String, id: RecordID)
  case scheduleExists(String, job: String)
  /// The name of a deleted job cannot be reused until the job's last execution has ended.
  case keptWhileLive(job: String, id: RecordID)
  case jobDeleted(job: String, live: Int)
  /// The job is unavailable until its module is enabled again.
  case moduleDisabled(job: String, module: String)
  case versionMismatch(ResourceKind, name: String, has: UInt64, expected: UInt64)
  /// A module tries to register a job that does not belong to it.
  case foreignJob(String)

  // MARK: Resources in the wrong state
  case jobHasLiveExecutions(job: String, live: Int)
  /// The cluster never starts a watched job.
  case jobWatched(String)
  case jobNotWatched(String)
  case executionLive(RecordID, state: ExecutionState)
  case executionEnded(RecordID)
  /// The execution was deleted, or never existed.
  case executionGone
  case jobOfExecutionDeleted(RecordID)
  /// Another execution with the same deduplication key is live.
  case duplicateExecution(RecordID)
  case moduleEnabled(String)
  case routeDisabled(module: String)
  case sessionExpired(RecordID)
  case logGap(end: UInt64, offset: UInt64)
  case chunkGap(chunks: UInt32, given: UInt32, received: UInt64)
  case chunkSize(bytes: Int)
  case bundleCorrupt(found: ContentHash, named: ContentHash)
  case bundleUnknown(ContentHash)
  case bundleIncomplete(ContentHash, received: UInt64)
  /// The module has no earlier version with this release. If `release` is empty, the module has no
  /// earlier version at all.
  case noModuleVersion(String, release: String)
  /// The execution was created with an older version of its job, and only the newest version is
  /// stored.
  case definitionGone(RecordID, version: UInt64, newest: UInt64)
  case zonesChanged(inForce: Hash128, replaced: Hash128)
  /// The member with the highest number cannot be removed, because its number would be assigned
  /// again.
  case newestMember(NodeID)
  /// The request to release a restored cluster does not confirm that interrupted work may run
  /// again.
  case rerunNotConfirmed
  /// The scheduled time has already been run or skipped.
  case dueTimeDecided(Instant)
  case operationEnded(RecordID)
  /// A coalescing listener has had a newer event for the key of the execution that is to be requeued.
  case superseded(RecordID, by: RecordID)
  /// Another execution is the run of the scheduled time that a requeue would repeat.
  case timeTaken(RecordID, by: RecordID)
  case backfillOverlaps(operation: RecordID)
  case scheduleOwesTimes(schedule: String)
  /// The consumer has not delivered an event with this offset.
  case notDelivered(String, offset: UInt64)
  /// The consumer delivers its events to a job, so clients cannot fetch them.
  case consumerHasJob(String)
  indirect case approval(ApprovalRefusal)
  indirect case pool(PoolRefusal)
  indirect case calendar(CalendarRefusal)
  indirect case host(HostRefusal)
  indirect case revision(RevisionRefusal)
  indirect case rename(RenameObstacle, job: String, subject: String)

  // MARK: Limits of the cluster
  /// The entry has no record ids left for the records that the command creates.
  case entryFull
  case queueFull(String, waiting: Int, maximum: UInt64)
  case quota(ResourceKind, count: Int)
  case idempotencyKeysFull(count: Int)
  case idempotencyKeyReused
  case tooManyListeners(event: String, count: Int)
  /// Evaluating the listeners' filters for this event would exceed the work limit of one request.
  case filtersTooCostly(String)
  case delayedEventsFull(count: Int, bytes: Int, isFinal: Bool)
  case hookCallsFull(count: Int)
  case chainTooDeep(depth: Int)
  /// A chain of causes has created more records than its limit allows.
  case chainTooLong(root: RecordID, made: UInt64, maximum: UInt64)

  // MARK: Event types
  /// The setting `events_must_be_declared` is on, and no event type matches the event.
  case undeclaredEvent(String, name: String)
  /// The setting `confine_roles` is on, and an attempt emits an event that its job is not allowed
  /// to emit.
  case foreignEvent(String, name: String)
  /// An event type has reached its hard cap. If `isFinal` is set, the caller is not asked to retry.
  case eventTypeFull(String, cap: UInt64, isFinal: Bool)
  case badHardCap
  case eventTypeInUse(String, module: String)
  /// The name is one of the runtime's own events, and no event type has been created for it.
  case builtInEventType(String)
  /// Another module declares the same event with a different value in this field.
  case emitterConflict(String, module: String)
  case tooManyTypePatterns(count: Int)

  // MARK: Access control
  indirect case denied(Denial)
  /// The creator of an operation no longer has the permission that the operation needs.
  case rightsLost(principal: String)
  /// The session was opened by another principal.
  case foreignSession
  /// The change would leave no admin who can authenticate.
  case lastAdmin
  /// The credential, or the name of the binding, belongs to another principal.
  case belongsToAnother(ResourceKind, principal: String)
  case badSecretHash(bytes: Int)
  /// A publisher's scope is restricted by an attribute that published events do not have.
  case publisherScope(String)
  case signIn(SignInRule)
  indirect case secret(SecretRefusal)
  indirect case team(TeamRefusal)
  indirect case gate(GateRefusal)
  indirect case flow(FlowRefusal)

  /// The reason for which a sign-in, or a change to one, is rejected.
  public enum SignInRule: UInt8, Hashable, Sendable, CaseIterable {
    case accessOff = 1
    /// The caller (a node, for example) has no credential record whose end would also end the
    /// sign-in.
    case noCredential = 2
    /// The credential was revoked or has expired since the call began.
    case credentialEnded = 3
    case ticketUsed = 4
    case ticketForTicket = 5
    /// `SignOut` was called with a credential that is not a sign-in.
    case noSignIn = 6
    case notRotatable = 7
    /// The issuer or the user's bindings changed after the leader had verified the token.
    case issuerChanged = 8
    /// An issuer's user tried to create or rotate a token.
    case lastingToken = 9
    /// An issuer has neither a client ID nor an audience with a bound claim.
    case unboundIssuer = 10
    case lockedOut = 11
    case issuedBeforeRevocation = 12
    /// A browser login has expired or was already confirmed.
    case loginEnded = 13
    case tooManyLogins = 14
    /// The ID token says nothing about groups, and the user's personal tokens would lose theirs.
    case groupsMissing = 15
    case noMachineTicket = 16
    case machineTicketUsed = 17
    case machineTicketExpired = 18
    /// The key of a node that is still a member would be revoked.
    case keyOfMember = 19
  }

  /// Kinds of names, each with its own rules.
  public enum NameKind: UInt8, Hashable, Sendable, CaseIterable {
    /// Names of queues, schedules, modules and most other resources.
    case plain = 1
    case event = 2
    /// A pattern that selects events.
    case pattern = 3
    case worker = 4
    case principal = 5
    /// A glob pattern in an access binding.
    case glob = 6
    /// The subject of a certificate.
    case subject = 7
    case secret = 8
    case header = 9
    /// A user or group of an issuer.
    case externalPrincipal = 10
    /// An email address.
    case address = 20
    /// An email address, or the name of a notification channel.
    case recipient = 21
    /// The name of a job or a step.
    case job = 40
    /// A header that a hook stores with its events.
    case keptHeader = 41
    /// The commit of an apply.
    case commit = 73
  }

  /// The types that a member of a manifest can have.
  public enum JSONKind: UInt8, Hashable, Sendable, CaseIterable {
    case object = 1
    case list = 2
    case string = 3
    case flag = 4
    /// A number of milliseconds, or a string with a unit.
    case duration = 5
    case time = 6
    case interval = 7
    /// An object that says when a schedule runs.
    case timing = 8
    /// A number of bytes, or a string with a unit.
    case size = 9
    /// A number of hosts, or a string with a percentage.
    case wave = 10
  }

  public enum ResourceKind: UInt8, Hashable, Sendable, CaseIterable {
    case job = 1
    case schedule = 2
    case queue = 3
    case module = 4
    case settings = 5
    case worker = 6
    case execution = 7
    case deadLetter = 8
    case bundle = 9
    case member = 10
    case session = 11
    case token = 12
    case binding = 13
    case principal = 14
    case event = 15
    case operation = 16
    case freeze = 17
    case eventType = 18
    case consumer = 19
    case route = 20
    case delayedEvent = 21
    case secret = 22
    case noticeChannel = 25
    case incident = 26
    case silence = 27
    case pool = 30
    case hold = 31
    case calendar = 32
    case host = 40
    case issuer = 41
    case team = 42
  }
}
