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

/// Runs a service and exits with the appropriate status. Every mode of `clusterd` uses it.
enum Daemon {
  /// The service manager to notify, or nil if none has asked for notifications.
  static let manager = ServiceManager(variable: HostFiles.variable)
  /// The log output, which is nil until the settings have been read.
  private static let output = Mutex<LogOutput?>(nil)

  /// Sets up logging and signals, and runs the service. Returns after a clean stop. Otherwise it
  /// exits, with a one-line error on standard error.
  static func run(
    _ log: LogSettings, label: String, _ make: (Logger) async throws -> some Service
  ) async {
    // A write to a peer that has disconnected must not end the process.
    signal(SIGPIPE, SIG_IGN)
    // Service managers and shells set a soft limit of 1,024 files, which only programs that use
    // select need.
    _ = carillon_raise_open_files()
    carillon_report_crashes()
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

  /// Raises the open file limit as far as possible, and returns the number of connections that the
  /// process may accept. Because storage has priority, 384 files are reserved for the log, the
  /// state (which keeps 256 open), backups, the other nodes and the worker.
  static func connections(logger: Logger) -> Int {
    let files = Int(clamping: carillon_raise_open_files())
    let maximum = max(16, files - 384)
    if maximum < 1_000 {
      logger.warning(
        "the open file limit is low: raise the hard limit (LimitNOFILE, ulimit -Hn)",
        metadata: ["files": "\(files)", "connections": "\(maximum)"])
    }
    return maximum
  }

  /// Gives an abort in RocksDB the right exit status and a final message.
  ///
  /// Distributions build RocksDB with assertions enabled. One assertion requires that a file is not
  /// used after a failed write (`AssertFalseAndGetStatusForPrevError`, 7.8), but RocksDB's own
  /// compaction violates it. A failing disk may therefore abort the process before any call returns
  /// the error. Ending the process is correct in that case.
  private static func explainAborts() {
    unsafe carillon_explain_aborts(
      "rocksdb:",
      """
      clusterd: RocksDB aborted with the assertion above, which happens after a failed write; \
      the disk may be failing, so check the kernel log before you restart this node\n
      """,
      NodeEnd.Code.io.rawValue)
  }

  /// Prints the error and exits. With `atOnce`, nothing is closed, as if the process had been
  /// killed.
  static func fail(_ error: any Error, atOnce: Bool = false) -> Never {
    let failure =
      switch error {
      case let failure as UsageFailure: failure
      case let end as NodeEnd: UsageFailure(end)
      // The cause may be temporary, so a service manager should restart the worker.
      case let failure as TrialFailure: UsageFailure(NodeEnd(.unavailable, failure.description))
      default: UsageFailure(.configuration, "\(error)")
      }
    (output.withLock { $0 } ?? makeOutput(.text)).writeLastLine(failure.description)
    // `check` must not report a status, because a service may run it before or alongside its node.
    if output.withLock({ $0 != nil }) { manager?.show(failure.description) }
    if atOnce { _exit(failure.status) }
    exit(failure.status)
  }

  /// Prints a warning, for commands that have no log.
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
