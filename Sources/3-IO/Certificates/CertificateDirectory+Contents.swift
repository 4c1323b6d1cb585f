internal import Files

extension CertificateDirectory {
  /// The certificates in a directory.
  public struct Contents: Sendable {
    /// The certificates, starting with the CA's.
    public var certificates: [(path: String, certificate: ParsedCertificate)] = []
    /// The errors for files that could not be read.
    public var problems: [CertificateProblem] = []
  }

  /// Reads each certificate once. The directory may also be that of a single node or client.
  public func contents() throws(CertificateProblem) -> Contents {
    var files = ["ca/authority.pem", "authority.pem", "certificate.pem"]
    for name in try FileSystem.names(in: path) { files.append(name + "/certificate.pem") }
    var contents = Contents()
    var known: Set<ParsedCertificate> = []
    for file in files where Files.exists(path + "/" + file) {
      do throws(CertificateProblem) {
        for certificate in try certificates(in: file) where known.insert(certificate).inserted {
          contents.certificates.append((path + "/" + file, certificate))
        }
      } catch {
        contents.problems.append(error)
      }
    }
    guard !contents.certificates.isEmpty || !contents.problems.isEmpty else {
      throw CertificateProblem(
        "\(path) contains no certificates",
        hint: "create them with 'clusterctl cert init \(path) --node NAME=HOST'")
    }
    return contents
  }

  /// Returns the existing nodes and clients with these names, preceded by the CA if `withAuthority`
  /// is set.
  public func present(
    _ names: [String], withAuthority: Bool
  ) throws(CertificateProblem) -> [Made] {
    var present: [Made] = []
    if withAuthority, let authority = try readAuthority() {
      present.append(Made(path: path + "/ca", end: authority.certificate.end))
    }
    for name in names {
      let location = path + "/" + Holder.directory(of: name)
      guard let certificate = try HolderDirectory.readCertificate(in: location) else { continue }
      present.append(Made(path: location, end: certificate.end))
    }
    return present
  }

  /// Reads the certificates in a file, omitting the CA certificates that follow a node's or
  /// client's own.
  private func certificates(in file: String) throws(CertificateProblem) -> [ParsedCertificate] {
    let location = path + "/" + file
    if file.hasSuffix("/certificate.pem"), Files.exists(authorityPath) {
      guard let own = try HolderDirectory.readCertificate(in: Files.parent(of: location)) else {
        return []
      }
      return [own]
    }
    let all = try ParsedCertificate.all(inPEM: FileSystem.read(location), of: location)
    return file.hasSuffix("certificate.pem") ? [all[0]] : all
  }
}
