import Units

/// The node or client that a certificate is issued to.
struct Holder: Hashable, Sendable {
  var name: String
  var isNode: Bool
  /// The hosts at which a node serves. Empty for a client.
  var hosts: [HostName]
  var isWorker = false

  static let workerOrganization = "Carillon worker"

  var organization: String {
    isNode ? "Carillon node" : isWorker ? Holder.workerOrganization : "Carillon client"
  }

  /// Every node can be reached from its own host.
  private static let local: [HostName] = [
    .name("localhost"), .address([127, 0, 0, 1]),
    .address(Bytes(repeating: 0, count: 15) + [1]),
  ]
  private static let maxHosts = 100

  /// Reads the holder from an existing certificate.
  init(of certificate: ParsedCertificate) {
    name = certificate.node ?? certificate.commonName
    isNode = certificate.node != nil
    hosts = certificate.hosts.compactMap { HostName($0) }
  }

  init(client name: String) throws(CertificateProblem) {
    try Holder.check(name)
    self.name = name
    isNode = false
    hosts = []
  }

  init(node name: String, hosts texts: [String]) throws(CertificateProblem) {
    try Holder.check(name)
    guard texts.count <= Holder.maxHosts else {
      throw CertificateProblem(
        """
        too many hosts for '\(name)': \(texts.count) were specified, but the limit is \
        \(Holder.maxHosts)
        """)
    }
    var hosts: [HostName] = []
    for text in texts {
      guard let host = HostName(text) else {
        throw CertificateProblem(
          "invalid host '\(text)'",
          hint: "use an IP address such as 10.0.0.1 or a name such as n1.example, without a port")
      }
      guard !text.contains("%") else {
        throw CertificateProblem(
          "invalid host '\(text)'",
          hint: "a certificate cannot name a network interface, so use the address alone")
      }
      guard !host.isUnspecified else {
        throw CertificateProblem(
          "'\(text)' is a wildcard address and cannot be used in a certificate",
          hint: "use the address that clients and other nodes connect to")
      }
      if !hosts.contains(host) { hosts.append(host) }
    }
    self.name = name
    isNode = true
    self.hosts = hosts + Holder.local.filter { !hosts.contains($0) }
  }

  /// Checks a name against the rule for node names.
  private static func check(_ name: String) throws(CertificateProblem) {
    guard !name.isEmpty else {
      throw CertificateProblem(
        "the name of a node or client is empty", hint: "use 1 to 128 bytes")
    }
    guard name.utf8.count <= 128 else {
      throw CertificateProblem(
        "the name '\(name.prefix(20))…' is \(name.utf8.count) bytes long",
        hint: "use 1 to 128 bytes")
    }
  }

  /// The hosts that the user specified, such as `10.0.0.1, n1.example`. The loopback hosts that
  /// were appended automatically are omitted.
  var hostList: String {
    var count = 0
    while count < hosts.count {
      let given = hosts.prefix(count)
      let added = Holder.local.filter { !given.contains($0) }
      if hosts.dropFirst(count).elementsEqual(added) { break }
      count += 1
    }
    let given = count == 0 ? [HostName.name("localhost")] : Array(hosts.prefix(count))
    return given.map(\.description).joined(separator: ", ")
  }

  /// Returns the directory name for a holder. Unsuitable characters are percent-encoded, so that
  /// `/` becomes `%2F`.
  static func directory(of name: String) -> String {
    let isTaken = ["ca", "authority.pem", "certificate.pem", "key.pem"].contains(name)
    var isFirst = true
    return PercentCoding.encode(name.utf8) { byte in
      defer { isFirst = false }
      if isFirst, isTaken || byte == UInt8(ascii: ".") { return false }
      return byte > 0x20 && byte != 0x7f && byte != UInt8(ascii: "/") && byte != UInt8(ascii: "%")
    }
  }
}
