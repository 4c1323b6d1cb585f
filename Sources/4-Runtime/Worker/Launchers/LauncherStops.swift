import Client
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Ensures that each `run` of a launcher is followed by a successful `stop`, even if that `run`
/// belonged to an earlier worker in this directory. A failed `stop` is reported to the cluster, and is
/// repeated for as long as the attempt has its lease. It also stops the attempts of lost workers when the
/// cluster asks for that. Only used on the event loop.
final class LauncherStops {
  private struct Launched {
    var call: LauncherCall
    var lease: Lease
    var session = ""
    /// Nil until the secrets of an earlier worker's attempt have been fetched.
    var secrets: [String: Bytes]?
    var lock: LockedFile?
    /// Why the attempt of an earlier worker was lost. Nil for this worker's own attempts.
    var lossReason: String?
    var pause = TimeSpan.milliseconds(500)
    var lastError: String?
    /// The outcome that an earlier worker could not report.
    var end: WorkRequest.Message?
    /// Whether the attempt belongs to a lost worker, and `session` to this one.
    var isTakeover = false

    var name: String { "attempt \(lease.attempt) of execution \(lease.execution)" }
  }

  private static let maxPause = TimeSpan.minutes(1)

  let files: LaunchFiles
  let processes: StopProcesses
  /// The tokens of the attempts that earlier workers left, which a crash report must not end.
  let inheritedTokens: [UInt64]
  /// Called when the status of one of this worker's own attempts changes.
  var onStatus: ((_ token: UInt64, StopStatus) -> Void)?
  /// Returns the report that waits for the `stop` of one of this worker's own attempts.
  var endReport: ((_ token: UInt64) -> EndReport?)?

  private let options: WorkerOptions
  private let channel: ClusterChannel
  private let requests: AttemptRequests
  private let pool: NIOThreadPool
  private let eventLoop: any EventLoop
  private let logger: Logger
  /// The attempts whose `run` has not ended, by token.
  private var running: [UInt64: Launched] = [:]
  private var inherited: [Launched]
  /// The attempts that this worker is responsible for stopping, and their latest orders, by launch ID.
  private var tracked: Set<String>
  private var orders: [String: StopOrder] = [:]
  private var isClosed = false

  /// Blocks on disk I/O.
  init(
    _ options: WorkerOptions, supervisor: SupervisorLink, channel: ClusterChannel,
    pool: NIOThreadPool, eventLoop: any EventLoop, logger: Logger
  ) {
    self.options = options
    self.channel = channel
    self.pool = pool
    self.eventLoop = eventLoop
    self.logger = logger
    files = LaunchFiles(options)
    processes = StopProcesses(supervisor: supervisor, pool: pool, eventLoop: eventLoop)
    requests = AttemptRequests(channel, eventLoop: eventLoop)
    inherited = files.all().map { [files] id, lease in
      Launched(call: LauncherCall(id: id, verb: .stop), lease: lease, end: files.end(of: id))
    }
    inheritedTokens = inherited.map(\.lease.token).sorted()
    tracked = Set(inherited.map(\.call.id))
  }

  func close() {
    (isClosed, running) = (true, [:])
    processes.supervisorEnded()
    _ = requests.abandon()
  }

  func supervisorReady(_ scratch: ScratchSpace?) {
    processes.supervisorReady(scratch)
    for attempt in inherited { examine(attempt) }
    inherited = []
  }

  // MARK: This worker's attempts

  /// Tracks an attempt that `files` has recorded. Does nothing for an attempt without a launcher.
  func willRun(_ plan: HandlerPlan, session: String, lock: LockedFile?) {
    guard let id = plan.launcherCall?.id else { return }
    tracked.insert(id)
    running[plan.grant.token] = Launched(
      call: LauncherCall(id: id, verb: .stop), lease: plan.lease.forStop, session: session,
      secrets: plan.secrets, lock: lock)
    onStatus?(plan.grant.token, .pending)
  }

  func neverRan(_ token: UInt64) {
    if let attempt = running.removeValue(forKey: token) { forget(attempt) }
  }

