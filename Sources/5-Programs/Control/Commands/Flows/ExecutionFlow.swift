internal import ArgumentParser
internal import Messages
internal import Units

struct ExecutionFlow: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "flow", abstract: "Show the steps, hosts or children of an execution.",
    discussion: """
      Prints a tree with the state of each step of a flow, each host of a multi-host run, each \
      item of a step that fans out, or each child execution.

      Examples:
        clusterctl execution flow 0000000D80001
        clusterctl execution flow patch --failed
        clusterctl execution flow rollout --follow
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: ExecutionID.help, completion: Completion.executions) var execution: String
  @Option(help: ArgumentHelp("The number of levels to show, or 0 for all.", valueName: "n"))
  var depth: UInt32 = 0
  @Flag(help: "Show only the entries that failed, and the hosts that have no connected worker.")
  var failed = false
  @Flag(
    name: [.short, .long],
    help: "Print progress until the execution ends, like 'run --wait' without the logs.")
  var follow = false

  func validate() throws {
    if follow, failed || depth > 0 {
      throw ValidationError("--follow cannot be used with --failed or --depth")
    }
  }

  func run(on cluster: Cluster) async throws {
    let flow = FlowFollower(
      cluster: cluster, id: try await ExecutionID.resolve(execution, on: cluster),
      showsPartLogs: false)
    if follow { return try await flow.wait(mayBeFlow: true) }
    let nodes = try await flow.read(depth: depth)
    var shown = nodes.filter { !failed || [.failed, .failedAllowed, .away].contains($0.phase) }
    if cluster.output == .name { shown.removeAll { $0.execution?.id ?? "" == "" } }
    Printer(format: cluster.output).list(shown, names: { $0.execution?.id ?? "" }) { shown, _ in
      FlowText.table(shown, now: TimeText.now())
    }
    guard cluster.output == .table || cluster.output == .wide else { return }
    for line in FlowText.omissions(nodes) { Terminal.print(line) }
    Terminal.print(FlowText.summary(nodes) ?? "this execution has no steps, hosts or children")
    if let parent = nodes.first?.parent, !parent.isEmpty {
      Terminal.print("to see its parent: clusterctl execution flow \(parent)")
    }
  }
}
