internal import Certificates
internal import Messages
internal import Node
internal import Units

/// What the status says about certificates.
extension ClusterService {
  /// - Parameter problem: why the node's changed files are not used.
  static func certificateWarnings(
    _ name: String, _ certificates: [CertificateInUse], _ transport: NodeStatus.Transport,
    _ problem: String?, at now: Instant
  ) -> [String] {
    var warnings = certificates.compactMap { $0.warning(of: name, at: now) }
    if let problem {
      warnings.append("\(name) does not use its changed certificate files: \(problem)")
    }
    if transport == .mixed {
      warnings.append(
        "\(name) still accepts plain text: restart it without --allow-plaintext once all nodes and "
          + "clients use TLS")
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
