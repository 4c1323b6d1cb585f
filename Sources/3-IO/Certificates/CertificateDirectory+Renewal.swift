import Files
public import Units

extension CertificateDirectory {
  /// Replaces certificates with new ones that have new keys and the same hosts, and returns what
  /// changed. Nodes and clients with `problems` are skipped, or cause an error if they are named.
  ///
  /// - Parameter names: the nodes and clients to renew, or `ca` for the CA. If empty, all
  ///   certificates that expire within 30 days are renewed.
  /// - Parameter days: how long the new certificates are valid, or nil for a year. A CA is renewed
  ///   for ten years.
  public func renew(
    _ names: [String], days: Int?, at now: Instant
  ) throws(CertificateProblem) -> [Made] {
    try CertificateDirectory.check([], days: days, at: now)
    let lock = try lockPresent()
    defer { FileSystem.unlock(lock) }
    return try renewal(of: names, as: [:], days: days, at: now).run()
  }

  /// Replaces the certificates of nodes with certificates for other hosts, and returns what
  /// changed.
  public func renew(
    nodes: [NodeRequest], days: Int?, at now: Instant
  ) throws(CertificateProblem) -> [Made] {
    var all: [Holder] = []
    var holders: [String: Holder] = [:]
    for node in nodes {
      let holder = try Holder(node: node.name, hosts: node.hosts)
      all.append(holder)
      holders[Holder.directory(of: node.name)] = holder
    }
    try CertificateDirectory.check(all, days: days, at: now)
    // An empty list of names would select all certificates that expire soon.
    if nodes.isEmpty { return [] }
    let lock = try lockPresent()
    defer { FileSystem.unlock(lock) }
    return try renewal(of: Array(holders.keys), as: holders, days: days, at: now).run()
  }

  /// Returns an error with a hint for each node or client whose files cannot be read.
  public func problems() throws(CertificateProblem) -> [CertificateProblem] {
    try readHolders().problems.sorted { $0.key < $1.key }.map(\.value)
  }

  /// The nodes and clients in the pki directory, by directory name.
  private struct Holders {
    var directories: [String: HolderDirectory] = [:]
    var problems: [String: CertificateProblem] = [:]
  }

  private func readHolders() throws(CertificateProblem) -> Holders {
    var holders = Holders()
    for name in try FileSystem.names(in: path)
    where Files.exists("\(path)/\(name)/certificate.pem") {
      do throws(CertificateProblem) {
        holders.directories[name] = try HolderDirectory(reading: "\(path)/\(name)")
      } catch {
        holders.problems[name] = error
      }
    }
    return holders
  }

  private var missingAuthority: CertificateProblem {
    CertificateProblem(
      "\(authorityPath) is missing", hint: "create it with 'clusterctl cert init \(path)'")
  }

  private func lockPresent() throws(CertificateProblem) -> Int32 {
    // Checked first, so that no lock file is left in an unrelated directory.
    _ = try FileSystem.names(in: path)
    try checkIsForAll(isRenewal: true)
    guard Files.exists(authorityPath) else { throw missingAuthority }
    return try FileSystem.lock(path)
  }

  /// - Parameter holders: new names and hosts, by directory. Other certificates keep their current
  ///   ones.
  func renewal(
    of names: [String], as holders: [String: Holder], days: Int?, at now: Instant
  ) throws(CertificateProblem) -> Change {
    guard var authority = try readAuthority() else {
      throw missingAuthority
    }
    let present = try readHolders()
    let chosen = try choose(names, from: present)
    let soon = now + .hours(24 * 30)
    func isChosen(_ name: String, _ certificate: ParsedCertificate) -> Bool {
      names.isEmpty ? certificate.end < soon : chosen.contains(name)
    }

    var change = Change()
    if isChosen("ca", authority.certificate) {
      authority = try authority.renewed(at: now)
      change.made.append(Made(path: path + "/ca", end: authority.certificate.end))
      change.writes.append(FileWrite(path: authorityPath, content: [authority.certificate].text))
    }
    change.writes += try trustedFile().adding(authority, at: now)
    for (name, directory) in present.directories.sorted(by: { $0.key < $1.key }) {
      guard var certificate = directory.certificate else { continue }
      var writes = directory.trusting(authority, at: now)
      if isChosen(name, certificate) {
        (certificate, writes) = try directory.renewal(
          for: holders[name] ?? Holder(of: certificate), by: authority, days: days, at: now)
      }
      if !writes.isEmpty { change.made.append(Made(path: directory.path, end: certificate.end)) }
      change.writes += writes
    }
    return change
  }

  /// Returns the directories with these names. Each may be the name of a node or client, or of its
  /// directory.
  private func choose(
    _ names: [String], from holders: Holders
  ) throws(CertificateProblem) -> Set<String> {
    var chosen: Set<String> = []
    for name in names {
      let encoded = Holder.directory(of: name)
      if let problem = holders.problems[name] ?? holders.problems[encoded] { throw problem }
      if name == "ca" || holders.directories[name] != nil {
        chosen.insert(name)
      } else if holders.directories[encoded] != nil {
        chosen.insert(encoded)
      } else {
        let known = holders.directories.keys.sorted().prefix(10).joined(separator: ", ")
        throw CertificateProblem(
          "\(path) has no certificate for '\(name)'",
          hint: known.isEmpty
            ? "create one with 'clusterctl cert init \(path)'" : "it has certificates for \(known)")
      }
    }
    return chosen
  }
}
