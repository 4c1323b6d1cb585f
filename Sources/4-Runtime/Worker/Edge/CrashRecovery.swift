import Client
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Reports the sessions that earlier workers left open in this directory, so that their attempts
/// end immediately, and records this worker's session for the next worker. Only used on the event
/// loop.
///
/// A missing record or a failed report is always safe, because the cluster then waits for the
/// attempts' leases to expire.
final class CrashRecovery {
  private let files: SessionFiles
  private let workerName: String
  private let channel: ClusterChannel
  /// The worker's thread for file I/O. It writes a session's record before it prepares any attempt
  /// of that session.
  private let pool: NIOThreadPool
  private let eventLoop: any EventLoop
  private let logger: Logger
  /// The records that were in the directory at startup. They are examined once the first session is
  /// open.
  private var earlierRecords: [String]
  private var current: (session: String, record: String)?
  private var lock: LockedFile?
  /// The tokens of the attempts whose handlers are recorded.
  private var handlers: Set<UInt64> = []
  private var ttl = TimeSpan.seconds(10)
  private var isClosed = false
  /// The attempts of earlier sessions that `LauncherStops` reports after it has stopped them.
  private let unstoppedTokens: [UInt64]

  private static let firstPause = TimeSpan.milliseconds(100)
  /// The maximum pause between retries. The reason for the delay is logged when the pause reaches
  /// it.
  private static let maxPause = TimeSpan.seconds(5)

  /// Blocks on disk I/O.
  init(
    _ options: WorkerOptions, unstoppedTokens: [UInt64], channel: ClusterChannel,
    pool: NIOThreadPool,
    eventLoop: any EventLoop, logger: Logger
  ) {
    files = SessionFiles(directory: options.directory, declaredBootID: options.bootID)
    workerName = options.name
    self.unstoppedTokens = unstoppedTokens
    self.channel = channel
    self.pool = pool
    self.eventLoop = eventLoop
    self.logger = logger
    earlierRecords = files.newestRecords()
  }

  func close() {
    isClosed = true
    lock = nil
  }

  // MARK: This worker's session

  /// Records the new session and examines earlier ones. A supervisor is ready by now, so it has
  /// already killed every process of earlier attempts that it could find.
  func received(_ welcome: Welcome) {
    ttl = welcome.ttl ?? ttl
    guard welcome.session != current?.session else { return }
    let (files, workerName, session) = (files, workerName, welcome.session)
    // Session IDs can repeat after a restore, so they cannot be used as file names.
    let (name, previous) = (String(UInt64.random(in: 0...UInt64.max), radix: 16), current?.record)
    (current, handlers) = ((session, name), [])
    pool.runIfActive(eventLoop: eventLoop) {
      // The cluster opens a new session only if the previous one has ended.
      if let previous { files.remove(previous) }
      return try files.create(name, session: session, workerName: workerName)
    }.assumeIsolated().whenComplete { [weak self] result in
      guard let self, !isClosed, current?.record == name else { return }
      switch result {
      case .success(let file): lock = file
      case .failure(let error):
        logger.warning(
          """
          \(error); if this worker crashes, the cluster will have to wait for the leases of its \
          attempts to expire
          """)
      }
    }
    for name in earlierRecords { examine(name, pause: CrashRecovery.firstPause) }
    earlierRecords = []
  }

  /// Records the handler processes of attempts that can outlive their session. The cluster gives up
  /// on other attempts within seconds anyway.
  func reported(_ report: SupervisorReport, leases: [UInt64: Lease]) {
    guard let name = current?.record else { return }
    switch report {
    case .started(let token, let pid) where (leases[token]?.withoutContact ?? .zero) > .zero:
      handlers.insert(token)
      pool.submit { [files] _ in
        // On failure, remove the record so that the next worker does not rely on an incomplete
        // list.
        do { try files.addHandler(pid, token: token, to: name) } catch { files.remove(name) }
      }
    case .ended(let end):
      guard handlers.remove(end.attempt) != nil else { return }
      pool.submit { [files] _ in files.removeHandler(token: end.attempt, from: name) }
    default: break
    }
  }

  // MARK: Earlier sessions

  private func examine(_ name: String, pause: TimeSpan) {
    guard !isClosed else { return }
    // The worker's own thread is not used, because inspecting a process that is stuck in the kernel
    // can block.
    NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) { [files] in files.examine(name) }
      .assumeIsolated().whenSuccess { [weak self] finding in
        guard let self, !isClosed else { return }
        switch finding {
        case .crashed(var request):
          request.crash?.unstoppedTokens = unstoppedTokens
          send(request, name, pause: pause)
        case .running(let what): retry(name, after: pause, because: what)
        case .unknown(let session, let reason): giveUp(name, session, because: reason)
        case .unreadable: remove(name)
        }
      }
  }

  private func send(_ request: CloseSessionRequest, _ name: String, pause: TimeSpan) {
    var options = CallOptions()
    // The leader may wait for one TTL before it accepts that the host has rebooted.
    options.timeout = ttl + .seconds(10)
    channel.unary(Methods.WorkerService.closeSession.path, request.encoded(), options) {
      [weak self] result in
      guard let self, !isClosed else { return }
      switch result {
      case .success:
        logger.info("closed the previous session \(request.session): \(request.reason)")
        remove(name)
      case .failure(let error):
        let final: [Status.Code] = [.failedPrecondition, .permissionDenied, .invalidArgument]
        guard error.isFromServer, final.contains(error.status.code) else {
          return retry(name, after: pause, because: error.status.message)
        }
        giveUp(name, request.session, because: error.status.message)
      }
    }
  }

  private func retry(_ name: String, after pause: TimeSpan, because reason: String) {
    let next = min(pause * 2, CrashRecovery.maxPause)
    if pause < next, next == CrashRecovery.maxPause {
      logger.notice("cannot close a previous session yet: \(reason)")
    }
    eventLoop.assumeIsolated().scheduleTask(in: .microseconds(pause.microseconds)) { [weak self] in
      self?.examine(name, pause: next)
    }
  }

  private func giveUp(_ name: String, _ session: String, because reason: String) {
    logger.notice(
      """
      cannot close the previous session \(session), so it will expire if it is still open: \
      \(reason)
      """)
    remove(name)
  }

  private func remove(_ name: String) { pool.submit { [files] _ in files.remove(name) } }
}
