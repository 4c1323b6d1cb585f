import GRPC
import Logging
import Storage
import Units

/// Slowly reads all blocks of the state, to find damage while other nodes still have the data.
/// Damage stops the node, as it does on any other read.
struct Scrub {
  /// The time from the start of one pass to the start of the next.
  static let interval = TimeSpan.seconds(86_400)

  /// The key to continue at; nil between two passes.
  var next: Bytes? = []
  var due = Monotonic.zero
  var isReading = false
}

extension Node {
  /// Verifies the next part. Called about once a second.
  func continueScrub() {
    guard let disk, let state = disk.state, replicaBox != nil, !maintenance.scrub.isReading,
      options.limits.scrubRate > .zero
    else {
      return
    }
    if maintenance.scrub.next == nil, turn.now >= maintenance.scrub.due {
      maintenance.scrub.next = []
    }
    guard let next = maintenance.scrub.next else { return }
    if next.isEmpty { maintenance.scrub.due = turn.now + Scrub.interval }
    maintenance.scrub.isReading = true
    let (inbox, generation) = (disk.inbox, disk.generation)
    state.verify(from: next, byteLimit: Int(options.limits.scrubRate.rawValue)) {
      inbox.post(.verified(generation, $0))
    }
  }

  func verified(_ generation: UInt64, _ result: Result<Bytes?, StorageError>) {
    maintenance.scrub.isReading = false
    // The result belongs to a state that a snapshot has replaced, so the pass starts again.
    guard generation == disk?.generation else {
      maintenance.scrub.next = []
      return
    }
    switch result {
    case .success(let next):
      maintenance.scrub.next = next
      if next == nil {
        logger.info("state verified", metadata: ["directory": "\(options.dataDirectory)"])
      }
    // Too many reads are queued: try again later.
    case .failure(let error) where error.code == .tooLarge: break
    case .failure(let error): stopOnDiskError(error)
    }
  }
}
