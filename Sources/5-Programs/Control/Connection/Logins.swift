internal import Client
internal import GRPC
internal import Messages
internal import Units

extension Logins {
  static func required() throws(Problem) -> Logins {
    guard let ofUser else {
      throw Problem("cannot save the token because HOME is not set", status: .usage)
    }
    return ofUser
  }
}

extension Cluster {
  /// Returns the addresses in use, plus those of all members if the caller may see them.
  func knownAddresses() async -> [Address] {
    var members: [ClusterMember] = []
    // A busy node may be late to answer, or to learn of a token that was created a moment ago.
    for attempt in 0..<3 where members.isEmpty {
      if attempt > 0 { try? await Task.sleep(for: .milliseconds(500)) }
      let status: ClusterStatus? = try? await read(
        Methods.ClusterService.getStatus, GetStatusRequest(local: true))
      members = status?.members ?? []
    }
    if members.isEmpty {
      Terminal.warn([
        "cannot list the cluster's nodes, so your login has only the addresses that you gave: "
          + "to add the others, run 'clusterctl login' again"
      ])
    }
    // The loopback addresses of a remote cluster would reach unrelated programs on this machine.
    let isLocal = context.addresses.allSatisfy(\.isLoopback)
    return context.addresses
      + members.compactMap { Address($0.address) }
      .filter { options.isConfidential($0) && (isLocal || !$0.isLoopback) }
  }
}
