import Certificates
import Definitions
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import Replica
import Sealing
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

  /// Returns the public half of the recovery key that the founder has made. Blocks.
  func founderRecoveryKey() -> String? {
    guard let text = try? machineDirectory?.read(.recoveryKey) else { return nil }
    return try? RecoveryKey(saved: String(decoding: text, as: UTF8.self)).publicKey
  }
}

/// Closes a new or restored cluster. Its founder serves no client and admits no member until then.
extension Node {
  /// The longest lifetime that a token can have.
  private static let founderTokenLifetime = TimeSpan.hours(24 * 3_660)

  public var isFounding: Bool { accessWork.founderToken != nil }

  /// Lets this leader raise the machine version within the next seconds.
  public func consentToRaise() { step(.consentToRaise) }

  /// Takes the next step. Each one can be repeated after a crash.
  func closeNewCluster() {
    guard let hash = accessWork.founderToken, !accessWork.isClosing, isLeading,
      machineVersion.follows(.enrolment)
    else { return }
    accessWork.isClosing = true
    guard !access.isOn || access.holder(of: .token(hash)) == nil else { return endFounding() }
    func owners(_ kind: CommandKind, _ body: Bytes) -> Command {
      Command(CommandHeader(kind, principal: BuiltInPrincipal.owner(options.name)), body: body)
    }
    var command = owners(
      .enableAccess,
      EnableAccessRequest(secretHash: hash.bytes, lifetime: Node.founderTokenLifetime).encoded())
    if hasOwnAuthority, let key = tls?.current.own?.keyHash, access.nodeKeys[options.name] != key {
      command = owners(.enrol, EnrolCommand.members([.init(options.name, key: key)]).encoded())
    } else if let key = accessWork.recoveryKey, settings?.backups.recoveryPublicKey != key {
      let update = UpdateSettingsRequest(
        settings: Settings(backups: BackupSettings(recoveryPublicKey: key)),
        updateMask: ["backups.recovery_public_key"])
      command = owners(.updateSettings, update.encoded())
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
