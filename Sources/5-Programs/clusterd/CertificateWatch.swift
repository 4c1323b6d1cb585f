import Certificates
import GRPC
import Logging
import NIOPosix
import Sandbox
import Units

/// Reloads a worker's certificate files when they change, and warns before a certificate expires.
struct CertificateWatch: Sendable {
  let files: CertificateFiles
  let credentials: TLSCredentials
  let logger: Logger

  private static let interval = Duration.seconds(2)

  /// Polls the files until the task is cancelled.
  func run() async {
    var reloader = CertificateReloader(files, node: nil)
    var nextWarning = Monotonic.zero
    while (try? await Task.sleep(for: CertificateWatch.interval)) != nil {
      if BootClock.now >= nextWarning, let warning = expiryWarning(at: HostFiles.wallClock()) {
        nextWarning = BootClock.now + .hours(24)
        logger.warning("\(warning)")
      }
      let last = reloader
      // Poll on a thread that is allowed to block on the disk.
      let polled = try? await NIOThreadPool.singleton.runIfActive {
        var next = last
        let outcome = next.poll(at: HostFiles.wallClock())
        return (next, outcome)
      }
      guard let (next, outcome) = polled else { return }
      reloader = next
      switch outcome {
      case .unchanged: break
      case .refused(let problem): report(problem)
      case .replaced(let set): if set != credentials.current { use(set) }
      }
    }
  }

  /// Returns a warning if the CA certificate expires soon. The nodes cannot warn about this,
  /// because they may have a renewed CA certificate that this host lacks.
  private func expiryWarning(at now: Instant) -> String? {
    guard let newest = credentials.current.authorities.max(by: { $0.end < $1.end }) else {
      return nil
    }
    let authority = CertificateInUse(.authority, subject: "", start: newest.start, end: newest.end)
    guard authority.urgency(at: now) != .fine else { return nil }
    return """
      the CA certificate in \(files.authority) expires on \(newest.end.description.prefix(10)): \
      replace the file, or join this host again
      """
  }

  private func use(_ set: CertificateSet) {
    do throws(CertificateProblem) {
      try credentials.replace(with: set)
      logger.notice("reloaded the certificate files")
    } catch {
      report(error)
    }
  }

  private func report(_ problem: CertificateProblem) {
    logger.warning(
      "cannot reload the certificate files; still using the previous certificates",
      metadata: ["reason": "\(problem)"])
  }
}
