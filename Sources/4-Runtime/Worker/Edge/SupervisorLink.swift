import Logging
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Exchanges commands and reports with the worker's supervisors, over a pair of pipes for each. They
/// appear as one supervisor, because they become ready together and end together. Only used on the
/// event loop.
final class SupervisorLink {
  private let eventLoop: any EventLoop
  private let logger: Logger
  let permits: StartPermits
  /// The supervisors whose pipes are open.
  private(set) var processes: [(pid: Int32, channel: EventLoopFuture<any Channel>)] = []
  private var routes = SupervisorRoutes()
  private var stage = Stage.ended
  /// Commands that were sent before the supervisors were ready.
  private var queuedCommands: [SupervisorCommand] = []
  var onReport: ((SupervisorReport) -> Void)?
  /// Called once when all supervisors have exited.
  var onEnd: (() -> Void)?

  private enum Stage {
    /// Supervisors start one after another, because the first may move the worker to another control
    /// group. `ready` is the report of the first.
    case starting(WorkerOptions, ready: SupervisorReport?)
    case running, ended
  }

  init(eventLoop: any EventLoop, logger: Logger) throws {
    permits = try StartPermits.create()
    (self.eventLoop, self.logger) = (eventLoop, logger)
  }

  /// The pid of the supervisor that the worker is waiting for.
  var pid: Int32 {
    if case .running = stage { processes[routes.slowest].pid } else { processes.last?.pid ?? 0 }
  }

  /// Starts the supervisors, or throws the reason why the first could not start.
  func start(_ options: WorkerOptions) throws {
    stage = .starting(options, ready: nil)
    try addProcess(options)
  }

  private func addProcess(_ options: WorkerOptions) throws {
    let process = try SupervisorProcess(
      program: options.supervisor, directory: options.directory, hiding: options.hidden,
      isolates: options.rules.isolation != .off, permits: permits)
    let pid = process.pid
    let pipes = process.releaseDescriptors()
    let handler = NIOLoopBound(ReportHandler(self, pid: pid), eventLoop: eventLoop)
    let channel = NIOPipeBootstrap(group: eventLoop)
      .channelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandler(handler.value)
        }
      }
      .takingOwnershipOfDescriptors(input: pipes.reports, output: pipes.commands)
    processes.append((pid, channel))
    channel.assumeIsolated().whenFailure { [weak self] _ in self?.ended(pid) }
    let limits = options.startLimits
    let limit = processes.count == 1 ? limits.firstSupervisor : limits.stall
    eventLoop.assumeIsolated().scheduleTask(in: .microseconds(limit.microseconds)) { [weak self] in
      self?.checkStart(of: pid)
    }
  }

  /// Kills a supervisor that is still starting. The worker replaces the first, and does without another.
  private func checkStart(of pid: Int32) {
    guard case .starting(let options, let ready) = stage, pid == self.pid else { return }
    logger.warning("the supervisor process (pid \(pid)) is not ready: check for a hung file system")
    guard let ready else { return HostFiles.kill(child: pid) }
    HostFiles.kill(child: processes.removeLast().pid)
    becomeReady(options, ready)
  }

  func send(_ command: SupervisorCommand) {
    guard case .running = stage else { return queuedCommands.append(command) }
    let owner = routes.route(command, among: processes.count)
    let frame = ByteBuffer(bytes: command.encoded)
    for process in owner.map({ [processes[$0]] }) ?? processes {
      process.channel.whenSuccess { $0.writeAndFlush(frame, promise: nil) }
    }
  }

  /// Closes the pipes. The supervisors then kill all running attempts and exit.
  func close() {
    (onReport, onEnd, stage) = (nil, nil, .ended)
    for process in exchange(&processes, with: []) {
      process.channel.whenSuccess { $0.close(promise: nil) }
    }
  }

  private func received(_ report: SupervisorReport, from pid: Int32) {
    guard case .ready = report else {
      routes.receive(report)
      onReport?(report)
      return
    }
    guard case .starting(let options, let first) = stage else { return }
    // An attempt must get the same isolation from every supervisor.
    let ready = first ?? report
    guard report.protections == ready.protections else { return HostFiles.kill(child: pid) }
    stage = .starting(options, ready: ready)
    if processes.count == options.supervisorCount || (try? addProcess(options)) == nil {
      becomeReady(options, ready)
    }
  }

  private func becomeReady(_ options: WorkerOptions, _ report: SupervisorReport) {
    if processes.count < options.supervisorCount {
      let count = "\(processes.count) of \(options.supervisorCount)"
      logger.warning("only \(count) supervisor processes are usable, so jobs may start more slowly")
    }
    (stage, routes) = (.running, SupervisorRoutes())
    for command in exchange(&queuedCommands, with: []) { send(command) }
    if case .running = stage { onReport?(report) }
  }

  private func ended(_ pid: Int32) {
    SupervisorLink.reap(pid, eventLoop)
    guard let index = processes.firstIndex(where: { $0.pid == pid }) else { return }
    processes.remove(at: index)
    if case .starting(let options, let report?) = stage, index == processes.count, index > 0 {
      return becomeReady(options, report)
    }
    (stage, queuedCommands) = (.ended, [])
    // The next supervisor removes what these leave behind, but only if they are dead by then.
    for process in processes { HostFiles.kill(child: process.pid) }
    if processes.isEmpty { onEnd?() }
  }

  /// Reaps a supervisor that has closed its pipes. It exits only after all its processes have, so
  /// this function polls instead of blocking a thread.
  private static func reap(_ pid: Int32, _ eventLoop: any EventLoop) {
    if HostFiles.reap(child: pid) { return }
    eventLoop.scheduleTask(in: .milliseconds(100)) { reap(pid, eventLoop) }
  }

  fileprivate final class ReportHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let link: SupervisorLink
    private let pid: Int32
    private var frames = FrameBuffer()

    init(_ link: SupervisorLink, pid: Int32) {
      self.link = link
      self.pid = pid
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let buffer = unwrapInboundIn(data)
      frames.append(Bytes(buffer.readableBytesView)[...])
      do {
        while let frame = try frames.next() {
          link.received(try SupervisorReport(frame: frame), from: pid)
        }
      } catch {
        // The reports are corrupt. Closing the pipe makes the supervisor exit, and a new one is
        // started.
        context.close(promise: nil)
      }
    }

    func channelInactive(context: ChannelHandlerContext) { link.ended(pid) }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
      context.close(promise: nil)
    }
  }
}
