import Journal
import Storage
import Synchronization
import Units

/// Holds the data directory's lock for the lifetime of the process, and serializes operations on
/// the directory. It may be used from any thread. The operations may block, so the event loop may
/// only ask for paths.
final class SynchronizedDirectory: Sendable {
  private let directory: Mutex<DataDirectory>
  let path: String

  init(_ directory: consuming sending DataDirectory) {
    path = directory.path
    self.directory = Mutex(directory)
  }

  func adopt(cluster: ClusterID, node: NodeID) throws(StorageError) {
    try directory.withLock { directory throws(StorageError) in
      try directory.adopt(cluster: cluster, node: node)
    }
  }

  /// Saves the cluster's members, which recovery uses if nothing else can be read.
  func saveMembership(_ membership: SavedMembership) throws(StorageError) {
    try directory.withLock { directory throws(StorageError) in
      try directory.saveMembership(membership)
    }
  }

  /// Writes a marker that prevents the node from taking part after its next start. If the marker
  /// cannot be written, the other members still reject the node.
  func markRemoved(_ why: NodeEnd) {
    directory.withLock { directory in
      do throws(StorageError) {
        try directory.markRemoved("\(why.code.rawValue)\n\(why.description)\n")
      } catch {}
    }
  }

  // The paths take no lock: another thread may hold it while it syncs files.

  func outgoingDirectory(at position: LogPosition) -> String {
    DataDirectory.outgoingDirectory(at: position, in: path)
  }

  func incomingDirectory(at position: LogPosition) -> String {
    DataDirectory.incomingDirectory(at: position, in: path)
  }

  /// Removes the files that interrupted snapshot streams left behind.
  func removeIncoming() {
    // Files that cannot be removed are tried again later.
    try? directory.withLock { directory throws(StorageError) in
      try directory.removeIncoming(except: nil)
    }
  }

  func activate(_ source: String) throws(NodeEnd) -> String {
    do {
      return try directory.withLock { directory throws(StorageError) in
        try directory.activate(source)
      }
    } catch { throw NodeEnd(error) }
  }

  func install(snapshotAt position: LogPosition) throws(NodeEnd) -> String {
    do {
      return try directory.withLock { directory throws(StorageError) in
        try directory.install(snapshotAt: position)
      }
    } catch { throw NodeEnd(error) }
  }
}

extension NodeEnd {
  init(_ error: StorageError) {
    let code: Code =
      switch error.code {
      case .locked: .temporary
      case .foreign, .foreignFormat, .damaged, .unreadable, .missing: .data
      case .io, .full, .tooLarge, .failed: .io
      }
    self.init(code, error.description)
  }
}
