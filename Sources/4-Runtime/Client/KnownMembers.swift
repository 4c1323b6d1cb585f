public import GRPC

/// A cluster's ID and learned addresses, from which a later process can start.
public struct KnownMembers: Hashable, Sendable {
  /// The ID of the cluster.
  public var cluster: String
  /// The members' addresses, without those that the user specified.
  public var addresses: [Address]

  public init(cluster: String, addresses: [Address]) {
    self.cluster = cluster
    self.addresses = addresses
  }
}
