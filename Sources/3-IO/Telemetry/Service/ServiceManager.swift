import Glibc
public import NIOCore
import Synchronization
public import Units

/// Reports this process's state to the service manager that started it, using the sd_notify(3)
/// protocol.
public final class ServiceManager: Sendable {
  private let socket: DatagramSocket
  /// The manager kills the process after this long without a keepalive. Nil if there is no
  /// watchdog.
  let watchdog: TimeSpan?
  private let shown = Mutex((status: "", isStopping: false))

  /// The start timeout is extended in steps and only up to a limit, because a start may hang on a
  /// dead disk.
  private static let startStep = TimeSpan.seconds(5)
  private static let maxStart = TimeSpan.minutes(30)

  /// Returns nil if NOTIFY_SOCKET does not name a local socket.
  ///
  /// - Parameter variable: returns the value of an environment variable.
  public init?(variable: (String) -> String?) {
    guard let socket = variable("NOTIFY_SOCKET").flatMap({ DatagramSocket(to: $0) }) else {
      return nil
    }
    self.socket = socket
    // The variables may be meant for a parent process (sd_watchdog_enabled(3)).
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

  /// Reports that the process is ready. This message must arrive, so the call may block and must
  /// not run on an event loop.
  public func ready() { socket.send(Bytes("READY=1\n".utf8), waits: true) }

  /// Sets the line that `systemctl status` shows. Sends it only if it has changed.
  public func show(_ status: String) {
    shown.withLock { shown in
      guard !shown.isStopping, status != shown.status else { return }
      if socket.send(ServiceManager.line(status)) { shown.status = status }
    }
  }

  /// - Parameter duration: the maximum time that the shutdown takes.
  public func stopping(within duration: TimeSpan) {
    shown.withLock { $0.isStopping = true }
    socket.send(
      Bytes("STOPPING=1\nEXTEND_TIMEOUT_USEC=\(duration.microseconds)\n".utf8)
        + ServiceManager.line("stopping"))
  }

  /// Sends watchdog keepalives from `loop`, so that they stop if the loop hangs. Also calls `body`
  /// on the loop each time, at least once a second.
  public func watch(
    _ loop: any EventLoop, _ body: @escaping @Sendable () -> Void = {}
  ) -> RepeatedTask {
    let period = min(max((watchdog?.microseconds ?? .max) / 3, 1_000), 1_000_000)
    return loop.scheduleRepeatedTask(initialDelay: .zero, delay: .microseconds(period)) { _ in
      if self.watchdog != nil { self.socket.send(Bytes("WATCHDOG=1\n".utf8)) }
      body()
    }
  }

  /// Replaces control characters, so that a line break in a name cannot start another assignment.
  private static func line(_ status: String) -> Bytes {
    Bytes("STATUS=".utf8) + status.prefix(bytes: 1_024).utf8.map { max($0, 0x20) } + [10]
  }
}
