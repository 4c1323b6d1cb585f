internal import ArgumentParser
internal import Certificates
internal import GRPC
internal import Messages
internal import Units
internal import Worker

struct WorkerJoin: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "join-command", abstract: "Print the command that joins a host as a worker.",
    discussion: """
      Paste the printed command into a shell on that host. It contains the addresses of the \
      nodes and the cluster's CA certificate. If access control is enabled, it also contains a \
      new token for worker-HOST, which has only the worker role. The cluster renews the token \
      while the worker is connected.

      With --team, the worker runs only that team's jobs. It keeps this limit when you join the host \
      again, until you revoke its role.

      Examples:
        clusterctl worker join-command db1
        clusterctl worker join-command db1 --team billing
        clusterctl worker join-command db1 --service --user postgres \\
          --label rack=b4 | ssh db1 sh
        clusterctl worker join-command build1 -- --slots 16 \\
          --worker-isolation sandbox
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the host, which becomes the worker's name and its 'host' label.")
  var host: String
  @Flag(help: "Run the worker as the package's systemd service instead of in the foreground.")
  var service = false
  @Option(
    help: ArgumentHelp(
      "An additional label for the worker. Can be repeated.", valueName: "key=value"))
  var label: [String] = []
  @Option(
    help: """
      A user that jobs may run as, or '*' for any user. The worker itself then runs as root. Can \
      be repeated.
      """)
  var user: [String] = []
  @Option(
    help: "Limit the worker and its token to this queue. Can be repeated (default: all queues).")
  var queue: [String] = []
  @Option(
    help: ArgumentHelp(
      "Limit the worker and its token to this team, and give the host to it.", valueName: "name"),
    completion: Team.completion)
  var team: String?
  @Option(
    help: ArgumentHelp(
      "The addresses at which the host reaches the nodes (default: the members' addresses).",
      valueName: "host:port,…"))
  var address: [String] = []
  @Option(
    help: ArgumentHelp("The data directory of a foreground worker.", valueName: "directory"))
  var data: String?
  @Option(
    help: ArgumentHelp(
      "The number of days for which the token is valid after its last renewal (default: 90).",
      valueName: "n"))
  var days: Int?
  @Flag(help: "Let the token expire after --days even if the worker is connected.")
  var fixedExpiry = false
  @Argument(
    parsing: .postTerminator, help: "Additional flags for 'clusterd worker', given after --.")
  var flags: [String] = []

  func validate() throws {
    guard JoinLine.isHostName(host) else {
      throw ValidationError("invalid host name '\(host)': \(JoinLine.hostNameRule)")
    }
    for text in label + user + flags + [data ?? ""]
    where text.utf8.contains(where: { $0 < 0x20 || $0 == 0x7F }) {
      throw ValidationError(
        "\(JSON.string(text).encoded) must not contain line breaks or control characters")
    }
    for name in queue where !WorkerOptions.isQueueName(name) {
      throw ValidationError("invalid queue name '\(name)': \(WorkerOptions.queueNameRule)")
    }
    if team == "" { throw ValidationError("--team must not be empty") }
    if user.contains("") { throw ValidationError("--user must not be empty") }
    if flags.contains(where: { $0 == "--data" || $0.hasPrefix("--data=") }) {
      throw ValidationError("--data must come before the separator '--'")
    }
    if service, data != nil {
      throw ValidationError(
        "--data cannot be used with --service, which has a fixed data directory")
    }
    if try labels().contains(where: { $0.key == "host" }) {
      throw ValidationError("the 'host' label is set by the first argument; remove --label host")
    }
  }

  private func labels() throws -> [Label] {
    do { return try WorkerOptions.labels(label) } catch { throw ValidationError(error.description) }
  }

  func run(on cluster: Cluster) async throws {
    let lifetime = try NewToken.lifetime(days: days)
    let addresses = try await addresses(cluster)
    var line = JoinLine(host: host, endpoints: addresses.map(\.description))
    (line.labels, line.users, line.queues) = (try labels(), user, queue)
    (line.flags, line.data) = (flags, data)
    let authorities = cluster.options.certificates?.authorities ?? []
    line.authority = String(decoding: authorities.flatMap(\.pem), as: UTF8.self)
    let caller: WhoAmIResponse = try await cluster.read(
      Methods.AccessService.whoAmI, WhoAmIRequest())
    if caller.accessEnabled {
      if authorities.isEmpty, let exposed = addresses.first(where: { !$0.isLoopback }) {
        throw Problem(
          "a worker will not send its token to \(exposed) without TLS",
          hint: "specify the cluster's CA certificate with --tls-authority FILE", status: .usage)
      }
      line.token = try await makeToken(for: line.principal, lifetime, cluster)
    }
    if let team {
      let assigned = try await cluster.assign(host, to: HostOwners(teams: [team]), isDryRun: false)
      Terminal.printError(assigned.line)
    }
    await cluster.reportUsers(ofHost: host)
    if let end = authorities.map(\.end).max() {
      Terminal.printError(
        """
        the CA certificate expires on \(AccessText.date(end)); after you renew it, join the \
        host again
        """
      )
    }
    if addresses.allSatisfy(\.isLoopback) {
      Terminal.warn([
        """
        these addresses are reachable only from the nodes' own machine; use --address to give \
        others
        """
      ])
    }
    let known: Host? = try? await cluster.read(
      Methods.HostService.getHost, GetHostRequest(host: host))
    if let known, known.connection != nil { Terminal.printError(Self.note(aboutSSHHost: known)) }
    let command = service ? line.service : line.foreground
    Printer(format: cluster.output).tree(
      .object([.init("command", .string(command))]), name: command
    ) {
      [command]
    }
  }

  static func note(aboutSSHHost host: Host) -> String {
    """
    note: \(host.name) is an SSH host. Its worker keeps its labels. Allow the SSH account and the users \
    of its jobs with --user, or else its commands will run as the worker's own user
    """
  }

  private func addresses(_ cluster: Cluster) async throws -> [Address] {
    if !address.isEmpty { return try Context.parse(address, origin: "--address").addresses }
    let status: ClusterStatus = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest())
    let members = status.members.filter { $0.role != .announced }.compactMap { Address($0.address) }
    return members.isEmpty ? cluster.context.addresses : members
  }

  /// Returns the worker's role, which replaces that of an earlier join.
  ///
  /// - Parameter existing: The principal's current bindings.
  func binding(for who: String, beside existing: [Binding]) throws(Problem) -> Binding {
    // A token has all the roles of its principal, so the principal must be only a worker.
    if let other = existing.first(where: { $0.role != .worker }) {
      throw Problem(
        """
        \(who) also has the \(other.role.name) role, so its token would have more than worker \
        permissions
        """,
        hint: "revoke that role first: clusterctl access revoke --binding \(other.name)",
        status: .failed)
    }
    // A forgotten --team must not send the secrets of the whole cluster to a team's host.
    let earlier = existing.first { !$0.team.isEmpty }
    guard let limit = team ?? earlier?.team else {
      return Binding(principal: who, role: .worker, queues: queue)
    }
    let name = earlier?.name ?? "\(who)-worker"
    if let other = existing.first(where: { $0.name != name && $0.team != limit }) {
      throw Problem(
        "\(who) is also \(AccessText.role(other)), so its token would not be limited to team \(limit)",
        hint: "revoke that role first: clusterctl access revoke --binding \(other.name)",
        status: .failed)
    }
    return Binding(name: name, principal: who, role: .worker, queues: queue, team: limit)
  }

  private func makeToken(for who: String, _ lifetime: TimeSpan?, _ cluster: Cluster) async throws
    -> AccessToken
  {
    let existing = try await cluster.bindings(of: who)
    let role = try binding(for: who, beside: existing)
    let new = NewToken()
    var request = CreateTokenRequest(
      token: Token(principal: who), lifetime: lifetime, binding: role)
    request.secretHash = new.hash
    request.token?.fixedExpiry = fixedExpiry
    let made: CreateTokenResponse = try await cluster.write(
      Methods.AccessService.createToken, request)
    let isRenewable = try? await cluster.tokens(of: who).first { $0.id == made.token?.id }?
      .renewable
    let expiry = made.token?.expireTime.map(AccessText.date).map {
      isRenewable == true
        ? "; use it before \($0). It is renewed while the worker is connected"
        : "; it expires on \($0), so join the host again before then"
    }
    Terminal.printError("the command contains a new token for \(who)\(expiry ?? "")")
    if !role.team.isEmpty {
      Terminal.printError("the worker runs only the jobs of team \(role.team)")
    }
    return new.token
  }
}
