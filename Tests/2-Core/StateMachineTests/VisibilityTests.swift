import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Queries show what one may see, and answer for the rest as if it were not there.
@Suite struct VisibilityTests {
  struct Team {
    var name: String
    var ended: String
    var live: String
    var event: String
  }

  /// Each team has an ended execution with an event and a follow-up of the other team's job.
  private func cluster() throws -> (SingleNode, ours: Team, theirs: Team) {
    var node = SingleNode.withTwoTeams()
    let session = node.session()
    var teams: [Team] = []
    for (name, other) in [("ours", "theirs"), ("theirs", "ours")] {
      let id = node.enqueue(name)
      let grants = node.dispatch([session])
      let outcome = node.complete(try #require(grants.first { $0.execution == id })) {
        $0.events = [EventDraft(name: "by.\(name)")]
        $0.enqueues = [EnqueueRequest(job: other)]
      }
      let event = try #require(outcome.message(CompleteExecutionResponse.self)?.created.first)
      teams.append(
        Team(name: name, ended: id?.text ?? "", live: node.enqueue(name)?.text ?? "", event: event))
    }
    return (node, teams[0], teams[1])
  }

  /// The requests of a kind that name a team's records. A new kind has to be decided here.
  private func requests(_ kind: QueryKind, _ team: Team) -> [any WireMessage] {
    let executions = [team.ended, team.live]
    return switch kind {
    case .getJob: [GetJobRequest(job: team.name)]
    case .listJobVersions: [ListJobVersionsRequest(job: team.name)]
    case .getJobVersion: [GetJobVersionRequest(job: team.name, version: 1)]
    case .jobRollback: [RollbackJobRequest(job: team.name, version: 1)]
    case .executionChanges: executions.map { GetExecutionChangesRequest(execution: $0) }
    case .executionDefinition: executions.map { Execution(id: $0) }
    // It comes after `requeueSource`.
    case .keptDefinitions: []
    case .getSchedule: [GetScheduleRequest(schedule: team.name)]
    case .listSkips: [ListSkipsRequest(schedule: team.name)]
    case .listSchedules: [ListSchedulesRequest(job: team.name)]
    case .listExecutions: [ListExecutionsRequest(job: team.name)]
    case .getExecution, .requeueSource, .deletion:
      executions.map { GetExecutionRequest(execution: $0) }
    case .getFlow: executions.map { GetFlowRequest(execution: $0) }
    case .getRunPlan: executions.map { GetRunPlanRequest(execution: $0) }
    case .previewRun: [PreviewRunRequest(request: EnqueueRequest(job: team.name))]
    // It needs a lease: `FlowTests`.
    case .listChildResults, .checkWorkspaces: []
    case .listLogs: executions.map { ListLogsRequest(execution: $0, attempt: 1) }
    case .jointLog: executions.map { ListLogsRequest(execution: $0) }
    case .getEvent: [GetEventRequest(event: team.event)]
    case .traceEvent: (executions + [team.event]).map { TraceEventRequest(id: $0) }
    case .getQueue: [GetQueueRequest(queue: team.name)]
    case .getModule: [GetModuleRequest(module: team.name)]
    case .rollback: [RollbackModuleRequest(module: team.name)]
    case .listJobDays: [ListJobDaysRequest(job: team.name)]
    case .listOutcomes: [ListOutcomesRequest(job: team.name)]
    // `ConsumerTests` has these.
    case .getConsumer, .listConsumers, .listDeadEvents, .deliveryPlan, .eventOffsets, .earlyRuns: []
    // `AlertTests` has these.
    case .getNoticeSettings, .getNoticeChannel, .listNoticeChannels, .listNotices: []
    // `SilenceTests` and `AcknowledgementTests` have these.
    case .listSilences, .listIncidents: []
    // `CalendarTests` has these.
    case .getCalendar, .listCalendars: []
    // `HostTests` has these.
    case .getHost, .listHosts: []
    // `PoolRequestTests` has these.
    case .getPool, .listPools, .listHolds: []
    // `EventTypeTests` has these.
    case .getEventType, .listEventTypes: []
    // `NonInterferenceTests` has these.
    case .getSecret, .listSecrets, .getTeam, .listTeams: []
    // `OperationTests` has these.
    case .getOperation, .listOperations, .operationCount: []
    // It leaves out what it does not find, and comes after `requeueSource`.
    case .matchingExecutions: []
    case .listJobs, .summarizeJobs, .listQueues, .listEvents, .listModules, .listWorkers,
      .getWorker, .eventRange,
      .storedEvents, .knownKeys,
      .keyedAnswer, .getBundle, .bundleChunk, .getSettings, .listSettingsHistory,
      .listTokens, .listBindings, .getIssuer, .listIssuers,
      .listAudit, .unmaskedAudit, .logSurvey, .listFreezes, .barrier, .weeklySummary:
      []
    }
  }

  private func text(_ outcome: CommandOutcome) -> String {
    if case .success(let bytes) = outcome {
      String(decoding: bytes, as: UTF8.self)
    } else {
      "\(outcome)"
    }
  }

