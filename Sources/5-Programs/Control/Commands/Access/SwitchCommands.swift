internal import ArgumentParser
internal import Certificates
internal import Client
internal import GRPC
internal import Messages
internal import Units

struct AccessEnable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "enable", abstract: "Enable access control and become the first admin.",
    discussion: """
      Once access control is enabled, every client needs a token or a registered certificate. \
      The command creates an admin token, shows it once, and saves it as your login. Run it \
      with --report first to see which clients would be locked out.

      Examples:
        clusterctl access enable --report
        clusterctl access enable
      """)

  @OptionGroup var global: GlobalOptions
  @Flag(help: "Show which clients would be denied, without changing anything.") var report = false
  @Option(help: ArgumentHelp("The name of the first admin.", valueName: "name")) var admin = "admin"
  @Option(
    help: ArgumentHelp(
      "The number of days for which the admin token is valid (default: 365).", valueName: "n"))
  var days: Int?
  @Flag(help: "Print the token without saving it on this machine.") var noLogin = false

  func run(on cluster: Cluster) async throws {
    let lifetime = try NewToken.lifetime(days: days)
    let members: ClusterStatus = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest())
    guard members.votersUp > members.voters / 2 else {
      throw Problem(
        """
        cannot enable access control without a quorum: only \(members.votersUp) of \
        \(members.voters) voters are up
        """,
        hint: "start the other nodes; 'clusterctl status' shows which are down", status: .noLeader)
    }
    let found: AccessReport = try await cluster.read(
      Methods.AccessService.getAccessReport, GetAccessReportRequest())
    if report || found.enabled {
      return Printer(format: cluster.output).object(found, name: "") { AccessText.lines(found) }
    }
    if let obstacle = found.obstacles.first {
      throw Problem("cannot enable access control: \(obstacle)", status: .data)
    }
    let others = try await cluster.tokens(of: admin).count(where: \.isLasting)
    let new = NewToken()
    let logins = noLogin ? nil : try Logins.required()
    let earlier = try logins?.read() ?? []
    // Save the token first, so that the only admin has it even if this command is interrupted.
    try logins?.add(
      new.token, for: await cluster.knownAddresses(),
      authorities: cluster.options.certificates?.authorities)

    let request = EnableAccessRequest(principal: admin, secretHash: new.hash, lifetime: lifetime)
    let status: AccessStatus
    do {
      status = try await new.sendAsItsHolder(
        Methods.AccessService.enableAccess, request, cluster, global)
    } catch let problem as Problem where !problem.mayHaveTakenEffect {
      try logins?.update { if $0.first?.token == new.token { $0 = earlier } }
      throw problem
    }

    let kept = logins.map { " and is saved in \($0.path)" } ?? ""
    new.print(
      CreateTokenResponse(token: status.token), as: cluster.output,
      text: [
        "access control is enabled. admin token (shown only once): \(new.token.secret)",
        "the token expires on \(AccessText.date(status.token?.expireTime ?? .epoch))\(kept)",
      ]
        + (others > 0
          ? ["earlier tokens of \(admin) remain valid; list them with 'clusterctl access tokens'"]
          : []))
  }
}

struct AccessDisable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "disable", abstract: "Disable access control.",
    discussion: """
      Anyone who can connect to the cluster can then do everything. Tokens and roles are kept, \
      and apply again when you re-enable access control. The nodes must run with --insecure.

      Examples:
        clusterctl access disable
        clusterctl access disable --token-file admin.token
      """)

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let status: AccessStatus = try await cluster.write(
      Methods.AccessService.disableAccess, DisableAccessRequest())
    Printer(format: cluster.output).object(status, name: "off") {
      ["access control is disabled: anyone who can connect can do everything"]
    }
  }
}
