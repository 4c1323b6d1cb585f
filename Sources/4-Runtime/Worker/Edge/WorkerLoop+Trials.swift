import Logging
import Messages
import NIOCore
import NIOPosix
import Sandbox
import Synchronization
import Units

/// Runs trial attempts, and hands back the attempts that cannot start. `StartWatch` decides when.
extension WorkerLoop {
  struct Trials {
    enum Stage {
      case idle
      case awaitingSupervisor
      case creatingFiles
      case running(TrialAttempt)
    }

    var watch: StartWatch
    var stage = Stage.idle
    /// The first report of a supervisor that has not passed a trial yet.
    var ready: SupervisorReport?
    /// The protections that the current supervisor lacks.
    var unenforced: [String] = []
    /// The reason why the worker accepts no jobs even if a trial passes. Each trial checks it again.
    var exposure: String?
    /// The attempts whose files could not be created, and how many of them precede the current trial.
    var held: [(token: UInt64, error: String)] = []
    var heldBeforeTrial = 0
    var timer: Scheduled<Void>?
    /// The progress counters at the last check.
    var writtenFiles = 0
    var downloadedParts = 0
  }

  // MARK: Watching

  /// Checks the waiting attempts periodically, until none is left and the last trial has passed.
  func watchStarts() {
    guard trials.timer == nil, !isClosed else { return }
    let interval = TimeAmount.microseconds(options.startLimits.checkInterval.microseconds)
    trials.timer = eventLoop.assumeIsolated().scheduleTask(in: interval) { [weak self] in
      self?.trials.timer = nil
      self?.checkStarts()
    }
  }

  private func checkStarts() {
    guard !isClosed, state.link != .finished else { return }
    let waiting = waitingAttempts()
    var decision = trials.watch.check(waiting, isPaused: state.problem != nil, now: BootClock.now)
    // Before its first session, a worker holds no work and may take as long as it needs.
    if decision.isTrialOverdue, state.link != .waiting { pause(because: trialDelay) }
    for token in decision.blocked where takeBack(token) {
      feed(.withdrawn(token: token, state.problem ?? trialDelay))
    }
    for token in decision.stalled {
      let cause = """
        an attempt waited \(options.startLimits.stall.exactText) for \(obstacle(of: token)) on \
        \(HostFiles.hostName)
        """
      guard takeBack(token) else { continue }
      // Without a pause, the execution would come straight back instead of going to another worker.
      pause(because: cause)
      trials.watch.postponeTrial(now: BootClock.now)
      decision.beginsTrial = false
      feed(.withdrawn(token: token, cause))
    }
    if decision.beginsTrial { beginTrial() }
    if !waiting.isEmpty || state.problem != nil || trials.watch.isTrialRunning { watchStarts() }
  }

  private func waitingAttempts() -> [StartWatch.Waiting] {
    let (written, downloaded) = (
      bundles.writtenFiles.load(ordering: .relaxed), server.downloadedParts
    )
    let isUnpacking = exchange(&trials.writtenFiles, with: written) != written
    let isDownloading = exchange(&trials.downloadedParts, with: downloaded) != downloaded
    if isUnpacking { trials.watch.extendTrial(now: BootClock.now) }
    return state.attempts.filter { !$0.isOver && !$0.hasStarted }.map { attempt in
      let token = attempt.grant.token
      return StartWatch.Waiting(
        token: token, since: attempt.start, deadline: attempt.deadline,
        isStopped: attempt.stop != nil,
        isProgressing: isUnpacking || isDownloading && attempt.phase != .running
          || compilations.isAwaited(by: token),
        handBacks: leases[token]?.lastOutcome == .interrupted ? Int(attempt.grant.attempt) - 1 : 0)
    }
  }

  /// Ensures that an attempt never starts. Returns false if it may have started already.
  private func takeBack(_ token: UInt64) -> Bool {
    if let permit = permits[token] {
      guard supervisor.permits.take(permit) else { return false }
      if let end = processes.translate(.terminate(attempt: token, grace: .zero)) {
        supervisor.send(end)
      }
    }
    stops.neverRan(token)
    return true
  }

  private func obstacle(of token: UInt64) -> String {
    if permits[token] != nil { return "its working directory, program or mounts" }
    return preparing[token] == nil ? "its bundle" : "its handler file, secrets or inputs"
  }

  private var trialDelay: String {
    let (host, pid) = (HostFiles.hostName, supervisor.pid)
    if case .creatingFiles = trials.stage {
      return "the directory \(options.directory) on \(host) is not responding: check its disk"
    }
    return """
      the supervisor process (pid \(pid)) on \(host) starts no attempts: check for a hung file system or \
      an overloaded host
      """
  }

