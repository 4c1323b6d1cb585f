import Masking
public import Messages
import Sandbox
public import Units

/// Runs one attempt from a local directory, without a cluster. It uses the same supervisor,
/// environment and limits as a worker, and determines the outcome in the same way.
///
/// The calling program must call `SupervisorMain.run` first, because it is started again as the
/// supervisor.
public struct LocalAttempt {
  public enum Update: Sendable {
    case line(LogLine)
    case progress(percent: UInt32, message: String)
  }

  /// The report that a worker would send.
  public enum End: Sendable {
    case completed(Complete)
    case failed(Fail)
  }

  private var plan: HandlerPlan
  private var attempt: WorkerState.Attempt
  private var unenforced: [String] = []

  /// - Parameters:
  ///   - folder: the absolute path of the module's directory.
  ///   - secrets: the values of the lease's secrets, by name.
  public init(_ lease: Lease, folder: String, path: String, secrets: [String: Bytes] = [:]) {
    var options = WorkerOptions(name: "local", directory: "")
    options.path = path
    options.rules.users = ["*"]
    let (grant, now) = (Grant(lease), BootClock.now)
    let deadline = now + grant.timeout
    plan = HandlerPlan(
      lease: lease, grant: grant, bundle: folder, options: options, deadline: deadline,
      secrets: secrets)
    attempt = WorkerState.Attempt(grant: grant, phase: .running, now: now)
    attempt.mask(with: Masker(secrets.values, lease.masking))
  }

  /// Runs the attempt, and blocks until it has ended.
  ///
  /// - Parameter isCancelled: polled ten times a second.
  /// - Throws: if the handler cannot be started.
  public mutating func run(isCancelled: () -> Bool, show: (Update) -> Void) throws -> End {
    let program = try plan.program()
    let user = plan.launch.user
    if !user.isEmpty, user != HostUser.current?.name,
      !HostFiles.isRoot || HostUser.named(user) == nil
    {
      warn("this local run uses your own account, but a worker would run the job as \(user)")
      plan.lease.launch?.user = ""
    }
    let exit = try PrivateDirectory.with { directory in
      let scratch = try ScratchSpace(root: directory + "/scratch").make(plan.grant.token)
      // Control groups are off, because one would have to be delegated to the user's terminal.
      let supervisor = try SupervisorProcess(directory: directory, controlGroups: false)
      defer {
        supervisor.close()
        supervisor.wait()
        plan.shortPaths.remove(scratch)
      }
      var (start, warning) = try plan.prepare(program, in: scratch)
      if let warning { warn(warning) }
      start.limits.unconsumedOutput = .zero
      attempt.surroundings = HostHint.Surroundings(start, hiddenPaths: [])
      try supervisor.send(.lease(until: start.deadline + start.grace + .seconds(60)))
      try supervisor.send(.start(start))
      return try follow(supervisor, isCancelled, show)
    }
    let failure = attempt.failure(exit)
    var report = EndReport(
      execution: plan.lease.execution, token: plan.grant.token, failure: failure,
      result: attempt.handlerReport.result,
      events: failure == nil ? attempt.handlerReport.events : [])
    if let failure {
      report.failure?.error = attempt.handlerReport.masker.secrets.mask(failure.error)
    }
    report.outputs = attempt.handlerReport.outputs
    report.usage = AttemptUsage(exit, of: plan.grant, unenforcedByHost: unenforced)
    (report.usage.logBytes, report.usage.logDropped) = (attempt.log.kept, attempt.log.dropped)
    switch report.message {
    case .complete(let complete): return .completed(complete)
    case .fail(let fail): return .failed(fail)
    default: preconditionFailure("an end report must be Complete or Fail")
    }
  }

  private mutating func warn(_ text: String) {
    attempt.log.addSystemLine("warning: \(text)", at: HostFiles.wallClock(), now: BootClock.now)
  }

  private mutating func follow(
    _ supervisor: SupervisorProcess, _ isCancelled: () -> Bool, _ show: (Update) -> Void
  ) throws -> HandlerExit {
    while true {
      if attempt.stop == nil, isCancelled() {
        attempt.stop = .cancelled("interrupted")
        try supervisor.send(.terminate(attempt: plan.grant.token, grace: plan.grant.killGrace))
      }
      defer { flush(show) }
      switch try supervisor.receive(within: .milliseconds(100)) {
      case .output(_, let stream, _, let time, let bytes):
        attempt.receive(bytes, on: stream, at: time, now: BootClock.now)
      case .ended(let exit):
        attempt.close(exit, at: HostFiles.wallClock(), now: BootClock.now)
        attempt.log.finish(now: BootClock.now)
        return exit
      case .skipped(_, let stream, let bytes): attempt.skip(bytes, on: stream, now: BootClock.now)
      case .waiting(_, let processes):
        attempt.noteWaiting(for: processes, at: HostFiles.wallClock(), now: BootClock.now)
      case .refused(_, let message): throw HandlerProgram.Refusal(description: message)
      case nil where HostFiles.reap(child: supervisor.pid):
        throw HandlerProgram.Refusal(description: "the handler's supervisor was killed")
      case .ready(_, let unenforced, _): self.unenforced = unenforced
      case .warning(_, let message): warn(message)
      case .started, nil: break
      }
    }
  }

  private mutating func flush(_ show: (Update) -> Void) {
    attempt.log.showRedrawn(now: BootClock.now)
    attempt.log.announceTail(now: BootClock.now)
    while attempt.log.oldest != nil {
      for line in attempt.log.dequeue(limit: 1 << 20).lines {
        show(.line(line.message(attempt: 1)))
      }
    }
    guard let progress = attempt.handlerReport.progress else { return }
    attempt.handlerReport.progress = nil
    show(.progress(percent: progress.percent, message: progress.message))
  }
}
