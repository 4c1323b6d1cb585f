import Glibc
public import NIOCore
import Synchronization
public import Units

/// Tells the service manager that started this process how it is doing, by the protocol of
/// sd_notify(3).
public final class ServiceManager: Sendable {
  private let socket: DatagramSocket
  /// After this much silence the manager kills the process; nil without a watchdog.
  let watchdog: TimeSpan?
  private let shown = Mutex((status: "", isStopping: false))

  /// A start is given more time in steps, and not for ever: it may hang on a dead disk.
  private static let startStep = TimeSpan.seconds(5)
  private static let maxStart = TimeSpan.minutes(30)

  /// Nil if NOTIFY_SOCKET names no local socket.
  ///
  /// - Parameter variable: the value of an environment variable.
  public init?(variable: (String) -> String?) {
    guard let socket = variable("NOTIFY_SOCKET").flatMap({ DatagramSocket(to: $0) }) else {
      return nil
    }
    self.socket = socket
    // The variables may be meant for a process above this one (sd_watchdog_enabled(3)).
    let isMeant = variable("WATCHDOG_PID").map { Int32($0) == getpid() } ?? true
    let microseconds = variable("WATCHDOG_USEC").flatMap { Int64($0) } ?? 0
    watchdog = isMeant && microseconds > 0 ? .microseconds(microseconds) : nil
  }

  /// Keeps the start from timing out until the task is cancelled.
  public func extendStart(status: String) -> Task<Void, Never> {
    let step = ServiceManager.startStep
    let extend = Bytes("EXTEND_TIMEOUT_USEC=\((step * 6).microseconds)\n".utf8)
    socket.send(extend + ServiceManager.line(status))
    return Task { [socket] in
      for _ in 0..<ServiceManager.maxStart.microseconds / step.microseconds {
        guard (try? await Task.sleep(for: .microseconds(step.microseconds))) != nil else { return }
        socket.send(extend)
      }
    }
  }

  /// Not for an event loop: this message must arrive, so it waits for room.
  public func ready() { socket.send(Bytes("READY=1\n".utf8), waits: true) }

  /// Sets the line that `systemctl status` shows. Sends it only if it has changed.
  public func show(_ status: String) {
    shown.withLock { shown in
      guard !shown.isStopping, status != shown.status else { return }
      if socket.send(ServiceManager.line(status)) { shown.status = status }
    }
  }

  /// - Parameter span: the longest that the stop takes.
  public func stopping(within span: TimeSpan) {
    shown.withLock { $0.isStopping = true }
    socket.send(
      Bytes("STOPPING=1\nEXTEND_TIMEOUT_USEC=\(span.microseconds)\n".utf8)
        + ServiceManager.line("stopping"))
  }

  /// Feeds the watchdog from `loop`, so that it starves when the loop hangs. Calls `body` there each
  /// time, at least once a second.
  public func watch(
    _ loop: any EventLoop, _ body: @escaping @Sendable () -> Void = {}
  ) -> RepeatedTask {
    let period = min(max((watchdog?.microseconds ?? .max) / 3, 1_000), 1_000_000)
    return loop.scheduleRepeatedTask(initialDelay: .zero, delay: .microseconds(period)) { _ in
      if self.watchdog != nil { self.socket.send(Bytes("WATCHDOG=1\n".utf8)) }
      body()
    }
  }

  /// A line break in a name must not begin another assignment.
  private static func line(_ status: String) -> Bytes {
    Bytes("STATUS=".utf8) + status.prefix(bytes: 1_024).utf8.map { max($0, 0x20) } + [10]
  }
}