  /// Call this once no process of `run` is left, and before its directory is removed.
  func runEnded(_ token: UInt64, in directory: String) {
    guard var attempt = running.removeValue(forKey: token) else { return }
    // The outcome is reported only after `stop`, and the worker may be killed before then. Storing it
    // takes two syncs, which must not delay the preparation of other attempts in `pool`.
    let stored = NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) {
      [files, logger, id = attempt.call.id, end = endReport?(token)] in
      guard let end else { return }
      do { try files.store(WorkRequest(message: end.message), of: id) } catch {
        logger.warning("\(error)")
      }
    }
    pool.runIfActive(eventLoop: eventLoop) {
      HostFiles.modificationTime(LauncherCall.cleanFile(in: directory)) != nil
    }.and(stored).assumeIsolated().whenSuccess { [weak self] isClean, _ in
      attempt.call.isClean = isClean
      self?.stop(attempt)
    }
  }

  // MARK: Attempts of earlier workers

  /// Waits until the earlier worker's processes are gone, so that `run` cannot overtake `stop`.
  private func examine(_ attempt: Launched) {
    let (records, id) = (files.records, attempt.call.id)
    NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) { records.examine(id) }
      .assumeIsolated().whenSuccess { [weak self] finding in
        guard let self, !isClosed else { return }
        var attempt = attempt
        attempt.lossReason = ""
        switch finding {
        case .running: retry(attempt) { $0.examine($1) }
        case .unknown(_, let reason): giveUp(attempt, because: reason)
        case .unreadable: giveUp(attempt, because: "its record is unreadable")
        case .crashed(let report):
          (attempt.session, attempt.lossReason) = (report.session, report.reason)
          if report.crash?.evidence == .rebooted { confirm(report, attempt) } else { stop(attempt) }
        }
      }
  }

  /// A clone of a running host looks like a rebooted host, and must not stop the original's attempts.
  /// Only the cluster can tell the two apart.
  private func confirm(_ report: CloseSessionRequest, _ attempt: Launched) {
    var report = report
    report.crash?.unstoppedTokens = inheritedTokens
    send(Methods.WorkerService.closeSession, report, within: .minutes(10)) { stops, error in
      guard let error else { return stops.stop(attempt) }
      guard error.isFinal else { return stops.retry(attempt) { $0.examine($1) } }
      stops.giveUp(attempt, because: error.status.message)
    }
  }

  private func reportEnd(_ attempt: Launched) {
    let next = { (stops: LauncherStops, error: CallError?) -> Void in
      guard let error else { return stops.forget(attempt) }
      // The cluster may reject an outcome, for example because of an undeclared event.
      if !error.isFinal {
        stops.retry(attempt) { $0.reportEnd($1) }
      } else {
        stops.reportLoss(attempt)
      }
    }
    switch attempt.end {
    case .complete(let complete):
      let request = CompleteExecutionRequest(session: attempt.session, complete: complete)
      send(Methods.WorkerService.completeExecution, request, then: next)
    case .fail(let fail):
      let request = FailExecutionRequest(session: attempt.session, fail: fail)
      send(Methods.WorkerService.failExecution, request, then: next)
    default: reportLoss(attempt)
    }
  }

  private func reportLoss(_ attempt: Launched) {
    let fail = Fail(
      execution: attempt.lease.execution, token: attempt.lease.token, outcome: .lost,
      reason: attempt.lossReason ?? "")
    let request = FailExecutionRequest(session: attempt.session, fail: fail)
    send(Methods.WorkerService.failExecution, request) { stops, error in
      guard error?.isFinal ?? true else { return stops.retry(attempt) { $0.reportLoss($1) } }
      let refusal =
        error.map { ", but the cluster rejected the report: \($0.status.message)" } ?? ""
      stops.logger.info("stopped \(attempt.name), which an earlier worker had launched\(refusal)")
      stops.forget(attempt)
    }
  }

  // MARK: Attempts of lost workers

  func receive(_ order: StopOrder, session: String) {
    guard let lease = order.lease, let id = lease.launchID, order.takeover || tracked.contains(id)
    else { return }
    orders[id] = order
    guard tracked.insert(id).inserted else { return }
    let call = LauncherCall(id: id, verb: .stop, isElsewhere: order.elsewhere)
    stop(
      Launched(
        call: call, lease: lease.forStop, session: session, pause: .seconds(20), isTakeover: true))
  }

  /// Reports the result once. The cluster repeats its order for as long as that is necessary.
  private func finishTakeover(_ attempt: Launched, error: String?) {
    retry(attempt) { $0.untrack($1) }
    if let error { return reportFailure(attempt, error) { _, _ in } }
    logger.info("stopped \(attempt.name), whose worker was lost")
    let fail = Fail(
      execution: attempt.lease.execution, token: attempt.lease.token,
      error:
        "the worker was lost, and worker '\(options.name)' confirmed that the command has ended",
      outcome: .lost, reason: "STOP_CONFIRMED")
    let request = FailExecutionRequest(session: attempt.session, fail: fail)
    send(Methods.WorkerService.failExecution, request) { _, _ in }
  }

  // MARK: Stopping

  private func stop(_ attempt: Launched) {
    // With an order, the secrets are fetched again, because an operator may have replaced a key.
    let ordered = orders[attempt.call.id]?.lease
    guard attempt.secrets == nil || ordered != nil else { return callLauncher(attempt) }
    let lease = ordered ?? attempt.lease
    requests.resolve(lease, session: attempt.session, until: BootClock.now + .seconds(10)) {
      [weak self] result in
      var attempt = attempt
      if let values = try? result.get() {
        (attempt.secrets, attempt.lease.secrets) = (values, lease.secrets)
      }
      self?.callLauncher(attempt)
    }
  }

  private func callLauncher(_ attempt: Launched) {
    var plan = HandlerPlan(
      lease: attempt.lease, grant: Grant(attempt.lease), options: options, deadline: .zero)
    (plan.launcherCall, plan.secrets) = (attempt.call, attempt.secrets ?? [:])
    plan.launcherCall?.currentOptions = orders[attempt.call.id]?.currentOptions
    // Many launchers need no secret to stop, so they are called even if the secrets are unavailable.
    if attempt.secrets == nil { plan.lease.secrets = [] }
    processes.run(plan) { [weak self] error in
      guard let self, !isClosed else { return }
      if attempt.isTakeover { return finishTakeover(attempt, error: error) }
      if let error { return failed(attempt, error) }
      if attempt.lossReason == nil { forget(attempt) } else { reportEnd(attempt) }
    }
  }

  private func failed(_ before: Launched, _ error: String) {
    var attempt = before
    attempt.lastError = error
    if error != before.lastError {
      logger.warning("the launcher cannot stop \(before.name): \(error); will keep trying")
    }
    reportFailure(attempt, error) { stops, refusal in
      if refusal?.isLeaseOver == true {
        return stops.giveUp(attempt, because: "the cluster has ended the attempt")
      }
      stops.retry(attempt) { $0.stop($1) }
      if attempt.lossReason == nil { stops.onStatus?(attempt.lease.token, .failing) }
    }
  }

  private func reportFailure(
    _ attempt: Launched, _ error: String, then next: @escaping (LauncherStops, CallError?) -> Void
  ) {
    var report = ProgressReport(execution: attempt.lease.execution, token: attempt.lease.token)
    report.stopError = error
    let request = ReportProgressRequest(session: attempt.session, progress: report)
    send(Methods.WorkerService.reportProgress, request, then: next)
  }

  private func giveUp(_ attempt: Launched, because reason: String) {
    logger.warning(
      """
      giving up on stopping \(attempt.name), whose command may still be running (launch ID \
      \(attempt.call.id)): \(reason)
      """)
    forget(attempt)
  }

  private func untrack(_ attempt: Launched) {
    tracked.remove(attempt.call.id)
    orders[attempt.call.id] = nil
  }

  private func forget(_ attempt: Launched) {
    untrack(attempt)
    pool.submit { [files, id = attempt.call.id] _ in files.records.remove(id) }
    if attempt.lossReason == nil { onStatus?(attempt.lease.token, .done) }
  }

  private func retry(_ attempt: Launched, _ step: @escaping (LauncherStops, Launched) -> Void) {
    var next = attempt
    next.pause = min(attempt.pause * 2, Self.maxPause)
    eventLoop.assumeIsolated().scheduleTask(in: .microseconds(attempt.pause.microseconds)) {
      [weak self] in
      if let self, !isClosed { step(self, next) }
    }
  }

  private func send(
    _ method: Messages.Method, _ request: some WireMessage, within timeout: TimeSpan = .seconds(5),
    then next: @escaping (LauncherStops, CallError?) -> Void
  ) {
    var options = CallOptions()
    options.timeout = timeout
    channel.unary(method.path, request.encoded(), options) { [weak self] result in
      guard let self, !isClosed else { return }
      if case .failure(let error) = result { next(self, error) } else { next(self, nil) }
    }
  }
}

extension CallError {
  fileprivate var isLeaseOver: Bool {
    guard isFromServer, let details = try? Google.Status(decoding: status.details) else {
      return false
    }
    return WorkerInput.Refusal(code: 0, reason: Failure(details).reason.rawValue, message: "")
      .isOver
  }

  /// Whether repeating the request would not help.
  fileprivate var isFinal: Bool {
    let codes: [Status.Code] = [.failedPrecondition, .permissionDenied, .invalidArgument]
    return isLeaseOver || isFromServer && codes.contains(status.code)
  }
}
