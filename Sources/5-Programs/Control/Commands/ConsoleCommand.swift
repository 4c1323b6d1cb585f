internal import ArgumentParser
internal import Messages
internal import Units

struct ConsoleCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "console", abstract: "Open the web console in a browser.",
    discussion: """
      Starts $BROWSER, or xdg-open if that is not set. If neither is available, prints the URL. \
      When access control is enabled, the URL signs you in. It works once, expires after two \
      minutes, and does not contain your token.

      Examples:
        clusterctl console
        clusterctl console /executions/0000000D80001
        clusterctl console --node n2 --print
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The page to open.",
    completion: .list([
      "/jobs", "/executions", "/schedules", "/events", "/queues", "/workers", "/modules",
      "/cluster",
    ]))
  var path = "/"
  @Option(
    help: ArgumentHelp(
      "Open the console of this node (default: the node that responds).", valueName: "name"),
    completion: Completion.consoles)
  var node: String?
  @Flag(name: .customLong("print"), help: "Print the URL instead of opening a browser.")
  var printsOnly = false

  func run(on cluster: Cluster) async throws {
    let link = try await ConsoleLink.make(path: path, node: node, from: cluster)
    for note in link.notes { Terminal.printError("note: \(note)") }
    if !printsOnly, link.isReachable, [.table, .wide].contains(cluster.output) {
      do throws(Problem) {
        if try await Browser().open(link.url) {
          return Terminal.print("opened the console of \(link.node): \(link.page)")
        }
      } catch {
        Terminal.printError("note: \(error.message)")
      }
    }
    let tree = JSON.object([.init("node", .string(link.node)), .init("url", .string(link.url))])
    Printer(format: cluster.output).tree(tree, name: link.url) { [link.url] }
    if link.url != link.page {
      Terminal.printError(
        "note: this URL signs in as you; it works once and expires in two minutes")
    }
  }
}

extension Cluster: ConsoleSource {
  func consoleStatus() async throws -> ClusterStatus {
    try await read(Methods.ClusterService.getStatus, GetStatusRequest())
  }

  func identity() async throws -> WhoAmIResponse {
    try await read(Methods.AccessService.whoAmI, WhoAmIRequest())
  }

  func signIn(_ request: SignInRequest) async throws {
    let _: Token = try await write(Methods.AccessService.signIn, request)
  }

  func remoteHost(of member: ClusterMember) -> String? {
    ThisMachine.remoteHost(of: member.address, endpoints: context.addresses)
  }
}
