internal import ArgumentParser
internal import Messages
internal import Units

struct HostImport: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "import", abstract: "Keep SSH hosts in step with an Ansible inventory.",
    discussion: """
      Each group becomes a label such as group.web=true. The flags apply to every host, but the \
      inventory's own values take precedence. A host that has left its source loses its groups, and \
      --prune removes it.

      Examples:
        ansible-inventory --list | clusterctl host import - --secret ssh/key --dry-run
        clusterctl host import inventory.json --secret ssh/key --with user=deploy
        clusterctl host import inventory.json --source production --prune
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(
    help: "The output of 'ansible-inventory --list', or - for standard input.", completion: .file())
  var file: String
  @Option(
    help: ArgumentHelp(
      "The name of the inventory (default: the source that its hosts have, or else the file's name).",
      valueName: "name"))
  var source: String?
  @Flag(help: "Remove the hosts that have left the source.") var prune = false
  @OptionGroup var confirmation: Confirmation
  @OptionGroup var flags: HostFlags
  @OptionGroup var applier: HostApplier

  func validate() throws {
    guard let source, !ImportPlan.isSourceName(source) else { return }
    throw ValidationError(
      "invalid --source \(JSON.string(source).encoded): use up to 63 letters, digits, '.', '_' and '-', "
        + "beginning with a letter or a digit")
  }

  func run(on cluster: Cluster) async throws {
    let listed = try await HostList.read("", on: cluster).items
    let (stored, given) = (HostApplier.definitions(of: listed), try flags.remembered())
    let text = try HostFile.text(file)
    func read(_ template: AddHostRequest?) throws -> AnsibleInventory {
      try AnsibleInventory(text, file: file) { key, name in
        ((stored[name] ?? template)?.labels ?? []).setting(given)["import.\(key)"]
      }
    }
    // The hosts reveal the source, whose settings decide how the variables of a new host are read.
    var inventory = try read(nil)
    if inventory.names.contains(where: { stored[$0] == nil }) {
      let own = try ImportPlan.source(of: inventory, file: file, named: source, among: stored)
      inventory = try read(ImportPlan.template(for: own, among: stored))
    }
    Terminal.warn(inventory.warnings)
    let unusable = Problem("the inventory has no usable host", status: .data)
    if inventory.names.isEmpty, !prune { throw unusable }
    let plan = try ImportPlan(
      inventory, file: file, source: source, isComplete: prune || source != nil, flags: flags,
      stored: stored)
    Terminal.warn(plan.warnings)
    if plan.hosts.isEmpty || inventory.hosts.isEmpty, !inventory.names.isEmpty { throw unusable }
    let (vanished, removed) = (plan.vanishedGroups(of: stored), prune ? plan.left.map(\.host) : [])
    let joined = plan.joinedGroups(of: stored)
    if !vanished.isEmpty || !removed.isEmpty || !joined.isEmpty {
      let jobs = try await cluster.allJobs()
      Terminal.warn(
        ImportPlan.warnings(vanished: vanished, removed: removed, joined: joined, jobs: jobs))
    }
    if inventory.names.isEmpty, !removed.isEmpty, !applier.dryRun {
      try confirmation.ask(
        "remove every host of the source '\(plan.source)', because the inventory is empty")
    } else if source == nil, plan.isPart, !removed.isEmpty, !applier.dryRun {
      try confirmation.ask("remove most hosts of the source '\(plan.source)'")
    }
    let away = Set(listed.filter { $0.connection != nil && $0.state == .away }.map(\.name))
    let hosts = plan.hosts
    var done = try await applier.store(
      hosts, over: stored, retesting: away, skipsRefused: true, on: cluster)
    // If no host was accepted, a flag is probably wrong, and a renamed host would be lost.
    if done.refusals.count < max(1, hosts.count) {
      done.refusals += try await retire(plan.left, over: stored, on: cluster)
    }
    Terminal.warn(done.refusals.count > 1 ? done.refusals.prefix(20).map(\.message) : [])
    try await applier.wait(for: done.tests, on: cluster)
    if let refusal = done.refusals.first { throw refusal }
  }

  /// Removes or marks the hosts that have left, and returns the cluster's refusals.
  private func retire(
    _ left: [AddHostRequest], over stored: [String: AddHostRequest], on cluster: Cluster
  ) async throws -> [Problem] {
    var (kept, refusals, quiet) = (prune ? [] : left, [Problem](), cluster)
    quiet.printsWarnings = false
    for host in prune ? left : [] {
      do {
        var line = "host \(host.host) would be removed"
        if !applier.dryRun {
          line = try await HostForget.forget(host.host, verb: "removed", on: quiet).line
        }
        Printer(format: cluster.output).tree(HostFile.entry(host), name: host.host) { [line] }
      } catch let problem as Problem where problem.status == .data {
        kept.append(host)
        refusals.append(problem)
      }
    }
    if !kept.isEmpty {
      Terminal.printError(
        "note: hosts that have left lose their groups, but --target all and exclusions still "
          + "select them; --prune removes them")
    }
    // The machines are probably gone, so the import does not wait for their connection tests.
    return try await refusals
      + applier.store(kept, over: stored, skipsRefused: true, on: cluster).refusals
  }
}
