import Raft
import Replica
import StateMachine
import Storage
import Units

/// Failpoints above the storage layer. They make a node crash, fail or wait between a decision and
/// its effects. While no failpoint is armed, each check costs one memory load.
extension Node {
  /// Returns false if the node stopped here. An error at a failpoint stops it like a disk error.
  func passes(_ point: Failpoint) -> Bool {
    guard Failpoint.isArmed else { return true }
    do throws(StorageError) {
      try Failpoint.hit(point, options.dataDirectory)
      return true
    } catch {
      stopOnDiskError(error)
      return false
    }
  }

  /// Checks the failpoints that precede this effect.
  func passes(before effect: ReplicaEffect) -> Bool {
    guard Failpoint.isArmed else { return true }
    switch effect {
    case .persist(let persist, let payloads):
      for placed in persist.configurations {
        let isJoint = placed.configuration.isJoint
        if isJoint { membership.lastJoint = placed.index }
        guard passes(isJoint ? .jointAppend : .leaveAppend) else { return false }
      }
      return !payloads.contains(where: Node.containsFire) || passes(.fire)
    case .lease: return passes(.lease)
    case .yield: return passes(.applying)
    case .send(let message, _):
      guard case .timeoutNow = message.body else { return true }
      return passes(.transfer)
    default: return true
    }
  }

  /// Checks the failpoints at the end of a turn, before newly committed entries are applied.
  func passesCommit() -> Bool {
    guard Failpoint.isArmed, let replicaBox,
      replicaBox.read({ $0.raft.commitIndex }) > replicaBox.applied
    else { return true }
    if let joint = membership.lastJoint, joint <= replicaBox.read({ $0.raft.commitIndex }) {
      membership.lastJoint = nil
      guard passes(.jointCommitted) else { return false }
    }
    return passes(.committed)
  }

  private static func containsFire(_ payload: Bytes) -> Bool {
    guard var reader = CommandBatchReader(payload) else { return false }
    while let item = reader.next() {
      if item.kind == CommandKind.fire.rawValue { return true }
    }
    return false
  }
}
