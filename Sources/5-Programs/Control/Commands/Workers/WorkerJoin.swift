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
      Paste the printed command into a shell on that host. It contains the addresses of the nodes, the \
      cluster's CA certificate, and a ticket that works once, within an hour. The host's certificate \
      fixes its name and labels, and replaces its earlier credentials. The host takes only the jobs \
      that select it, unless you give --general, --team or --queue.

      With --pool, or in a cluster without a CA of its own, the command contains a token instead. The \
      cluster renews the token while a worker is connected.

      With --team, the worker runs only that team's jobs. It keeps this limit when you join the host \
      again, until you revoke its role.

      Examples:
        clusterctl worker join-command db1
        clusterctl worker join-command db1 --team billing
        clusterctl worker join-command batch --pool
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
  @Flag(help: "Also take the jobs that do not select this host.") var general = false
  @Flag(help: "Print a command that any number of general or short-lived workers can use.")
  var pool = false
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
    if pool, team != nil { throw ValidationError("--pool cannot be used with --team") }
    if team == "" { throw ValidationError("--team must not be empty") }
    if user.contains("") { throw ValidationError("--user must not be empty") }
    for flag in ["--data", "--label"]
    where flags.contains(where: { $0 == flag || $0.hasPrefix(flag + "=") }) {
      throw ValidationError("\(flag) must come before the separator '--'")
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
    let caller: WhoAmIResponse = try await cluster.read(
      Methods.AccessService.whoAmI, WhoAmIRequest())
    line.authority =
      caller.enrolsMachines
      ? try await cluster.ownAuthority()
      : String(decoding: authorities.flatMap(\.pem), as: UTF8.self)
    (line.isPool, line.isTicket) = (pool, caller.enrolsMachines && !pool)
    let known: Host? = try? await cluster.read(
      Methods.HostService.getHost, GetHostRequest(host: host))
    line.isGeneral = general || team != nil || known?.takesAnyJob == true
    guard !line.isTicket || days == nil && !fixedExpiry else {
      throw Problem(
        "--days and --fixed-expiry have no effect, because the host's certificate renews itself",
        hint: "remove them; 'clusterctl access revoke \(line.principal)' ends the host's access",
        status: .usage)
    }
    let status: ClusterStatus = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest(local: true))
    // Without --insecure, an open cluster is about to close.
    let isEarly =
      !status.members.contains(where: \.insecure)
      && (!line.authority.isEmpty || addresses.allSatisfy(\.isLoopback))
    if caller.accessEnabled || isEarly {
      if line.authority.isEmpty, let exposed = addresses.first(where: { !$0.isLoopback }) {
        throw Problem(
          "a worker will not send its token to \(exposed) without TLS",
          hint: "specify the cluster's CA certificate with --tls-authority FILE", status: .usage)
      }
      try await addToken(to: &line, lifetime, status, cluster)
    }
    if let team {
      let assigned = try await cluster.assign(host, to: HostOwners(teams: [team]), isDryRun: false)
      Terminal.printError(assigned.line)
    }
    await cluster.reportUsers(ofHost: host)
    if !caller.enrolsMachines, let end = authorities.map(\.end).max() {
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

  private func addToken(
    to line: inout JoinLine, _ lifetime: TimeSpan?, _ status: ClusterStatus, _ cluster: Cluster
  )
    async throws
  {
    let who = line.principal
    let existing = try await cluster.bindings(of: who)
    let role = try binding(for: who, beside: existing)
    let new = NewToken()
    line.token = new.token
    if !role.team.isEmpty { line.isGeneral = true }
    var request = CreateTokenRequest(
      token: Token(principal: who), lifetime: lifetime, binding: role)
    request.secretHash = new.hash
    request.token?.fixedExpiry = fixedExpiry
    if status.machineVersion >= 13 || pool { request.token?.machine = line.machine }
    let made: CreateTokenResponse = try await cluster.write(
      Methods.AccessService.createToken, request)
    let isRenewable = try? await cluster.tokens(of: who).first { $0.id == made.token?.id }?
      .renewable
    let expiry = made.token?.expireTime.map(AccessText.date).map {
      isRenewable == true
        ? "; use it before \($0). It is renewed while the worker is connected"
        : "; it expires on \($0), so join the host again before then"
    }
    Terminal.printError(
      line.isTicket
        ? "the command contains a ticket for \(who), which works once, within an hour"
        : "the command contains a new token for \(who)\(expiry ?? "")")
    if !role.team.isEmpty {
      Terminal.printError("the worker runs only the jobs of team \(role.team)")
    }
  }
}
