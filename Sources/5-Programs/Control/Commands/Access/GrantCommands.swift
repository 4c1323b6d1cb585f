internal import ArgumentParser
internal import Certificates
internal import Client
internal import GRPC
internal import Messages
internal import Units

struct AccessGrant: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "grant", abstract: "Grant a role to a person or program.",
    discussion: """
      Also creates a token, unless the person or program already has a valid credential. The \
      token is shown only once. With -o name, a token is always created, and nothing else is \
      printed.

      Use --team, --module, --queue and --name to limit the role to part of the cluster. Granting the \
      same role again replaces the earlier grant, unless that is for another team; to keep both, give \
      the new grant its own name with --binding.

      A runner may run its jobs, and see and cancel its own runs. The role backup may only take backups. \
      An approver may view jobs, and approve or reject their runs. A syncer may view jobs, and apply \
      and prune those of its --owner. A reporter may only report the runs of watched jobs.

      For single sign-on, grant the role to group:ISSUER/GROUP or user:ISSUER/SUBJECT. No token is \
      created for them.

      Examples:
        clusterctl access grant alice viewer
        clusterctl access grant billing-ci publisher --team billing
        clusterctl access grant group:company/helpdesk runner --name 'restart*'
        clusterctl access grant night-shift operator --module datacenter --days 90
        clusterctl access grant ci publisher --name 'deploy.*' --calls 100 \\
          --certificate pki/ci
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the person or program, or a group or user of an issuer.") var who:
    String
  @Argument(
    help:
      "One of viewer, reporter, runner, approver, syncer, operator, publisher, worker, backup or admin."
  )
  var role: String
  @Option(help: ArgumentHelp("The owner whose jobs a syncer may apply.", valueName: "name"))
  var owner = ""
  @Option(
    help: ArgumentHelp("Limit the role to what this team owns.", valueName: "name"),
    completion: Team.completion)
  var team: String?
  @Option(help: "Limit the role to this module. Can be repeated.") var module: [String] = []
  @Option(help: "Limit the role to this queue. Can be repeated.") var queue: [String] = []
  @Option(
    help: ArgumentHelp(
      """
      Limit the role to jobs and events whose name matches this pattern, in which * matches any text. \
      For the worker role, the pattern applies to handler names. Can be repeated.
      """, valueName: "pattern"))
  var name: [String] = []
  @Option(
    help: ArgumentHelp(
      "The name of the role binding (default: WHO-ROLE, or TEAM.WHO-ROLE).", valueName: "name"))
  var binding = ""
  @Option(
    help: ArgumentHelp(
      "The number of days for which a new token is valid (default: 90).", valueName: "n"))
  var days: Int?
  @Flag(help: "Create a token that expires after --days even if a connected worker is using it.")
  var fixedExpiry = false
  @Flag(help: "Create a new token even if a valid one exists.") var newToken = false
  @Option(
    help: ArgumentHelp(
      "Authenticate with this client certificate instead of a token. Give its file or its subject.",
      valueName: "file|subject"))
  var certificate: String?
  @Option(
    help: ArgumentHelp("The maximum number of calls per second to each node.", valueName: "n"))
  var calls: UInt32?
  @Option(help: ArgumentHelp("The maximum number of open streams on each node.", valueName: "n"))
  var streams: UInt32?
  @Option(
    help: ArgumentHelp(
      "The maximum number of bytes sent per second to each node, such as 10MiB.", valueName: "size")
  )
  var bytes: String?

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
      let wider = before.filter {
        !wanted.team.isEmpty && $0.team.isEmpty && $0.id != made?.id && $0.role.covers(wanted.role)
      }
      Terminal.warn(
        wider.map {
          "\(who) is still \(AccessText.role($0)): to end that, run "
            + "'clusterctl access revoke --binding \($0.name)'"
        })
      return [
        "\(who) is now \(wider.isEmpty ? "" : "also ")\(text)"
          + (old == text ? "" : " (was \(old))")
      ]
    }
    let printer = Printer(format: cluster.output)
    if who.contains(":") {
      guard certificate == nil, days == nil, !newToken, !fixedExpiry else {
        throw Problem(
          "'\(who)' signs in through an issuer, so this command creates no credential",
          hint: """
            remove --certificate, --days, --new-token and --fixed-expiry; for a personal token, use \
            'clusterctl access create-token'
            """, status: .usage)
      }
      let made: Binding = try await cluster.write(
        Methods.AccessService.createBinding, CreateBindingRequest(binding: wanted))
      if who.hasPrefix("user:"), who.contains("@"), People.name(who) == who {
        Terminal.warn(["this role applies only if the provider uses email addresses as subjects"])
      }
      return printer.object(CreateTokenResponse(binding: made), name: made.name) { lines(made) }
    }
    if certificate != nil {
      let made: CreateTokenResponse = try await cluster.write(
        Methods.AccessService.createToken, request)
      return printer.object(made, name: made.binding?.name ?? "") {
        lines(made.binding) + ["identified by the certificate '\(made.token?.subject ?? "")'"]
      }
    }
    // With `-o name` a script is writing the output to a token file, so always create a token.
    if !newToken, !fixedExpiry, cluster.output != .name,
      try await cluster.tokens(of: who).contains(where: \.isLasting)
    {
      let made: Binding = try await cluster.write(
        Methods.AccessService.createBinding, CreateBindingRequest(binding: wanted))
      return printer.object(CreateTokenResponse(binding: made), name: made.name) {
        lines(made) + [
          """
          existing credentials and their expiry are unchanged; use --new-token to create \
          another token
          """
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
        "unknown role '\(role)'",
        hint:
          "use viewer, reporter, runner, approver, syncer, operator, publisher, worker, backup or admin",
        status: .usage
      )
    }
    // An unset shell variable must not grant the role for the whole cluster.
    guard team != "" else { throw Problem("--team must not be empty", status: .usage) }
    let rate = bytes.flatMap { SizeText.parse($0) }
    if let bytes, rate == nil {
      throw Problem(
        "invalid size '\(bytes)' for --bytes",
        hint: "use a number and a unit, such as 500KiB or 10MiB", status: .usage)
    }
    guard calls != 0, streams != 0, rate != 0 else {
      throw Problem(
        "a quota must be greater than 0", hint: "omit the flag for no limit", status: .usage)
    }
    return Binding(
      name: binding, principal: who, role: role, modules: module, names: name, queues: queue,
      quota: .init(callsPerSecond: calls ?? 0, streams: streams ?? 0, bytesPerSecond: rate ?? 0),
      owner: owner, team: team ?? "")
  }

  /// Returns the subject of the `--certificate`, or an empty string if the flag is not given.
  private func subject() throws(Problem) -> String {
    guard let certificate else { return "" }
    guard !newToken, !fixedExpiry else {
      let flag = newToken ? "--new-token" : "--fixed-expiry"
      throw Problem(
        "\(flag) cannot be used with --certificate, which creates no token", hint: "remove \(flag)",
        status: .usage)
    }
    if certificate.prefix(while: { $0 != "/" }).contains("=") { return certificate }
    let found = try FoundCertificate.read(certificate).map(\.certificate).filter { !$0.isAuthority }
    guard found.count == 1, found[0].node == nil else {
      throw Problem(
        "\(certificate) must contain exactly one client certificate",
        hint: "create one with 'clusterctl cert init pki --client \(who)'", status: .data)
    }
    return found[0].subject
  }
}

struct AccessRotate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "rotate", abstract: "Replace a token with a new one.",
    discussion: """
      The old token keeps working for the --overlap period, so that programs have time to \
      switch. If you rotate the token that you are logged in with, your saved login is updated \
      too.

      Examples:
        clusterctl access rotate night-shift
        clusterctl access rotate ci --overlap 7d --days 30 -o name > ci.token
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The owner of the token, or the token's ID.") var who: String
  @Option(help: ArgumentHelp("How long the old token remains valid.", valueName: "duration"))
  var overlap = "1h"
  @Option(
    help: ArgumentHelp(
      "The number of days for which the new token is valid (default: the lifetime of the old token).",
      valueName: "n")
  ) var days: Int?

  func run(on cluster: Cluster) async throws {
    guard let duration = overlap == "0" ? .zero : DurationText.parse(overlap) else {
      throw Problem(
        "invalid duration '\(overlap)' for --overlap",
        hint: "use a number and a unit, such as 0s or 1h", status: .usage)
    }
    let new = NewToken()
    var request = RotateTokenRequest(
      token: who, overlap: duration, lifetime: try NewToken.lifetime(days: days),
      secretHash: new.hash)
    let caller: WhoAmIResponse = try await cluster.read(
      Methods.AccessService.whoAmI, WhoAmIRequest())
    // If the caller has several tokens, rotate the one in use, which its expiry time identifies.
    let own = try await cluster.tokens(of: caller.principal).first {
      caller.means == "token" && $0.parent.isEmpty
        && [$0.expireTime, $0.previousExpireTime].contains(caller.expireTime)
    }
    if who == caller.principal, let own { request.token = own.id }
    let made: CreateTokenResponse = try await new.sendAsItsHolder(
      Methods.AccessService.rotateToken, request, cluster, global)
    let old =
      duration > .zero
      ? "the old token remains valid for at most \(overlap)" : "the old token is no longer valid"
    new.print(made, as: cluster.output, text: new.lines(made.token) + [old])
    guard made.token?.id == own?.id, let logins = Logins.ofUser,
      try logins.read().contains(where: { $0.token == cluster.options.token })
    else { return }
    try logins.update { logins in
      for index in logins.indices where logins[index].token == cluster.options.token {
        logins[index].token = new.token
      }
    }
    Terminal.printError("your saved login now uses the new token")
  }
}

