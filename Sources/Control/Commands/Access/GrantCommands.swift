internal import ArgumentParser
internal import Certificates
internal import GRPC
internal import Messages
internal import Units

struct AccessGrant: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "grant", abstract: "Give a person or program a role, and a token if it has none.",
    discussion: """
      --module, --queue and --name narrow the role, and may be repeated. Granting the same role again \
      replaces it; --binding adds one beside it. With -o name it prints only the new token.

      Examples:
        clusterctl access grant night-shift operator --module datacenter --days 90
        clusterctl access grant ci publisher --name 'deploy.*' --calls 100 --certificate pki/ci
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the person or program.") var who: String
  @Argument(help: "viewer, operator, publisher, worker or admin.") var role: String
  @Option(help: "Only for this module.") var module: [String] = []
  @Option(help: "Only for this queue.") var queue: [String] = []
  @Option(help: "Only for such jobs and events; for a worker, handlers. * stands for any text.")
  var name: [String] = []
  @Option(help: "The name of the binding (default: WHO-ROLE).") var binding = ""
  @Option(help: "How long a new token is valid (default: 90).") var days: Int?
  @Flag(help: "Make a token that expires after --days even while a connected worker uses it.")
  var fixedExpiry = false
  @Flag(help: "Make a token even if there is a valid one.") var newToken = false
  @Option(help: "Instead of a token: a client's certificate, as a file or by its subject.")
  var certificate: String?
  @Option(help: "The most calls a second at each node.") var calls: UInt32?
  @Option(help: "The most open streams at each node.") var streams: UInt32?
  @Option(help: "The most bytes sent a second to each node, as in 10MiB.") var bytes: String?

  func run(on cluster: Cluster) async throws {
    let wanted = try wantedBinding()
    var request = CreateTokenRequest(
      token: Token(principal: who, subject: try subject()),
      lifetime: try NewToken.lifetime(days: days), binding: wanted)
    request.token?.fixedExpiry = fixedExpiry
    let before = try await cluster.bindings(of: who)
    func lines(_ made: Binding?) -> [String] {
      let text = AccessText.role(made ?? wanted)
      let old = before.first { $0.id == made?.id }.map(AccessText.role) ?? text
      return ["\(who) is \(text)" + (old == text ? "" : ", instead of \(old)")]
    }
    let printer = Printer(format: cluster.output)
    if certificate != nil {
      let made: CreateTokenResponse = try await cluster.write(
        Methods.AccessService.createToken, request)
      return printer.object(made, name: made.binding?.name ?? "") {
        lines(made.binding) + ["known by the certificate '\(made.token?.subject ?? "")'"]
      }
    }
    // A script that writes the output to a token's file needs a token each time.
    if !newToken, !fixedExpiry, cluster.output != .name,
      try await cluster.tokens(of: who).contains(where: \.isLasting)
    {
      let made: Binding = try await cluster.write(
        Methods.AccessService.createBinding, CreateBindingRequest(binding: wanted))
      return printer.object(CreateTokenResponse(binding: made), name: made.name) {
        lines(made) + [
          "its token or certificate and their end stay; --new-token makes another token"
        ]
      }
    }
    let new = NewToken()
    request.secretHash = new.hash
    let made: CreateTokenResponse = try await new.send {
      try await cluster.write(Methods.AccessService.createToken, request)
    }
    new.print(made, as: cluster.output, text: lines(made.binding) + new.lines(made.token))
  }

  private func wantedBinding() throws(Problem) -> Binding {
    guard let role = Access.Role.grantable.first(where: { $0.name == role.lowercased() }) else {
      throw Problem(
        "'\(role)' is no role", hint: "viewer, operator, publisher, worker or admin", status: .usage
      )
    }
    let rate = bytes.flatMap { SizeText.parse($0) }
    if let bytes, rate == nil {
      throw Problem("--bytes '\(bytes)' is no size", hint: "as in 500KiB or 10MiB", status: .usage)
    }
    guard calls != 0, streams != 0, rate != 0 else {
      throw Problem(
        "a quota of 0 is not possible", hint: "for no limit, leave it out", status: .usage)
    }
    return Binding(
      name: binding, principal: who, role: role, modules: module, names: name, queues: queue,
      quota: .init(callsPerSecond: calls ?? 0, streams: streams ?? 0, bytesPerSecond: rate ?? 0))
  }

  /// Empty without `--certificate`.
  private func subject() throws(Problem) -> String {
    guard let certificate else { return "" }
    guard !newToken, !fixedExpiry else {
      let flag = newToken ? "--new-token" : "--fixed-expiry"
      throw Problem("--certificate makes no token", hint: "leave \(flag) out", status: .usage)
    }
    if certificate.prefix(while: { $0 != "/" }).contains("=") { return certificate }
    let found = try FoundCertificate.read(certificate).map(\.certificate).filter { !$0.isAuthority }
    guard found.count == 1, found[0].node == nil else {
      throw Problem(
        "\(certificate) is not the certificate of one client",
        hint: "make one with 'clusterctl cert init pki --client \(who)'", status: .data)
    }
    return found[0].subject
  }
}

struct AccessRotate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "rotate", abstract: "Replace a token by a new one.",
    discussion: """
      If it is the token that you are logged in with, the login gets the new one.

      Examples:
        clusterctl access rotate night-shift
        clusterctl access rotate ci --overlap 7d --days 30 -o name > ci.token
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Who has the token, or its id.") var who: String
  @Option(help: "How long the old token still serves.") var overlap = "1h"
  @Option(help: "How long the new token is valid (default: as long as the old one was).") var days:
    Int?

  func run(on cluster: Cluster) async throws {
    guard let duration = overlap == "0" ? .zero : DurationText.parse(overlap) else {
      throw Problem(
        "--overlap '\(overlap)' is no time span", hint: "as in 0s or 1h", status: .usage)
    }
    let new = NewToken()
    var request = RotateTokenRequest(
      token: who, overlap: duration, lifetime: try NewToken.lifetime(days: days),
      secretHash: new.hash)
    let caller: WhoAmIResponse = try await cluster.read(
      Methods.AccessService.whoAmI, WhoAmIRequest())
    // Of the caller's several tokens it is the one in use, which its end tells from the others.
    let own = try await cluster.tokens(of: caller.principal).first {
      caller.means == "token" && $0.parent.isEmpty
        && [$0.expireTime, $0.previousExpireTime].contains(caller.expireTime)
    }
    if who == caller.principal, let own { request.token = own.id }
    let made: CreateTokenResponse = try await new.sendAsItsHolder(
      Methods.AccessService.rotateToken, request, cluster, global)
    let old =
      duration > .zero ? "the old one serves for at most \(overlap)" : "the old one has ended"
    new.print(made, as: cluster.output, text: new.lines(made.token) + [old])
    guard made.token?.id == own?.id, let logins = Logins.ofUser,
      try logins.read().contains(where: { $0.token == cluster.options.token })
    else { return }
    try logins.update { logins in
      for index in logins.indices where logins[index].token == cluster.options.token {
        logins[index].token = new.token
      }
    }
    Terminal.printError("your login has the new token")
  }
}

struct AccessRevoke: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "revoke", abstract: "Take away all that somebody has, or one token or role.",
    discussion: """
      Open streams that depend on it end at once.

      Examples:
        clusterctl access revoke night-shift
        clusterctl access revoke --binding night-shift-operator
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Whose tokens, certificates and roles to revoke.") var who: String?
  @Option(help: "Only this token or certificate, by the id in 'access tokens'.") var id: String?
  @Option(help: "Only this role, by the name in 'access list'.") var binding: String?

  func run(on cluster: Cluster) async throws {
    let given = [who, id, binding].compactMap(\.self)
    guard given.count == 1, !given[0].isEmpty else {
      throw Problem("name one thing to revoke", hint: "WHO, --id or --binding", status: .usage)
    }
    let done: Empty =
      if let binding {
        try await cluster.write(
          Methods.AccessService.deleteBinding, DeleteBindingRequest(binding: binding))
      } else {
        try await cluster.write(
          Methods.AccessService.revokeToken,
          RevokeTokenRequest(token: id ?? "", principal: who ?? ""))
      }
    Printer(format: cluster.output).object(done, name: given[0]) {
      [who == nil ? "\(given[0]) is revoked" : "all tokens and roles of \(given[0]) are revoked"]
    }
  }
}
