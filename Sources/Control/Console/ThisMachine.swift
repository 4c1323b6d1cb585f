internal import GRPC
internal import NIOCore

/// Tells the machine on which clusterctl runs from others.
enum ThisMachine {
  /// The machine of a member with this address; nil if it is this one.
  static func remoteHost(
    of member: String, endpoints: [Address], isOwn: (String) -> Bool = ThisMachine.has
  ) -> String? {
    guard let address = Address(member) else { return nil }
    guard address.isLoopback || ["0.0.0.0", "::"].contains(address.host) else {
      return isOwn(address.host) ? nil : address.host
    }
    // Such an address names no machine, but the one by which the cluster is reached does.
    return endpoints.contains { $0.isLoopback || isOwn($0.host) } ? nil : endpoints.first?.host
  }

  /// Whether a name or an address belongs to one of this machine's interfaces.
  static func has(_ host: String) -> Bool {
    guard let ip = try? SocketAddress.makeAddressResolvingHost(host, port: 0).ipAddress else {
      return false
    }
    let devices = (try? System.enumerateDevices()) ?? []
    return Address(host: ip, port: 0).isLoopback || devices.contains { $0.address?.ipAddress == ip }
  }
}
