internal import Files

/// Tells the directory of all certificates from those within it, which are easily mistaken for it.
extension CertificateDirectory {
  /// The directory of all certificates that `file` is in, directly or in the directory of one node or
  /// client. For copies elsewhere `pki`, as the manual calls it.
  static func containing(_ file: String) -> String {
    let directory = Files.parent(of: file)
    for index in [directory, Files.parent(of: directory)]
    where Files.exists(index + "/ca/authority.pem") {
      return index
    }
    return "pki"
  }

  /// Refuses the directory of one node or client. An authority in it would be a second one.
  func checkIsForAll(isRenewal: Bool) throws(CertificateProblem) {
    let file = path + "/certificate.pem"
    guard !Files.exists(authorityPath), Files.exists(file) else { return }
    let certificate = try? HolderDirectory.readCertificate(in: path)
    let name = certificate.map { Holder(of: $0).name } ?? HolderDirectory.name(of: path)
    let kind = certificate.map { $0.node == nil ? "client" : "node" } ?? "node or client"
    let pki = CertificateDirectory.containing(file)
    throw CertificateProblem(
      "\(path) is one \(kind)'s directory",
      hint: "clusterctl cert \(isRenewal ? "renew \(pki) \(name)" : "init \(pki)")")
  }

  /// Refuses the directory of all certificates where that of one node or client is needed.
  ///
  /// - Parameters:
  ///   - certificate: the file that is expected in it.
  ///   - node: who needs it; nil for a client.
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
        hint = "clusterctl cert init \(directory) --node \(node)=HOST, then use \(own)"
      }
    }
    guard isForAll else { return }
    throw CertificateProblem("\(directory) is the directory of all certificates", hint: hint)
  }
}
