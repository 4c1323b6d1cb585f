import Units

/// What bindings know of each job. A query takes it to other threads: unlike `JobTable` it changes
/// only with definitions, so sharing it rarely costs a copy.
struct JobDirectory: Sendable {
  private var targets: [RecordID: AccessTarget] = [:]
  private var ids: [String: RecordID] = [:]

  mutating func put(_ id: RecordID, _ definition: JobDefinition) {
    let target = definition.target
    guard targets[id] != target else { return }
    targets[id] = target
    ids[target.name] = id
  }

  mutating func remove(_ id: RecordID) {
    if let target = targets.removeValue(forKey: id) { ids[target.name] = nil }
  }

  /// What is left of a deleted job belongs to the cluster.
  func target(of job: RecordID) -> AccessTarget { targets[job] ?? .cluster }

  /// The job that a record names. A job that is newer than the record only has the same name.
  func target(named name: String, in record: RecordID) -> AccessTarget {
    guard let id = ids[name], id < record else { return .cluster }
    return target(of: id)
  }
}

extension JobDefinition {
  var target: AccessTarget { AccessTarget(module: module, queue: queue, name: name) }
}
