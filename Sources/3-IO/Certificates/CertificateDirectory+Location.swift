internal import Files

/// Distinguishes the pki directory from the node and client directories inside it, which are easily
/// mistaken for it.
extension CertificateDirectory {
  /// Returns the pki directory that contains `file`, directly or in a node's or client's directory.
  /// For a copy stored elsewhere, returns `pki`, the name that the manual uses.
  static func containing(_ file: String) -> String {
    let directory = Files.parent(of: file)
    for candidate in [directory, Files.parent(of: directory)]
    where Files.exists(candidate + "/ca/authority.pem") {
      return candidate
    }
    return "pki"
  }

  /// Rejects the directory of a single node or client, where a second CA would otherwise be
  /// created.
  func checkIsForAll(isRenewal: Bool) throws(CertificateProblem) {
    let file = path + "/certificate.pem"
    guard !Files.exists(authorityPath), Files.exists(file) else { return }
    let certificate = try? HolderDirectory.readCertificate(in: path)
    let name = certificate.map { Holder(of: $0).name } ?? HolderDirectory.name(of: path)
    let kind = certificate.map { $0.node == nil ? "client" : "node" } ?? "node or client"
    let pki = CertificateDirectory.containing(file)
    throw CertificateProblem(
      "\(path) is the directory of a single \(kind), not the pki directory",
      hint: "run 'clusterctl cert \(isRenewal ? "renew \(pki) \(name)" : "init \(pki)")'")
  }

  /// Rejects the pki directory where the directory of a single node or client is required.
  ///
  /// - Parameter certificate: the path of the expected certificate file.
  /// - Parameter node: the name of the node that needs the certificate, or nil for a client.
  static func checkIsForOne(
    _ certificate: String, node: String?
  ) throws(CertificateProblem) {
    guard !Files.exists(certificate) else { return }
    let directory = Files.parent(of: certificate)
    var isForAll = Files.exists(directory + "/ca/authority.pem")
    var hint = "use \(directory)/NAME"
    if let node {
      let own = directory + "/" + Holder.directory(of: node)
      if Files.exists(own + "/certificate.pem") {
        isForAll = true
        hint = "use \(own)"
      } else {
        hint = "run 'clusterctl cert init \(directory) --node \(node)=HOST', then use \(own)"
      }
    }
    guard isForAll else { return }
    throw CertificateProblem(
      "\(directory) is the pki directory, not the directory of a single node or client", hint: hint)
  }
}
