public import Definitions
public import Messages
public import StateMachine
public import Units

/// A read-only query of the state: its kind, and the client's request byte for byte.
///
/// `StateMachine.begin(_:)` either answers from memory or returns the reads that the query needs. A
/// read checks the overlay of unwritten changes first, and then the store. A `QueryRun` continues
/// with the results, on any thread.
public struct Query: Hashable, Sendable {
  public var kind: QueryKind
  public var body: Bytes
  /// The caller, or nil for the node itself. The caller's permissions are looked up in the state
  /// that answers the query.
  public var principal: String?
  /// If set, the query also reads moved logs from these blocks. See `QueryStep.withMovedLogs`.
  package var logBlocks: [ContentHash: Bytes]?

  public init(_ kind: QueryKind, _ body: Bytes) {
    self.kind = kind
    self.body = body
  }
}

/// The kind of a query. Unless a case says otherwise, the response is the API method's response
/// message.
public enum QueryKind: Hashable, Sendable, CaseIterable {
  case getJob, listJobs, summarizeJobs, listJobDays
  case listJobVersions, getJobVersion, executionChanges
  /// Takes a `RollbackJobRequest`, and returns the body of a `JobRollback`.
  case jobRollback
  /// Takes an `Execution`, and returns the `Job` that it ran.
  case executionDefinition
  /// Takes a `RequeueCommand`, and returns it with its `KeptDefinitions`.
  case keptDefinitions
  case getSchedule, listSchedules, listSkips
  case getExecution, listExecutions, listLogs, listOutcomes
  case getFlow, listChildResults, checkWorkspaces
  /// Takes a `ListLogsRequest`, and returns a `JointLogPage`.
  case jointLog
  /// See `LogRound.survey`.
  case logSurvey
  case getRunPlan, previewRun
  case getOperation, listOperations
  /// Takes a `StartOperationCommand`, and returns it with its count of matching items advanced.
  case operationCount
  /// Takes a `GetExecutionRequest`, and returns a `RequeueCandidate`.
  case requeueSource
  /// Takes a `Selection` of ended executions, and returns it with only the ids that match its
  /// filter.
  case matchingExecutions
  /// Takes a `GetExecutionRequest`, and returns a `RetainCommand` that deletes the execution.
  case deletion
  case getQueue, listQueues, listFreezes
  case getCalendar, listCalendars
  case getPool, listPools, listHolds
  case listWorkers, getWorker
  case listHosts, getHost
  case getEvent, listEvents, traceEvent
  /// Takes an `EventRange`, and returns a `ListEventsResponse` in ascending order.
  case eventRange
  /// See `StoredEvents`.
  case storedEvents
  /// Takes an `EventSeekRequest`, and returns an event offset for each time in it.
  case eventOffsets
  /// Takes a `ConfirmTimeCommand`, and returns it with the scheduled times that have run early.
  case earlyRuns
  /// See `MaskAuditCommand.plan`.
  case unmaskedAudit
  case getEventType, listEventTypes
  case getSecret, listSecrets
  case getConsumer, listConsumers, listDeadEvents
  /// Takes a `FetchRequest` that names the consumer by id. Returns a `DeliveryPlan`, or an empty
  /// response if there is nothing to propose.
  case deliveryPlan
  case getNoticeSettings, getNoticeChannel, listNoticeChannels, listNotices
  case listIncidents, listSilences
  /// Takes the lines about certificates, and returns the text of the summary.
  case weeklySummary
  case getModule, listModules
  /// Takes a `RollbackModuleRequest`, and returns the `ApplyModuleRequest` that performs the
  /// rollback.
  case rollback
  /// Takes the scope and body hashes of an idempotency key (32 bytes). Returns the byte 0 if the
  /// key is unknown. Otherwise it returns the byte 1 followed by the original response, or fails as
  /// the original call did.
  case keyedAnswer
  /// Is created by `StateMachine.knownKeysQuery`, and returns the input of `KnownKey.list`.
  case knownKeys
  /// Takes a `GetBundleRequest`, and returns a `Bundle`.
  case getBundle
  /// Takes a bundle hash (32 bytes) and a chunk number (big-endian u32), as in `Keys.bundleChunk`
  /// but without the kind byte. Returns the chunk's bytes.
  case bundleChunk
  case getSettings, listSettingsHistory
  case listTokens, listBindings, listAudit, getIssuer, listIssuers
  case getTeam, listTeams
  /// Returns an empty response. A linearizable barrier waits until this node has applied every
  /// committed entry.
  case barrier

  /// Whether the query may examine thousands of records in memory.
  package var isList: Bool {
    switch self {
    case .listJobs, .summarizeJobs, .listJobDays, .listSchedules, .listExecutions, .listOperations,
      .operationCount, .getFlow, .listQueues, .listPools, .listCalendars, .listHolds,
      .listFreezes, .listWorkers, .listModules, .listTokens, .listBindings, .listEventTypes,
      .listConsumers, .listSecrets, .listHosts, .getHost, .getRunPlan, .previewRun, .listNotices,
      .listIncidents, .listSilences, .getTeam, .listTeams:
      true
    default: false
    }
  }
}

/// A read of the store that a query needs.
public enum StoreRead: Hashable, Sendable {
  case get(Bytes)
  /// Reads at most `limit` records and about `bytes` bytes. Starts at the lower end of the range,
  /// or at the upper end if `reversed` is set.
  case scan(Keys.Range, reversed: Bool, limit: Int, bytes: Int)
}

/// The result of one step of a query: a final response, an error, or further reads.
public enum QueryStep: Sendable {
  case answer(Bytes)
  case failure(Failure)
  case refused(Refusal)
  /// The caller must perform these reads in order and pass their results to `QueryRun.resume`. The
  /// number of rounds is bounded.
  case read([StoreRead], QueryRun)

  /// Continues with `next` once this query has succeeded or failed.
  package func then(_ next: @escaping @Sendable (QueryStep) -> QueryStep) -> QueryStep {
    guard case .read(let reads, let run) = self else { return next(self) }
    return .read(reads, QueryRun { run.resume($0).then(next) })
  }

  /// Transforms the response of a successful query.
  func map<Answer: WireMessage>(_ change: @escaping @Sendable (Answer) -> Answer) -> QueryStep {
    then { end in
      guard case .answer(let bytes) = end else { return end }
      do throws(Failure) {
        return .answer(change(try Answer(decoding: bytes)).encoded())
      } catch {
        return .failure(error)
      }
    }
  }
}
