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
    // It also shows that there is a quorum, before anything is written.
    let found: AccessReport = try await cluster.read(
      Methods.AccessService.getAccessReport, GetAccessReportRequest())
    if report || found.enabled {
      return Printer(format: cluster.output).object(found, name: "") { AccessText.lines(found) }
    }
    if let obstacle = found.obstacles.first {
      throw Problem("access control stays off: \(obstacle)", status: .data)
    }
    let new = NewToken()
    let logins = noLogin ? nil : try Logins.required()
    let earlier = try logins?.read() ?? []
    // Kept first: whatever happens to this command, the only admin has the token.
    try logins?.add(new.token, for: await cluster.knownAddresses(), cluster.options)
    // A repeat finds access control on, and needs the token.
    let asAdmin = try await cluster.connect(global, with: new.token)
    let request = EnableAccessRequest(principal: admin, secretHash: new.hash, lifetime: lifetime)
    let status: AccessStatus
    do {
      status = try await new.send {
        try await asAdmin.write(Methods.AccessService.enableAccess, request)
      }
    } catch let problem as Problem where !problem.mayHaveTakenEffect {
      try logins?.update { if $0.first?.token == new.token { $0 = earlier } }
      throw problem
    }
    await asAdmin.close()
    let kept = logins.map { ", and is kept for this machine in \($0.path)" } ?? ""
    new.print(
      CreateTokenResponse(token: status.token), as: cluster.output,
      text: [
        "access control is on. admin token, shown once: \(new.token.secret)",
        "it ends on \(AccessText.date(status.token?.expireTime ?? .epoch))\(kept)",
      ])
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

extension Cluster {
  /// Another connection to the same cluster.
  func connect(_ global: GlobalOptions, with token: AccessToken) async throws -> Cluster {
    var options = options
    options.token = token
    return try await Cluster.connect(global, context, options)
  }
}
