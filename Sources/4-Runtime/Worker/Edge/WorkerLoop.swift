public import Client
import Functions
public import Logging
import Messages
public import NIOCore
public import NIOPosix
import Sandbox
public import Units

/// Runs a worker on an event loop. `WorkerState` makes the decisions, and this class carries them
/// out. It must be created and used on its channel's event loop. It never blocks, because `pool`
/// handles files and the supervisor handles processes.
public final class WorkerLoop {
  let options: WorkerOptions
  let eventLoop: any EventLoop
  private let pool: NIOThreadPool
  let files: AttemptFileThreads
  let logger: Logger
  let server: ServerLink
  let supervisor: SupervisorLink
  let bundles: BundleStore
  private let cache: BundleCache
  let shortPaths: ShortPaths
  let compilations: Compilations
  private let capabilities: CapabilityWatch
  let requests: AttemptRequests
  private let recovery: CrashRecovery
  let stops: LauncherStops
  let checks: LauncherChecks
  let handlersDirectory: HandlersDirectoryReader
  let functionLaunchers: LauncherStore
  /// The time from which a Python function causes the next check for a new interpreter.
  var nextByteCodeCheck = Monotonic.zero
  let workspaces: Workspaces
  var nextWorkspaceSweep = Monotonic.zero
  var processes: ProcessPool
  var scratch: ScratchSpace?
  var trials: Trials
  /// The permits of the attempts that were sent to the supervisor, by token.
  var permits: [UInt64: UInt64] = [:]
  private(set) var isClosed = false
  private(set) var state: WorkerState
  private(set) var hello: Hello
  private(set) var traces: AttemptTraces
  /// The leases by token, for as long as the state has their attempts.
  private(set) var leases: [UInt64: Lease] = [:]
  /// The attempts being prepared, by token. The value is true if the attempt must no longer start.
  var preparing: [UInt64: Bool] = [:]
  private var inputs: [WorkerInput] = []
  private var isStepping = false
  private var timer: Scheduled<Void>?
  /// The end of the drain, while the worker still accepts the remaining steps of its runs.
  private var leaveBy: Monotonic?
  /// Increases whenever a supervisor becomes ready or exits.
  private(set) var supervisorGeneration = 0
  /// Called once, on the event loop, when the worker has finished draining.
  public var onFinish: (() -> Void)?
  /// Called once, on the event loop, with the result of the first trial attempt. After a failure,
  /// the worker accepts no work and repeats the trial until it succeeds.
  public var onTrial: ((Result<Void, any Error>) -> Void)?
  /// Called on the event loop after each trial attempt of a new supervisor, and with nil when the
  /// supervisor must be replaced.
  public var onTrialReport: ((TrialReport?) -> Void)?

