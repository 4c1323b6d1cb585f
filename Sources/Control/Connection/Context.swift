internal import Certificates
internal import Client
internal import GRPC
internal import Messages
internal import Units

/// Where the cluster is: `--endpoint`, else `CARILLON_ENDPOINTS`, else the nearest context file.
///
/// A context file is JSON: `{"cluster": "name", "endpoints": ["host:port", …]}`, and may have
/// `"authority": "file"`. It is looked for under `CARILLON_CONTEXT`, then as
/// `.carillon/context.json` or `.quickstart/context.json` in the working directory and those above
/// it, then as `~/.config/carillon/context.json`. Without any, the last login counts.
struct Context {
  var addresses: [Address]
  /// Where the addresses come from, for error messages.
  var origin: String
  /// The certificate of the nodes' authority, if the context file names one. It belongs to the
  /// file's own endpoints, so it does not count where the addresses come from elsewhere.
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
          "there is no context file \(path)",
          hint: "CARILLON_CONTEXT names it: correct or unset it",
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
    if let login = try Logins.ofUser?.read().first {
      return Context(addresses: login.addresses, origin: "your last 'clusterctl login'")
    }
    return try parse([fallback], origin: "the default, since no context file was found")
  }

  static func parse(_ texts: [String], origin: String) throws(Problem) -> Context {
    var addresses: [Address] = []
    for text in texts.flatMap({ $0.split(separator: ",") }) where !text.isEmpty {
      let trimmed = text.withoutOuterSpaces
      guard let address = Address(trimmed), address.port > 0, !trimmed.contains(" ") else {
        throw Problem(
          "'\(trimmed)' from \(origin) is no address",
          hint: "write host:port, as in 127.0.0.1:7601, several separated by commas",
          status: .usage)
      }
      addresses.append(address)
    }
    guard !addresses.isEmpty else {
      throw Problem("\(origin) names no address", hint: "write host:port", status: .usage)
    }
    return Context(addresses: addresses, origin: origin)
  }

  /// Nil where there is no such file.
  static func read(_ path: String) throws(Problem) -> Context? {
    guard let text = try JSONFile.text(path, limit: fileLimit, status: .usage) else { return nil }
    let hint = "it is JSON: {\"cluster\": \"name\", \"endpoints\": [\"host:port\"]}"
    let tree = try JSONFile.tree(text, of: path, hint: hint, status: .usage)
    guard let endpoints = tree["endpoints"]?.elements?.compactMap(\.text), !endpoints.isEmpty else {
      throw Problem("\(path) names no endpoints", hint: hint, status: .usage)
    }
    var context = try parse(endpoints, origin: path)
    switch tree["authority"] {
    case nil, .null?: break
    case .string(let file)? where !file.isEmpty:
      // Relative to the context file, so that both can be copied together.
      let folder = path.lastIndex(of: "/").map { path[...$0] } ?? ""
      context.authority = file.hasPrefix("/") ? file : "\(folder)\(file)"
    default:
      throw Problem(
        "the authority in \(path) is no file name",
        hint: "name the file with its certificate: \"authority\": \"authority.pem\"", status: .usage
      )
    }
    return context
  }

  /// How to connect to `addresses`: with TLS if a flag, the environment or the context file names an
  /// authority. A login to these addresses adds what none of them names.
  func clientOptions(
    _ flags: GlobalOptions, logins: Logins? = .ofUser
  ) throws(Problem) -> ClientOptions {
    let login = try logins?.read().first { $0.covers(addresses) }
    var options = try transport(flags, authority: authority ?? login?.authority)
    // Whoever names a certificate wants to be known by it, and a token would count first.
    let remembered = options.certificates?.own == nil ? login?.token : nil
    do throws(CertificateProblem) {
      try options.setToken(
        try AccessToken.reading(file: flags.tokenFile == "-" ? "/dev/stdin" : flags.tokenFile)
          ?? remembered, for: addresses)
    } catch {
      throw Problem(error, status: .usage)
    }
    return options
  }

  /// - Parameter authority: counts unless a flag or the environment names one.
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
          : "\(origin) names the authority's file: correct it there"
      }
      throw problem
    }
  }
}

extension ClientOptions {
  /// Nil in plain text.
  var certificates: CertificateSet? {
    if case .tls(let credentials, _, _) = security { credentials.current } else { nil }
  }
}
