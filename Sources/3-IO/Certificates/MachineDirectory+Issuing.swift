import Crypto
public import Units
import X509

/// The public key of a machine that asks for a certificate.
public struct MachineKey: Sendable {
  let key: Certificate.PublicKey

  /// Equal to `ParsedCertificate.keyHash` of the machine's certificates.
  public var hash: ContentHash { key.hash }

  /// Returns nil unless `info` is the SubjectPublicKeyInfo of a P-256 key.
  public init?(_ info: Bytes) {
    guard let parsed = try? P256.Signing.PublicKey(derRepresentation: info) else { return nil }
    key = Certificate.PublicKey(parsed)
  }
}

extension PrivateKey {
  var publicKeyInfo: Bytes {
    P256.Signing.PublicKey(key.publicKey).map { Bytes($0.derRepresentation) } ?? []
  }
}

/// Signs certificates with the cluster's own CA, whose key every node has.
extension MachineDirectory {
  private static let lifetime = TimeSpan.hours(24 * 90)

  /// Whether less than two thirds of a certificate's lifetime remain. More than the whole lifetime
  /// remains if a clock was ahead when it was issued.
  public static func isDue(_ certificate: ParsedCertificate, at now: Instant) -> Bool {
    let left = certificate.end - now
    return left * 3 < lifetime * 2 || left > lifetime * 2
  }

  /// Returns a certificate in PEM format.
  /// - Parameter hosts: nil for a worker.
  public func issue(to name: String, key: MachineKey, hosts: [String]?, at now: Instant)
    throws(CertificateProblem) -> Bytes
  {
    try issue(to: holder(name, hosts), key: key.key, at: now)
  }

  /// Gives this node a new certificate if it has none, or if its own is due, lacks one of its hosts or is
  /// from a replaced CA. That needs no other node, so a cluster that was off for years returns by itself.
  public func renew(node name: String, hosts: [String], at now: Instant) throws(CertificateProblem)
  {
    try publishAuthority()
    guard let issuer = try authority()?.certificate else { return }
    let old = (try? read(.certificate)).flatMap {
      try? ParsedCertificate.all(inPEM: $0, of: "").first
    }
    if let old, old.isIssued(by: issuer), hosts.allSatisfy(old.covers),
      !MachineDirectory.isDue(old, at: now) || old.end == issuer.end
    {
      return
    }
    let key = try PrivateKey(reading: path(of: .key)).key.publicKey
    // The certificate of an imported CA may have names that only the clients know.
    let kept = (old?.hosts ?? []).filter {
      !hosts.contains($0) && MachineDirectory.isValid(host: $0)
    }
    // The cluster knows this key under one name, so another name must fail when the files are read.
    let holder = try holder(old?.node ?? name, Array((hosts + kept).prefix(90)))
    try write(issue(to: holder, key: key, at: now), to: .certificate)
  }

  /// Whether a certificate can name the host.
  public static func isValid(host: String) -> Bool {
    (try? Holder(node: "n", hosts: [host])) != nil
  }

  private func holder(_ name: String, _ hosts: [String]?) throws(CertificateProblem) -> Holder {
    if let hosts { return try Holder(node: name, hosts: hosts) }
    var holder = try Holder(client: name)
    holder.isWorker = true
    return holder
  }

  private func issue(to holder: Holder, key: Certificate.PublicKey, at now: Instant)
    throws(CertificateProblem) -> Bytes
  {
    guard let own = try authority() else {
      throw CertificateProblem("\(path(of: .authorityKey)) is missing")
    }
    // It begins with the CA, so that a node whose clock is ahead is not cut off.
    let made = try Authority(own.certificate, key: own.key)
      .issue(
        for: holder, key: key, from: own.certificate.start, to: now + MachineDirectory.lifetime)
    // `clusterctl login` asks its user to confirm the CA, which it expects last.
    return ([made] + own.links + [own.certificate]).flatMap(\.pem)
  }
}
