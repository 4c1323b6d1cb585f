public import Messages
public import Units

/// A query of the state: a kind and the request that the client sent, byte for byte.
///
/// `StateMachine.begin(_:)` answers from memory or returns the reads that it needs. Reads check the
/// overlay first and then the store. A `QueryRun` continues with their results, on any thread.
public struct Query: Hashable, Sendable {
  public var kind: QueryKind
  public var body: Bytes
  /// Who asks; nil for the node itself. Its rights are those of the state that answers.
  public var principal: String?

  public init(_ kind: QueryKind, _ body: Bytes) {
    self.kind = kind
    self.body = body
  }
}

/// The kind of a query; the answer is the method's response message.
public enum QueryKind: Hashable, Sendable, CaseIterable {
  case getJob, listJobs, summarizeJobs, listJobDays
  case getSchedule, listSchedules, listSkips
  case getExecution, listExecutions, listLogs, listOutcomes
  case getFlow, listChildResults
  case getOperation, listOperations
  /// A `StartOperationCommand`; answers it with more of its count.
  case operationCount
  /// A `GetExecutionRequest`; answers a `RequeueCandidate`.
  case requeueSource
  /// A `Selection` of ended executions; answers it with only the ids that match its filter.
  case matchingExecutions
  /// A `GetExecutionRequest`; answers a `RetainCommand` that deletes it.
  case deletion
  case getQueue, listQueues, listFreezes
  case getCalendar, listCalendars
  case getPool, listPools, listHolds
  case listWorkers, getWorker
  case listHosts, getHost
  case getEvent, listEvents, traceEvent
  /// An `EventRange`; answers a `ListEventsResponse` in ascending order.
  case eventRange
  /// See `StoredEvents`.
  case storedEvents
  /// An `EventSeekRequest`; answers an offset for each of its times.
  case eventOffsets
  case getEventType, listEventTypes
  case getSecret, listSecrets
  case getConsumer, listConsumers, listDeadEvents
  /// A `FetchRequest` that names the consumer by id; answers a `DeliveryPlan`, or nothing if there is
  /// nothing to propose.
  case deliveryPlan
  case getNoticeSettings, getNoticeChannel, listNoticeChannels, listNotices
  case getModule, listModules
  /// A `RollbackModuleRequest`; answers the `ApplyModuleRequest` that carries it out.
  case rollback
  /// Body: scope and body of an idempotency key (32 bytes). Answers 0 if the key is unknown, else 1
  /// and the first answer, or fails as the first call did.
  case keyedAnswer
  /// A `GetBundleRequest`; answers a `Bundle`.
  case getBundle
  /// Body: bundle hash (32 bytes) and number (big-endian u32) of a chunk, as in `Keys.bundleChunk`
  /// but without the kind; answers the chunk's bytes.
  case bundleChunk
  case getSettings, listSettingsHistory
  case listTokens, listBindings, listAudit
  /// Answers nothing. A linearizable one waits until this node has applied all that is committed.
  case barrier
  /// Body: the id to continue from (big-endian), or empty. Answers a `RetainCommand` that deletes
  /// expired records; the answer is empty if there are none and the scan has reached the end. For
  /// machine versions before 9; leaders ask `RetentionPlanner`.
  case retention

  /// Whether it may look at thousands of records in memory.
  package var isList: Bool {
    switch self {
    case .listJobs, .summarizeJobs, .listJobDays, .listSchedules, .listExecutions, .listOperations,
      .operationCount, .getFlow, .listQueues, .listPools, .listCalendars, .listHolds,
      .listFreezes, .listWorkers, .listModules, .listTokens, .listBindings, .listEventTypes,
      .listConsumers, .listSecrets, .listHosts, .getHost, .listNotices:
      true
    default: false
    }
  }
}

/// A read that a query needs.
public enum StoreRead: Hashable, Sendable {
  case get(Bytes)
  /// At most `limit` records and about `bytes` bytes, from the lower end or, `reversed`, from the
  /// upper end.
  case scan(Keys.Range, reversed: Bool, limit: Int, bytes: Int)
}

/// A record that a read found.
public struct StoreRecord: Hashable, Sendable {
  public var key: Bytes
  public var value: Bytes

  public init(key: Bytes, value: Bytes) {
    self.key = key
    self.value = value
  }
}

/// The state of a query.
public enum QueryStep: Sendable {
  case answer(Bytes)
  case failure(Failure)
  case refused(Refusal)
  /// Perform these reads in order and pass their results to `resume`. The number of rounds is
  /// bounded.
  case read([StoreRead], QueryRun)

  /// Continues with `next` when this query has its answer or has failed.
  func then(_ next: @escaping @Sendable (QueryStep) -> QueryStep) -> QueryStep {
    guard case .read(let reads, let run) = self else { return next(self) }
    return .read(reads, QueryRun { run.resume($0).then(next) })
  }

  /// Changes the answer.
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
