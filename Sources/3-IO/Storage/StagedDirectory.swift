public import Journal
internal import Units

/// New contents of a data directory, which are prepared next to the current ones and replace them
/// in one step.
///
///     staged/origin, identity, log/, state/, snapshots/    the new contents
///     staged/ready       commits the change; contains the destination of the old contents
///
/// A crash never leaves a mixture of old and new. If `ready` is missing, the next process that
/// opens the directory removes the staged contents. If it exists, that process finishes the moves,
/// each of which is safe to repeat. Everything stays within one directory, so that this directory
/// can be the mount point of a file system.
public struct StagedDirectory: Sendable {
  public let path: String

  /// The entries to move, in order. The identity comes last, because without it the directory
  /// belongs to no node.
  static let names = ["origin", "snapshots", "log", "state", "identity"]
  static let folder = "staged"

  public var logDirectory: String { path + "/log" }
  /// The directory that `state/current` names.
  public var stateDirectory: String { path + "/state/db-1" }

  /// Creates an empty staging directory, replacing any unfinished one.
  init(in directory: String) throws(StorageError) {
    path = directory + "/" + StagedDirectory.folder
    try System.removeDirectory(path)
    try System.makeDirectories(path + "/state")
    try System.makeDirectories(path + "/snapshots")
    try Failpoint.hit(.stagedBegun, directory)
  }

  /// Writes the small files. `origin` tells an operator where these contents come from.
  func write(_ identity: NodeIdentity, origin: String) throws(StorageError) {
    for (name, bytes) in [
      ("origin", Bytes(origin.utf8)), ("identity", identity.encoded()),
      ("state/current", CurrentPointer(number: 1, incarnation: identity.incarnation).encoded()),
    ] {
      let file = try OpenFile(path + "/" + name, .truncate)
      try file.write(bytes, at: 0)
      try file.sync()
    }
    for name in ["/state/db-1", "/state", "/log", "/snapshots", ""] {
      try System.syncDirectory(path + name)
    }
    try System.syncDirectory(System.parent(path))
    try Failpoint.hit(.stagedWritten, path)
  }

  /// Commits to the new contents, which can no longer be discarded afterwards.
  func makeReady(aside: String) throws(StorageError) {
    try System.replace(
      path + "/ready", with: Bytes(aside.utf8), written: .stagedWritten, renamed: .stagedReady)
  }

  /// Finishes the moves if the staged contents are ready, and removes them if not. The caller must
  /// hold the directory's lock.
  static func finishOrDiscard(_ directory: String) throws(StorageError) {
    let staged = directory + "/" + folder
    guard System.exists(staged) else { return }
    guard let text = try System.contents(staged + "/ready") else {
      try System.removeDirectory(staged)
      return try System.syncDirectory(directory)
    }
    let aside = String(decoding: text, as: UTF8.self)
    if !aside.isEmpty { try System.makeDirectories(directory + "/" + aside) }
    for name in names {
      let source = staged + "/" + name
      let target = directory + "/" + name
      // If the source is gone, it has already been moved and the target holds the new contents.
      guard System.exists(source) else { continue }
      if System.exists(target) {
        if aside.isEmpty {
          throw StorageError(
            code: .foreign,
            what: """
              cannot move the restored data from 'staged' into place, because '\(name)' already \
              exists in
              """,
            path: directory)
        }
        try System.rename(target, to: directory + "/" + aside + "/" + name)
        try System.syncDirectory(directory + "/" + aside)
        try Failpoint.hit(.stagedMoved, directory)
      }
      try System.rename(source, to: target)
      try System.syncDirectory(directory)
      try Failpoint.hit(.stagedMoved, directory)
    }
    try System.removeDirectory(staged)
    try System.syncDirectory(directory)
    try Failpoint.hit(.stagedEnded, directory)
  }
}

extension DataDirectory {
  /// Whether `path` contains a node's data, or staged data that is ready to be activated.
  public static func containsNode(_ path: String) -> Bool {
    System.exists(path + "/identity")
      || System.exists(path + "/" + StagedDirectory.folder + "/ready")
  }

