import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// The leader's own work, and the reports of many attempts at once.
extension Leader {
  // MARK: Attempts

  func execution(_ id: RecordID) -> Execution {
    let found = query(.getExecution, GetExecutionRequest(execution: id.text).encoded())
    return found.flatMap { try? Execution(decoding: $0) } ?? Execution()
  }

  /// Ends all running attempts in one entry. A failure is final unless the job has retries left.
  ///
  /// Each result contains a list, and each attempt has an output.
  mutating func endAttempts(fails: (Execution) -> Bool = { _ in false }) {
    let report = AttemptReport(outputs: [Label("k", "out")])
    let commands = running.map { grant in
      let (id, token, state) = (
        grant.execution.text, grant.token.rawValue, execution(grant.execution)
      )
      let result = Scripts.json(#"{"all":[{"n":1},{"n":\#(grant.attempt + 1)}]}"#)
      guard fails(state) || state.cancelling else {
        let complete = Complete(execution: id, token: token, result: result, report: report)
        let body = CompleteExecutionRequest(complete: complete).encoded()
        return Leader.command(.complete, body, principal: principal, session: grant.session)
      }
      let fail = Fail(
        execution: id, token: token, error: "no", outcome: .failed, exitCode: 3, result: result,
        report: report)
      let body = FailExecutionRequest(fail: fail).encoded()
      return Leader.command(.fail, body, principal: principal, session: grant.session)
    }
    if !commands.isEmpty { check(!apply(commands).contains(where: \.isRefusal)) }
  }

  /// Runs the flows until no attempt starts for two seconds, which is longer than a retry's delay.
  mutating func finishRuns(fails: (Execution) -> Bool = { _ in false }) {
    for _ in 0..<30 {
      startReady()
      if running.isEmpty {
        tick(after: .seconds(2))
        if startReady().isEmpty { return }
      }
      endAttempts(fails: fails)
    }
  }

  /// Sends several requests of one kind in one entry, without idempotency keys.
  mutating func sendAll(_ kind: CommandKind, _ bodies: [Bytes]) {
    if !bodies.isEmpty { apply(bodies.map { Leader.command(kind, $0, principal: principal) }) }
  }

  /// Sends a worker's report. If it is refused, records the rejection as the leader does.
  mutating func report(_ kind: CommandKind, _ message: some WireMessage, of grant: Grant) {
    var body = Bytes()
    if let complete = message as? Complete {
      body = CompleteExecutionRequest(complete: complete).encoded()
    }
    if let fail = message as? Fail { body = FailExecutionRequest(fail: fail).encoded() }
    let header = CommandHeader(kind, principal: principal, session: grant.session)
    guard case .refused(let refusal) = apply([Command(header, body: body)])[0] else {
      return check(false)
    }
    let command = machine.command(
      recording: refusal.failure(), of: WireView(message.encoded()), header)
    if let command { apply([command, command]) }
  }

  // MARK: Incidents

  var incidents: [String] {
    let found = query(.listIncidents, ListIncidentsRequest().encoded())
    return found.flatMap { try? ListIncidentsResponse(decoding: $0) }?.incidents.map(\.id) ?? []
  }

  /// Reviews the cluster for long enough that new findings are raised and past ones are ended.
  mutating func review(_ observed: [ClusterFinding] = []) {
    var monitor = ClusterMonitor()
    for round in 0..<2 {
      if round > 0 { pass(.minutes(11)) }
      if let command = monitor.review(observed: observed, of: machine, at: clock) {
        apply([command])
      }
    }
  }

  /// Proposes a verdict of the watchdog about a job.
  mutating func judge(_ job: String, _ change: (inout WatchdogVerdict) -> Void) {
    let found = query(.getJob, GetJobRequest(job: job).encoded())
    var (command, verdict) = (VerdictsCommand(), WatchdogVerdict())
    change(&verdict)
    command.items = [(Leader.id(found.flatMap { try? Job(decoding: $0) }?.id), verdict)]
    propose(.recordVerdicts, command.encoded())
  }

  /// The stop that keeps a job from running, as the watchdog sees it.
  func stop(of job: String) -> JobStop? {
    let found = query(.getJob, GetJobRequest(job: job).encoded())
    let id = Leader.id(found.flatMap { try? Job(decoding: $0) }?.id)
    return machine.watchedJob(id, at: clock)?.duties.first?.stops.first
  }

  // MARK: The cluster

  /// Sets the cluster's time back, as after a clock that was ahead has been corrected.
  mutating func setTimeBack(by duration: TimeSpan) {
    let search = ConfirmTimeCommand(rewindingTo: clock - duration)
    propose(.confirmTime, query(.earlyRuns, search.encoded()) ?? [])
    rewindClock(by: duration)
  }

  /// Moves logs to the bucket. All transfers fail if there is an error.
  mutating func archiveLogs(rounds: Int = 3, probes: Bool = false, error: String? = nil) {
    for _ in 0..<rounds {
      guard var round = LogRound(machine) else { return }
      let survey = LogRound.survey(settled: round.archive.revision)
      if let command = round.begin(
        query(survey.kind, survey.body) ?? [], cluster: "c", probes: probes)
      {
        apply([command])
      }
      if let command = round.finish(errors: round.transfers.map { _ in error }) { apply([command]) }
    }
  }

  /// Restores the cluster from a backup, which puts it on hold.
  mutating func restoreBackup() {
    let member = MemberRecord(node: NodeID(4), name: "n4", address: "10.0.0.4:7601")
    let command = RecoverCommand(
      .restore, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(3),
      member: member, done: clock, note: "", holds: true)
    propose(.recover, command.encoded())
  }
}
