import Certificates
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import StateMachine
import Units

extension NodeOptions {
  /// Returns the hash of the founder's token if the cluster has not been closed yet. Blocks.
  func founderToken() throws(NodeEnd) -> ContentHash? {
    guard let directory = machineDirectory, directory.has(.founding) else { return nil }
    guard let bytes = try? directory.read(.founding), let hash = ContentHash(bytes: bytes[...])
    else {
      throw NodeEnd(
        .data,
        "cannot read \(directory.path(of: .founding)): found the cluster in an empty directory")
    }
    return hash
  }
}

/// Closes a new or restored cluster. Its founder serves no client and admits no member until then.
extension Node {
  /// The longest lifetime that a token can have.
  private static let founderTokenLifetime = TimeSpan.hours(24 * 3_660)

  /// Takes the next step. Each one can be repeated after a crash.
  func closeNewCluster() {
    guard let hash = accessWork.founderToken, !accessWork.isClosing, isLeading,
      machineVersion.follows(.enrolment)
    else { return }
    accessWork.isClosing = true
    let own = options.tls?.ownHosts == nil ? nil : tls?.current.own
    guard !access.isOn || access.holder(of: .token(hash)) == nil else { return endFounding() }
    var command = Command(
      CommandHeader(.enableAccess, principal: BuiltInPrincipal.owner(options.name)),
      body: EnableAccessRequest(secretHash: hash.bytes, lifetime: Node.founderTokenLifetime)
        .encoded())
    if let own, access.nodeKeys[options.name] != own.keyHash {
      command = Command(
        CommandHeader(.enrol, principal: BuiltInPrincipal.owner(options.name)),
        body: EnrolCommand(founder: options.name, key: own.keyHash).encoded())
    }
    submit(command, for: nil) { [weak self] answer in
      guard let self, end == nil else { return }
      accessWork.isClosing = false
      if case .failure(let failure) = answer.result {
        return logger.warning(
          "cannot enable access control yet", metadata: ["why": "\(failure.message)"])
      }
      turn.atEnd { [weak self] in self?.closeNewCluster() }
    }
  }

  /// The file goes first, or a restart would undo what an admin has changed since.
  private func endFounding() {
    let directory = options.machineDirectory
    pool.runIfActive(eventLoop: turn.eventLoop) { try directory?.remove(.founding) }
      .assumeIsolated().whenComplete { [weak self] result in
        guard let self, end == nil else { return }
        if case .failure(let error) = result { return finish(NodeEnd(.io, "\(error)")) }
        (accessWork.founderToken, accessWork.isClosing) = (nil, false)
      }
  }
}
