internal import ArgumentParser
internal import Certificates
internal import Client
internal import GRPC
internal import Messages
internal import NIOPosix
internal import Units

struct LoginCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "login", abstract: "Log in to a cluster with a token or a browser.",
    discussion: """
      Saves the cluster's addresses, its certificate authority (CA) and your token for later \
      commands. The command prompts for the token, or reads it from --token-file or standard \
      input.

      With --browser, it prints a link and a code, and waits until you confirm the code in the console. \
      The browser may be on another machine.

      With --jwt-file, it exchanges a token from a trusted issuer, such as a CI service, for a \
      short-lived token of the cluster.

      Without --tls-authority, it shows the CA that the node presents and asks you to confirm \
      it. Compare the fingerprint with the output of 'clusterctl cert show DATA/pki/authority.pem' on a \
      node.

      Examples:
        clusterctl login 10.0.0.1:7600
        clusterctl login 10.0.0.1:7600 --browser
        clusterctl login 10.0.0.1:7600 --tls-authority authority.pem \\
          --token-file token
        clusterctl login 10.0.0.1:7600 --jwt-file id-token.txt
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The address of any node (default: the addresses that other commands use).")
  var address: String?
  @Option(help: "Trust the node's CA without asking if it has this fingerprint.")
  var fingerprint: String?
  @Option(
    help: ArgumentHelp(
      "A file with an issuer's JSON Web Token, or - for standard input.", valueName: "file"),
    completion: .file())
  var jwtFile: String?
  @Option(
    help: ArgumentHelp(
      "The issuer to use with --jwt-file, if several accept the token.", valueName: "name"))
  var issuer = ""
  @Flag(help: "Log in by confirming a code in the console.") var browser = false

  func run() async throws {
    guard !browser || jwtFile == nil && global.tokenFile == nil else {
      throw Problem("--browser cannot be used with --jwt-file or --token-file", status: .usage)
    }
    let jwt = try readJWT()
    let context =
      try address.map { try Context.parse([$0], origin: "the command line") }
      ?? Context.resolve(flags: global.endpoint)
    let logins = try Logins.required()
    var options = try context.transport(global, authority: context.authority)
    if fingerprint == nil {
      // Only the CA of an earlier login is used, because the token is replaced below.
      try await options.useSavedLogin(for: context.addresses, on: Cluster.eventLoops.any())
    }
    if options.certificates == nil, let authority = try await confirmedAuthority(of: context) {
      options = try context.transport(global, authority: logins.keep([authority]))
    }
    let token = jwt == nil && !browser ? try readToken() : NewToken().token
    do { try options.setToken(token, for: context.addresses) } catch {
      throw Problem(error, status: .usage)
    }
    let cluster = try await Cluster.connect(global, context, options)
    if browser { try await awaitConfirmation(on: cluster) }
    if let jwt {
      let _: Token = try await cluster.write(
        Methods.AccessService.exchangeToken,
        ExchangeTokenRequest(secretHash: token.hash.bytes, issuer: issuer, jwt: jwt))
    }
    let identity: WhoAmIResponse = try await cluster.read(
      Methods.AccessService.whoAmI, WhoAmIRequest())
    guard identity.means == "token" else {
      throw Problem(
        "the token is unknown to the cluster or has expired",
        hint: "access control is disabled on this cluster, so you do not need to log in",
        status: .notPermitted)
    }
    // Without the viewer role, reading the status would only add a denial to the audit log.
    let isViewer = identity.bindings.contains { $0.role.covers(.viewer) }
    let addresses = isViewer ? await cluster.knownAddresses() : context.addresses
    await cluster.close()
    try logins.add(token, for: addresses, authorities: options.certificates?.authorities)
    Printer(format: cluster.output).object(identity, name: identity.principal) {
      AccessText.lines(identity) + ["the token is saved in \(logins.path)"]
    }
    if let usual = try? Context.resolve(flags: []), !usual.addresses.allSatisfy(addresses.contains)
    {
      Terminal.printError(
        """
        note: \(usual.origin) points to other addresses than the ones you just signed in to, so \
        add --endpoint \(addresses[0]) to commands for this cluster
        """)
    }
    if (try? AccessToken.reading(file: nil)).map({ $0 != token }) == true {
      Terminal.printError("note: CARILLON_TOKEN is set and takes precedence over this login")
    }
  }

  private func awaitConfirmation(on cluster: Cluster) async throws {
    func poll() async throws -> BrowserLogin? {
      let options: SignInOptions = try await cluster.read(
        Methods.AccessService.getSignInOptions, GetSignInOptionsRequest(browserLogin: true))
      return options.login
    }
    guard let login = try await poll() else {
      throw Problem(
        "this cluster does not support --browser yet",
        hint: "finish upgrading it, or log in with a token", status: .unavailable)
    }
    let base = login.consoleUrl.dropLast(login.consoleUrl.hasSuffix("/") ? 1 : 0)
    let what = base.isEmpty ? "this path of the cluster's console" : "this link in a browser"
    Terminal.printError(
      "open \(what):\n  \(base)/login/\(login.id)\nand enter the code \(login.code)")
    let end = TimeText.now() + min(cluster.limit ?? .minutes(10), .minutes(10))
    while TimeText.now() < end {
      try await Task.sleep(for: .seconds(1))
      do {
        if try await poll()?.confirmed == true { return }
      } catch let problem as Problem where problem.isTransient || problem.status == .unavailable {
        Terminal.warn([problem.message])
      }
    }
    throw Problem(
      "the code was not confirmed in time", hint: "run the command again", status: .tryAgain)
  }

  /// Returns nil if --jwt-file is not given.
  private func readJWT() throws(Problem) -> String? {
    guard let jwtFile else {
      if issuer.isEmpty { return nil }
      throw Problem("--issuer has no effect without --jwt-file", status: .usage)
    }
    guard global.tokenFile == nil else {
      throw Problem("--jwt-file and --token-file cannot be used together", status: .usage)
    }
    guard !jwtFile.hasPrefix("eyJ") else {
      throw Problem(
        "--jwt-file requires the path of a file",
        hint: "to pass the token itself, pipe it to --jwt-file -", status: .usage)
    }
    let bytes: Bytes
    do { bytes = try SmallFile.read(jwtFile, limit: 64 << 10) } catch {
      throw Problem("cannot read \(jwtFile): \(error)", status: .usage)
    }
    let text = String(decoding: (try? TextFileDecoder.utf8(bytes)) ?? bytes, as: UTF8.self)
    let words = text.split { $0.isWhitespace || $0 == "\"" || $0 == "'" }
    guard words.count == 1 else {
      throw Problem(
        "\(jwtFile) contains \(words.isEmpty ? "no token" : "other text besides a token")",
        hint: "expected a single word that begins with 'eyJ'", status: .usage)
    }
    return String(words[0])
  }

  private func readToken() throws(Problem) -> AccessToken {
    do throws(CertificateProblem) {
      if global.tokenFile != nil, let token = try AccessToken.reading(file: global.tokenFile) {
        return token
      }
      let typed =
        Terminal.isInputTerminal
        ? Bytes(Terminal.ask("token: ", isSecret: true).utf8)
        : (try? SmallFile.read("-", limit: 4_096)) ?? []
      if typed.isEmpty, let token = try AccessToken.reading(file: nil) { return token }
      return try AccessToken(saved: typed, in: "the input")
    } catch {
      throw Problem(error, status: .usage)
    }
  }

  /// Returns the CA that the node presents, once the user has confirmed it. Returns nil for a local
  /// node that does not use TLS.
  private func confirmedAuthority(of context: Context) async throws -> ParsedCertificate? {
    let address = context.addresses[0]
    let chain: [FoundCertificate]
    do {
      chain = try await FoundCertificate.shown(by: address, within: global.callTimeout())
    } catch {
      if address.isLoopback && fingerprint == nil { return nil }
      throw error
    }
    guard let authority = chain.last?.certificate, authority.isIssued(by: authority) else {
      throw Problem(
        "\(address) does not present its CA certificate",
        hint: "specify the CA certificate with --tls-authority FILE",
        status: .usage)
    }
    let shown =
      "\(address) presents the CA '\(authority.subject)' with fingerprint \(authority.fingerprint)"
    if let fingerprint {
      let digits = fingerprint.lowercased().filter { $0 != ":" }.suffix(64)
      if digits == authority.fingerprint.description.suffix(64) { return authority }
      throw Problem(
        "\(shown), which does not match --fingerprint",
        hint: "check the address and the fingerprint; the token was not sent", status: .unavailable
      )
    }
    guard Terminal.isInputTerminal else {
      throw Problem(
        shown,
        hint: """
          if this is your cluster's CA, pass its fingerprint with --fingerprint, or use \
          --tls-authority FILE
          """,
        status: .usage)
    }
    Terminal.printError(shown)
    guard ["y", "yes"].contains(Terminal.ask("trust this CA? [y/N] ").lowercased()) else {
      throw Problem(
        "login cancelled because the CA was not trusted; the token was not sent", status: .failed)
    }
    return authority
  }
}

struct LogoutCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "logout", abstract: "Remove your saved login for a cluster.",
    discussion: """
      A sign-in from --browser or --jwt-file also ends in the cluster. A token that you entered remains \
      valid, until an admin revokes it with 'clusterctl access revoke'.

      Examples:
        clusterctl logout
        clusterctl logout --endpoint 10.0.0.1:7600
      """)

  @OptionGroup var global: GlobalOptions

  func run() async throws {
    let addresses = try Context.resolve(flags: global.endpoint).addresses
    let (logins, saved) = (try Logins.required(), try Logins.required().read())
    var options = ClientOptions()
    try? await options.useSavedLogin(for: addresses, on: Cluster.eventLoops.any())
    let ended = saved.filter {
      options.token == nil ? $0.overlaps(addresses) : $0.token == options.token
    }
    guard !ended.isEmpty else {
      return Terminal.print("you are not logged in to \(addresses[0])")
    }
    try logins.update { $0.removeAll(where: ended.contains) }
    for login in ended {
      do { try await signOut(login) } catch {
        let reason = (error as? Problem)?.message ?? "\(error)"
        Terminal.warn(["your token remains valid until it expires or is revoked: \(reason)"])
      }
    }
    Terminal.print("logged out of \(addresses[0])")
  }

  /// Uses only the login's own token and addresses, whatever the flags and the environment say.
  private func signOut(_ login: Login) async throws {
    let context = Context(addresses: login.addresses, origin: "your login")
    var options = try context.transport(global, authority: login.authority)
    try options.setToken(login.token, for: login.addresses)
    let cluster = try await Cluster.connect(global, context, options)
    do {
      let _: Empty = try await cluster.write(Methods.AccessService.signOut, SignOutRequest())
    } catch let problem as Problem where [.data, .notPermitted].contains(problem.status) {
      // The token is not a sign-in, or has already ended.
    } catch {
      await cluster.close()
      throw error
    }
    await cluster.close()
  }
}
