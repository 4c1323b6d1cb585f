public import Journal
public import Units

/// The data directory of one node: its owner, its layout and its free space.
///
///     LOCK             held while a process runs; its text is the pid
///     identity         NodeIdentity
///     members          SavedMembership
///     log/             RaftLog
///     state/current    CurrentPointer
///     state/db-N/      the state in force, RocksDB
///     snapshots/       outgoing-INDEX-TERM/ and incoming-INDEX-TERM/
///     out              why the node takes no part any more, where it was removed or left
///     reserve          given up in steps when the disk is full
///     damaged-N/       what was set aside (`DataDirectory+Aside`)
///     staged/          StagedDirectory: what a restore or a recovery makes
///     origin           where a restored or recovered directory's contents are from, for people
///     before-recovery-N/   what a recovery replaced
public struct DataDirectory: ~Copyable {
  public let path: String
  public internal(set) var identity: NodeIdentity
  private let lock: OpenFile

  /// Locks the directory and reads its identity, or creates both in an empty one (with
  /// `incarnation`, which the caller drew at random).
  ///
  /// On a full disk this gives up as much of the reserve as opening needs
  /// (`Reserve.shrinkForOpening`).
  ///
  /// - Throws: `locked` with the pid, `unreadable` if the identity is (a wiped node:
  ///   `setAside(path:cluster:incarnation:)`), `foreign` if the directory holds other things,
  ///   `foreignFormat` if another version wrote it.
  public init(path: String, incarnation: Incarnation) throws(StorageError) {
    try System.makeDirectories(path)
    let lock = try DataDirectory.acquireLock(path)
    Reserve.shrinkForOpening(path)
    // The last process may have ended between a rename and its sync. This process acts on what it
    // reads, so a power loss must not undo it.
    try System.syncDirectory(path)
    try StagedDirectory.finishOrDiscard(path)
    let identity = try DataDirectory.readIdentity(path, incarnation)
    if identity.isWiped { try DataDirectory.finishSettingAside(path) }
    try DataDirectory.removeLeftovers(path)
    self.init(path: path, lock: lock, identity: identity)
  }

  init(path: String, lock: OpenFile, identity: NodeIdentity) {
    self.path = path
    self.lock = lock
    self.identity = identity
  }

  /// Sets the identity after staged contents were put in force.
  mutating func adopt(_ identity: NodeIdentity) { self.identity = identity }

  // MARK: Lock and identity

  static func acquireLock(_ path: String) throws(StorageError) -> OpenFile {
    let file = try OpenFile(path + "/LOCK", .create)
    guard file.lock() else { throw lockedError(file, path) }
    do throws(StorageError) {
      try file.resize(0)
      try file.write(Array("\(System.processID())\n".utf8), at: 0)
    } catch {
      // Only people read this text, so a full disk must not keep a node from starting.
      guard error.code == .full else { throw error }
    }
    return file
  }

  static func lockedError(_ file: OpenFile, _ path: String) -> StorageError {
    let text = String(decoding: (try? file.read(count: 32, at: 0)) ?? [], as: UTF8.self)
    let pid = text.prefix { $0.isNumber }
    let holder = pid.isEmpty ? "another process" : "process \(pid)"
    return StorageError(
      code: .locked, what: "\(holder) is using the data directory", path: path,
      advice: "stop it, or give this node a directory of its own")
  }

  private static func readIdentity(
    _ path: String, _ incarnation: Incarnation
  ) throws(StorageError) -> NodeIdentity {
    if let identity = try storedIdentity(path) { return identity }
    let identity = NodeIdentity(cluster: .none, node: NodeID(0), incarnation: incarnation)
    try write(identity, path)
    return identity
  }