  /// Creates the worker and its directory, which blocks on disk I/O.
  ///
  /// - Throws: if the options conflict, or if `options.directory` cannot be created or cleared.
  public init(
    options: WorkerOptions, channel: ClusterChannel, eventLoop: any EventLoop,
    pool: NIOThreadPool, unpacker: @escaping BundleUnpacker, logger: Logger
  ) throws {
    eventLoop.assertInEventLoop()
    try options.check()
    self.options = options
    self.eventLoop = eventLoop
    self.pool = pool
    files = AttemptFileThreads(after: pool)
    self.logger = logger
    server = ServerLink(channel, hasSpans: options.tracer != nil)
    traces = AttemptTraces(options.tracer, logger)
    trials = Trials(watch: StartWatch(options.startLimits))
    supervisor = try SupervisorLink(eventLoop: eventLoop, logger: logger)
    bundles = try BundleStore(root: options.directory + "/bundles", unpacker: unpacker)
    cache = BundleCache(
      store: bundles, limits: options.bundleLimits, server: server, pool: pool,
      eventLoop: eventLoop, logger: logger)
    functionLaunchers = LauncherStore(directory: bundles.root + "/launcher")
    workspaces = Workspaces(in: options.directory)
    processes = ProcessPool(slots: options.capacity, hostMemory: HostFiles.memory)
    shortPaths = ShortPaths(hidden: options.hidden)
    compilations = Compilations(
      supervisor: supervisor, store: bundles, pool: pool, eventLoop: eventLoop, path: options.path)
    requests = AttemptRequests(channel, eventLoop: eventLoop)
    stops = LauncherStops(
      options, supervisor: supervisor, channel: channel, pool: pool, eventLoop: eventLoop,
      logger: logger)
    checks = LauncherChecks(options, processes: stops.processes, logger: logger)
    capabilities = CapabilityWatch(options, checks: checks, eventLoop: eventLoop)
    recovery = CrashRecovery(
      options, unstoppedTokens: stops.inheritedTokens, channel: channel, pool: pool,
      eventLoop: eventLoop, logger: logger)
    handlersDirectory = HandlersDirectoryReader(eventLoop: eventLoop)
    try options.rules.checkHost(in: options.directory, supervisor: options.supervisor)
    for sentence in bundles.leftBehind {
      logger.warning("leftover files from an earlier worker: \(sentence)")
    }
    var settings = WorkerState.Settings()
    settings.capacity = max(1, options.capacity)
    state = WorkerState(settings: settings)
    // A worker without a handlers directory can only run handlers from bundles. No job's handler can
    // match a name in a module whose own name is invalid.
    let only = options.onlyLauncher.map { HandlerName(name: $0, module: "(launcher)") }
    let handlers = only.map { [$0] } ?? (options.handlers == nil ? [HandlerName(name: "*")] : [])
    hello = Hello(
      name: options.name, version: options.version, queues: options.queues, handlers: handlers,
      capacity: UInt32(settings.capacity), labels: options.labels,
      ttl: options.ttl, anyHandler: handlers.isEmpty, host: HostFiles.hostName,
      process: UInt32(HostFiles.processID))
    server.onMessage = { [weak self] in self?.received($0) }
    server.onInput = { [weak self] in self?.feed($0) }
    server.onEnd = { [weak self] in
      self?.feed(.closed(reason: $0, isExpired: $1, refusal: $2))
    }
    supervisor.onReport = { [weak self] report in
      guard let self else { return }
      apply(processes.receive(report))
    }
    supervisor.onEnd = { [weak self] in self?.supervisorEnded() }
    cache.onFetch = { [weak self] in self?.feed($0) }
    cache.used = { [weak self] in
      guard let self else { return [] }
      return state.attempts.map(\.grant.bundle).filter { !$0.isEmpty } + compilations.bundles
        + processes.bundles
    }
    stops.endReport = { [weak self] token in
      self?.state.attempts.first { $0.grant.token == token }?.endReport
    }
    stops.onStatus = { [weak self] in self?.feed(.launcherStop(token: $0, $1)) }
    capabilities.onDifference = { [weak self] in self?.announce($0) }
  }

  /// Starts the supervisor. The session is opened once the supervisor is ready.
  public func start() throws { try supervisor.start(options) }

  /// Stops accepting work, and stops the attempts that are still running after `duration`. Then
  /// calls `onFinish`. An ephemeral worker will not return, so it also finishes its host's runs.
  public func drain(within duration: TimeSpan) {
    leaveBy = min(leaveBy ?? .distantFuture, BootClock.now + duration)
    capabilities.isLeaving =
      options.labels.contains(Label("ephemeral", "true")) && options.onlyLauncher == nil
    leave(atOnce: !capabilities.isLeaving)
  }

  /// Ends the wait for further steps when the time is up, or when the cluster is out of reach.
  private func leave(atOnce: Bool = false) {
    guard let until = leaveBy else { return }
    let wait = min(until, state.leaseUntil) - BootClock.now
    guard atOnce || wait <= .zero else {
      eventLoop.assumeIsolated().scheduleTask(in: .microseconds(wait.microseconds)) { self.leave() }
      return
    }
    leaveBy = nil
    apply(processes.drain())
    feed(.drain(until: until))
  }

  /// The reason why the worker cannot accept work, or nil if it can.
  public var whyNotReady: String? {
    if leaveBy != nil || state.drainUntil != nil { return "the worker is stopping" }
    guard state.link == .open else { return "the worker has no session with the cluster" }
    return state.problem
      ?? capabilities.missingLauncher.map { "the launcher '\($0)' does not work" }
  }

