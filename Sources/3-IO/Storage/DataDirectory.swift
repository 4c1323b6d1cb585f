public import Journal
public import Units

/// The data directory of one node: its owner, its layout and its free space.
///
///     LOCK             locked while a process runs; contains its pid
///     identity         NodeIdentity
///     members          SavedMembership
///     log/             RaftLog
///     state/current    CurrentPointer
///     state/db-N/      the active state (RocksDB)
///     snapshots/       outgoing-INDEX-TERM/ and incoming-INDEX-TERM/
///     out              the reason why the node was removed or left, if it did
///     reserve          released in steps when the disk is full
///     damaged-N/       unreadable data that was set aside (`DataDirectory+Aside`)
///     staged/          StagedDirectory: the output of a restore or a recovery
///     origin           the source of restored or recovered data, for operators
///     before-recovery-N/   the data that a recovery replaced
///     before-conversion-N/ an earlier release's data (`DataDirectory+Conversion`)
///     pki/                 the node's certificate and keys, which outlast the other files
///     backups/             the node's daily backups, which do so too
public struct DataDirectory: ~Copyable {
  public let path: String
  public internal(set) var identity: NodeIdentity
  private let lock: OpenFile

  /// Locks the directory and reads its identity. In an empty directory, creates the lock and a new
  /// identity with `incarnation`, which the caller chose at random.
  ///
  /// On a full disk, this releases as much of the reserve as opening needs (see
  /// `Reserve.shrinkForOpening`).
  ///
  /// - Throws: `locked` (with the pid) if another process has the lock, `unreadable` if the
  ///   identity is unreadable (see `setAside(path:cluster:incarnation:)`), `foreign` if the
  ///   directory contains unrelated files, or `foreignFormat` if a release with another format
  ///   wrote it.
  public init(path: String, incarnation: Incarnation) throws(StorageError) {
    try System.makeDirectories(path)
    let lock = try DataDirectory.acquireLock(path)
    Reserve.shrinkForOpening(path)
    // The previous process may have ended between a rename and its sync. This process acts on what
    // it reads, so a power loss must not undo that rename.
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

  /// Sets the identity after staged contents have been activated.
  mutating func adopt(_ identity: NodeIdentity) { self.identity = identity }

  // MARK: Lock and identity

  static func acquireLock(_ path: String) throws(StorageError) -> OpenFile {
    let file = try OpenFile(path + "/LOCK", .create)
    guard file.lock() else { throw lockedError(file, path) }
    do throws(StorageError) {
      try file.resize(0)
      try file.write(Array("\(System.processID())\n".utf8), at: 0)
    } catch {
      // The pid is only informational, so a full disk must not keep the node from starting.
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
      advice: "stop that process, or use a separate data directory for this node")
  }

  private static func readIdentity(
    _ path: String, _ incarnation: Incarnation
  ) throws(StorageError) -> NodeIdentity {
    if let identity = try storedIdentity(path) { return identity }
    let identity = NodeIdentity(cluster: .none, node: NodeID(0), incarnation: incarnation)
    try write(identity, path)
    return identity
  }

  /// Returns the stored identity, or nil if the directory is empty.
  static func storedIdentity(_ path: String) throws(StorageError) -> NodeIdentity? {
    if let bytes = try System.contents(path + "/identity") {
      do throws(DecodingFailure) {
        return try NodeIdentity(decoding: bytes)
      } catch {
        if error.isForeignFormat {
          throw StorageError(
            code: .foreignFormat, what: "unsupported format in the data directory", path: path,
            cause: error.reason, advice: "use the release that wrote this directory")
        }
        throw StorageError(
          code: .unreadable, what: "cannot read the node identity in", path: path,
          cause: error.reason,
          advice: StorageError.rejoinOrRestore)
      }
    }
    let own = [
      "LOCK", "identity.tmp", "lost+found", "reserve", "members", "members.tmp", "pki", "backups",
    ]
    let others = try System.list(path).filter { !own.contains($0) }
    if others.contains("log") || others.contains("state") {
      throw StorageError(
        code: .unreadable,
        what: "cannot tell which node the data belongs to: the file 'identity' is missing from",
        path: path,
        advice: StorageError.rejoinOrRestore)
    }
    if let first = others.first(where: { !$0.hasPrefix("damaged-") }) {
      throw StorageError(
        code: .foreign, what: "found the unrelated file '\(first)' in the data directory",
        path: path,
        advice: "use an empty directory for this node")
    }
    return nil
  }

  static func write(_ identity: NodeIdentity, _ path: String) throws(StorageError) {
    try System.replace(
      path + "/identity", with: identity.encoded(), written: .identityWritten,
      renamed: .identityRenamed)
  }

  /// Records the cluster and the node that this directory belongs to. They can be set only once,
  /// but repeating the same call is allowed.
  ///
  /// - Throws: `foreign` if the directory already belongs to another cluster or node.
  public mutating func adopt(cluster: ClusterID, node: NodeID) throws(StorageError) {
    if identity.cluster == cluster && identity.node == node { return }
    let isOpen = identity.cluster == .none || identity.cluster == cluster && identity.isWiped
    guard isOpen else {
      throw StorageError(
        code: .foreign,
        what:
          """
          node \(node) of cluster \(cluster) cannot use the data of node \(identity.node) of \
          cluster \(identity.cluster) in
          """,
        path: path, advice: "use a separate data directory for each node of each cluster")
    }
    let adopted = NodeIdentity(cluster: cluster, node: node, incarnation: identity.incarnation)
    try DataDirectory.write(adopted, path)
    identity = adopted
  }

  /// Removes the outgoing snapshots of earlier processes, which can no longer be fetched.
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
  /// - Throws: The errors of `RaftLog.init`, including `foreign` if the log belongs to another
  ///   node. A node with its own identity but another node's log would vote and acknowledge entries
  ///   based on the other node's promises.
  public func openLog(_ options: RaftLog.Options = RaftLog.Options()) throws(StorageError)
    -> RaftLog
  {
    try RaftLog(
      directory: logDirectory, options: options, owner: identity.incarnation,
      isExpected: identity.node.rawValue != 0)
  }

  /// Returns the path of the active state. First finishes any installation that a crash
  /// interrupted, by removing state that the pointer does not name.
  ///
  /// - Throws: `unreadable` if the pointer is unreadable or names a missing directory, or `foreign`
  ///   if the state belongs to another node.
  public func stateDirectory() throws(StorageError) -> String {
    let state = path + "/state"
    try System.makeDirectories(state)
    let number = try currentNumber()
    // As in `init`, the pointer must be durable before any state that it does not name is removed.
    try System.syncDirectory(state)
    let current = "db-\(number)"
    for name in try System.list(state) where name.hasPrefix("db-") && name != current {
      try System.removeDirectory(state + "/" + name)
    }
    return state + "/" + current
  }

  func currentNumber() throws(StorageError) -> UInt64 {
    let state = path + "/state"
    guard let bytes = try System.contents(state + "/current") else {
      if try System.list(state).contains(where: { $0.hasPrefix("db-") }) {
        throw StorageError(
          code: .unreadable,
          what: "cannot locate the node's stored state: the file 'current' is missing from",
          path: state,
          advice: StorageError.rejoinOrRestore)
      }
      // The pointer is written before the directory is created, because a directory without a
      // pointer means that the pointer was lost. A store that does not exist yet counts as empty.
      try writePointer(to: 1)
      return 1
    }
    let pointer: CurrentPointer
    do throws(DecodingFailure) {
      pointer = try CurrentPointer(decoding: bytes)
    } catch {
      throw StorageError(
        code: .unreadable,
        what: "cannot locate the node's stored state: cannot read the file",
        path: state + "/current",
        cause: error.reason,
        advice: StorageError.rejoinOrRestore)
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

  /// Returns the path for an outgoing snapshot in the data directory at `path`. The next process
  /// removes that directory at startup.
  public static func outgoingDirectory(at position: LogPosition, in path: String) -> String {
    path + "/snapshots/outgoing-\(position.index)-\(position.term)"
  }

  /// Returns the path at which the data directory at `path` receives the snapshot at `position`.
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

  /// Activates a complete incoming snapshot and returns the new state directory. The active store
  /// must be closed. A crash at any point is safe. Before the pointer is renamed, the old state is
  /// active. Afterwards the new state is active, and the log must be reset (see
  /// `RecoveredLog.fit`).
  ///
  /// - Throws: `missing` if no snapshot at `position` was received.
  public func install(snapshotAt position: LogPosition) throws(StorageError) -> String {
    let source = incomingDirectory(at: position)
    guard System.exists(source + "/" + SnapshotReader.manifestName) else {
      throw StorageError(code: .missing, what: "cannot find the received snapshot", path: source)
    }
    return try activate(source)
  }

  /// Makes the closed store in a folder of `snapshots/` the active one, and returns its new path.
  public func activate(_ source: String) throws(StorageError) -> String {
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
  /// - Parameter what: "log" or "state", whichever names `other` as its owner.
  /// - Throws: `foreign` if `other` is a different incarnation.
  func checkOwns(_ what: String, of other: Incarnation, in path: String) throws(StorageError) {
    guard other != self else { return }
    throw StorageError(
      code: .foreign,
      what:
        """
        the identity file was written for one data directory (id \(self)), but another data \
        directory (id \(other)) is the source of the \(what) in
        """,
      path: path,
      advice:
        """
        the data directory mixes files of different nodes: put the matching files back, or move \
        the directory away and let the node join as a new member; nothing was changed
        """)
  }
}
