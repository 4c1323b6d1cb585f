public import Journal
public import Units

/// Moves unreadable data out of the way, so that the node can start empty while the operator can
/// still inspect the data. `damaged-N/` holds the old identity, log, state and snapshots. The two
/// newest of these directories are kept.
extension DataDirectory {
  /// The number of `damaged-N` directories to keep. A new one replaces the oldest.
  public static let damagedDirectoryLimit = 2

  private static let moved = ["log", "state", "snapshots"]

  /// Moves the log, state and snapshots into `damaged-N/` and returns that path. The node restarts
  /// as `incarnation` in the same cluster, without a node number. The new identity is written
  /// first, so that the old incarnation never has an empty log. After a crash, the next start
  /// finishes the move. The log and the store must be closed.
  @discardableResult
  public mutating func setAside(incarnation: Incarnation) throws(StorageError) -> String {
    precondition(incarnation != identity.incarnation, "a wiped node must get a new incarnation")
    let next = NodeIdentity(
      cluster: identity.cluster, node: NodeID(0), incarnation: incarnation, isWiped: true)
    let target = try DataDirectory.moveToDamaged(path, next)
    identity = next
    return target
  }

  /// Like `setAside(incarnation:)`, but for a directory whose identity is unreadable. The node may
  /// then join only `cluster`.
  @discardableResult
  public static func setAside(
    path: String, cluster: ClusterID, incarnation: Incarnation
  ) throws(StorageError) -> String {
    let lock = try acquireLock(path)
    defer { withExtendedLifetime(lock) {} }
    return try moveToDamaged(
      path,
      NodeIdentity(
        cluster: cluster, node: NodeID(0), incarnation: incarnation, isWiped: true))
  }

  /// Moves only the state into `damaged-N/`, and keeps the node's identity. Use this if the log has
  /// every entry since the first one, so that the state can be rebuilt from it. The store must be
  /// closed.
  @discardableResult
  public func setStateAside() throws(StorageError) -> String {
    let target = try DataDirectory.newDamagedDirectory(path)
    try DataDirectory.move(["state"], path, target)
    return target
  }

  private static func moveToDamaged(
    _ path: String, _ identity: NodeIdentity
  ) throws(StorageError) -> String {
    let target = try newDamagedDirectory(path)
    if let old = try? System.contents(path + "/identity"), !old.isEmpty {
      // This copy is only for the operator, so it is harmless if a crash leaves it behind.
      let copy = try OpenFile(target + "/identity", .truncate)
      try copy.write(old, at: 0)
      try copy.sync()
    }
    try write(identity, path)
    try move(moved, path, target)
    return target
  }

  /// Finishes a move that a crash interrupted after the new identity was written. Anything that the
  /// node has created since then is removed. It holds no data, because no cluster has admitted the
  /// node yet.
  static func finishSettingAside(_ path: String) throws(StorageError) {
    let left = moved.filter { System.exists(path + "/" + $0) }
    guard !left.isEmpty else { return }
    let target: String
    if let newest = try numbers(path).last {
      target = path + "/damaged-\(newest)"
    } else {
      target = try newDamagedDirectory(path)
    }
    try move(left, path, target)
  }

  private static func move(
    _ names: [String], _ path: String, _ target: String
  ) throws(StorageError) {
    for name in names where System.exists(path + "/" + name) {
      if System.exists(target + "/" + name) {
        try System.removeDirectory(path + "/" + name)
      } else {
        try System.rename(path + "/" + name, to: target + "/" + name)
      }
      try Failpoint.hit(.asideMoved, path)
    }
    try System.syncDirectory(target)
    try System.syncDirectory(path)
  }

  /// Returns the directory into which damaged data is moved next. If a crash left the newest one
  /// without a log and a state, it is reused, so that it does not displace an older directory that
  /// has them.
  private static func newDamagedDirectory(_ path: String) throws(StorageError) -> String {
    var known = try numbers(path)
    if let newest = known.last {
      let target = path + "/damaged-\(newest)"
      if try System.list(target).allSatisfy({ $0 == "identity" }) { return target }
    }
    while known.count >= damagedDirectoryLimit {
      try System.removeDirectory(path + "/damaged-\(known.removeFirst())")
    }
    let target = path + "/damaged-\((known.last ?? 0) + 1)"
    try System.makeDirectories(target)
    return target
  }

  private static func numbers(_ path: String) throws(StorageError) -> [Int] {
    try System.list(path).compactMap { name in
      name.hasPrefix("damaged-") ? Int(name.dropFirst(8)) : nil
    }.sorted()
  }

  /// Returns the paths of the `damaged-N` directories, oldest first.
  public func aside() throws(StorageError) -> [String] {
    try DataDirectory.numbers(path).map { path + "/damaged-\($0)" }
  }

  // MARK: Saved membership

  /// Saves the members of the cluster, in case the node's other data becomes unreadable. An
  /// unchanged membership is not rewritten, so that a normal start needs no syncs.
  public func saveMembership(_ membership: SavedMembership) throws(StorageError) {
    let bytes = membership.encoded()
    if let there = try? System.contents(path + "/members"), there == bytes { return }
    try System.replace(
      path + "/members", with: bytes, written: .membersWritten, renamed: .membersRenamed)
  }

  /// Returns the membership that was saved last, or nil if it is missing or unreadable.
  public static func savedMembership(path: String) -> SavedMembership? {
    guard let bytes = try? System.contents(path + "/members") else { return nil }
    return try? SavedMembership(decoding: bytes)
  }
}
