import Certificates
import Files
import GRPC
import Logging
import NIOCore
import NIOPosix
public import Sealing
import Units

struct KeyWatch {
  var ring = KeyRing(reading: nil)
  var isReading = false
  /// The callbacks that wait for the next read of the file.
  var waiting: [() -> Void] = []
}

/// Watches the file with the keys that encrypt secrets, which may change while the node runs.
extension Node {
  /// The keys from the file, at most two seconds out of date.
  public var keyRing: KeyRing { keyWatch.ring }

  /// The first read is on the loop, so that no call finds the node without its keys.
  func watchKeyFile() {
    guard let path = options.keyFile else { return }
    // A new member receives this file when it joins.
    if options.machineDirectory?.path(of: .secretKeys) != path || Files.exists(path) {
      use(KeyRing(reading: path))
    }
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
    let (path, waiting) = (options.keyFile, keyWatch.waiting)
    (keyWatch.isReading, keyWatch.waiting) = (true, [])
    pool.runIfActive(eventLoop: turn.eventLoop) { KeyRing(reading: path) }
      .assumeIsolated().whenComplete { [weak self] result in
        guard let self else { return }
        keyWatch.isReading = false
        if case .success(let ring) = result { use(ring) }
        for next in waiting { next() }
        readKeyFile()
      }
  }

  private func use(_ ring: KeyRing) {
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
