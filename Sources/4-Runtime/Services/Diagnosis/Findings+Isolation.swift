internal import Messages

extension Findings {
  /// Checks how well the nodes are protected from handlers on their built-in workers. A built-in
  /// worker has its node's name.
  var isolation: Finding? {
    // A worker that accepts no jobs has a finding of its own.
    let paused = facts.leaderWarnings.filter { $0.code == .workerFailed }.flatMap(\.subjects)
    let slots = facts.workers.filter { worker in
      !worker.isolation.isEmpty && !paused.contains(worker.name)
        && facts.members.contains { $0.name == worker.name }
    }
    guard !slots.isEmpty else { return nil }
    func lacking(_ words: String) -> String? {
      let names = slots.filter { !$0.isolation.contains { $0.hasPrefix(words) } }.map(\.name)
      return names.isEmpty ? nil : Findings.list(names.sorted())
    }
    guard let open = lacking("sandbox for every job") else {
      return .good("every handler on the nodes' built-in workers runs in a sandbox")
    }
    let remedy =
      lacking("sandbox") == nil
      ? "start the nodes with --worker-isolation sandbox"
      : "start the nodes with --workers 0, and run 'clusterd worker' as another user"
    if let exposed = lacking("the node's files hidden") {
      return .advice(
        "handlers on \(exposed) run without a sandbox and can access their node's files", remedy)
    }
    // This is the default, and is appropriate for trusted modules.
    return .good(
      """
      handlers on \(open) cannot see their node's files, but those outside a sandbox can stop \
      the node; unless you trust every module, \(remedy)
      """)
  }
}
