import Definitions
import Units

/// Counts the executions that each chain of causes has led to, for as long as one of them is live.
/// The limit on this count stops runaway chains that the depth limit would not stop.
struct RootTable: Sendable {
  struct Root: Sendable, Hashable {
    /// The number of executions created under the root, not counting the root itself.
    var created: UInt64 = 0
    /// The number of those executions that are live, plus the chain's waiting events. Not stored.
    var live = 0
    /// Whether the store has a record for this root.
    var isStored = false
    /// Whether the current entry has changed this root.
    var isTouched = false
  }

  private var roots = PartitionedDictionary<RecordID, Root>()

  init() {}

  var count: Int { roots.count }

  subscript(root: RecordID) -> Root? {
    _read { yield roots[root] }
    _modify { yield &roots[root] }
  }

  subscript(root: RecordID, default fresh: Root) -> Root {
    _read { yield roots[root, default: fresh] }
    _modify { yield &roots[root, default: fresh] }
  }

  /// For tests.
  func all() -> [(key: RecordID, value: Root)] { roots.all() }

  func created(under root: RecordID) -> UInt64 { roots[root]?.created ?? 0 }

  mutating func hold(for event: EventRecord) {
    if event.root != event.id { roots[event.root, default: Root()].live += 1 }
  }

  static func encode(_ created: UInt64) -> Bytes {
    var record = RecordWriter(capacity: 12)
    record.byte(1)
    record.number(created)
    return record.bytes
  }

  static func decode(_ bytes: Bytes) -> UInt64? {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    let created = record.number()
    return record.isDamaged ? nil : created
  }
}

extension StateMachine {
  /// Marks a chain in which an execution was created or ended. Its record is written at the end of
  /// the entry.
  mutating func touch(root: RecordID) {
    guard let known = roots[root], !known.isTouched else { return }
    roots[root]?.isTouched = true
    entry.touchedRoots.append(root)
  }

  /// Keeps a chain's count while one of its events is waiting. Otherwise each wait would reset the
  /// chain's budget.
  mutating func holdChain(of event: EventRecord) {
    guard event.root != event.id else { return }
    roots.hold(for: event)
    touch(root: event.root)
  }

  mutating func releaseChain(of event: EventRecord) {
    guard event.root != event.id else { return }
    roots[event.root]?.live -= 1
    touch(root: event.root)
  }

  /// Writes the counts that this entry changed, and removes chains without live executions.
  mutating func writeChangedRoots(_ output: inout ApplyOutput) {
    for root in entry.touchedRoots {
      guard var known = roots[root] else { continue }
      known.isTouched = false
      let key = Keys.key(.root, root)
      guard known.live > 0 || executions.slot(of: root) != nil else {
        roots[root] = nil
        if known.isStored { output.delete(key) }
        continue
      }
      let value = RootTable.encode(known.created)
      if known.isStored { output.put(key, value) } else { output.insert(key, value) }
      known.isStored = true
      roots[root] = known
    }
  }
}
