internal import Certificates
internal import Messages
internal import Node
internal import Units

/// Adds information about certificates to the cluster's status.
extension ClusterService {
  /// - Parameter problem: the reason why the node could not load its changed certificate files.
  static func certificateWarnings(
    _ name: String, _ certificates: [CertificateInUse], _ transport: NodeStatus.Transport,
    _ problem: String?, at now: Instant
  ) -> [Warning] {
    var warnings = certificates.compactMap { $0.warning(of: name, at: now) }
      .map { Warning(.certificateValidity, about: name, message: $0) }
    if let problem {
      let text = "\(name) cannot load its changed certificate files: \(problem)"
      warnings.append(Warning(.certificateFiles, about: name, message: text))
    }
    if transport == .mixed {
      let text =
        """
        \(name) still accepts unencrypted connections: restart it without --allow-plaintext \
        once all nodes and clients use TLS
        """
      warnings.append(Warning(.plaintextAllowed, about: name, message: text))
    }
    return warnings
  }
}

extension CertificateTerm {
  init(_ certificate: CertificateInUse) {
    self.init()
    use =
      switch certificate.use {
      case .node: .node
      case .intermediate: .intermediate
      case .authority: .authority
      case .console: .console
      case .consoleIntermediate: .consoleIntermediate
      }
    subject = certificate.subject
    startTime = certificate.start
    endTime = certificate.end
  }
}
