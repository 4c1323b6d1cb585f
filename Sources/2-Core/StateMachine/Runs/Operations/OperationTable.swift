public import Units

/// The running operations, and the most recently ended ones.
public struct OperationTable: Sendable {
  /// All operations, sorted by id.
  package private(set) var all: [OperationRecord] = []
  /// The ids of the running operations, sorted.
  public private(set) var running: [RecordID] = []

  static let maxRunning = 100
  /// The limit for a principal with a scoped role, who must not be able to fill all slots with slow
  /// backfills.
  static let maxRunningOfOne = 10
  static let maxEnded = 1_000

  init() {}

  private func index(of id: RecordID) -> Int { all.lowerBound(where: { $0.id < id }) }

  public subscript(id: RecordID) -> OperationRecord? {
    let index = index(of: id)
    return index < all.count && all[index].id == id ? all[index] : nil
  }

  /// - Precondition: a new operation has the highest id.
  mutating func put(_ operation: OperationRecord) {
    let index = index(of: operation.id)
    if index == all.count {
      all.append(operation)
      if operation.state == .running { running.append(operation.id) }
    } else {
      all[index] = operation
      if operation.state != .running { running.removeAll { $0 == operation.id } }
    }
  }

  /// If too many operations have ended, removes the one that ended first and returns its id.
  mutating func trim() -> RecordID? {
    guard all.count - running.count > OperationTable.maxEnded else { return nil }
    let ended = all.indices.lazy.filter { [all] in all[$0].state != .running }
    let first = ended.min { (all[$0].updated, $0) < (all[$1].updated, $1) }
    return first.map { all.remove(at: $0).id }
  }
}
