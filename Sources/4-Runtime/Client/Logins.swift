package import Certificates
internal import Files
package import GRPC
internal import Glibc
package import Messages
package import Units

/// A user's token for one cluster.
package struct Login: Hashable, Sendable {
  /// The addresses that the user gave, followed by those of the members.
  package var addresses: [Address]
  package var token: AccessToken
  /// The file with the cluster's CA certificate, or nil if it does not use TLS. The login belongs
  /// to that CA, whatever the addresses.
  package var authority: String?

  package func covers(_ others: [Address]) -> Bool { others.allSatisfy(addresses.contains) }
  package func overlaps(_ others: [Address]) -> Bool { others.contains(where: addresses.contains) }
}

/// A user's logins, newest first. They are stored apart from context files, which may be shared. All
/// methods block.
package struct Logins: Sendable {
  package let directory: String
  package var path: String { directory + "/logins.json" }

  private static let maximum = 100

  package init(directory: String) { self.directory = directory }

  /// The logins of the current user, or nil if HOME is not set.
  package static var ofUser: Logins? {
    ClientOptions.environmentVariable("HOME").flatMap {
      $0.isEmpty ? nil : Logins(directory: $0 + "/.config/carillon")
    }
  }

  package func read() throws(CertificateProblem) -> [Login] {
    // After `su`, HOME may be the directory of another user.
    guard unsafe access(path, R_OK) == 0 else { return [] }
    // Avoid the usual JSON error, which would quote a line that contains a token.
    let damaged = CertificateProblem("\(path) is damaged", hint: "delete the file and log in again")
    guard let bytes = Files.readRegular(path, limit: 1 << 20),
      case .array(let items)? = try? JSON(parsing: TextFileDecoder.utf8(bytes))
    else { throw damaged }
    return try items.map { (item) throws(CertificateProblem) in
      let addresses = item.endpoints
      guard !addresses.isEmpty, let token = try? AccessToken(checking: item["token"]?.text ?? "")
      else { throw damaged }
      return Login(addresses: addresses, token: token, authority: item["authority"]?.text)
    }
  }

  /// Saves a login, replacing earlier logins to the same cluster.
  package func add(
    _ token: AccessToken, for addresses: [Address], authorities: [ParsedCertificate]?
  )
    throws(CertificateProblem)
  {
    var login = Login(addresses: [], token: token)
    for address in addresses where !login.addresses.contains(address) {
      login.addresses.append(address)
    }
    if let authorities { login.authority = try keep(authorities) }
    try update { logins in
      logins =
        [login] + logins.filter { $0.authority != login.authority || !$0.overlaps(addresses) }
    }
  }

  /// Makes the logins to a cluster trust only its new CA.
  package func replace(_ old: [ParsedCertificate], with new: [ParsedCertificate])
    throws(CertificateProblem)
  {
    func isAffected(_ login: Login) -> Bool { login.authorities.contains(where: old.contains) }
    guard try read().contains(where: isAffected) else { return }
    let file = try keep(new)
    try update { logins in
      for index in logins.indices where isAffected(logins[index]) { logins[index].authority = file }
    }
  }

  /// Saves CA certificates next to the logins, and returns the path of the file.
  package func keep(_ authorities: [ParsedCertificate]) throws(CertificateProblem) -> String {
    let file =
      "\(directory)/authority-\(ContentHash(of: authorities.text).description.suffix(16)).pem"
    try write { FileWrite(path: file, content: authorities.text) }
    return file
  }

  package func update(_ change: (inout [Login]) -> Void) throws(CertificateProblem) {
    try write { () throws(CertificateProblem) in
      var logins = try read()
      change(&logins)
      let items = logins.prefix(Logins.maximum).map { login in
        JSON.object([
          .init("endpoints", .array(login.addresses.map { .string($0.description) })),
          .init("token", .string(login.token.secret)),
          .init("authority", login.authority.map { .string($0) } ?? .null),
        ])
      }
      // The new file inherits the mode of the old one, so restrict that first.
      _ = unsafe chmod(path, 0o600)
      return FileWrite(
        path: path, content: Bytes((JSON.array(items).encoded + "\n").utf8), isSecret: true)
    }
  }

  package func makeDirectory() throws(CertificateProblem) {
    try FileSystem.makeDirectory(Files.parent(of: directory))
    try FileSystem.makeDirectory(directory)
  }

  /// Writes a file under a lock, so that concurrent commands do not lose a token.
  private func write(_ make: () throws(CertificateProblem) -> FileWrite) throws(CertificateProblem)
  {
    try makeDirectory()
    let lock = try FileSystem.lock(directory)
    defer { FileSystem.unlock(lock) }
    try make().run()
  }
}

extension JSON {
  /// The valid addresses in this object's list `endpoints`.
  package var endpoints: [Address] {
    guard case .array(let items)? = self["endpoints"] else { return [] }
    return items.compactMap { Address($0.text ?? "") }
  }
}
