import Definitions
import GRPC
import Messages
import StateMachine
import Units

/// The versions that a node supports, and the rule for which nodes may talk to each other.
///
/// The rule uses only what a running node announces. Stored data has no part in it, so a cluster whose
/// nodes are all restarted with this build elects a leader, however old its data is.
struct PeerVersions: Hashable, Sendable {
  /// The machine version of the oldest release that can run in one cluster with this build.
  static let oldestPeer = StateMachine.oldestVersion
  /// The header with `machineVersion`, in a handshake and in the response that accepts it.
  static let machineHeader = "carillon-machine-version"

  /// The version of the messages between nodes.
  var protocolVersion = Handshake.version
  /// The newest version of the state that the node can read and write.
  var machineVersion = StateMachine.newestVersion

  init(
    protocolVersion: UInt32 = Handshake.version,
    machineVersion: UInt32 = StateMachine.newestVersion
  ) {
    self.protocolVersion = protocolVersion
    self.machineVersion = machineVersion
  }

  /// Returns nil if a field is missing or not a number.
  init?(_ metadata: Metadata) {
    guard let protocolVersion = metadata["carillon-peer-version"].flatMap({ UInt32($0) }),
      let machineVersion = metadata[PeerVersions.machineHeader].flatMap({ UInt32($0) })
    else { return nil }
    self.init(protocolVersion: protocolVersion, machineVersion: machineVersion)
  }

  /// Returns the reason why a node with these versions cannot talk to a node with the versions
  /// `own`, whose cluster writes machine version `inForce`. Returns nil if it can.
  func rejection(own: PeerVersions, inForce: UInt32) -> String? {
    if protocolVersion != own.protocolVersion {
      let age = protocolVersion < own.protocolVersion ? "older" : "newer"
      return
        """
        the connecting node is \(age): it uses peer protocol version \(protocolVersion), but \
        the receiving node uses version \(own.protocolVersion); run the same release on both \
        nodes
        """
    }
    if machineVersion < inForce, inForce >= PeerVersions.oldestPeer {
      return """
        the connecting node runs \(PeerVersions.release(of: machineVersion)), which supports \
        machine versions up to \(machineVersion), but the cluster uses version \(inForce): upgrade \
        the node to the cluster's release
        """
    }
    return own.objection(to: machineVersion).map { "the connecting node \($0)" }
  }

  /// Returns the reason why a node with these versions does not work with a node that supports
  /// machine versions up to `other`, as a sentence without its subject. Returns nil if it does.
  func objection(to other: UInt32) -> String? {
    // Tests lower a node's own version in order to write old data.
    guard other < PeerVersions.oldestPeer, other < machineVersion else { return nil }
    return PeerVersions.objection(toRelease: PeerVersions.release(of: other))
  }

  /// Like `objection(to:)`, for a node that has answered a join request with `onlyAsks`. Nodes of 0.6.0
  /// announce their machine version only on their own streams, but they are the first whose answer
  /// has an address.
  static func objection(to answer: Internal.JoinResponse) -> String? {
    answer.address.isEmpty ? objection(toRelease: "a release before \(oldestRelease)") : nil
  }

  private static func objection(toRelease release: String) -> String {
    """
    runs \(release), but release \(Release.version) only works with nodes of \(oldestRelease) or \
    later: for a rolling upgrade, first upgrade all nodes to \(oldestRelease); otherwise, stop all \
    nodes and start them all with release \(Release.version)
    """
  }

  private static var oldestRelease: String { MachineVersion.releases[oldestPeer] ?? "" }

  private static func release(of version: UInt32) -> String {
    MachineVersion.releases[version].map { "release \($0)" } ?? "an unreleased build"
  }
}
