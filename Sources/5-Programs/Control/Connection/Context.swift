internal import Certificates
internal import Client
internal import GRPC
internal import Messages
internal import NIOPosix
internal import Units

/// The addresses of the cluster, taken from `--endpoint`, `CARILLON_ENDPOINTS` or the nearest
/// context file, in that order.
///
/// A context file is JSON: `{"cluster": "name", "endpoints": ["host:port", …]}`, optionally with
/// `"authority": "file"`. The search order is `CARILLON_CONTEXT`, then `.carillon/context.json` or
/// `.quickstart/context.json` in the working directory and its parents, then
/// `~/.config/carillon/context.json`. If there is none, the most recent login is used.
struct Context {
  var addresses: [Address]
  /// The source of the addresses, for error messages.
  var origin: String
  /// The CA certificate file that the context file names. It applies only to that file's endpoints,
  /// so it is nil if the addresses come from another source.
  var authority: String?

  static let fallback = "127.0.0.1:7600"
  static let fileLimit = 65_536

  static func resolve(flags: [String]) throws(Problem) -> Context {
    if !flags.isEmpty { return try parse(flags, origin: "--endpoint") }
    if let text = Terminal.variable("CARILLON_ENDPOINTS"), !text.isEmpty {
      return try parse([text], origin: "CARILLON_ENDPOINTS")
    }
    if let path = Terminal.variable("CARILLON_CONTEXT"), !path.isEmpty {
      guard let context = try read(path) else {
        throw Problem(
          "context file not found: \(path)",
          hint: "correct or unset CARILLON_CONTEXT",
          status: .usage)
      }
      return context
    }
    var candidates = SmallFile.ancestors().flatMap {
      let folder = $0.hasSuffix("/") ? $0 : $0 + "/"
      return ["\(folder).carillon/context.json", "\(folder).quickstart/context.json"]
    }
    if let home = Terminal.variable("HOME") {
      candidates.append("\(home)/.config/carillon/context.json")
    }
    for path in candidates {
      if let context = try read(path) { return context }
    }
    let logins = try withCertificates(status: .usage) { () throws(CertificateProblem) in
      try Logins.ofUser?.read()
    }
    if let login = logins?.first {
      return Context(addresses: login.addresses, origin: "your last login")
    }
    return try parse([fallback], origin: "the built-in default, because no context file was found")
  }

  static func parse(_ texts: [String], origin: String) throws(Problem) -> Context {
    var addresses: [Address] = []
    for text in texts.flatMap({ $0.split(separator: ",") }) where !text.isEmpty {
      let trimmed = text.withoutOuterSpaces
      guard let address = Address(trimmed), address.port > 0, !trimmed.contains(" ") else {
        throw Problem(
          "invalid address '\(trimmed)' in \(origin)",
          hint: "use HOST:PORT, such as 127.0.0.1:7601, and separate several addresses with commas",
          status: .usage)
      }
      addresses.append(address)
    }
    guard !addresses.isEmpty else {
      throw Problem(
        "\(origin) contains no address", hint: "use HOST:PORT, such as 127.0.0.1:7601",
        status: .usage)
    }
    return Context(addresses: addresses, origin: origin)
  }

  /// Reads a context file. Returns nil if it does not exist.
  static func read(_ path: String) throws(Problem) -> Context? {
    guard let text = try JSONFile.text(path, limit: fileLimit, status: .usage) else { return nil }
    let hint =
      "a context file looks like this: {\"cluster\": \"name\", \"endpoints\": [\"host:port\"]}"
    let tree = try JSONFile.tree(text, of: path, hint: hint, status: .usage)
    guard let endpoints = tree["endpoints"]?.elements?.compactMap(\.text), !endpoints.isEmpty else {
      throw Problem("\(path) lists no endpoints", hint: hint, status: .usage)
    }
    var context = try parse(endpoints, origin: path)
    switch tree["authority"] {
    case nil, .null?: break
    case .string(let file)? where !file.isEmpty:
      // The path is relative to the context file, so that the two files can be copied together.
      let folder = path.lastIndex(of: "/").map { path[...$0] } ?? ""
      context.authority = file.hasPrefix("/") ? file : "\(folder)\(file)"
    default:
      throw Problem(
        "\"authority\" in \(path) must be a file name",
        hint: "give the path of the CA certificate, such as \"authority\": \"authority.pem\"",
        status: .usage
      )
    }
    return context
  }

  /// Returns the options for connecting to `addresses`. TLS is used if a flag, the environment or
  /// the context file names a CA. The saved login for the cluster supplies whatever those do not.
  func clientOptions(
    _ flags: GlobalOptions, logins: Logins? = .ofUser
  ) async throws(Problem) -> ClientOptions {
    var options = try transport(flags, authority: authority)
    do throws(CertificateProblem) {
      let given = try AccessToken.reading(
        file: flags.tokenFile == "-" ? "/dev/stdin" : flags.tokenFile)
      options.token = given
      try await options.useSavedLogin(for: addresses, in: logins, on: Cluster.eventLoops.any())
      try options.setToken(options.token, for: addresses)
    } catch {
      throw Problem(error, status: .usage)
    }
    return options
  }

  /// - Parameter authority: The CA file to use unless a flag or the environment names one.
  func transport(_ flags: GlobalOptions, authority: String?) throws(Problem) -> ClientOptions {
    let variable = Terminal.variable("CARILLON_TLS_AUTHORITY") ?? ""
    let ownAuthority = flags.tlsAuthority == nil && variable.isEmpty ? authority : nil
    do throws(CertificateProblem) {
      return try ClientOptions.reading(
        authority: flags.tlsAuthority ?? ownAuthority, certificate: flags.tlsCertificate,
        key: flags.tlsKey)
    } catch {
      var problem = Problem(error, status: .usage)
      if ownAuthority != nil, problem.hint == nil {
        problem.hint =
          self.authority == nil
          ? "run 'clusterctl logout', and log in again"
          : "correct the path of the CA certificate in \(origin)"
      }
      throw problem
    }
  }
}

extension ClientOptions {
  /// The TLS certificates, or nil for a plaintext connection.
  var certificates: CertificateSet? {
    if case .tls(let credentials, _, _) = security { credentials.current } else { nil }
  }
}
