import Certificates
import GRPC
import Logging
import NIOPosix
import Sandbox
import Units

/// Takes the changed certificate files of a worker into use, without a restart, and warns before a
/// certificate expires.
struct CertificateWatch: Sendable {
  let files: CertificateFiles
  let credentials: TLSCredentials
  let logger: Logger

  private static let interval = Duration.seconds(2)

  /// Looks at the files until the task is cancelled.
  func run() async {
    var reloader = CertificateReloader(files, node: nil)
    var nextWarning = Monotonic.zero
    while (try? await Task.sleep(for: CertificateWatch.interval)) != nil {
      if BootClock.now >= nextWarning, let warning = expiryWarning(at: HostFiles.wallClock()) {
        nextWarning = BootClock.now + .hours(24)
        logger.warning("\(warning)")
      }
      let last = reloader
      // On a thread that may wait for the disk.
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

  /// The nodes cannot warn about this, because they may have a renewed authority that this host lacks.
  private func expiryWarning(at now: Instant) -> String? {
    guard let newest = credentials.current.authorities.max(by: { $0.end < $1.end }) else {
      return nil
    }
    let authority = CertificateInUse(.authority, subject: "", start: newest.start, end: newest.end)
    guard authority.urgency(at: now) != .fine else { return nil }
    return "the authority's certificate in \(files.authority) is valid until "
      + "\(newest.end.description.prefix(10)): replace the file, or join this host again"
  }

  private func use(_ set: CertificateSet) {
    do throws(CertificateProblem) {
      try credentials.replace(with: set)
      logger.notice("uses the changed certificate files")
    } catch {
      report(error)
    }
  }

  private func report(_ problem: CertificateProblem) {
    logger.warning(
      "the changed certificate files are not used", metadata: ["reason": "\(problem)"])
  }
}
