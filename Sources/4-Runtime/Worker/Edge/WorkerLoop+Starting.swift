import Functions
import JSONSchema
import Logging
import Masking
import Messages
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Prepares an attempt's secrets, program and files, starts it, and removes the files afterwards.
extension WorkerLoop {
  static let stoppedBeforeStart = "the attempt was stopped before it started"

  private var hidesFiles: Bool {
    hello.isolation.contains { $0.hasPrefix(SupervisorReport.hiddenFiles) }
  }

  func start(_ grant: Grant, _ deadline: Monotonic) {
    guard let lease = leases[grant.token], let scratch else {
      return feed(
        .report(.refused(attempt: grant.token, message: "the worker has no scratch directory")))
    }
    var plan = HandlerPlan(
      lease: traces.forHandler(lease), grant: grant,
      bundle: grant.bundle.isEmpty ? nil : bundles.directory(of: grant.bundle),
      options: options, deadline: deadline, shortPaths: shortPaths)
    (plan.hidesFiles, plan.workspaces) = (hidesFiles, workspaces)
    if !plan.launch.launcher.isEmpty { plan.launcherCall = LauncherCall() }
    if let id = lease.launchID { plan.launcherCall?.id = id }
    plan.functionLaunchers = functionLaunchers
    if !processes.reserve(for: lease, now: BootClock.now) { updateByteCode(for: plan) }
    preparing[grant.token] = false
    requests.resolve(lease, session: state.session, until: deadline) { [weak self] result in
      switch result {
      case .success(let values):
        plan.secrets = values
        self?.checks.startHelper(for: plan.launch) { [weak self, plan] in
          self?.fetchResults(plan, scratch)
        }
      case .failure(let refusal): self?.prepared(grant.token, .failure(refusal))
      }
    }
  }

