import NIOCore
import NIOPosix
import Sandbox
import Units

/// Sends commands to the supervisor and receives its reports over a pair of pipes. Only used on the
/// event loop.
final class SupervisorLink {
  private let eventLoop: any EventLoop
  let permits: StartPermits
  /// The pid of the latest supervisor.
  private(set) var pid: Int32 = 0
  private var channel: (any Channel)?
  /// Commands that were sent before the pipes were open.
  private var queuedCommands: [SupervisorCommand] = []
  var onReport: ((SupervisorReport) -> Void)?
  /// Called once when the supervisor has exited.
  var onEnd: (() -> Void)?

  init(eventLoop: any EventLoop) throws {
    permits = try StartPermits.create()
    self.eventLoop = eventLoop
  }

  /// Starts a supervisor, or throws the reason why it could not start.
  func start(_ options: WorkerOptions) throws {
    let process = try SupervisorProcess(
      program: options.supervisor, directory: options.directory, hiding: options.hidden,
      isolates: options.rules.isolation != .off, permits: permits)
    let pid = process.pid
    self.pid = pid
    let pipes = process.releaseDescriptors()
    let handler = NIOLoopBound(ReportHandler(self, pid: pid), eventLoop: eventLoop)
    NIOPipeBootstrap(group: eventLoop)
      .channelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandler(handler.value)
        }
      }
      .takingOwnershipOfDescriptors(input: pipes.reports, output: pipes.commands)
      .assumeIsolated()
      .whenComplete { [weak self] result in
        guard let self else { return }
        switch result {
        case .success(let channel):
          self.channel = channel
          let commands = queuedCommands
          queuedCommands = []
          for command in commands { send(command) }
        case .failure: ended(pid)
        }
      }
  }

  func send(_ command: SupervisorCommand) {
    guard let channel else { return queuedCommands.append(command) }
    channel.writeAndFlush(ByteBuffer(bytes: command.encoded), promise: nil)
  }

  /// Closes the pipes. The supervisor then kills all running attempts and exits.
  func close() {
    onReport = nil
    onEnd = nil
    channel?.close(promise: nil)
    channel = nil
  }

  fileprivate func ended(_ pid: Int32) {
    channel = nil
    queuedCommands = []
    SupervisorLink.reap(pid, eventLoop)
    onEnd?()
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
        while let frame = try frames.next() { link.onReport?(try SupervisorReport(frame: frame)) }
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
