internal import ArgumentParser
internal import Certificates
internal import GRPC
internal import Messages
internal import Units

struct MemberJoin: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "join-command", abstract: "Print the command that joins a machine as a node.",
    discussion: """
      Run the printed command on that machine within an hour. It contains a ticket, which works once. \
      The machine receives its certificate and the cluster's keys, and becomes a voter once it has \
      caught up.

      If the name belongs to a member, the new machine replaces that member.

      Examples:
        clusterctl member join-command n2 | ssh n2 sudo sh
        clusterctl member join-command n3 --listen 10.0.0.3:7600
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the node.") var name: String
  @Option(
    help: ArgumentHelp(
      "The node's address (default: its address towards the other nodes, with the port 7600).",
      valueName: "host:port"))
  var listen: String?
  @Flag(help: "Run the node in the foreground instead of as the package's systemd service.")
  var foreground = false
  @OptionGroup var confirmation: Confirmation

  func validate() throws {
    guard JoinLine.isHostName(name) else {
      throw ValidationError("invalid node name '\(name)': \(JoinLine.hostNameRule)")
    }
    if let listen, Address(listen) == nil {
      throw ValidationError("invalid address '\(listen)': use HOST:PORT, such as 10.0.0.2:7600")
    }
  }

  func run(on cluster: Cluster) async throws {
    let caller: WhoAmIResponse = try await cluster.read(
      Methods.AccessService.whoAmI, WhoAmIRequest())
    guard caller.enrolsMachines else {
      throw Problem(
        "this cluster has no certificate authority (CA) of its own, so it cannot enrol machines",
        hint: "give the node a certificate from your CA, or --insecure, and start it with --join",
        status: .data)
    }
    let status: ClusterStatus = try await cluster.read(
      Methods.ClusterService.getStatus, GetStatusRequest())
    let members = status.members.filter { $0.role != .announced }
    let old = members.first { $0.name == name }
    guard members.contains(where: { $0.name != name }) else {
      throw Problem(
        "\(name) is the only member", hint: "give the new node another name", status: .data)
    }
    if old?.up == true { try confirmation.ask("replace the running member \(name)") }
    let others = members.filter { $0.name != name }.map(\.address)
    var line = JoinLine(host: name, endpoints: others)
    let new = NewToken()
    (line.token, line.isTicket) = (new.token, true)
    line.authority = try await cluster.ownAuthority()
    var token = Token(principal: "node-\(name.lowercased())")
    token.machine = Machine(
      kind: .node, name: name, ticket: true, replacesLiveMember: confirmation.yes || old?.up == true
    )
    let _: CreateTokenResponse = try await cluster.write(
      Methods.AccessService.createToken, CreateTokenRequest(token: token, secretHash: new.hash))
    if old != nil {
      Terminal.printError("the machine that runs this command replaces the member \(name)")
    }
    if others.allSatisfy({ Address($0)?.isLoopback == true }), !foreground {
      Terminal.warn(["the members listen on loopback, so no other machine can reach them"])
    }
    let data = "\"$HOME\"/.local/state/carillon-" + JoinLine.quoted("node-\(name)")
    let command = line.command(
      foreground ? "clusterd --data \(data)" : "sudo carillon-start",
      ["--name", name, "--join", others.joined(separator: ",")]
        + (listen.map { ["--listen", $0] } ?? []))
    Printer(format: cluster.output).tree(
      .object([.init("command", .string(command))]), name: command
    ) {
      [command]
    }
  }
}

extension Cluster {
  /// The CA certificates in PEM format, for a cluster that has its own CA.
  func ownAuthority() async throws -> String {
    var authorities = options.certificates?.authorities ?? []
    // A plaintext connection goes to loopback, and its server has just accepted the token.
    if authorities.isEmpty {
      let shown = try await FoundCertificate.shown(by: context.addresses[0], within: timeout)
      authorities = shown.suffix(1).map(\.certificate)
    }
    return String(decoding: authorities.flatMap(\.pem), as: UTF8.self)
  }
}
