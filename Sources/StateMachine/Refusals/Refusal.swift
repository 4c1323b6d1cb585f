public import Units

/// Why a command was refused, as the replicated state stores it: the rule and the objects
/// concerned. It holds no sentence. `Services` writes that for the client, and a later build may
/// word it differently.
public enum Refusal: Error, Hashable, Sendable {
  // MARK: A field of the request
  /// The field must be given.
  case required(String)
  /// The request or one of its fields cannot be decoded.
  case unreadable(String)
  case textTooLong(String, bytes: Int, maximum: Int)
  /// A payload, a result or a file.
  case tooLarge(String, bytes: UInt64, maximum: UInt64)
  case tooMany(String, count: Int, maximum: Int)
  case outOfRange(String, value: Int64, minimum: Int64, maximum: Int64)
  /// The range of a span starts at zero.
  case durationOutOfRange(String, value: TimeSpan, maximum: TimeSpan)
  case timeOutOfRange(String, after: Instant, latest: Instant)
  /// A value of an enumeration that is unknown, or not allowed here.
  case unknownValue(String, value: Int32)
  case badName(String, kind: NameKind, name: String)
  case badID(String, text: String)
  /// The hash of a bundle.
  case badHash(String)
  /// The path of a handler inside its bundle.
  case badPath(String, path: String)
  case badLabelKey(String, key: String)
  case givenTwice(String, name: String)
  /// Only one of two fields may be given.
  case exclusive(String, other: String)
  case endsBeforeStart(String)
  /// The cron expression is empty.
  case emptyExpression(String)
  /// A path of the update mask.
  case notUpdatable(ResourceKind, path: String)
  /// The source of the runtime's own events.
  case reservedSource(String)
  case jsonSyntax(String, line: Int, column: Int)
  /// A member of a manifest has the wrong type.
  case wrongType(String, expected: JSONKind)
  /// An object of a manifest has an unknown member.
  case unknownMember(String, allowed: [String])
  /// The field has no meaning in this place.
  case meaningless(String)
  /// A member of a manifest has to be a number in this range.
  case numberExpected(String, minimum: Int64, maximum: Int64)
  /// Other commands support the field, but not this one.
  case unsupportedHere(String, instead: [String])
  /// A schedule without cron, interval or time.
  case noTiming(String)
  /// The text is no JSON pointer.
  case badPointer(String, text: String)
  /// `Services` says where a filter is wrong before the request is logged.
  case badFilter(String)
  case badSelector(String, text: String)
  case tooManyPlacements(maximum: Int)
  case offsetOutOfRange(String, offset: UInt64, first: UInt64, last: UInt64)
  /// The field of a consumer needs another setting, such as `mode = KEYED`.
  case needsSetting(String, setting: String)
  case badLaunch(String, rule: LaunchRule, text: String)

  // MARK: What the request names
  case notFound(ResourceKind, name: String)
  /// A field names something that does not exist.
  case unknownReference(String, kind: ResourceKind, name: String)
  case ambiguous(String, kind: ResourceKind, name: String, count: Int)
  case exists(ResourceKind, name: String, id: RecordID)
  case scheduleExists(String, job: String)
  /// A deleted job's name is taken until its last execution has ended.
  case keptWhileLive(job: String, id: RecordID)
  case jobDeleted(job: String, live: Int)
  /// The job comes back when its module is enabled.
  case moduleDisabled(job: String, module: String)
  case versionMismatch(ResourceKind, name: String, has: UInt64, expected: UInt64)
  /// A module would register a job that is not its own.
  case foreignJob(String)

  // MARK: What state it is in
  case jobHasLiveExecutions(job: String, live: Int)
  case executionLive(RecordID, state: ExecutionState)
  case executionEnded(RecordID)
  /// The execution was deleted, or never existed.
  case executionGone
  case jobOfExecutionDeleted(RecordID)
  /// Another execution with the same dedup key is live.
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
  /// The module has no past version with this release; with an empty release it has no past version
  /// at all.
  case noModuleVersion(String, release: String)
  /// The execution was created with an older version of its job, and only the newest version is
  /// stored.
  case definitionGone(RecordID, version: UInt64, newest: UInt64)
  case zonesChanged(inForce: Hash128, replaced: Hash128)
  /// The member with the highest number cannot be removed, because its number would be assigned
  /// again.
  case newestMember(NodeID)
  /// The request to release a restored cluster lacks the confirmation that interrupted work runs
  /// again.
  case rerunNotConfirmed
  /// The due time has run or was left out already.
  case dueTimeDecided(Instant)
  case operationEnded(RecordID)
  /// The consumer has made no such delivery.
  case notDelivered(String, offset: UInt64)
  /// Its events go to a job, and to no client.
  case consumerHasJob(String)
  indirect case approval(ApprovalRefusal)
  indirect case pool(PoolRefusal)
  indirect case calendar(CalendarRefusal)
  indirect case host(HostRefusal)