  /// Nil if the directory is empty.
  static func storedIdentity(_ path: String) throws(StorageError) -> NodeIdentity? {
    if let bytes = try System.contents(path + "/identity") {
      do throws(DecodingFailure) {
        return try NodeIdentity(decoding: bytes)
      } catch {
        if error.isForeignFormat {
          throw StorageError(
            code: .foreignFormat, what: "the identity is \(error.reason):", path: path,
            advice: "start the version that wrote it")
        }
        throw StorageError(
          code: .unreadable, what: "the identity is unreadable (\(error.reason)), in", path: path,
          advice: "this node comes back as a new one, from the others, or from a backup")
      }
    }
    let own = [
      "LOCK", "identity.tmp", "lost+found", "reserve", "members", "members.tmp",
    ]
    let others = try System.list(path).filter { !own.contains($0) }
    if others.contains("log") || others.contains("state") {
      throw StorageError(
        code: .unreadable, what: "there is data and no identity in", path: path,
        advice: "this node comes back as a new one, from the others, or from a backup")
    }
    if let first = others.first(where: { !$0.hasPrefix("damaged-") }) {
      throw StorageError(
        code: .foreign, what: "\(first) is no part of a data directory, but lies in", path: path,
        advice: "give this node an empty directory")
    }
    return nil
  }

  static func write(_ identity: NodeIdentity, _ path: String) throws(StorageError) {
    try System.replace(
      path + "/identity", with: identity.encoded(), written: .identityWritten,
      renamed: .identityRenamed)
  }

  /// Records once which cluster and node this is. Repeating the same call is fine.
  ///
  /// - Throws: `foreign` if the directory already belongs to another cluster or node.
  public mutating func adopt(cluster: ClusterID, node: NodeID) throws(StorageError) {
    if identity.cluster == cluster && identity.node == node { return }
    let isOpen = identity.cluster == .none || identity.cluster == cluster && identity.isWiped
    guard isOpen else {
      throw StorageError(
        code: .foreign,
        what:
          "\(identity.node) of cluster \(identity.cluster), and not \(node) of \(cluster), owns",
        path: path, advice: "give each node of each cluster a directory of its own")
    }
    let adopted = NodeIdentity(cluster: cluster, node: node, incarnation: identity.incarnation)
    try DataDirectory.write(adopted, path)
    identity = adopted
  }

  /// Removes outgoing snapshots of earlier processes, which nobody can fetch.
  private static func removeLeftovers(_ path: String) throws(StorageError) {
    let snapshots = path + "/snapshots"
    for name in try System.list(snapshots) where name.hasPrefix("outgoing-") {
      try System.removeDirectory(snapshots + "/" + name)
    }
  }

  // MARK: State and snapshots

  public var logDirectory: String { path + "/log" }

  /// Opens the log, or creates an empty one if the node does not belong to a cluster yet.
  ///
  /// - Throws: as `RaftLog.init`; `foreign` if the log belongs to another node. If somebody
  ///   combined the identity of one node with the log of another, the node would vote and
  ///   acknowledge on the strength of the other's promises.
  public func openLog(_ options: RaftLog.Options = RaftLog.Options()) throws(StorageError)
    -> RaftLog
  {
    try RaftLog(
      directory: logDirectory, options: options, owner: identity.incarnation,
      isExpected: identity.node.rawValue != 0)
  }

  /// The path of the state in force. First finishes an installation that a crash interrupted: state
  /// that the pointer does not name is removed.
  ///
  /// - Throws: `unreadable` if the pointer is, or if it names a missing directory; `foreign` if the
  ///   state belongs to another node.
  public func stateDirectory() throws(StorageError) -> String {
    let state = path + "/state"
    try System.makeDirectories(state)
    let number = try currentNumber()
    // As in `init`: the pointer must be durable before the state that it does not name is removed.
    try System.syncDirectory(state)
    let current = "db-\(number)"
    for name in try System.list(state) where name.hasPrefix("db-") && name != current {
      try System.removeDirectory(state + "/" + name)
    }
    return state + "/" + current
  }

