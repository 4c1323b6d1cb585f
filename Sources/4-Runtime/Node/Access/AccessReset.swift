public import Certificates
import Files
import GRPC
import Glibc
import Logging
import Messages
import NIOCore
import NIOPosix
public import Units

/// A request to restore admin access: a file in the data directory that carries the hash of a
/// token, which the node registers as an admin token. Anyone who can write to that directory could
/// replace the node's state anyway.
///
/// The hash is part of the file name, so concurrent requests do not interfere and a request is
/// never partly written.
public struct AccessReset: Sendable {
  let hash: ContentHash
  public let path: String

  private static let prefix = "access-reset-"

  public init(_ hash: ContentHash, in directory: String) {
    self.hash = hash
    path = "\(directory)/\(AccessReset.prefix)\(hash)"
  }

  public static func isDataDirectory(_ path: String) -> Bool { Files.exists(path + "/identity") }

  public func request() throws(CertificateProblem) { try FileWrite(path: path, content: []).run() }

  /// The node deletes the file when the token is committed.
  public var isPending: Bool { Files.exists(path) }

  /// Finds a request created by this process's user or by root. Other users' files are ignored,
  /// because they may have write access to the directory.
  static func find(in directory: String) -> AccessReset? {
    for name in Files.names(in: directory) where name.hasPrefix(prefix) {
      guard let hash = ContentHash(text: String(name.dropFirst(prefix.count))) else { continue }
      let reset = AccessReset(hash, in: directory)
      var file = stat()
      if unsafe lstat(reset.path, &file) == 0, file.st_uid == 0 || file.st_uid == geteuid() {
        return reset
      }
    }
    return nil
  }

  func remove() { _ = unsafe unlink(path) }
}

extension Node {
  /// Looks for a reset request and proposes it. After a crash before the file is deleted, the
  /// request is repeated and has no further effect.
  func checkForReset() {
    guard !accessWork.isResetting, isServing else { return }
    accessWork.isResetting = true
    let directory = options.dataDirectory
    pool.runIfActive(eventLoop: turn.eventLoop) { AccessReset.find(in: directory) }
      .assumeIsolated().whenSuccess { [weak self] reset in
        guard let self, end == nil else { return }
        if let reset { propose(reset) } else { accessWork.isResetting = false }
      }
  }

  private func propose(_ reset: AccessReset) {
    let request = Internal.ProposeRequest(node: options.name, adminTokenHash: reset.hash.bytes)
    proposeAtLeader(request) { [weak self] failure in
      guard let self, end == nil else { return }
      accessWork.isResetting = false
      if let failure { return logRefused(reset.path, failure.message) }
      logger.warning("the owner of the data directory created an admin token")
      // The pool has one thread, so the file is removed before the next search runs.
      _ = pool.runIfActive(eventLoop: turn.eventLoop) { reset.remove() }
    }
  }
}
