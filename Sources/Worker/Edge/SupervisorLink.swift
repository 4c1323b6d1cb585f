import NIOCore
import NIOPosix
import Sandbox
import Units

/// The supervisor's pipes: commands out, reports in. Only used on the event loop.
final class SupervisorLink {
  private let eventLoop: any EventLoop
  private var channel: (any Channel)?
  /// Commands that were sent before the pipes were open.
  private var queuedCommands: [SupervisorCommand] = []
  var onReport: ((SupervisorReport) -> Void)?
  /// The supervisor has ended; called once.
  var onEnd: (() -> Void)?

  init(eventLoop: any EventLoop) {
    self.eventLoop = eventLoop
  }

  /// Starts a supervisor. - Throws: what kept it from starting.
  func start(_ options: WorkerOptions) throws {
    let process = try SupervisorProcess(
      program: options.supervisor, directory: options.directory, hiding: options.hidden,
      isolates: options.rules.isolation != .off)
    let pid = process.pid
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

  /// Closes the pipes. The supervisor then kills what runs, and ends.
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

  /// The supervisor has closed its pipes, but ends only after everything that it ran. This polls
  /// for the end, so that no thread has to wait for it.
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
        // The reports are damaged. Closing the pipe ends the supervisor, and another one is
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
