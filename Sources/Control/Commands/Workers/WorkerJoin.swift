internal import ArgumentParser
internal import Certificates
internal import GRPC
internal import Messages
internal import Units
internal import Worker

struct WorkerJoin: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "join-command", abstract: "Print the command by which a host joins as a worker.",
    discussion: """
      Paste it into a shell on that host. It has the nodes' addresses and their authority's \
      certificate. Where access control is on, it also has a new token for worker-HOST, which may \
      only work. The cluster renews the token while the worker is connected.

      Examples:
        clusterctl worker join-command db1
        clusterctl worker join-command db1 --service --user postgres --label rack=b4 | ssh db1 sh
        clusterctl worker join-command build1 -- --slots 16 --worker-isolation sandbox
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The worker's name, and its label 'host'.") var host: String
  @Flag(help: "Start the package's service, instead of a worker in the foreground.")
  var service = false
  @Option(help: ArgumentHelp("A further label; may be repeated.", valueName: "key=value"))
  var label: [String] = []
  @Option(help: "As whom jobs may run, or '*'; may be repeated. The worker itself runs as root.")
  var user: [String] = []
  @Option(help: "A queue that the worker and its token serve; may be repeated (default: all).")
  var queue: [String] = []
  @Option(
    help: ArgumentHelp(
      "Where that host reaches the nodes (default: the members' addresses).",
      valueName: "host:port,…"))
  var address: [String] = []
  @Option(
    help: ArgumentHelp("The directory of a worker in the foreground.", valueName: "directory"))
  var data: String?
  @Option(help: "How long the token is valid after its last renewal (default: 90).") var days: Int?
  @Flag(help: "Let the token expire after --days even while the worker is connected.")
  var fixedExpiry = false
  @Argument(parsing: .postTerminator, help: "After --: further flags of 'clusterd worker'.")
  var flags: [String] = []

  func validate() throws {
    guard
      host.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9._\-]{0,89}/.matchingSemantics(.unicodeScalar))
        != nil
    else {
      throw ValidationError(
        "'\(host)' is no host's name: 1 to 90 letters, digits, '.', '_' and '-'")
    }
    for text in label + user + flags + [data ?? ""]
    where text.utf8.contains(where: { $0 < 0x20 || $0 == 0x7F }) {
      throw ValidationError("\(JSON.string(text).encoded) has a line break or a control character")
    }
    for name in queue where !WorkerOptions.isQueueName(name) {
      throw ValidationError("--queue '\(name)' is no queue: \(WorkerOptions.queueNameRule)")
    }
    if user.contains("") { throw ValidationError("--user is empty") }
    if flags.contains(where: { $0 == "--data" || $0.hasPrefix("--data=") }) {
      throw ValidationError("write --data before the --")
    }
    if service, data != nil { throw ValidationError("the service has its own --data") }
    if try labels().contains(where: { $0.key == "host" }) {
      throw ValidationError("the label 'host' is the first argument: leave --label host out")
    }
  }

  private func labels() throws -> [Label] {
    do { return try WorkerOptions.labels(label) } catch { throw ValidationError(error.description) }
  }

  func run(on cluster: Cluster) async throws {
    let lifetime = try NewToken.lifetime(days: days)
    let addresses = try await addresses(cluster)
    var line = JoinLine(
      host: host, endpoints: addresses.map(\.description), labels: try labels(), users: user,
      queues: queue, flags: flags, data: data)
    let authorities = cluster.options.certificates?.authorities ?? []
    line.authority = String(decoding: authorities.flatMap(\.pem), as: UTF8.self)
    let caller: WhoAmIResponse = try await cluster.read(
      Methods.AccessService.whoAmI, WhoAmIRequest())
    if caller.accessEnabled {
      if authorities.isEmpty, let exposed = addresses.first(where: { !$0.isLoopback }) {
        throw Problem(
          "a worker does not send its token to \(exposed) in plain text",
          hint: "name the nodes' authority with --tls-authority FILE", status: .usage)
      }
      line.token = try await makeToken(for: lifetime, cluster)
    }
    if let end = authorities.map(\.end).max() {
      Terminal.printError(
        "the authority's certificate expires on \(AccessText.date(end)); join again after you renew it"
      )
    }
    if addresses.allSatisfy(\.isLoopback) {
      Terminal.warn(["only the nodes' own machine reaches these addresses; --address names others"])
    }
    let command = service ? line.service : line.foreground
    Printer(format: cluster.output).tree(
      .object([.init("command", .string(command))]), name: command
    ) {
      [command]
    }
  }

  private func addresses(_ cluster: Cluster) async throws -> [Address] {
    if !address.isEmpty { return try Context.parse(address, origin: "--address").addresses }
    let status: ClusterStatus = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest())
    let members = status.members.filter { $0.role != .announced }.compactMap { Address($0.address) }
    return members.isEmpty ? cluster.context.addresses : members
  }

  private func makeToken(for lifetime: TimeSpan?, _ cluster: Cluster) async throws -> AccessToken {
    let who = "worker-\(host.lowercased())"
    // A token has all roles of its principal.
    if let other = try await cluster.bindings(of: who).first(where: { $0.role != .worker }) {
      throw Problem(
        "\(who) is also \(other.role.name), so its token could do more than work",
        hint: "clusterctl access revoke --binding \(other.name)", status: .failed)
    }
    let new = NewToken()
    var request = CreateTokenRequest(
      token: Token(principal: who), lifetime: lifetime,
      binding: Binding(principal: who, role: .worker, queues: queue))
    request.secretHash = new.hash
    request.token?.fixedExpiry = fixedExpiry
    let made: CreateTokenResponse = try await cluster.write(
      Methods.AccessService.createToken, request)
    let isRenewable = try? await cluster.tokens(of: who).first { $0.id == made.token?.id }?
      .renewable
    let expiry = made.token?.expireTime.map(AccessText.date).map {
      isRenewable == true
        ? "; use it before \($0), and it is renewed while the worker is connected"
        : "; join again before \($0), when it expires"
    }
    Terminal.printError("the command has a new token for \(who)\(expiry ?? "")")
    return new.token
  }
}
