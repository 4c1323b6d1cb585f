import Definitions
import Messages
import Units

/// The options of the `ssh` launcher that select a machine.
struct SSHAddress: Hashable, Sendable {
  let host: Bytes
  private let route: [Bytes]

  init?(launcher: String, _ options: [Label]) {
    guard launcher == "ssh" else { return nil }
    let port = options.value(of: "port")
    host = Bytes(options.value(of: "host").utf8)
    route = [port.isEmpty ? "22" : port, options.value(of: "jump")].map { Bytes($0.utf8) }
  }

  /// The address of a host that is reached under its own name.
  init?(name: String) { self.init(launcher: "ssh", [Label("host", name)]) }

  /// The host's name, unless the address has a port or a jump host of its own.
  var plainName: String? {
    route == [Bytes("22".utf8), []] ? String(decoding: host, as: UTF8.self) : nil
  }
}

/// Applies a host's maintenance to the jobs that reach the host with an `ssh` launcher of their own.
extension StateMachine {
  func leads(_ address: SSHAddress, to host: String) -> Bool {
    address.host.elementsEqual(host.utf8) || hosts.added[host]?.address == address
  }

  func connects(_ kind: ReadyIndex.KindName, to host: String?) -> Bool {
    guard let host, let addresses = kind.requirements?.addresses else { return false }
    return addresses.contains { leads($0, to: host) }
  }

  /// Returns the maintenance that keeps this work from starting on any worker. O(maintenances).
  package func remoteMaintenance(holding kind: ReadyIndex.KindName) -> HostMaintenance? {
    guard kind.requirements?.addresses.isEmpty == false else { return nil }
    return hosts.maintenance.all.first {
      ($0.runs.isEmpty || !kind.outlastsDrain) && connects(kind, to: $0.host)
    }
  }
}
