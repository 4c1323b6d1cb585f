public import Certificates
import Files
import GRPC
import Glibc
import Logging
import Messages
import NIOCore
import NIOPosix
public import Units

/// A file in a data directory with the hash of a token, which the node makes an admin's. Whoever can
/// write there could replace the node's state anyway.
///
/// The hash is in the file's name, so several requests at once do not disturb each other, and none is
/// ever half written.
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

  /// A request by this process's user or by root. Others may be able to write to the directory.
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
  /// A crash before the file is deleted repeats the request, which then changes nothing.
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
      logger.warning("the owner of the data directory has made an admin token")
      // The pool has one thread, so the next search comes after this.
      _ = pool.runIfActive(eventLoop: turn.eventLoop) { reset.remove() }
    }
  }
}
