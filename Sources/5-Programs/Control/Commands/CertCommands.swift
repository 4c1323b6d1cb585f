internal import ArgumentParser
internal import Certificates
internal import GRPC
internal import Messages
internal import Units

struct CertCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "cert",
    abstract: "Manage the cluster's certificate authority, and show certificates.",
    discussion: """
      A cluster has its own certificate authority (CA), and renews its certificates by itself. 'init' and \
      'renew' are for a CA whose key you keep outside the cluster.
      """,
    subcommands: [CertShow.self, CertReplace.self, CertImport.self, CertInit.self, CertRenew.self],
    aliases: ["certs"])
}

struct CertInit: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "init", abstract: "Create a CA and certificates for nodes and clients.",
    discussion: """
      Creates the certificate authority (CA) and the requested certificates in a directory. \
      Existing files are never changed, so you can run the command again to add nodes and \
      clients. It does not need a running cluster.

      For each node, list the host names and IP addresses that others use to connect to it.

      Examples:
        clusterctl cert init pki --node n1=10.0.0.1 --node n2=10.0.0.2 \\
          --node n3=10.0.0.3
        clusterctl cert init pki --node n4=10.0.0.4,n4.example.org --client alice
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The directory for the certificates. It is created if necessary.", completion: .directory)
  var directory: String
  @Option(
    help: ArgumentHelp(
      """
      Create a certificate for this node, valid for these host names and IP addresses. Can be repeated.
      """, valueName: "name=host,…"
    ))
  var node: [String] = []
  @Option(
    help: ArgumentHelp(
      "Create a client certificate for this person or program. Can be repeated.", valueName: "name")
  )
  var client: [String] = []
  @OptionGroup var validity: ValidityOptions

  func run() async throws {
    let directory = try CertificateDirectory(path: directory.checkedPath())
    let nodes = try NodeHosts.requests(node)
    guard !client.contains("") else {
      throw Problem(
        "the name given to --client is empty", hint: "check whether a shell variable is unset",
        status: .usage)
    }
    let names = nodes.map(\.name) + client
    try NodeHosts.checkOnce(names)
    let days = try validity.checked()
    let made = try withCertificates { () throws(CertificateProblem) in
      try directory.create(nodes: nodes, clients: client, days: days, at: TimeText.now())
    }
    // Structured output lists every requested certificate, whether it is new or already existed. It
    // omits the CA when nodes are only added, because the CA must not be copied to them.
    let withAuthority = names.isEmpty || made.contains { $0.path == directory.path + "/ca" }
    let present = try withCertificates { () throws(CertificateProblem) in
      try directory.present(names, withAuthority: withAuthority)
    }
    Printer(format: global.outputFormat).trees(
      present.map { (CertificateText.json($0), $0.path) }
    ) { _ in
      CertificateText.created(made, in: directory.path, nodes: CertificateText.nodes(among: made))
    }
  }
}

struct CertRenew: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "renew", abstract: "Renew certificates.",
    discussion: """
      Renews the named certificates, or, without names, all certificates that expire within 30 \
      days. Each renewed certificate gets a new key, and keeps its host names and IP addresses unless \
      you give new ones with --node. The command does not need a running cluster.

      Examples:
        clusterctl cert renew pki
        clusterctl cert renew pki n1 n2 --days 90
        clusterctl cert renew pki --node n1=10.0.0.9
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The directory that 'clusterctl cert init' created.", completion: .directory)
  var directory: String
  @Argument(help: "The nodes and clients to renew. Use 'ca' for the certificate authority.")
  var names: [String] = []
  @Option(
    help: ArgumentHelp(
      "Renew this node's certificate for these host names and IP addresses. Can be repeated.",
      valueName: "name=host,…"))
  var node: [String] = []
  @OptionGroup var validity: ValidityOptions

  func run() async throws {
    let directory = try CertificateDirectory(path: directory.checkedPath())
    let nodes = try NodeHosts.requests(node)
    try NodeHosts.checkOnce(nodes.map(\.name))
    guard names.isEmpty || nodes.isEmpty else {
      throw Problem(
        "cannot combine --node with certificate names",
        hint: "run the command twice: with names to keep the hosts, and with --node to change them",
        status: .usage)
    }
    let days = try validity.checked()
    let made = try withCertificates { () throws(CertificateProblem) in
      try nodes.isEmpty
        ? directory.renew(names, days: days, at: TimeText.now())
        : directory.renew(nodes: nodes, days: days, at: TimeText.now())
    }
    let problems = try withCertificates { () throws(CertificateProblem) in
      try directory.problems()
    }
    for problem in problems { Terminal.printError("warning: \(problem)") }
    Printer(format: global.outputFormat).trees(
      made.map { (CertificateText.json($0), $0.path) }
    ) { _ in CertificateText.renewed(made) }
  }
}

struct CertShow: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Show certificates stored in files or used by nodes.",
    discussion: """
      With --endpoint, connects to the nodes and shows the certificates that they present, \
      without verifying them. To check whether a node uses a renewed certificate, compare the \
      fingerprints; -o name prints only those.

      Examples:
        clusterctl cert show pki
        clusterctl cert show pki/n1/certificate.pem -o json
        clusterctl cert show --endpoint 10.0.0.1:7600,10.0.0.2:7600
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "A certificate file, or a directory of certificates.", completion: .file())
  var path: String?

  func run() async throws {
    var found: [FoundCertificate] = []
    var problems: [Problem] = []
    if let path, global.endpoint.isEmpty {
      found = try FoundCertificate.read(path.checkedPath(), &problems)
    } else if path == nil, !global.endpoint.isEmpty {
      let limit = try global.callTimeout()
      for address in try Context.parse(global.endpoint, origin: "--endpoint").addresses {
        do throws(Problem) {
          let shown = try await FoundCertificate.shown(by: address, within: limit)
          found += shown
        } catch {
          problems.append(error)
        }
      }
    } else {
      throw Problem(
        "specify either a path or --endpoint",
        hint: "for example: clusterctl cert show pki", status: .usage)
    }
    if !found.isEmpty || problems.isEmpty {
      Printer(format: global.outputFormat).trees(
        found.map { (CertificateText.json($0), $0.certificate.fingerprint.description) }
      ) { wide in CertificateText.table(found, now: TimeText.now(), wide: wide).lines }
    }
    for problem in problems.dropLast() { Terminal.printError(problem.text) }
    if let problem = problems.last { throw problem }
  }
}
