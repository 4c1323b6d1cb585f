import GRPC
import Units

/// The links to the other members, sorted by ID. This is a class because closing a link ends its
/// calls, whose completions access the links again. That would trap inside a mutating method of a
/// struct.
final class Peers {
  private(set) var links: [PeerLink] = []
  /// A stream that another node has opened to this one.
  struct Inbound {
    var call: ServerCall
    /// The address at which the node says it listens.
    var address: String
    var lastMessageAt: Monotonic
  }

  /// Each node's last statement of its own address, with its `Node.addressIndex`.
  var claims: [NodeID: (address: Address, index: LogIndex)] = [:]
  /// The newest stream of each node.
  var inbound: [NodeID: Inbound] = [:]
  /// The newest stream of pulses from each node.
  var inboundPulses: [NodeID: ServerCall] = [:]
  /// Sends this node's pulses. Its connection to a peer never outlives that peer's link.
  let pulses: PulseThread
  /// The IP address from which each member opened its last stream. Its configured address may
  /// contain a host name instead.
  var hosts: [NodeID: String] = [:]

  init(pulseInterval: TimeSpan) { pulses = PulseThread(interval: pulseInterval) }

  func link(_ id: NodeID) -> PeerLink? { links.first { $0.peer == id } }

  /// Returns the node's stream if it has just carried a message, so that the node cannot have
  /// restarted elsewhere.
  func alive(_ id: NodeID, at now: Monotonic) -> Inbound? {
    inbound[id].flatMap { now - $0.lastMessageAt < .seconds(1) ? $0 : nil }
  }

  func add(_ link: PeerLink) {
    remove(link.peer)
    links.append(link)
    links.sort { $0.peer < $1.peer }
  }

  func remove(_ id: NodeID) {
    guard let index = links.firstIndex(where: { $0.peer == id }) else { return }
    pulses.run { $0.disconnect(id) }
    links.remove(at: index).close()
  }

  func closeAll() {
    pulses.run { $0.disconnectAll() }
    for link in exchange(&links, with: []) { link.close() }
  }
}
