import StateMachine
import Units

/// The attempt and log keys of ended executions that one retention step has read.
struct RetentionReads: Sendable {
  /// The maximum number of keys and of bytes that are read at once for each kind of record.
  static let maxKeys = 2_000
  static let maxBytes = 4 << 20

  private var keys: [RecordID: [Bytes]] = [:]
  /// The execution at which the reads reached a limit. It is the first execution that may have
  /// unread keys.
  private var edge: RecordID?

  static func parts(from first: RecordID, through last: RecordID) -> [StoreRead] {
    [Keys.Kind.attempt, .log].map { kind in
      .scan(
        Keys.Range(
          lower: Keys.key(kind, first),
          upper: Keys.starting(with: Keys.key(kind, last)).upper),
        reversed: false, limit: maxKeys, bytes: maxBytes)
    }
  }

  init(_ found: QueryRun.Found) {
    for records in found {
      var bytes = 0
      for record in records {
        guard let id = Keys.id(Bytes(record.key.prefix(9))) else { continue }
        keys[id, default: []].append(record.key)
        bytes += record.key.count + record.value.count
      }
      guard records.count >= RetentionReads.maxKeys || bytes >= RetentionReads.maxBytes,
        let last = records.last.flatMap({ Keys.id(Bytes($0.key.prefix(9))) })
      else { continue }
      edge = edge.map { min($0, last) } ?? last
    }
  }

  /// Returns nil if the execution's keys were not read.
  func item(_ id: RecordID, _ ended: FinishedExecution) -> RetainCommand.Item? {
    if let edge, id > edge { return nil }
    var item = RetainCommand.Item(
      execution: id, job: ended.job, keys: keys[id] ?? [], isWhole: id != edge)
    if ended.root != .none && item.isWhole {
      item.keys.append(Keys.key(.correlation, ended.root.rawValue, id.rawValue))
    }
    if item.isWhole { item.keys += ExecutionIndex.keys(of: id, ended) }
    return item
  }
}
