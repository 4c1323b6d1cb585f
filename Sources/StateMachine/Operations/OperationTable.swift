public import Units

/// The operations that run, and the last ones that have ended.
public struct OperationTable: Sendable {
  /// Sorted by id.
  private(set) var all: [OperationRecord] = []
  /// Sorted.
  public private(set) var running: [RecordID] = []

  static let maxRunning = 100
  /// For a principal with a narrowed role, who must not take all places with slow backfills.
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

  /// Removes the operation that ended first if there are too many, and returns it.
  mutating func trim() -> RecordID? {
    guard all.count - running.count > OperationTable.maxEnded else { return nil }
    let ended = all.indices.lazy.filter { [all] in all[$0].state != .running }
    let first = ended.min { (all[$0].updated, $0) < (all[$1].updated, $1) }
    return first.map { all.remove(at: $0).id }
  }
}