  /// Stops immediately. The supervisor kills all running attempts, and the session is lost.
  public func close() {
    isClosed = true
    trials.timer?.cancel()
    timer?.cancel()
    _ = requests.abandon() + handlersDirectory.abandon()
    cache.close()
    files.addBarrier()
    if let scratch {
      let directories = (state.attempts.map(\.grant.token) + processes.all).map(scratch.directory)
      pool.submit { [shortPaths] _ in directories.forEach(shortPaths.remove) }
    }
    supervisorGeneration += 1
    traces.endAll()
    recovery.close()
    stops.close()
    server.shutDown()
    supervisor.close()
  }

  // MARK: Inputs

  private func received(_ message: WorkResponse) {
    if case .lease(let lease) = message.message, leases[lease.token] == nil {
      leases[lease.token] = lease
      watchStarts()
    }
    let input = message.input(now: BootClock.now, wall: HostFiles.wallClock())
    capabilities.received(message)
    if case .welcome(let welcome) = message.message { recovery.received(welcome) }
    if case .drained = input {
      apply(processes.drain())
      leave(atOnce: true)
    }
    if let input { feed(input) }
    if case .welcome = message.message { cache.sweep() }
    if case .beat(let beat) = message.message {
      for order in beat.stops { stops.receive(order, session: state.session) }
      sweepWorkspaces()
    }
  }

  private func announce(_ found: Capabilities) {
    guard state.link == .open else { return }
    let runtimes = found.runtimes.isEmpty ? "none" : found.runtimes.joined(separator: ", ")
    logger.debug("runtimes for handler functions: \(runtimes)")
    server.send(WorkRequest(lastGrant: state.lastGrant, message: .capabilities(found)))
  }

  private func supervisorEnded() {
    supervisorGeneration += 1
    // The state ends these attempts together with all others that the supervisor was running.
    for token in compilations.abandon() + requests.abandon() + handlersDirectory.abandon() {
      preparing[token] = nil
    }
    stops.processes.supervisorEnded()
    processes.removeAll()
    // A new supervisor is not to blame for the time that its predecessor's trial took.
    if case .running = trials.stage { trials.watch.extendTrial(now: BootClock.now) }
    (trials.stage, trials.ready) = (.awaitingSupervisor, nil)
    trials.watch.trialBegan(now: BootClock.now)
    watchStarts()
    onTrialReport?(nil)
    onTrial.take()?(.failure(TrialFailure("the supervisor process exited")))
    feed(.supervisorEnded)
  }

  private func reported(_ report: SupervisorReport) {
    if compilations.receive(report) || stops.processes.receive(report) { return }
    if case .refused(let token, _) = report { stops.neverRan(token) }
    recovery.reported(report, leases: leases)
    if trialReceived(report) { return }
    guard case .ready(let enforced, let unenforced, let features) = report else {
      return feed(.report(report))
    }
    (hello.isolation, trials.unenforced) = (enforced, unenforced)
    if options.rules.isolation == .sandbox { hello.isolation.append("sandbox for every job") }
    for text in unenforced where WorkerLoop.isOptional(text) {
      logger.info("not enforced on this host: \(text)")
    }
    let exposesKeys =
      options.hidesKeys && (!options.requiresHiding || options.rules.isolation == .off)
    for text in WorkerLoop.warnings(about: unenforced, hidesKeys: exposesKeys) {
      logger.warning("\(text)")
    }
    supervisorGeneration += 1
    capabilities.prepare(features) { [weak self, generation = supervisorGeneration] in
      guard let self, generation == supervisorGeneration else { return }
      trials.ready = report
      beginTrial()
    }
  }

  /// Whether the missing protection affects only jobs that request it.
  private static func isOptional(_ unenforced: String) -> Bool {
    [SupervisorReport.sandbox, SupervisorReport.cpuShare].contains { unenforced.hasPrefix($0) }
  }

