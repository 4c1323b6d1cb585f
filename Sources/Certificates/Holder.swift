import Units

/// Whom a certificate is made for.
struct Holder: Hashable, Sendable {
  var name: String
  var isNode: Bool
  /// Where it serves. Clients serve nowhere.
  var hosts: [HostName]

  /// Every node may be reached from its own machine.
  private static let local: [HostName] = [
    .name("localhost"), .address([127, 0, 0, 1]),
    .address(Bytes(repeating: 0, count: 15) + [1]),
  ]
  private static let maxHosts = 100

  /// The holder of a certificate that is there already.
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
        "\(texts.count) hosts are given for '\(name)', and at most \(Holder.maxHosts) fit")
    }
    var hosts: [HostName] = []
    for text in texts {
      guard let host = HostName(text) else {
        throw CertificateProblem(
          "'\(text)' is no host",
          hint: "give an address such as 10.0.0.1 or a name such as n1.example, and no port")
      }
      guard !text.contains("%") else {
        throw CertificateProblem(
          "'\(text)' is no host", hint: "a certificate names no interface: give the address alone")
      }
      guard !host.isUnspecified else {
        throw CertificateProblem(
          "'\(text)' stands for all addresses of a machine",
          hint: "give the address to which others connect")
      }
      if !hosts.contains(host) { hosts.append(host) }
    }
    self.name = name
    isNode = true
    self.hosts = hosts + Holder.local.filter { !hosts.contains($0) }
  }

  /// The rule for the names of nodes.
  private static func check(_ name: String) throws(CertificateProblem) {
    guard !name.isEmpty else {
      throw CertificateProblem(
        "the name of a node or client is empty", hint: "1 to 128 bytes are allowed")
    }
    guard name.utf8.count <= 128 else {
      throw CertificateProblem(
        "the name '\(name.prefix(20))…' has \(name.utf8.count) bytes",
        hint: "1 to 128 are allowed")
    }
  }

  /// `10.0.0.1, n1.example`: the hosts that were given. Those that each node has follow them, as far
  /// as they were not given themselves.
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

  /// The name as that of a directory: `/` and what else would not do is written as `%2F`.
  static func directory(of name: String) -> String {
    let isTaken = ["ca", "authority.pem", "certificate.pem", "key.pem"].contains(name)
    var isFirst = true
    return PercentCoding.encode(name) { byte in
      defer { isFirst = false }
      if isFirst, isTaken || byte == UInt8(ascii: ".") { return false }
      return byte > 0x20 && byte != 0x7f && byte != UInt8(ascii: "/") && byte != UInt8(ascii: "%")
    }
  }
}
