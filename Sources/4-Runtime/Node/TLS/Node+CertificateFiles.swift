public import Certificates
import GRPC
import Logging
import NIOCore
import NIOPosix
import Raft
import Units

/// Watches this node's certificate files, which may change while it runs.
extension Node {
  /// Checks the certificate files every two seconds. New connections use the new certificates, and
  /// open connections are not affected.
  func watchCertificates() {
    guard certificates != nil else { return }
    logCertificateWarnings()
    turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(2)) { [weak self] in
      self?.pollCertificates()
    }
  }

  /// The console reports its own certificates every few seconds.
  public func watchConsoleCertificates(_ path: [CertificateInUse]) {
    consoleCertificates = path
    logCertificateWarnings()
  }

  private func pollCertificates() {
    updateCertificates({ $0.poll(at: Clock.now) }) { [weak self] in
      guard let self else { return }
      guard certificates?.candidate != nil else { return watchCertificates() }
      askForCertificates { [weak self] shown in
        self?.updateCertificates({ $0.decide(shown) }) { [weak self] in self?.watchCertificates() }
      }
    }
  }

  /// Runs `step` on a thread that may block, logs what it changed, and then calls `next`.
  private func updateCertificates(
    _ step: @escaping @Sendable (inout CertificateWatch) -> CertificateWatch.Change?,
    then next: @escaping () -> Void
  ) {
    guard end == nil, let watch = certificates else { return }
    pool.runIfActive(eventLoop: turn.eventLoop) {
      () -> (CertificateWatch, CertificateWatch.Change?) in
      var watch = watch
      let change = step(&watch)
      return (watch, change)
    }.assumeIsolated().whenComplete { [weak self] result in
      guard let self, end == nil, case .success((let watch, let change)) = result else { return }
      certificates = watch
      switch change {
      case nil: break
      case .replaced:
        logger.notice(
          "loaded a new certificate",
          metadata: ["ends": "\(certificateEnd.map(\.description) ?? "")"])
      case .refused(let why):
        logger.warning(
          "cannot use the changed certificate files; keeping the previous certificates",
          metadata: ["why": "\(why.description)"])
      }
      next()
    }
  }

  /// Problems with the files in use that do not prevent the node from running.
  var certificateWarnings: [String] {
    guard let certificates else { return [] }
    var warnings: [String] = []
    if certificates.isKeyExposed, let key = certificates.files.key {
      warnings.append(
        """
        the private key of \(options.name) is readable by all users on its host: run 'chmod 600 \
        \(key)'
        """)
    }
    // Other nodes only check the node name, but clients check the host.
    if let own = certificates.credentials.current.own, !own.covers(host: address.host) {
      warnings.append(
        """
        the certificate of \(options.name) is not valid for \(address.host), the host that \
        clients connect to: have it issued for that host too
        """)
    }
    return warnings
  }

  /// Logs each warning once until its cause is fixed. A warning about an upcoming expiry changes
  /// its text once a day, and is then logged again.
  private func logCertificateWarnings() {
    let warnings = certificateWarnings
    for warning in warnings where !logged.certificateWarnings.contains(warning) {
      logger.warning("problem with the certificate files", metadata: ["why": "\(warning)"])
    }
    let now = Clock.now
    let ends = certificatesInUse.compactMap { $0.warning(of: options.name, at: now) }
    for end in ends where !logged.certificateWarnings.contains(end) {
      logger.warning("a certificate needs attention", metadata: ["why": "\(end)"])
    }
    logged.certificateWarnings = warnings + ends
  }

  /// Fetches the certificates that the other members present on new connections. Omits members that
  /// do not respond within a second or do not use TLS.
  private func askForCertificates(
    _ completion: @escaping ([CertificateChange.Shown]) -> Void
  ) {
    var names: [String] = []
    var answers: [EventLoopFuture<[ParsedCertificate]>] = []
    for member in configuration.configuration.members where member.id != id {
      guard let address = Address(member.address) else { continue }
      names.append(name(of: member.id))
      answers.append(
        TLSProbe.certificates(of: address, on: turn.eventLoop, within: .seconds(1)))
    }
    EventLoopFuture.whenAllComplete(answers, on: turn.eventLoop).assumeIsolated().whenSuccess {
      results in
      var shown: [CertificateChange.Shown] = []
      for (name, result) in zip(names, results) {
        guard case .success(let chain) = result else { continue }
        shown.append(CertificateChange.Shown(name: name, chain: chain))
      }
      completion(shown)
    }
  }
}
