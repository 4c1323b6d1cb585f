internal import Files

extension CertificateDirectory {
  /// The certificates in a directory.
  public struct Contents: Sendable {
    /// The authority's first.
    public var certificates: [(path: String, certificate: ParsedCertificate)] = []
    /// Why further files cannot be read.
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
        "\(path) holds no certificates", hint: "clusterctl cert init \(path) --node NAME=HOST")
    }
    return contents
  }

  /// The nodes and clients with these names that are there, and the authority before them if it is
  /// asked for.
  public func present(
    _ names: [String], withAuthority: Bool
  ) throws(CertificateProblem) -> [Made] {
    var present: [Made] = []
    if withAuthority, let authority = try readAuthority() {
      present.append(Made(path: path + "/ca", end: authority.certificate.end))
    }
    for name in names {
      let index = path + "/" + Holder.directory(of: name)
      guard let certificate = try HolderDirectory.readCertificate(in: index) else { continue }
      present.append(Made(path: index, end: certificate.end))
    }
    return present
  }

  /// Leaves out those of the authority that a holder has after its own.
  private func certificates(in file: String) throws(CertificateProblem) -> [ParsedCertificate] {
    let index = path + "/" + file
    if file.hasSuffix("/certificate.pem"), Files.exists(authorityPath) {
      guard let own = try HolderDirectory.readCertificate(in: Files.parent(of: index)) else {
        return []
      }
      return [own]
    }
    let all = try ParsedCertificate.all(inPEM: FileSystem.read(index), of: index)
    return file.hasSuffix("certificate.pem") ? [all[0]] : all
  }
}