  /// No attempt waits for the byte code, because an interpreter may hang.
  private func updateByteCode(for plan: HandlerPlan) {
    guard HandlerFunction(named: plan.name)?.runtime == .python, BootClock.now >= nextByteCodeCheck
    else { return }
    nextByteCodeCheck = .distantFuture
    NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) {
      [functionLaunchers, path = options.path] in
      functionLaunchers.compileByteCode(path: path)
    }.assumeIsolated().whenComplete { [weak self] _ in
      self?.nextByteCodeCheck = BootClock.now + .minutes(1)
    }
  }

  private func fetchResults(_ plan: HandlerPlan, _ scratch: ScratchSpace) {
    if plan.lease.childrenPageToken.isEmpty { return prepareMasking(plan, scratch) }
    var plan = plan
    requests.children(of: plan.lease, session: state.session, until: plan.deadline) {
      [weak self] result in
      switch result {
      case .success(let children):
        plan.lease.children = children
        self?.prepareMasking(plan, scratch)
      case .failure(let refusal): self?.prepared(plan.grant.token, .failure(refusal))
      }
    }
  }

  /// Builds the masker on the thread pool, because computing the encodings of large secrets would
  /// block the event loop.
  private func prepareMasking(_ plan: HandlerPlan, _ scratch: ScratchSpace) {
    guard !plan.secrets.isEmpty || plan.lease.masking != nil else { return prepare(plan, scratch) }
    files.run(for: plan.grant.token, eventLoop: eventLoop) {
      Masker(plan.secrets.values, plan.lease.masking)
    }
    .assumeIsolated()
    .whenComplete { [weak self] result in
      switch result {
      case .success(let masker):
        self?.feed(.masking(token: plan.grant.token, masker))
        self?.prepare(plan, scratch)
      case .failure(let error): self?.prepared(plan.grant.token, .failure(error))
      }
    }
  }

  private func prepare(_ plan: HandlerPlan, _ scratch: ScratchSpace) {
    guard preparing[plan.grant.token] == false else {
      let refusal = HandlerProgram.Refusal(description: WorkerLoop.stoppedBeforeStart)
      return prepared(plan.grant.token, .failure(refusal))
    }
    if let number = processes.number(for: plan.grant.token) {
      return prepareCall(plan, number, scratch)
    }
    guard plan.readsHandlersDirectory else { return prepare(plan, nil, scratch) }
    let token = plan.grant.token
    handlersDirectory.findProgram(of: plan) { [weak self] result in
      switch result {
      case .success(let program): self?.prepare(plan, program, scratch)
      case .failure(let error): self?.prepared(token, .failure(error))
      }
    }
  }

  private func prepare(_ plan: HandlerPlan, _ program: HandlerProgram?, _ scratch: ScratchSpace) {
    let (token, store) = (plan.grant.token, bundles)
    let (launches, session) = (stops.files, state.session)
    files.run(for: token, eventLoop: eventLoop) { () -> (HandlerPlan.Step, LockedFile?) in
      let step = try plan.firstStep(program, scratch, store)
      guard let id = plan.launcherCall?.id else { return (step, nil) }
      return (step, try launches.create(id, plan.lease, session: session))
    }
    .assumeIsolated()
    .whenComplete { [weak self] result in
      switch result {
      case .success((.start(let start, let warning, let byteCode), let lock)):
        if let byteCode, self?.isClosed == false {
          self?.compilations.compile(byteCode, in: scratch, for: [:])
        }
        self?.stops.willRun(plan, session: session, lock: lock)
        if let warning { self?.feed(.warning(token: token, warning)) }
        self?.prepared(token, .success(start))
      case .success((.compile(let function, let request), _)):
        self?.compile(function, request, plan, scratch)
      case .failure(let error): self?.prepared(token, .failure(error))
      }
    }
  }

  private func prepareCall(_ plan: HandlerPlan, _ number: UInt64, _ scratch: ScratchSpace) {
    let token = plan.grant.token
    // If the process has ended, this follows the removal of its files, and so fails.
    files.run(for: number, eventLoop: eventLoop) {
      try plan.prepareCall(in: scratch.directory(of: number))
    }
    .assumeIsolated()
    .whenComplete { [weak self] result in
      guard let self else { return }
      guard case .failure(let error) = result, !(error is InvalidParameters),
        preparing[token] == false
      else { return prepared(token, result) }
      preparing[token] = nil
      logger.debug("cannot reuse a process of job '\(plan.lease.job)': \(error)")
      apply(processes.restart(token))
    }
  }

  private func compile(
    _ function: HandlerFunction, _ request: Compilations.Request, _ plan: HandlerPlan,
    _ scratch: ScratchSpace
  ) {
    let token = plan.grant.token
    let completion: Compilations.Completion = { [weak self] compiled in
      guard let self else { return }
      files.run(for: token, eventLoop: eventLoop) {
        try plan.prepare(.function(function), compiled: compiled.get(), in: scratch.make(token))
          .start
      }.assumeIsolated().whenComplete { [weak self] result in self?.prepared(token, result) }
    }
    compilations.compile(request, in: scratch, for: [token: completion])
    if preparing[token] != false { compilations.stopWaiting(token) }
  }

  private func prepared(_ token: UInt64, _ result: Result<HandlerStart, any Error>) {
    if case .failure(let error) = result, preparing[token] == false, !isClosed,
      !(error is HandlerProgram.Refusal || error is InvalidParameters)
    {
      return holdForTrial(token, error: "\(error)")
    }
    let isUnwanted = preparing.removeValue(forKey: token) ?? true
    switch result {
    case .success(var start) where !isUnwanted:
      guard let lease = leases[token] else { return clear(token) }
      start.permit = supervisor.permits.issue()
      permits[token] = start.permit
      apply(processes.start(start, lease, now: BootClock.now))
      let hidden = hidesFiles || start.sandbox != nil ? options.hidden + [options.directory] : []
      feed(.surroundings(token: token, HostHint.Surroundings(start, hiddenPaths: hidden)))
    case .success:
      stops.neverRan(token)
      // The directory may have been created after the token was cleared.
      clear(token)
      feed(.report(.refused(attempt: token, message: WorkerLoop.stoppedBeforeStart)))
    case .failure(let error as InvalidParameters) where !isUnwanted:
      feed(.invalidParameters(token: token, error.description))
    case .failure(let error): feed(.report(.refused(attempt: token, message: "\(error)")))
    }
  }

  func stopPreparing(_ token: UInt64) {
    preparing[token] = true
    requests.stopWaiting(token)
    handlersDirectory.stopWaiting(token)
    compilations.stopWaiting(token)
  }

  func dropPermit(of token: UInt64) {
    if let permit = permits.removeValue(forKey: token) { _ = supervisor.permits.take(permit) }
  }

  func clear(_ token: UInt64) {
    guard let scratch else { return }
    // The state has removed the attempt, so it must not be started.
    if preparing[token] != nil { stopPreparing(token) }
    dropPermit(of: token)
    if leases[token]?.launch?.workspace == true { nextWorkspaceSweep = BootClock.now + .seconds(1) }
    stops.runEnded(token, in: scratch.directory(of: token))
    // The files of a reused process are removed when that process ends.
    if processes.number(for: token) == nil, !processes.contains(token) { removeFiles(of: token) }
    apply(processes.release(token, now: BootClock.now))
  }

  func removeFiles(of number: UInt64) {
    guard let scratch else { return }
    let (shortPaths, logger) = (shortPaths, logger)
    files.submit(for: number) {
      shortPaths.remove(scratch.directory(of: number))
      do {
        if HostFiles.isDirectory(scratch.directory(of: number) + HandlerPlan.inputSuffix) {
          try ScratchSpace.remove("\(number)\(HandlerPlan.inputSuffix)", in: scratch.root)
        }
        try scratch.remove(number)
      } catch {
        logger.warning("\(error)")
      }
    }
  }
}
