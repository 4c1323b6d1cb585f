extension Findings {
  /// What the handlers in the nodes' own slots can do to their nodes. Such a worker has its node's name.
  var isolation: Finding? {
    let slots = facts.workers.filter { worker in
      !worker.isolation.isEmpty && facts.members.contains { $0.name == worker.name }
    }
    guard !slots.isEmpty else { return nil }
    func lacking(_ words: String) -> String? {
      let names = slots.filter { !$0.isolation.contains { $0.hasPrefix(words) } }.map(\.name)
      return names.isEmpty ? nil : Findings.list(names.sorted())
    }
    guard let open = lacking("sandbox for every job") else {
      return .good("every handler in the nodes' slots runs in a sandbox")
    }
    let remedy =
      lacking("sandbox") == nil
      ? "start the nodes with --worker-isolation sandbox"
      : "start the nodes with --workers 0, and run 'clusterd worker' as another user"
    if let exposed = lacking("the node's files hidden") {
      return .warning("handlers on \(exposed) have no sandbox, and see their node's files", remedy)
    }
    // This is the default, and right for trusted modules.
    return .good(
      "handlers on \(open) do not see their node's files, but outside a sandbox they can stop it; "
        + "unless you trust every module, \(remedy)")
  }
}
