internal import GRPC
internal import NIOCore

/// Distinguishes the machine on which clusterctl runs from other machines.
enum ThisMachine {
  /// Returns the host of the member with this address, or nil if it is this machine.
  static func remoteHost(
    of member: String, endpoints: [Address], isOwn: (String) -> Bool = ThisMachine.has
  ) -> String? {
    guard let address = Address(member) else { return nil }
    guard address.isLoopback || ["0.0.0.0", "::"].contains(address.host) else {
      return isOwn(address.host) ? nil : address.host
    }
    // A loopback or wildcard address does not identify a machine, so use the endpoints instead.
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
