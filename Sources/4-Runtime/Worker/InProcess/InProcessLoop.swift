package import Client
import GRPC
package import Logging
package import Messages
import NIOCore
import Sandbox
package import Units

/// Runs a worker whose handlers are closures. As in `WorkerLoop`, `WorkerState` makes the
/// decisions. It must be created and used on its channel's event loop.
package final class InProcessLoop {
  /// The worker gives up after its first session has been rejected this many times. It retries
  /// because a lagging node may reject a new token.
  private static let maxRefusals = 8
  private static let capabilities = Capabilities(
    features: [WorkerFeature.secrets.rawValue, WorkerFeature.masking.rawValue])

  private let channel: ClusterChannel
  private let handlers: [String: InProcessAttempt.Handler]
  private let logger: Logger
  private let server: ServerLink
  private let requests: AttemptRequests
  private let supervisor: TaskSupervisor
  private var hello: Hello
  private var state: WorkerState
  private var inputs: [WorkerInput] = []
  /// The leases among `inputs`, by token.
  private var leases: [UInt64: Lease] = [:]
  private var timer: (task: Scheduled<Void>, due: Monotonic)?
  /// The number of rejections so far, or nil once a session has been opened.
  private var refusals: Int? = 0
  /// The capabilities that the cluster just reported.
  private var knownCapabilities: Capabilities?
  private var onFinish: ((Failure?) -> Void)?

  /// - Parameter executor: runs the handlers. By default the worker has its own threads for them.
  package init(
    _ hello: Hello, handlers: [String: InProcessAttempt.Handler], channel: ClusterChannel,
    logger: Logger, executor: (any TaskExecutor)? = nil
  ) {
    self.hello = hello
    self.handlers = handlers
    self.channel = channel
    self.logger = logger
    var settings = WorkerState.Settings()
    settings.capacity = Int(hello.capacity)
    settings.maxOutage = .seconds(2)
    state = WorkerState(settings: settings)
    server = ServerLink(channel, hasSpans: false)
    requests = AttemptRequests(channel, eventLoop: channel.turn.eventLoop)
    supervisor = TaskSupervisor(
      eventLoop: channel.turn.eventLoop, capacity: settings.capacity, host: hello.labels.hostLabel,
      executor: executor)
    self.hello.handlers = handlers.keys.sorted().map { HandlerName(name: $0) }
    self.hello.host = HostFiles.hostName
    self.hello.process = UInt32(HostFiles.processID)
    if hello.name.isEmpty { self.hello.name = "\(self.hello.host)-\(self.hello.process)" }
  }

  /// Starts the worker. Calls `onFinish` once, after a drain or with the reason why the cluster
  /// rejects this worker. The channel is closed by then.
  package func start(onFinish: @escaping (Failure?) -> Void) {
    self.onFinish = onFinish
    server.onMessage = { self.received($0) }
    server.onInput = { self.feed($0) }
    server.onEnd = { self.closed($0, isExpired: $1, $2) }
    supervisor.onInput = { self.feed($0) }
    feed(.report(.ready(enforced: [], unenforced: [])))
  }

  /// Stops accepting work, and cancels the handlers that are still running after `duration`.
  package func drain(within duration: TimeSpan) { feed(.drain(until: BootClock.now + duration)) }

  // MARK: Inputs

  private func received(_ response: WorkResponse) {
    switch response.message {
    case .lease(let lease):
      leases[lease.token] = lease
      var grant = Grant(lease)
      // A closure may replace a module's handler, and needs none of the module's files.
      grant.bundle = ""
      return feed(.lease(grant))
    case .welcome(let welcome):
      if refusals.take() != nil { logger.info("worker \(hello.name) is connected") }
      knownCapabilities = welcome.capabilities
    case .beat(let beat): knownCapabilities = beat.capabilities
    default: break
    }
    if let input = response.input(now: BootClock.now, wall: HostFiles.wallClock()) { feed(input) }
  }

  private func closed(_ reason: String, isExpired: Bool, _ refusal: WorkerInput.Refusal?) {
    if state.link == .finished { return finish(nil) }
    if let count = refusals, let failure = server.lastFailure,
      [.invalidArgument, .unauthenticated, .permissionDenied].contains(failure.code)
    {
      guard count < Self.maxRefusals else { return finish(failure) }
      refusals = count + 1
    }
    feed(.closed(reason: reason, isExpired: isExpired, refusal: refusal))
  }

  private func feed(_ input: WorkerInput) {
    if inputs.isEmpty { channel.turn.atEnd { self.step() } }
    inputs.append(input)
  }

  private func step() {
    guard onFinish != nil else { return }
    if state.blockedSlots == 0, supervisor.blockedSlots > 0 {
      logger.warning(
        """
        more than \(TaskSupervisor.maxAbandoned) cancelled handlers have not returned, so the \
        worker accepts fewer jobs
        """
      )
    }
    state.blockedSlots = supervisor.blockedSlots
    let (now, wall) = (BootClock.now, HostFiles.wallClock())
    let batch = exchange(&inputs, with: [])
    for (index, input) in batch.enumerated() {
      let actions = state.step(input, now: now, wall: wall, hasNext: index + 1 < batch.count)
      // Send the capabilities before the first credit, so that they apply to the first lease.
      if state.link == .open, let known = knownCapabilities.take(), known != Self.capabilities {
        server.send(
          WorkRequest(lastGrant: state.lastGrant, message: .capabilities(Self.capabilities)))
      }
      actions.forEach(perform)
    }
    leases.removeAll(keepingCapacity: true)
    wake(at: min(state.wakeUp, supervisor.wakeUp))
  }

  /// A timer that fires too early is harmless, and is cheaper than a new timer for each step.
  private func wake(at due: Monotonic) {
    guard due < timer?.due ?? .distantFuture else { return }
    timer?.task.cancel()
    let delay = max(0, (due - BootClock.now).microseconds) + 1
    let task = channel.turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(delay)) {
      self.timer = nil
      guard self.state.link != .finished else { return self.finish(nil) }
      self.supervisor.checkDeadlines()
      self.feed(.tick)
    }
    timer = (task, due)
  }

  // MARK: Actions

  private func perform(_ action: WorkerAction) {
    switch action {
    case .connect: server.open()
    case .disconnect: server.abandon()
    case .measure: server.measure()
    case .keepAlive(let request, let beat, let timeout):
      server.keepAlive(request, beat: beat, timeout: timeout)
    case .send(let message): server.send(message.withoutProcess.request(hello))
    case .start(let grant, let deadline): start(grant, deadline)
    case .command(let command):
      if case .terminate(let token, _) = command { requests.stopWaiting(token) }
      supervisor.send(command)
    case .note(let text), .noteAttempt(_, let text): logger.info("\(text)")
    case .warn(let text): logger.warning("\(text)")
    case .finish:
      // The server closes the stream when it receives the goodbye.
      server.finish()
      timer.take()?.task.cancel()
      wake(at: BootClock.now + .seconds(1))
    case .fetch, .clear, .restartSupervisor: break
    }
  }

  private func start(_ grant: Grant, _ deadline: Monotonic) {
    guard let lease = leases[grant.token], let handler = handlers[lease.handler] else {
      return feed(
        .report(
          .refused(attempt: grant.token, message: "this worker has no handler with that name")))
    }
    let refuse = { (refusal: HandlerProgram.Refusal) in
      self.feed(.report(.refused(attempt: grant.token, message: "\(refusal)")))
    }
    requests.resolve(lease, session: state.session, until: deadline) { [self] secrets in
      if case .failure(let refusal) = secrets { return refuse(refusal) }
      requests.children(of: lease, session: state.session, until: deadline) { [self] children in
        do throws(HandlerProgram.Refusal) {
          var lease = lease
          (lease.children, lease.childrenPageToken) = (try children.get(), "")
          supervisor.start(handler, lease, grant, secrets: try secrets.get(), deadline: deadline)
          wake(at: min(deadline, state.leaseUntil))
        } catch {
          refuse(error)
        }
      }
    }
  }

  private func finish(_ failure: Failure?) {
    timer.take()?.task.cancel()
    (server.onMessage, server.onEnd, server.onInput, supervisor.onInput) = (nil, nil, nil, nil)
    server.close()
    channel.close()
    onFinish.take()?(failure)
  }
}

extension WorkerMessage {
  /// The message without the details that only a process has: exit code, CPU time and file
  /// descriptors.
  fileprivate var withoutProcess: WorkerMessage {
    guard case .change(.end(var report)) = body else { return self }
    report.usage.cpu = nil
    report.failure?.exitCode = nil
    report.failure?.error.trimPrefix(#/line \d+ on descriptor 4: /#)
    return WorkerMessage(sequence: sequence, lastGrant: lastGrant, body: .change(.end(report)))
  }
}
