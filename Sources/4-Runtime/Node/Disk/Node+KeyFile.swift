import Certificates
import Files
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
public import Sealing
import Units

struct KeyWatch {
  var ring = KeyRing(reading: nil)
  /// The contents of the key files, for other nodes and for backups.
  var files = Internal.PrivateKeys()
  var hasRecoveryKey = false
  var isReading = false
  /// The callbacks that wait for the next read of the file.
  var waiting: [() -> Void] = []
}

extension NodeOptions {
  /// Whether the node makes or receives its key file by itself.
  public var ownsKeyFile: Bool {
    keyFile != nil && keyFile == machineDirectory?.path(of: .secretKeys)
  }

  fileprivate typealias Keys = (ring: KeyRing, files: Internal.PrivateKeys, hasRecoveryKey: Bool)

  /// The files are read last, so that they contain every key in the ring. Blocks.
  fileprivate func readKeys() -> Keys {
    let ring = KeyRing(reading: ownsKeyFile && !Files.exists(keyFile ?? "") ? nil : keyFile)
    let files = Internal.PrivateKeys(
      secrets: keyFile.flatMap { Files.readRegular($0, limit: 1 << 20) } ?? [],
      authority: (try? machineDirectory?.read(.authorityKey)) ?? [])
    return (ring, files, machineDirectory?.has(.recoveryKey) == true)
  }
}

/// Watches the file with the keys that encrypt secrets, which may change while the node runs.
extension Node {
  /// The keys from the file, at most two seconds out of date.
  public var keyRing: KeyRing { keyWatch.ring }

  /// The file with a new cluster's recovery key, if it is still on this node.
  public var recoveryKeyFile: String? {
    keyWatch.hasRecoveryKey ? options.machineDirectory?.path(of: .recoveryKey) : nil
  }

  /// Whether a restore would need the recovery key.
  public var hasPrivateKeys: Bool { keyWatch.files != Internal.PrivateKeys() }

  /// The first read is on the loop, so that no call finds the node without its keys.
  func watchKeyFile() {
    guard options.keyFile != nil else { return }
    use(options.readKeys())
    pollKeyFile()
  }

  /// Calls `next` once `keyRing` reflects the file's current contents. Only one read runs at a
  /// time.
  public func rereadKeyFile(then next: @escaping () -> Void) {
    keyWatch.waiting.append(next)
    readKeyFile()
  }

  private func pollKeyFile() {
    guard end == nil else { return }
    turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(2)) { [weak self] in
      guard let self, end == nil else { return }
      rereadKeyFile { [weak self] in self?.pollKeyFile() }
    }
  }

  private func readKeyFile() {
    guard !keyWatch.isReading, !keyWatch.waiting.isEmpty else { return }
    let (options, waiting) = (options, keyWatch.waiting)
    (keyWatch.isReading, keyWatch.waiting) = (true, [])
    pool.runIfActive(eventLoop: turn.eventLoop) { options.readKeys() }
      .assumeIsolated().whenComplete { [weak self] result in
        guard let self else { return }
        keyWatch.isReading = false
        if case .success(let keys) = result { use(keys) }
        for next in waiting { next() }
        readKeyFile()
      }
  }

  private func use(_ keys: NodeOptions.Keys) {
    let ring = keys.ring
    (keyWatch.files, keyWatch.hasRecoveryKey) = (keys.files, keys.hasRecoveryKey)
    guard ring.ids != keyRing.ids || ring.problem != keyRing.problem else { return }
    keyWatch.ring = ring
    if let problem = ring.problem {
      logger.warning("secrets are unavailable on this node", metadata: ["why": "\(problem)"])
    } else {
      let ids = ring.ids.map(\.description).joined(separator: ",")
      logger.info("loaded the key file", metadata: ["ids": "\(ids)"])
    }
  }
}
