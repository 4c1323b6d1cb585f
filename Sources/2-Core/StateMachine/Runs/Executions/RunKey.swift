import Definitions
import Messages
import Units

/// Derives the idempotency keys of scheduled runs from values that a backup contains, so that a restored
/// cluster repeats a run under the same key. The keys are stored, so later edits do not change them.
extension StateMachine {
  /// Returns nil while a worker of release 0.4.0 offers a launcher. Such a worker ignores the key, and
  /// the attempts of one execution must not have different keys.
  @inline(never)
  func runKey(ofSchedule index: Int, due: Instant) -> Hash128? {
    guard version.follows(settled: .runKeys) else { return nil }
    let launcher = LauncherName.feature(of: "")
    for session in sessions.sessions.indices {
      let features = sessions[session].capabilities.features
      // Every worker since release 0.5.0 has this feature.
      if features.contains(WorkerFeature.outputs.rawValue) { continue }
      if features.contains(where: { $0.utf8.starts(with: launcher.utf8) }) { return nil }
    }
    var record = RecordWriter()
    record.id(schedules[index].id)
    // The creation time tells clusters apart, because IDs repeat among them.
    record.time(schedules[index].created)
    record.time(due)
    return Hash128(of: record.bytes)
  }
}

extension JobPolicy {
  /// Only launchers receive the key, and a flow may contain one at any depth.
  @inline(__always)
  var needsRunKey: Bool { if case .some = flow { true } else { usesLauncher } }
}

extension [FlowMember] {
  /// Returns a member's key. It does not depend on the member's index, because a repeated run may find
  /// other hosts, or its items in another order. Equal items are numbered.
  func runKey(of index: Int, under parent: Hash128) -> Hash128 {
    var record = RecordWriter()
    record.hash(parent)
    record.byte(self[index].kind.rawValue)
    switch self[index].kind {
    case .steps, .hosts: record.text(self[index].name)
    case .items, .children:
      let input = self[index].input
      record.blob(input)
      record.number((0..<index).count { self[$0].input == input })
    }
    return Hash128(of: record.bytes)
  }
}