  // MARK: Bounds of the cluster
  /// The entry has no record ids left for the records that the command creates.
  case entryFull
  case queueFull(String, waiting: Int, maximum: UInt64)
  case quota(ResourceKind, count: Int)
  case idempotencyKeysFull(count: Int)
  case idempotencyKeyReused
  case tooManyListeners(event: String, count: Int)
  /// With this event, the filters of listeners cost more than one request may.
  case filtersTooCostly(String)
  case delayedEventsFull(count: Int, bytes: Int, isFinal: Bool)
  case hookCallsFull(count: Int)
  case chainTooDeep(depth: Int)
  /// One record has caused more records than a chain may have.
  case chainTooLong(root: RecordID, made: UInt64, maximum: UInt64)

  // MARK: Event types
  /// The setting `events_must_be_declared` is on, and no type matches.
  case undeclaredEvent(String, name: String)
  /// The setting `confine_roles` is on, and an attempt emits what is not its own.
  case foreignEvent(String, name: String)
  /// `isFinal`: the caller is not asked to try again.
  case eventTypeFull(String, cap: UInt64, isFinal: Bool)
  case badHardCap
  case eventTypeInUse(String, module: String)
  /// One of the runtime's own events, for which nobody has created a type.
  case builtInEventType(String)
  /// Another module declares the event with another value of this field.
  case emitterConflict(String, module: String)
  case tooManyTypePatterns(count: Int)

  // MARK: Access control
  indirect case denied(Denial)
  /// The creator of an operation has lost the right to what it does.
  case rightsLost(principal: String)
  /// Another principal has opened the session.
  case foreignSession
  /// The change would leave no admin who can get in.
  case lastAdmin
  /// A credential, or the name of a binding.
  case belongsToAnother(ResourceKind, principal: String)
  case badSecretHash(bytes: Int)
  /// A publisher is narrowed by something that published events do not have.
  case publisherScope(String)
  case signIn(SignInRule)
  indirect case secret(SecretRefusal)
  indirect case gate(GateRefusal)
  indirect case flow(FlowRefusal)

  /// What stands against a sign-in, or against a change of one.
  public enum SignInRule: UInt8, Hashable, Sendable, CaseIterable {
    case accessOff = 1
    /// The caller is a node or the like, and has no record that a sign-in could end with.
    case noCredential = 2
    /// It was revoked, or has reached its end, since the call began.
    case credentialEnded = 3
    case ticketUsed = 4
    case ticketForTicket = 5
    /// `SignOut` with another credential.
    case noSignIn = 6
    case notRotatable = 7
  }

  /// Kinds of names, each with its own rules.
  public enum NameKind: UInt8, Hashable, Sendable, CaseIterable {
    /// Names of jobs, queues, schedules and modules.
    case plain = 1
    case event = 2
    /// A pattern that selects events.
    case pattern = 3
    case worker = 4
    case principal = 5
    /// A pattern in a binding.
    case glob = 6
    /// Of a certificate.
    case subject = 7
    case secret = 8
    case header = 9
    /// For mail.
    case address = 20
    /// A mail address, or the name of a channel.
    case recipient = 21
  }

  /// Types of a manifest's members.
  public enum JSONKind: UInt8, Hashable, Sendable, CaseIterable {
    case object = 1
    case list = 2
    case string = 3
    case flag = 4
    /// A number of milliseconds, or a text with a unit.
    case duration = 5
    case time = 6
    case interval = 7
    /// An object that says when a schedule is due.
    case timing = 8
    /// A number of bytes, or a text with a unit.
    case size = 9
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
    case pool = 30
    case hold = 31
    case calendar = 32
    case host = 40
  }
}