struct AccessRevoke: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "revoke", abstract: "Revoke tokens, certificates or roles.",
    discussion: """
      Give a name to revoke all credentials and roles of that person or program, or select a \
      single one with --id or --binding. Open streams that depend on the revoked access are \
      closed immediately.

      A user of single sign-on can sign in again, and keeps the roles of their groups. To prevent that, \
      use 'clusterctl access lock'.

      Examples:
        clusterctl access revoke night-shift
        clusterctl access revoke --binding night-shift-operator
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The person or program whose tokens, certificates and roles to revoke.")
  var who: String?
  @Option(help: "Revoke only this token or certificate. 'clusterctl access tokens' lists the IDs.")
  var id: String?
  @Option(
    help: ArgumentHelp(
      "Revoke only this role binding. 'clusterctl access list' lists the names.", valueName: "name")
  )
  var binding: String?

  func run(on cluster: Cluster) async throws {
    let given = [who, id, binding].compactMap(\.self)
    guard given.count == 1, !given[0].isEmpty else {
      throw Problem(
        "specify what to revoke", hint: "give exactly one of a name, --id and --binding",
        status: .usage)
    }
    var user: Person?
    if let who, who.contains("@") || who.hasPrefix("user:") {
      let found = try? await cluster.people(matching: who)
      user = found?.first(where: { !$0.locked })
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
      guard let user else {
        return [who == nil ? "revoked \(given[0])" : "revoked all tokens and roles of \(given[0])"]
      }
      return ["revoked the tokens and the personal roles of \(given[0])"]
        + AccessText.lines(afterRevoking: user)
    }
  }
}