  private func currentNumber() throws(StorageError) -> UInt64 {
    let state = path + "/state"
    guard let bytes = try System.contents(state + "/current") else {
      if try System.list(state).contains(where: { $0.hasPrefix("db-") }) {
        throw StorageError(
          code: .unreadable, what: "there is state and no pointer to it in", path: state,
          advice: "this node comes back as a new one, from the others, or from a backup")
      }
      // The pointer is written before the directory, because a directory without a pointer means
      // that the pointer was lost. A store that does not exist yet is an empty one.
      try writePointer(to: 1)
      return 1
    }
    let pointer: CurrentPointer
    do throws(DecodingFailure) {
      pointer = try CurrentPointer(decoding: bytes)
    } catch {
      throw StorageError(
        code: .unreadable, what: "\(error.reason):", path: state + "/current",
        advice: "this node comes back as a new one, from the others, or from a backup")
    }
    try identity.incarnation.checkOwns("state", of: pointer.incarnation, in: state)
    return pointer.number
  }

  private func writePointer(to number: UInt64) throws(StorageError) {
    try System.replace(
      path + "/state/current",
      with: CurrentPointer(number: number, incarnation: identity.incarnation).encoded(),
      written: .installWritten, renamed: .installRenamed)
  }

  /// The path of a new directory for an outgoing snapshot of the data directory at `path`; the next
  /// process removes it at its start.
  public static func outgoingDirectory(at position: LogPosition, in path: String) -> String {
    path + "/snapshots/outgoing-\(position.index)-\(position.term)"
  }

  /// The path at which the data directory at `path` receives a snapshot at `position`.
  public static func incomingDirectory(at position: LogPosition, in path: String) -> String {
    path + "/snapshots/incoming-\(position.index)-\(position.term)"
  }

  func incomingDirectory(at position: LogPosition) -> String {
    DataDirectory.incomingDirectory(at: position, in: path)
  }

  /// Removes incoming snapshots except the one at `position`.
  public func removeIncoming(except position: LogPosition?) throws(StorageError) {
    var kept: String?
    if let position { kept = incomingDirectory(at: position) }
    for name in try System.list(path + "/snapshots") where name.hasPrefix("incoming-") {
      let directory = path + "/snapshots/" + name
      if directory != kept { try System.removeDirectory(directory) }
    }
  }

  /// Puts a complete incoming snapshot in force and returns the new state directory. The store in
  /// force must be closed. A crash at any point is safe: before the pointer's rename the old state
  /// is in force; after it the new one is, and the log must be reset (`RecoveredLog.fit`).
  ///
  /// - Throws: `missing` if no snapshot at `position` was received.
  public func install(snapshotAt position: LogPosition) throws(StorageError) -> String {
    let source = incomingDirectory(at: position)
    guard System.exists(source + "/" + SnapshotReader.manifestName) else {
      throw StorageError(code: .missing, what: "no received snapshot is", path: source)
    }
    let state = path + "/state"
    let number = try currentNumber() + 1
    let target = state + "/db-\(number)"
    try System.removeDirectory(target)
    try System.rename(source, to: target)
    try System.syncDirectory(state)
    try System.syncDirectory(path + "/snapshots")
    try Failpoint.hit(.installMoved, path)
    try writePointer(to: number)
    try System.removeDirectory(state + "/db-\(number - 1)")
    try Failpoint.hit(.installRemoved, path)
    return target
  }
}

extension Incarnation {
  /// - Parameter what: "log" or "state", whose files name `other` as their owner.
  /// - Throws: `foreign` if `other` is another incarnation.
  func checkOwns(_ what: String, of other: Incarnation, in path: String) throws(StorageError) {
    guard other != self else { return }
    throw StorageError(
      code: .foreign,
      what:
        "the \(what) of incarnation \(other) lies beside the identity of incarnation \(self), in",
      path: path,
      advice:
        "put back what belongs together, or move the data directory away and let the node join "
        + "anew; nothing was changed")
  }
}