  /// Locks `path`, which must be empty or missing, so that contents can be staged there. Does not
  /// write an identity. If `path` is rejected, nothing changes, with one exception: a restore that
  /// was interrupted after its contents were ready is finished, and the error says so.
  ///
  /// - Throws: `locked`, or `foreign` if the directory is not empty.
  public init(emptyAt path: String) throws(StorageError) {
    try DataDirectory.finishStaged(path)
    try DataDirectory.checkEmpty(path)
    try System.makeDirectories(path)
    let lock = try DataDirectory.acquireLock(path)
    try StagedDirectory.finishOrDiscard(path)
    try DataDirectory.checkEmpty(path, isLocked: true)
    self.init(
      path: path, lock: lock,
      identity: NodeIdentity(cluster: .none, node: NodeID(0), incarnation: Incarnation(0)))
  }

  private static func finishStaged(_ path: String) throws(StorageError) {
    guard System.exists("\(path)/\(StagedDirectory.folder)/ready") else { return }
    let lock = try DataDirectory.acquireLock(path)
    try withExtendedLifetime(lock) { () throws(StorageError) in
      try StagedDirectory.finishOrDiscard(path)
    }
    throw StorageError(
      code: .foreign,
      what: """
        the requested restore was not performed: an earlier, interrupted restore was completed \
        instead, so \(try owner(of: path)) now owns the data directory
        """,
      path: path,
      advice: "start that node to use the earlier restore, or restore into another directory")
  }

  /// Describes the node whose identity is in `path`.
  private static func owner(of path: String) throws(StorageError) -> String {
    guard let bytes = try System.contents(path + "/identity"),
      let identity = try? NodeIdentity(decoding: bytes)
    else { return "a node" }
    return "node \(identity.node) of cluster \(identity.cluster)"
  }

  /// - Parameter isLocked: Whether the caller holds the lock, in which case no other process can
  ///   hold it.
  private static func checkEmpty(
    _ path: String, isLocked: Bool = false
  ) throws(StorageError) {
    let advice = "choose a directory that is empty or does not exist; nothing was changed"
    if System.exists(path + "/identity") {
      let owner = try owner(of: path)
      let holder = isLocked ? nil : try DataDirectory.holder(of: path)
      throw StorageError(
        code: holder == nil ? .foreign : .locked,
        what:
          "\(owner)\(holder.map { ", running as \($0)," } ?? "") already owns the data directory",
        path: path,
        advice: advice)
    }
    let own = ["LOCK", "lost+found", "pki", "backups", StagedDirectory.folder]
    if let first = try System.list(path).first(where: { !own.contains($0) }) {
      throw StorageError(
        code: .foreign, what: "expected an empty directory, but found '\(first)' in", path: path,
        advice: advice)
    }
  }

  /// Describes the process that holds the directory's lock. Returns nil if no process does.
  static func holder(of path: String) throws(StorageError) -> String? {
    guard System.exists(path + "/LOCK") else { return nil }
    let file = try OpenFile(path + "/LOCK", .update)
    // This takes the lock briefly. Closing the descriptor releases it.
    if file.lock() { return nil }
    let pid = String(decoding: try file.read(count: 32, at: 0), as: UTF8.self)
      .prefix { $0.isNumber }
    return pid.isEmpty ? "another process" : "process \(pid)"
  }

  public func stage() throws(StorageError) -> StagedDirectory { try StagedDirectory(in: path) }

  /// Replaces the directory's contents with the staged ones, under `identity`. If there are old
  /// contents, moves them into `before-recovery-N/` and returns that path. Both the old and the
  /// staged store and log must be closed.
  public mutating func commit(
    _ staged: StagedDirectory, as identity: NodeIdentity, origin: String
  ) throws(StorageError) -> String? {
    try staged.write(identity, origin: origin)
    var aside = ""
    if System.exists(path + "/identity") {
      var number = 1
      while System.exists(path + "/before-recovery-\(number)") { number += 1 }
      aside = "before-recovery-\(number)"
    }
    try staged.makeReady(aside: aside)
    try StagedDirectory.finishOrDiscard(path)
    adopt(identity)
    return aside.isEmpty ? nil : path + "/" + aside
  }
}

extension DataDirectory {
  /// Removes staged contents that are not marked ready. If that fails, the next process that opens
  /// the directory removes them.
  public func discard(_ staged: StagedDirectory) {
    guard !System.exists(staged.path + "/ready") else { return }
    try? System.removeDirectory(staged.path)
  }
}
