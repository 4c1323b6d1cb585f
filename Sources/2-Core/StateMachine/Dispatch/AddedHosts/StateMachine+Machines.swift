import Definitions
import Messages
import Units

/// Treats one machine as one host, whether a worker runs there or not, and however many names it has.
extension StateMachine {
  /// Applies the rules of this file to the hosts that existed before them.
  mutating func uniteMachines(_ output: inout ApplyOutput) {
    for host in hosts.added.all { passLabels(ofHost: host.name, &output) }
    for one in hosts.maintenance.all {
      for alias in aliases(of: one.host) { shareMaintenance(with: alias, &output) }
    }
  }

  /// Returns the labels that the workers of a host have in addition to their own.
  func labels(ofHost name: String) -> [Label] {
    version.follows(settled: .oneHostPerMachine) ? hosts.added[name]?.definition.labels ?? [] : []
  }

  /// Gives the current labels of an added host to its present and its departed workers.
  mutating func passLabels(ofHost name: String, _ output: inout ApplyOutput) {
    guard version.follows(settled: .oneHostPerMachine) else { return }
    let labels = labels(ofHost: name)
    sessions.set(hostLabels: labels, at: sessions(onHost: name), &output)
    flows.departed.set(hostLabels: labels, of: name, &output)
    if hosts.added[name] != nil { keepListed(name, &output) }
  }

  /// Returns the SSH account that a host keeps for the work that could run there before it got this
  /// worker. Without it, installing a worker would move that work to another account, often root.
  package func keptAccount(on worker: SessionState, for kind: ReadyIndex.KindName) -> String? {
    guard version.follows(settled: .oneHostPerMachine), let host = hosts.added[worker.hostLabel],
      let joined = hosts[host.name]?.listing?.joined, host.status.added <= joined,
      let requirements = kind.requirements, requirements.selectsAddedHosts,
      requirements.gap(of: host.identity, at: version) == nil,
      case let account = host.connection.usualAccount, !account.isEmpty,
      [account, "*"].contains(where: worker.capabilities.users.hasBytes(of:))
    else { return nil }
    return account
  }

  /// Whether a host has left its inventory, while its machine is still known under another name.
  func isFormerName(_ host: AddedHost) -> Bool {
    hasLeftInventory(host.name) && !aliases(of: host.name).allSatisfy(hasLeftInventory)
  }

  /// A host that has left its inventory has no groups, so `NOT group.db = true` would begin to match it.
  func hasLeftGroups(_ host: AddedHost, of selectors: [LabelSelector]) -> Bool {
    hasLeftInventory(host.name) && !selectors.contains { $0.namedHosts.contains(host.name) }
      && selectors.contains { TextSearch("group.", ignoresCase: false).isFound(in: $0.text) }
  }

  private func hasLeftInventory(_ name: String) -> Bool {
    !labels(ofHost: name).value(of: "import.left").isEmpty
  }

  /// Tells a machine's new name which boot jobs have started under another one.
  mutating func inheritBoots(_ name: String, _ output: inout ApplyOutput) {
    guard hosts[name]?.boots.isEmpty != false,
      let known = aliases(of: name).compactMap({ hosts[$0] }).first(where: { !$0.boots.isEmpty })
    else { return }
    var record = hosts[name] ?? HostRecord()
    (record.boots, record.nextJobs, record.seen) = (known.boots, known.nextJobs, time)
    hosts.put(record, named: name, &output)
  }

  /// Returns the other names of a host's machine, which are those with the same SSH address.
  package func aliases(of name: String) -> [String] {
    guard version.follows(settled: .oneHostPerMachine), !hosts.added.all.isEmpty,
      let own = hosts.added[name].map(\.address) ?? SSHAddress(name: name)
    else { return [] }
    // An address that is the name of another entry leads where that entry does.
    func resolved(_ address: SSHAddress) -> SSHAddress {
      address.plainName.flatMap { hosts.added[$0]?.address } ?? address
    }
    let machine = resolved(own)
    var names = hosts.added.all.filter { $0.address.map(resolved) == machine }.map(\.name)
    if let plain = machine.plainName, hosts.added[plain] == nil, knows(host: plain) {
      names.append(plain)
    }
    return names.filter { !$0.utf8.elementsEqual(name.utf8) }
  }
}
