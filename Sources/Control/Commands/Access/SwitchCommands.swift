internal import ArgumentParser
internal import GRPC
internal import Messages
internal import Units

struct AccessEnable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "enable", abstract: "Switch access control on, and become its admin.",
    discussion: """
      Examples:
        clusterctl access enable --report
        clusterctl access enable
      """)

  @OptionGroup var global: GlobalOptions
  @Flag(help: "Change nothing, and show who would be refused.") var report = false
  @Option(help: "The name of the admin.") var admin = "admin"
  @Option(help: "How long the admin's token is valid (default: 365).") var days: Int?
  @Flag(help: "Only print the token, and do not keep it on this machine.") var noLogin = false

  func run(on cluster: Cluster) async throws {
    let lifetime = try NewToken.lifetime(days: days)
    let members: ClusterStatus = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest())
    guard members.votersUp > members.voters / 2 else {
      throw Problem(
        "only \(members.votersUp) of \(members.voters) voters are up: access control needs a quorum",
        hint: "start the others; 'clusterctl status' names them", status: .noLeader)
    }
    let found: AccessReport = try await cluster.read(
      Methods.AccessService.getAccessReport, GetAccessReportRequest())
    if report || found.enabled {
      return Printer(format: cluster.output).object(found, name: "") { AccessText.lines(found) }
    }
    if let obstacle = found.obstacles.first {
      throw Problem("access control stays off: \(obstacle)", status: .data)
    }
    let others = try await cluster.tokens(of: admin).count(where: \.isLasting)
    let new = NewToken()
    let logins = noLogin ? nil : try Logins.required()
    let earlier = try logins?.read() ?? []
    // Kept first: whatever happens to this command, the only admin has the token.
    try logins?.add(new.token, for: await cluster.knownAddresses(), cluster.options)

    let request = EnableAccessRequest(principal: admin, secretHash: new.hash, lifetime: lifetime)
    let status: AccessStatus
    do {
      status = try await new.sendAsItsHolder(
        Methods.AccessService.enableAccess, request, cluster, global)
    } catch let problem as Problem where !problem.mayHaveTakenEffect {
      try logins?.update { if $0.first?.token == new.token { $0 = earlier } }
      throw problem
    }

    let kept = logins.map { ", and is kept for this machine in \($0.path)" } ?? ""
    new.print(
      CreateTokenResponse(token: status.token), as: cluster.output,
      text: [
        "access control is on. admin token, shown once: \(new.token.secret)",
        "it ends on \(AccessText.date(status.token?.expireTime ?? .epoch))\(kept)",
      ]
        + (others > 0
          ? ["earlier tokens of \(admin) stay valid: see 'clusterctl access tokens'"] : []))
  }
}

struct AccessDisable: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "disable", abstract: "Switch access control off. Tokens and roles are kept.",
    discussion: """
      Examples:
        clusterctl access disable
        clusterctl access disable --token-file admin.token
      """)

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let status: AccessStatus = try await cluster.write(
      Methods.AccessService.disableAccess, DisableAccessRequest())
    Printer(format: cluster.output).object(status, name: "off") {
      ["access control is off: whoever can connect may do everything"]
    }
  }
}