  @Test(arguments: SingleNode.narrowings)
  func foreignRecordsAreAnsweredLikeAbsentOnes(narrowing: Binding) throws {
    var (node, ours, theirs) = try cluster()
    node.grant("vic", .viewer, narrowing)
    var empty = SingleNode()
    empty.machine.index = node.machine.index
    empty.machine.access = node.machine.access
    for kind in QueryKind.allCases {
      for request in requests(kind, theirs) {
        let outcome = node.query(kind, request, by: "vic")
        #expect(
          outcome.reason == .notFound && outcome == empty.query(kind, request, by: "vic"), "\(kind)"
        )
      }
      if kind == .getQueue && narrowing.queues.isEmpty
        || kind == .getModule && narrowing.modules.isEmpty
      {
        continue
      }
      for request in requests(kind, ours) {
        let outcome = node.query(kind, request, by: "vic")
        #expect(outcome.reason == node.query(kind, request).reason, "\(kind)")
        #expect(!text(outcome).contains("theirs"), "\(kind)")
      }
    }
    #expect(text(node.query(.traceEvent, TraceEventRequest(id: ours.ended))).contains("theirs"))
  }

  @Test func workerDownloadsOnlyTheBundlesThatItMayRun() throws {
    var node = SingleNode.withTwoTeams()
    for name in ["a", "b"] { node.deploy(name, files: name, jobs: [name: "run-\(name)"]) }
    _ = node.job("render") { $0.queue = "gpu" }
    func bundles(of principal: String) -> [String] {
      ["a", "b"].filter { node.machine.mayDownload(SingleNode.bundle($0), as: principal) }
    }
    for (principal, narrowing, expected) in [
      ("all", Binding(), ["a", "b"]), ("module", Binding(modules: ["a"]), ["a"]),
      ("handler", Binding(names: ["run-b"]), ["b"]), ("queue", Binding(queues: ["gpu"]), []),
    ] {
      node.grant(principal, .worker, narrowing)
      #expect(bundles(of: principal) == expected, "\(principal)")
    }
    let hello = Hello(name: "w", queues: ["gpu"], capacity: 1, anyHandler: true)
    node.send(.openSession, OpenSessionRequest(hello: hello), principal: "queue")
    _ = node.enqueue("b") { $0.queue = "gpu" }
    let grants = node.dispatch(node.machine.allSessions.map(\.id))
    #expect(grants.count == 1)
    #expect(bundles(of: "queue") == ["b"] && bundles(of: "module") == ["a"])
  }

  @Test(arguments: SingleNode.narrowings)
  func listsHaveOnlyOnesOwn(narrowing: Binding) throws {
    var (node, _, _) = try cluster()
    node.grant("vic", .viewer, narrowing)
    for (kind, showsOurs) in [
      (QueryKind.listJobs, true), (.summarizeJobs, true), (.listSchedules, true),
      (.listExecutions, true),
      (.listEvents, true),
      (.listQueues, !narrowing.queues.isEmpty), (.listModules, !narrowing.modules.isEmpty),
    ] {
      let shown = text(node.query(kind, Empty(), by: "vic"))
      #expect(!shown.contains("theirs") && shown.contains("ours") == showsOurs, "\(kind)")
      #expect(text(node.query(kind, Empty(), by: "ann")).contains("theirs"), "\(kind)")
    }
  }

  @Test func newJobDoesNotInheritTheHistoryOfItsName() throws {
    var (node, _, theirs) = try cluster()
    node.grant("vic", .viewer, Binding(modules: ["ours"]))
    node.send(.closeSession, CloseSessionRequest(session: node.machine.allSessions[0].id.text))
    node.send(.deleteJob, DeleteJobRequest(job: "theirs", liveExecutions: .cancel))
    node.tick(after: .seconds(1))
    #expect(node.job("theirs") { $0.module = "ours" }.isSuccess)
    #expect(node.query(.getJob, GetJobRequest(job: "theirs"), by: "vic").isSuccess)
    #expect(
      node.query(.getEvent, GetEventRequest(event: theirs.event), by: "vic").reason == .notFound)
    let get = GetExecutionRequest(execution: theirs.ended)
    #expect(node.query(.getExecution, get, by: "vic").reason == .notFound)
  }

  @Test func viewerSeesNoSessionAndNoFencingToken() throws {
    var (node, ours, _) = try cluster()
    node.grant("vic", .viewer)
    let session = node.machine.allSessions[0].id.text
    let get = GetExecutionRequest(execution: ours.live)
    let queries: [(QueryKind, any WireMessage)] = [
      (.getExecution, get), (.getWorker, GetWorkerRequest(worker: "w")), (.listEvents, Empty()),
    ]
    for (kind, request) in queries {
      #expect(text(node.query(kind, request, by: "ann")).contains(session), "\(kind)")
      #expect(!text(node.query(kind, request, by: "vic")).contains(session), "\(kind)")
    }
    #expect(
      node.query(.getExecution, get, by: "vic").message(Execution.self)?.attempts.map(\.token) == [
        0
      ])
  }
}
