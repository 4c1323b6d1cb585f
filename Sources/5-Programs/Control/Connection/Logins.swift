internal import Certificates
internal import Files
internal import GRPC
internal import Glibc
internal import Messages
internal import Units

/// A user's token for one cluster.
struct Login: Hashable {
  /// The addresses that the user gave, followed by those of the members.
  var addresses: [Address]
  var token: AccessToken
  /// The file with the cluster's CA certificate, or nil if the cluster does not use TLS.
  var authority: String?

  /// Whether all the addresses belong to this login. A token is sent only to its own cluster.
  func covers(_ others: [Address]) -> Bool { others.allSatisfy(addresses.contains) }
  func overlaps(_ others: [Address]) -> Bool { others.contains(where: addresses.contains) }
}

/// A user's logins, newest first. They are stored apart from context files, which may be shared.
struct Logins {
  let directory: String
  var path: String { directory + "/logins.json" }

  private static let maximum = 100

  /// The logins of the current user, or nil if HOME is not set.
  static var ofUser: Logins? {
    Terminal.variable("HOME").flatMap {
      $0.isEmpty ? nil : Logins(directory: $0 + "/.config/carillon")
    }
  }

  static func required() throws(Problem) -> Logins {
    guard let ofUser else {
      throw Problem("cannot save the token because HOME is not set", status: .usage)
    }
    return ofUser
  }

  func read() throws(Problem) -> [Login] {
    // After `su`, HOME may be the directory of another user.
    guard unsafe access(path, R_OK) == 0,
      let text = try JSONFile.text(path, limit: 1 << 20, status: .usage)
    else { return [] }
    // Avoid the usual JSON error, which would quote a line that contains a token.
    let damaged = Problem(
      "\(path) is damaged", hint: "delete the file and log in again", status: .usage)
    guard let items = (try? JSON(parsing: text))?.elements else { throw damaged }
    return try items.map { (item) throws(Problem) in
      let addresses = (item["endpoints"]?.elements ?? []).compactMap { Address($0.text ?? "") }
      guard !addresses.isEmpty, let token = try? AccessToken(checking: item["token"]?.text ?? "")
      else {
        throw damaged
      }
      return Login(addresses: addresses, token: token, authority: item["authority"]?.text)
    }
  }

  /// Saves a login, replacing earlier logins to the same cluster.
  func add(_ token: AccessToken, for addresses: [Address], _ options: ClientOptions) throws(Problem)
  {
    var login = Login(addresses: [], token: token)
    for address in addresses where !login.addresses.contains(address) {
      login.addresses.append(address)
    }
    if let authorities = options.certificates?.authorities {
      login.authority = try keep(authorities)
    }
    try update { logins in logins = [login] + logins.filter { !$0.overlaps(addresses) } }
  }

  /// Saves CA certificates next to the logins, and returns the path of the file.
  func keep(_ authorities: [ParsedCertificate]) throws(Problem) -> String {
    let file =
      "\(directory)/authority-\(ContentHash(of: authorities.text).description.suffix(16)).pem"
    try write { FileWrite(path: file, content: authorities.text) }
    return file
  }

  func update(_ change: (inout [Login]) -> Void) throws(Problem) {
    try write { () throws(Problem) in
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

  /// Writes a file under a lock, so that concurrent commands do not lose a token.
  private func write(_ make: () throws(Problem) -> FileWrite) throws(Problem) {
    let lock: Int32
    do {
      try FileSystem.makeDirectory(Files.parent(of: directory))
      try FileSystem.makeDirectory(directory)
      lock = try FileSystem.lock(directory)
    } catch { throw Problem(error, status: .disk) }
    defer { FileSystem.unlock(lock) }
    let write = try make()
    do { try write.run() } catch { throw Problem(error, status: .disk) }
  }
}

extension Cluster {
  /// Returns the addresses in use, plus those of all members if the caller may see them.
  func knownAddresses() async -> [Address] {
    var members: [ClusterMember] = []
    // A busy node may be late to answer, or to learn of a token that was created a moment ago.
    for attempt in 0..<3 where members.isEmpty {
      if attempt > 0 { try? await Task.sleep(for: .milliseconds(500)) }
      let status: ClusterStatus? = try? await read(
        Methods.ClusterService.getStatus, GetStatusRequest(local: true))
      members = status?.members ?? []
    }
    if members.isEmpty {
      Terminal.warn([
        "cannot list the cluster's nodes, so your login covers only the addresses that you gave: "
          + "to add the others, run 'clusterctl login' again"
      ])
    }
    // The loopback addresses of a remote cluster would reach unrelated programs on this machine.
    let isLocal = context.addresses.allSatisfy(\.isLoopback)
    return context.addresses
      + members.compactMap { Address($0.address) }
      .filter { options.isConfidential($0) && (isLocal || !$0.isLoopback) }
  }
}