  /// Returns the warnings to log about limits that this host cannot enforce.
  static func warnings(about unenforced: [String], hidesKeys: Bool) -> [String] {
    let warnings = unenforced.filter { !isOptional($0) }.map { "not enforced on this host: \($0)" }
    guard hidesKeys, unenforced.contains(where: { $0.hasPrefix(SupervisorReport.hiddenFiles) })
    else {
      return warnings
    }
    let remedy = "run them in a separate 'clusterd worker' under another user"
    return warnings + ["handlers can read this node's key: \(remedy)"]
  }

  func feed(_ input: WorkerInput) {
    inputs.append(input)
    if isStepping { return }
    isStepping = true
    var index = 0
    while index < inputs.count {
      let actions = state.step(
        inputs[index], now: BootClock.now, wall: HostFiles.wallClock())
      traces.update(state, leases)
      for action in actions { perform(action) }
      index += 1
    }
    inputs.removeAll(keepingCapacity: true)
    isStepping = false
    if leases.count > state.attempts.count {
      leases = leases.filter { state.attemptIndex(of: $0.key) != nil }
    }
    setTimer()
  }

  private func setTimer() {
    timer?.cancel()
    timer = nil
    guard state.wakeUp != .distantFuture else { return }
    let delay = max(0, (state.wakeUp - BootClock.now).microseconds) + 1
    timer = eventLoop.assumeIsolated().scheduleTask(in: .microseconds(delay)) { [weak self] in
      self?.feed(.tick)
    }
  }

  // MARK: Actions

  private func perform(_ action: WorkerAction) {
    switch action {
    case .connect:
      capabilities.streamChanged()
      server.open()
    case .disconnect: server.abandon()
    case .measure: server.measure()
    case .keepAlive(let request, let beat, let timeout):
      server.keepAlive(request, beat: beat, timeout: timeout)
    case .send(let message):
      // The cluster must know what the worker can run before it grants any lease.
      if case .credit = message.body { capabilities.announceIfDifferent() }
      server.send(message.request(hello, problem: state.problem))
    case .fetch(let bundle): fetch(bundle)
    case .start(let grant, let deadline): start(grant, deadline)
    case .command(let command): self.command(command)
    case .clear(let token): clear(token)
    case .restartSupervisor: restartSupervisor()
    case .note(let text): logger.info("\(text)")
    case .noteAttempt(let token, let text):
      logger.info("\(text)", metadata: leases[token].map { traces.logFields(of: $0) })
    case .warn(let text): logger.warning("\(text)")
    case .finish:
      for number in processes.all { removeFiles(of: number) }
      files.addBarrier()
      cache.close()
      stops.close()
      server.finish()
      supervisor.close()
      onFinish?()
      onFinish = nil
    }
  }

  private func command(_ command: SupervisorCommand) {
    if case .terminate(let token, _) = command, preparing[token] != nil {
      stopPreparing(token)
      // A file thread cannot be interrupted and may hang, so the attempt ends without waiting for it.
      return feed(.report(.refused(attempt: token, message: WorkerLoop.stoppedBeforeStart)))
    }
    if let command = processes.translate(command) { supervisor.send(command) }
  }

  func apply(_ effects: [ProcessPool.Effect]) {
    for effect in effects {
      switch effect {
      case .send(let command): supervisor.send(command)
      case .report(let report): reported(report)
      case .restart(let token):
        dropPermit(of: token)
        feed(.restart(token: token))
      case .removeFiles(let number): removeFiles(of: number)
      }
    }
  }

  /// Checking a bundle takes time for each of its files, and a reused process has already loaded them.
  private func fetch(_ bundle: String) {
    let waiting = state.attempts.filter { $0.isFetching(bundle) }.map(\.grant.token)
    guard waiting.count == 1, let lease = leases[waiting[0]],
      processes.reserve(for: lease, now: BootClock.now)
    else { return cache.fetch(bundle) }
    feed(.bundleReady(bundle))
  }

  private func restartSupervisor() {
    do {
      try start()
    } catch {
      logger.error("\(error); retrying in 1 second")
      eventLoop.assumeIsolated().scheduleTask(in: .seconds(1)) { [weak self] in
        self?.restartSupervisor()
      }
    }
  }
}
