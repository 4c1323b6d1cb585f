import Checkers
import Cron
import Messages
import Queries
import Replica
import StateMachine
import Units
import Workload

/// Creates commands as the Services target does, and decodes their responses.
enum ClientCommands {
  static func keyed(_ kind: CommandKind, _ key: String, _ body: Bytes) -> Command {
    Command(
      CommandHeader(
        kind, principal: "test",
        idempotency: CommandHeader.Idempotency(
          principal: "test", method: "\(kind)", key: key, body: body)),
      body: body)
  }

  static func settings(ttl: TimeSpan, grace: TimeSpan) -> Command {
    var settings = Settings()
    settings.sessionTtl = ttl
    settings.killGrace = grace
    return keyed(
      .updateSettings, "settings",
      UpdateSettingsRequest(
        settings: settings, updateMask: ["session_ttl", "kill_grace"]
      ).encoded())
  }

  /// Creates a job with many retries and short retry delays.
  static func createJob(_ name: String) -> Command {
    var job = Job(name: name, handler: "run")
    var retry = RetryPolicy()
    retry.retries = 8
    retry.backoff = .fixed
    retry.delay = .milliseconds(100)
    job.retry = retry
    return keyed(.createJob, "job \(name)", CreateJobRequest(job: job).encoded())
  }

  static func setZones(_ bundle: ZoneBundle) -> Command {
    keyed(
      .setZones, "zones", ZonesCommand(bundle: bundle.encoded, replaces: .zero).encoded())
  }

  static func createSchedule(job: String, every cron: String) -> Command {
    var schedule = Schedule(name: "every", job: job)
    schedule.timing = .cron(cron)
    schedule.overlap = .allow
    return keyed(
      .createSchedule, "schedule of \(job)", CreateScheduleRequest(schedule: schedule).encoded())
  }

  static let capabilities = Capabilities(features: ["commands"])

  static func openSession(
    worker: Int, number: Int, runsCommands: Bool = false, capacity: Int = Clients.capacity
  ) -> Command {
    var hello = Hello(name: "w\(worker)", version: "1")
    hello.capacity = UInt32(capacity)
    hello.anyHandler = true
    if runsCommands { hello.capabilities = capabilities }
    return keyed(.openSession, "open \(number)", OpenSessionRequest(hello: hello).encoded())
  }

  static func session(of answer: Bytes) -> RecordID? {
    let response = try? OpenSessionResponse(decoding: answer)
    return (response?.welcome?.session).flatMap { RecordID(text: $0) }
  }

  /// Creates a worker's report that an attempt has ended.
  static func report(
    _ execution: RecordID, _ token: RecordID, _ outcome: Attempt.Outcome, session: RecordID,
    result: String = "{}"
  ) -> Command {
    if outcome == .completed {
      var complete = Complete(execution: execution.text, token: token.rawValue)
      complete.result = Bytes(result.utf8)
      let body = CompleteExecutionRequest(session: session.text, complete: complete).encoded()
      return Command(CommandHeader(.complete, principal: "test", session: session), body: body)
    }
    let failure = Fail(
      execution: execution.text, token: token.rawValue, error: "drawn", outcome: outcome)
    let body = FailExecutionRequest(session: session.text, fail: failure).encoded()
    return Command(CommandHeader(.fail, principal: "test", session: session), body: body)
  }

  /// Returns the execution's state from the response to a worker's report.
  static func state(of answer: Bytes, _ request: Ask.Request) -> History.State? {
    guard case .command(let command) = request else { return nil }
    let state: Execution.State?
    switch command.header.kind {
    case .complete: state = (try? CompleteExecutionResponse(decoding: answer))?.state
    case .fail: state = (try? FailExecutionResponse(decoding: answer))?.state
    default: state = nil
    }
    return state.flatMap { History.State($0) }
  }

  /// Returns the request that Services would create for a client's call.
  static func request(_ plan: RequestPlan, _ process: UInt32) -> Ask.Request {
    let kind: CommandKind
    switch plan.operation {
    case .define(let definition, _, let change):
      let isJob = definition == .job
      switch change {
      case .create: kind = isJob ? .createJob : .createSchedule
      case .update: kind = isJob ? .updateJob : .updateSchedule
      case .turn(on: true): kind = isJob ? .enableJob : .resumeSchedule
      case .turn(on: false): kind = isJob ? .disableJob : .pauseSchedule
      case .delete: kind = isJob ? .deleteJob : .deleteSchedule
      case .read(let freshness):
        return .query(
          Query(isJob ? .getJob : .getSchedule, plan.body),
          freshness == .stale ? .stale : .linearizable)
      }
    case .readExecution(_, let freshness):
      return .query(
        Query(.getExecution, plan.body), freshness == .stale ? .stale : .linearizable)
    case .enqueue: kind = .enqueue
    case .publish: kind = .publishEvents
    case .report, .openSession, .renew:
      preconditionFailure("\(plan.operation) is not a client operation")
    }
    let principal = "p\(process)"
    guard !plan.key.isEmpty else {
      return .command(Command(CommandHeader(kind, principal: principal), body: plan.body))
    }
    var key = CommandHeader.Idempotency(
      principal: principal, method: plan.method.path, key: plan.key, body: plan.body)
    // Narrow the fingerprint, so that keys collide in every run.
    key.scope.low &= 0x3FF
    return .command(
      Command(CommandHeader(kind, principal: principal, idempotency: key), body: plan.body))
  }
}