  private func pause(because problem: String) {
    if problem != state.problem {
      logger.error("\(problem); the worker accepts no jobs until a trial attempt passes")
      feed(.problem(problem))
    }
    // The attempts of a dead supervisor must not wait for the disk before they are reported as lost.
    if let ready = trials.ready, state.link != .waiting { announceReady(ready) }
  }

  private func announceReady(_ ready: SupervisorReport) {
    if state.unenforced == nil { feed(.report(ready)) }
  }

  // MARK: Trials

  /// Lets a trial decide whether the job or the host, such as its full disk, has caused an error.
  func holdForTrial(_ token: UInt64, error: String) {
    trials.held.append((token, error))
    if !trials.watch.isTrialRunning { beginTrial() }
  }

  /// A trial that passes says nothing about the errors that occurred after it began.
  private func endHeldAttempts(trialFailure: String?) {
    let ended = trials.held.prefix(trialFailure == nil ? trials.heldBeforeTrial : .max)
    trials.held.removeFirst(ended.count)
    for (token, error) in ended {
      preparing[token] = nil
      if let trialFailure {
        feed(.withdrawn(token: token, trialFailure))
      } else {
        feed(.report(.refused(attempt: token, message: error)))
      }
    }
    if !trials.held.isEmpty, !trials.watch.isTrialRunning { beginTrial() }
  }

  /// Starts a trial, which waits for the same threads, disk and supervisor as other attempts. For a new
  /// supervisor, it first clears the scratch directory, which no attempt writes to any longer.
  func beginTrial() {
    let (root, kept) = (options.directory + "/scratch", trials.ready == nil ? scratch : nil)
    (trials.stage, trials.heldBeforeTrial) = (.creatingFiles, trials.held.count)
    trials.watch.trialBegan(now: BootClock.now)
    files.runAfterAll(eventLoop: eventLoop) {
      [shortPaths, logger, options, gaps = trials.unenforced] in
      let space = try kept ?? WorkerLoop.clearScratch(root, shortPaths, logger)
      try HostFiles.makeDirectories(root)
      try space.remove(TrialAttempt.number)
      return (space, try TrialAttempt(options.rules, in: space), options.exposure(lacking: gaps))
    }
    .assumeIsolated()
    .whenComplete { [weak self, generation = supervisorGeneration] result in
      guard let self, generation == supervisorGeneration else { return }
      switch result {
      case .success(let (space, attempt, exposure)):
        (scratch, trials.exposure) = (space, exposure)
        guard let attempt else { return trialEnded(.success(())) }
        trials.stage = .running(attempt)
        supervisor.send(attempt.command)
      case .failure(let error): trialEnded(.failure(TrialFailure("\(error)")))
      }
    }
  }

  private static func clearScratch(_ root: String, _ shortPaths: ShortPaths, _ logger: Logger)
    throws
    -> ScratchSpace
  {
    let space = try ScratchSpace(root: root)
    shortPaths.removeAll(in: root)
    if let text = shortPaths.warning(about: HandlerPlan.work, in: root) {
      logger.warning("\(text)")
    }
    for sentence in space.leftBehind {
      logger.warning("leftover files from an earlier worker: \(sentence)")
    }
    return space
  }

  /// Returns whether the report has ended a trial.
  func trialReceived(_ report: SupervisorReport) -> Bool {
    guard case .running(var attempt) = trials.stage else { return false }
    guard let result = attempt.receive(report) else {
      trials.stage = .running(attempt)
      return false
    }
    removeFiles(of: TrialAttempt.number)
    trialEnded(result.mapError { $0 })
    return true
  }

  private func trialEnded(_ result: Result<Void, any Error>) {
    let failure: String? = if case .failure(let error) = result { "\(error)" } else { nil }
    defer { endHeldAttempts(trialFailure: failure) }
    trials.stage = .idle
    trials.watch.trialEnded(passed: failure == nil, now: BootClock.now)
    if let ready = trials.ready { onTrialReport?(TrialReport(result, ready)) }
    if let report = onTrial.take() {
      // The caller logs this failure.
      feed(.problem(failure))
      report(result)
    }
    if let failure {
      pause(because: failure)
      return watchStarts()
    }
    // The session still opens, so that the cluster can show the reason.
    if let exposure = trials.exposure, exposure != state.problem {
      logger.error("\(exposure)")
      feed(.problem(exposure))
    }
    if let ready = trials.ready.take() {
      stops.supervisorReady(scratch)
      announceReady(ready)
    }
    guard state.problem != nil else { return }
    guard trials.exposure == nil else { return watchStarts() }
    logger.notice("a trial attempt succeeded; accepting jobs")
    feed(.problem(nil))
  }
}
