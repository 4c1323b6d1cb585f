internal import CFaultLab
internal import Glibc
internal import Synchronization
internal import Units

/// The namespaces that contain everything that a run creates. If the kernel allows it, a run gets
/// its own PID, mount and network namespaces. The kernel destroys them when their first process
/// dies, so nothing in them is left behind, even after kill -9. Files on disk are tracked by the
/// cleanup ledger.
public enum Namespaces: Sendable {
  /// The run's own namespaces. Processes, interfaces, rules and mounts end with this process.
  case own
  /// The machine's namespaces, in which only loopback, proxies and signals are available. `reason`
  /// is the kernel's error.
  case shared(reason: String)

  /// Enters new namespaces if possible. Must be called before any thread is started. On success,
  /// the original process stays outside as their parent and never returns from this call.
  public static func enter() -> Namespaces {
    let error = carillon_lab_enter()
    if error == 0 { return .own }
    guard let text = unsafe strerror(error) else { return .shared(reason: "error \(error)") }
    return .shared(reason: unsafe String(cString: text))
  }

  public var isOwn: Bool {
    if case .own = self { return true }
    return false
  }

  /// Whether a signal has arrived. No node is started after that.
  static let isEnding = Atomic(false)

  /// If a signal has arrived, waits until it ends the process, because any failure since then was
  /// caused by the signal.
  public static func waitForSignalExit() {
    while isEnding.load(ordering: .sequentiallyConsistent) { System.pause(.milliseconds(10)) }
  }

  /// Holds SIGINT, SIGTERM and SIGHUP until `onSignal` is called.
  public static func holdSignals() { _ = carillon_lab_catch_signals() }

  /// Handles the held signals. The first signal calls `body` once on a separate thread, and then
  /// exits with 128 plus the signal number.
  public static func onSignal(_ body: @escaping @Sendable () -> Void) {
    let watcher = Watcher(body)
    var thread = pthread_t()
    // The retain keeps the watcher alive for the thread, which ends with the process.
    let raw = unsafe Unmanaged.passRetained(watcher).toOpaque()
    unsafe pthread_create(
      &thread, nil,
      { raw in
        let number = carillon_lab_wait_signal()
        // Without the signal pipe no signal can be received.
        guard number > 0 else { return nil }
        if let raw = unsafe raw {
          Namespaces.isEnding.store(true, ordering: .sequentiallyConsistent)
          // In the run's own namespaces this is the first process, so kill all other processes in
          // them.
          if getpid() == 1 { _ = kill(-1, SIGKILL) }
          unsafe Unmanaged<Watcher>.fromOpaque(raw).takeUnretainedValue().body()
        }
        _exit(128 + number)
      }, raw)
  }

  private final class Watcher: Sendable {
    let body: @Sendable () -> Void
    init(_ body: @escaping @Sendable () -> Void) { self.body = body }
  }
}
