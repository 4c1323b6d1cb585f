public import Units

/// A CA whose key the nodes have, with the CAs that it has replaced. Its text is one PEM file: the key,
/// the CA's certificate, and then two certificates for each replacement, newest first.
public struct OwnAuthority: Sendable {
  let key: PrivateKey
  public let certificate: ParsedCertificate
  /// For each replacement, the new CA as its predecessor has signed it. Nodes present these
  /// certificates, so that a machine that trusts only an earlier CA can still connect.
  private(set) var links: [ParsedCertificate] = []
  private(set) var predecessors: [ParsedCertificate] = []

  /// A CA lasts so long because every client has a copy of its certificate.
  private static let days = 36_500
  /// Each replacement adds a certificate to every handshake, and clients limit their number.
  private static let maxReplacements = 8

  public init(at now: Instant) throws(CertificateProblem) {
    key = try PrivateKey()
    certificate = try Authority(key: key, days: Self.days, at: now).certificate
  }

  public init(text: Bytes, of file: String) throws(CertificateProblem) {
    let all = try ParsedCertificate.all(inPEM: text, of: file)
    (key, certificate) = (try PrivateKey.all(inPEM: text, of: file)[0], all[0])
    guard key.belongs(to: certificate), all.count % 2 == 1 else {
      throw CertificateProblem("\(file) is damaged", hint: "copy it from another node")
    }
    for index in stride(from: 1, to: all.count, by: 2) {
      links.append(all[index])
      predecessors.append(all[index + 1])
    }
  }

  /// Takes over the outside CA that the nodes trust.
  public init(importing text: Bytes, for trusted: [ParsedCertificate]) throws(CertificateProblem) {
    let key = try PrivateKey.all(inPEM: text, of: "the file")[0]
    guard let own = trusted.filter(key.belongs).max(by: { $0.end < $1.end }) else {
      throw CertificateProblem(
        "this is not the key of the CA that the nodes trust",
        hint: "use ca/key.pem from the directory that 'clusterctl cert init' created")
    }
    if let other = trusted.first(where: { !key.belongs(to: $0) }) {
      throw CertificateProblem(
        "the nodes also trust '\(ParsedCertificate.printable(other.subject))', which an import would end",
        hint: "first remove that CA from their authority.pem")
    }
    (self.key, certificate) = (key, own)
  }

  private init(key: PrivateKey, certificate: ParsedCertificate) {
    (self.key, self.certificate) = (key, certificate)
  }

  public var text: Bytes {
    key.text + [UInt8(ascii: "\n")] + certificate.pem
      + zip(links, predecessors).flatMap { $0.pem + $1.pem }
  }

  /// The CAs that nodes accept. Machines with a predecessor's certificate are still known by their keys.
  public var trusted: [ParsedCertificate] { [certificate] + predecessors }

  public func replaced(at now: Instant) throws(CertificateProblem) -> OwnAuthority {
    guard links.count < Self.maxReplacements else {
      throw CertificateProblem(
        "the CA has been replaced \(links.count) times, which is the limit",
        hint: "to start with a new CA, restore a backup without the recovery key")
    }
    let next = try PrivateKey()
    let (own, link) = try Authority(certificate, key: key).successor(
      with: next, days: Self.days, at: now)
    var result = OwnAuthority(key: next, certificate: own)
    (result.links, result.predecessors) = ([link] + links, trusted)
    return result
  }

  /// Whether a node that has `other` must change to this CA. Two leaders could each make a successor, so
  /// the order has to be the same on all nodes.
  public func supersedes(_ other: OwnAuthority) -> Bool {
    guard links.count == other.links.count else { return links.count > other.links.count }
    return other.certificate.der.lexicographicallyPrecedes(certificate.der)
  }
}
