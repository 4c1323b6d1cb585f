internal import CLinux
import Glibc
import Logging
import Node
import Sandbox
import ServiceLifecycle
import Synchronization
import Telemetry
import UnixSignals
import Worker

/// Runs a service and exits with the right status; all forms of the daemon use it.
enum Daemon {
  /// Nil unless a service manager wants to be notified.
  static let manager = ServiceManager(variable: HostFiles.variable)
  /// Nil until the settings are read.
  private static let output = Mutex<LogOutput?>(nil)

  /// Sets up logging and signals and runs the service. Returns after a clean stop; otherwise exits
  /// with one sentence on standard error.
  static func run(
    _ log: LogSettings, label: String, _ make: (Logger) async throws -> some Service
  ) async {
    // A write to a peer that has disconnected must not end the process.
    signal(SIGPIPE, SIG_IGN)
    // The initial limit that service managers and shells set (1,024) is meant for programs that use
    // select.
    _ = carillon_raise_open_files()
    explainAborts()
    let (levels, output) = (LogLevels(log.level), makeOutput(log.format))
    Daemon.output.withLock { $0 = output }
    LoggingSystem.bootstrap { _ in DaemonLogHandler(levels: levels, output: output) }
    let logger = Logger(label: label)
    var quiet = logger
    quiet.logLevel = .error
    do {
      let group = ServiceGroup(
        services: [try await make(logger)], gracefulShutdownSignals: [.sigterm, .sigint],
        logger: quiet)
      try await group.run()
    } catch { fail(error) }
  }

  /// Raises the limit of open files as far as possible and returns how many connections a process may
  /// accept with it. 384 files are reserved for the log and the state (which keeps 256 open),
  /// backups, the other nodes and the worker, because the disk comes first.
  static func connections(logger: Logger) -> Int {
    let files = Int(clamping: carillon_raise_open_files())
    let maximum = max(16, files - 384)
    if maximum < 1_000 {
      logger.warning(
        "few files may be open: raise the hard limit (LimitNOFILE, ulimit -Hn)",
        metadata: ["files": "\(files)", "connections": "\(maximum)"])
    }
    return maximum
  }

  /// Distributions build RocksDB with its assertions. One of them requires that a file is not used
  /// after a failed write (`AssertFalseAndGetStatusForPrevError`, 7.8), but RocksDB's own
  /// compaction does use it. So a failing disk may abort the process before any call returns the
  /// error. It is right that the process ends; this also gives it the right exit status and last
  /// line.
  private static func explainAborts() {
    unsafe carillon_explain_aborts(
      "rocksdb:",
      "clusterd: RocksDB ended this process by the assertion above, as it does after a failed write; "
        + "the disk may be failing: look at the kernel's log before this node is started again\n",
      NodeEnd.Code.io.rawValue)
  }

  /// Prints the error and exits. With `atOnce` nothing is closed, as in a kill.
  static func fail(_ error: any Error, atOnce: Bool = false) -> Never {
    let failure =
      switch error {
      case let failure as UsageFailure: failure
      case let end as NodeEnd: UsageFailure(end)
      // The cause may pass, so a service manager should start the worker again.
      case let failure as TrialFailure: UsageFailure(NodeEnd(.unavailable, failure.description))
      default: UsageFailure(.configuration, "\(error)")
      }
    (output.withLock { $0 } ?? makeOutput(.text)).writeLastLine(failure.description)
    // Not for `check`, which a service may run before or beside its node.
    if output.withLock({ $0 != nil }) { manager?.show(failure.description) }
    if atOnce { _exit(failure.status) }
    exit(failure.status)
  }

  /// For commands that have no log.
  static func warn(_ sentence: String) {
    let line = Array("clusterd: warning: \(sentence)\n".utf8)
    _ = unsafe write(2, line, line.count)
  }

  private static func makeOutput(_ format: LogFormat) -> LogOutput {
    LogOutput(format, identifier: "clusterd", variable: HostFiles.variable)
  }

  static var hostName: String {
    var name = [CChar](repeating: 0, count: 256)
    // The last byte stays zero whatever the call writes.
    guard unsafe gethostname(&name, 255) == 0 else { return "worker" }
    return String(decoding: name.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  static func absolute(_ path: String) -> String {
    if path.hasPrefix("/") { return path }
    guard let current = unsafe getcwd(nil, 0) else { return path }
    defer { unsafe free(current) }
    return unsafe String(cString: current) + "/" + path
  }
}
