import GRPC
import Journal
import Raft
import Storage
import Units

/// Data of this node that cannot be read, and that neither truncating a torn tail nor fetching
/// entries can repair. All files are closed when it is thrown.
struct UnreadableData: Error {
  /// A message that describes the damage and names the file.
  var what: String
  /// Nil if the identity itself is unreadable.
  var identity: NodeIdentity?
  /// The log is undamaged and complete from its first entry, so only the state has to be rebuilt.
  var canRebuildState = false

  init(_ what: String, _ identity: NodeIdentity?, canRebuildState: Bool = false) {
    self.what = what
    self.identity = identity
    self.canRebuildState = canRebuildState
  }
}

/// Describes data that was moved aside, for the operator.
struct SetAsideData: Sendable {
  var why: String
  var path: String
  /// Whether the node keeps its identity and rebuilds its state from the log.
  var rebuildsState: Bool
}

/// Decides what to do about unreadable data: rebuild the state from the log, wipe the node so that
/// it joins again, or refuse to start. The only copy of data is never moved or deleted.
struct DamageResponse {
  private let path: String
  private let damage: UnreadableData
  private let membership: SavedMembership?
  private let otherAddresses: [Address]

  init(_ damage: UnreadableData, _ options: NodeOptions) {
    path = options.dataDirectory
    self.damage = damage
    membership = DamageResponse.ownMembership(path, damage.identity)
    otherAddresses = DamageResponse.otherAddresses(membership, options)
  }

  /// The saved membership, if it was written by this node.
  private static func ownMembership(_ path: String, _ identity: NodeIdentity?) -> SavedMembership? {
    guard let membership = DataDirectory.savedMembership(path: path) else { return nil }
    guard let identity, !identity.isWiped else { return membership }
    let isOwn =
      membership.cluster == identity.cluster && membership.node == identity.node
      && membership.incarnation == identity.incarnation
    return isOwn ? membership : nil
  }

  /// The addresses that a wiped node contacts: first the configured ones, then those of the saved
  /// members, because a founding node may have been started without `--join`.
  static func otherAddresses(_ membership: SavedMembership?, _ options: NodeOptions) -> [Address] {
    var all = options.join
    if let membership, let configuration = Configuration(decoding: membership.configuration) {
      for member in configuration.members where member.id != membership.node {
        if let address = Address(member.address), !all.contains(address) { all.append(address) }
      }
    }
    return all
  }

  private enum Copies {
    case here
    case elsewhere
    case unknown
  }

  /// Where copies of the data exist. If this node is the only voter in either half of the
  /// configuration, there are no other copies.
  private var copies: Copies {
    if damage.identity?.isWiped == true { return .elsewhere }
    guard let membership, let configuration = Configuration(decoding: membership.configuration),
      !configuration.voters.isEmpty
    else { return .unknown }
    let isSole = [configuration.voters, configuration.outgoing].contains { voters in
      !voters.isEmpty && voters.allSatisfy { $0.id == membership.node }
    }
    return isSole ? .here : .elsewhere
  }

  /// Moves unreadable data aside, so that the directory can be opened again.
  ///
  /// - Throws: an error that tells the operator what to do if the data must not be moved. Nothing
  ///   has been moved in that case.
  func setDataAside(_ incarnation: Incarnation) throws(NodeEnd) -> SetAsideData {
    if damage.canRebuildState {
      let movedTo = try onDisk { () throws(StorageError) in
        let directory = try DataDirectory(path: path, incarnation: incarnation)
        return try directory.setStateAside()
      }
      return SetAsideData(why: damage.what, path: movedTo, rebuildsState: true)
    }
    switch copies {
    case .here:
      throw NodeEnd(
        .data,
        """
        \(damage.what). This node is the only voter of its cluster, so no other node has a copy \
        of its data and nothing was moved. Restore a backup into an empty directory with \
        'clusterctl backup restore', or see what can be recovered with 'clusterctl recover \
        --data \(path) --inspect'
        """)
    case .unknown:
      throw NodeEnd(
        .data,
        """
        \(damage.what). It is not possible to tell from \(path) whether another node has a copy \
        of the data, so nothing was moved. If other nodes have the data, move the directory \
        away and start this node with --join. Otherwise, restore a backup into an empty \
        directory with 'clusterctl backup restore'
        """)
    case .elsewhere: break
    }
    guard !otherAddresses.isEmpty else {
      throw NodeEnd(
        .data,
        """
        \(damage.what). The other members have a copy of the data, but this node does not know \
        their addresses, so nothing was moved. Start this node with --join and the address of \
        another member
        """)
    }
    let movedTo = try onDisk { () throws(StorageError) in
      guard damage.identity != nil else {
        return try DataDirectory.setAside(
          path: path, cluster: membership?.cluster ?? .none, incarnation: incarnation)
      }
      var directory = try DataDirectory(path: path, incarnation: incarnation)
      return try directory.setAside(incarnation: incarnation)
    }
    return SetAsideData(why: damage.what, path: movedTo, rebuildsState: false)
  }

  private func onDisk<Value>(_ body: () throws(StorageError) -> Value) throws(NodeEnd) -> Value {
    do { return try body() } catch { throw NodeEnd(error) }
  }
}
