package import Definitions
import Messages
package import Units

/// The access target of each job. Queries take the directory to other threads. Unlike `JobTable`,
/// it changes only when a definition does, so sharing it rarely causes a copy.
package struct JobDirectory: Sendable {
  private var targets: [RecordID: AccessTarget] = [:]
  private var ids: [String: RecordID] = [:]
  private var withNotSelfRule: Set<RecordID> = []
  package var renamed = RenamedJobs()

  /// Whether any job bars its requesters from approving.
  var hasNotSelfRule: Bool { !withNotSelfRule.isEmpty }

  mutating func put(_ id: RecordID, _ definition: JobDefinition) {
    let hasRule = definition.policy.requests?.value.approval?.notSelf == true
    if hasRule != withNotSelfRule.contains(id) { withNotSelfRule.formSymmetricDifference([id]) }
    let target = definition.target
    guard targets[id] != target else { return }
    targets[id] = target
    ids[target.name] = id
  }

  mutating func add(_ rename: JobRename, of id: RecordID) {
    renamed.add(rename, of: id)
    (ids[rename.old], ids[rename.new]) = (nil, id)
    targets[id]?.name = rename.new
  }

  mutating func remove(_ id: RecordID) {
    withNotSelfRule.remove(id)
    if let target = targets.removeValue(forKey: id) { ids[target.name] = nil }
  }

  /// Records left over from a deleted job belong to the cluster.
  package func target(of job: RecordID) -> AccessTarget { targets[job] ?? .cluster }

  /// Returns the target of the job that a record names. A job that got the name after the record was
  /// created is a different job, so it does not count.
  func target(named name: String, in record: RecordID) -> AccessTarget {
    if let id = renamed.job(named: name, in: record) { return target(of: id) }
    guard let id = ids[name], renamed.latest[id]?.id ?? id < record else { return .cluster }
    return target(of: id)
  }

  /// The first parts of the system events that `subject` attributes to a record.
  static let subjects = ["job", "execution", "schedule", "listener", "module", "queue", "consumer"]

  /// Returns the record that a system event describes, or nil if it describes the cluster.
  func subject(ofSystemEvent name: String, _ key: String, _ id: RecordID) -> AccessTarget? {
    switch name.prefix(while: { $0 != "." }) {
    case "job", "execution", "schedule", "listener":
      target(named: String(key.prefix { $0 != "/" }), in: id)
    case "module": AccessTarget(module: key)
    case "queue": AccessTarget(queue: key)
    case "consumer": AccessTarget(name: key)
    default: nil
    }
  }

  package init() {}
}

extension JobDefinition {
  var target: AccessTarget { AccessTarget(module: module, queue: queue, name: name) }
}
