internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Gives a worker the name, the host and the labels of its credential, and keeps out a copy of its
/// machine. Only the leader opens sessions.
final class MachineBinding {
  /// For each worker's name, when a second machine was first and last refused.
  private var copies: [String: (first: Instant, last: Instant, host: String)] = [:]

  /// A machine that has rebooted is refused until its earlier connection has timed out.
  private static let patience = TimeSpan.seconds(30)
  private static let retention = TimeSpan.minutes(2)

  /// Returns the `Hello` with which to open the session, or nil if the caller is not a known machine.
  func bind(_ hello: Hello, of call: NodeCall, on node: Node) throws(Failure) -> Hello? {
    guard node.access.isOn else { return nil }
    func refusal(_ why: String) -> Failure {
      node.logRefusedWorker(why)
      return Failure(.permissionDenied, .permissionDenied, why)
    }
    guard let machine = node.access.machine(of: call.requester.principal.name) else {
      guard let name = Self.foreignHost(in: hello, of: call, on: node) else { return nil }
      throw refusal(
        "the host '\(name)' has a credential of its own: use that, or revoke 'worker-\(name)'")
    }
    let remedy = "create a new credential with 'clusterctl worker join-command'"
    guard machine.kind == .pool || machine.kind == .worker && hello.name == machine.name else {
      throw refusal("this credential belongs to '\(machine.name)': use that name, or \(remedy)")
    }
    // A worker can always say that it is short-lived, because that only makes it receive less.
    let own = hello.labels.filter { !machine.labels.contains($0) }
    if let label = own.first(where: { $0.key != "ephemeral" }) {
      let key = label.key.withoutNUL.prefix(bytes: 64)
      throw refusal(
        "the credential of '\(machine.name)' lacks this label '\(key)': remove it, or \(remedy)"
      )
    }
    var bound = hello
    bound.labels =
      machine.labels + own.filter { one in !machine.labels.contains { $0.key == one.key } }
    guard machine.kind == .worker else {
      // No host's name has an @, and flows find a workspace by its worker's name.
      bound.host =
        "\((hello.host.isEmpty ? hello.name : hello.host).prefix(bytes: 126))@\(machine.name)"
      bound.name = "\(hello.name.prefix(bytes: 126))@\(machine.name)"
      return bound
    }
    let label = machine.labels.first { $0.key == "host" }?.value
    let host = label ?? (machine.host.isEmpty ? machine.name : machine.host)
    if label == nil { bound.host = host }
    // Workers that an admin has started on one machine may share a name, but not a credential.
    let others = node.readMachine { $0.workers(onHost: host) } ?? []
    let isCopy = others.contains {
      $0.name == machine.name && node.isConnected($0.id)
        && (label != nil || $0.principal == call.requester.principal.name)
    }
    guard isCopy else { return bound }
    let now = node.wallClock
    copies = copies.filter { now - $1.last < Self.retention }
    copies[machine.name] = (copies[machine.name]?.first ?? now, now, call.requester.origin)
    throw refusal("another machine is connected as '\(machine.name)': if this is a copy, \(remedy)")
  }

  /// Returns the host that a worker with a plain token claims to be, if `join-command` has given that
  /// host its own credential. Tokens from release 0.6.0 name their host only in their principal.
  private static func foreignHost(in hello: Hello, of call: NodeCall, on node: Node) -> String? {
    let caller = call.requester.principal
    guard !caller.rights.hasEverywhere(.admin), !caller.name.hasPrefix(BuiltInPrincipal.node(""))
    else {
      return nil
    }
    let names = [hello.name, hello.labels.first { $0.key == "host" }?.value ?? hello.host]
    return names.map { $0.lowercased() }.first {
      caller.name != "worker-" + $0 && node.access.grantedRights(of: "worker-" + $0).has(.worker)
    }
  }

  func findings(of node: String, at now: Instant) -> [DiagnoseResponse] {
    copies.filter { now - $1.last < Self.retention && $1.last - $1.first >= Self.patience }
      .sorted { $0.key < $1.key }.map { name, copy in
        var finding = Finding.bad(
          "a second machine, at \(copy.host), claims to be the worker '\(name)', and is refused",
          """
          stop it, and join it under its own name. If it is not yours, run 'clusterctl worker \
          join-command \(name)' again, which replaces the credential
          """
        ).of(node, "machines")
        finding.subject = name
        return finding
      }
  }
}
