public import StateMachine
public import Units

/// The changes of one write to the store, one for each key. They are sorted when they are read,
/// which takes milliseconds and should therefore happen on the writer thread.
public struct StoreChanges: Sendable {
  let meta: Bytes
  let layer: OverlayLayer
  /// An injected bug for tests.
  var losesDeletes = false

  /// An upper bound on the number of changes.
  public var count: Int { layer.count + 1 }
  /// An upper bound on the size of the changes' keys and values.
  public var bytes: Int { layer.bytes + Keys.meta.count + meta.count }
  /// Whether the changes may delete a record of the store.
  public var deletes: Bool { layer.deletes }

  /// Calls `body` for each change in key order, with the arena that holds its bytes.
  public func forEachChange(_ body: (ChangeList.Row, ByteArena) -> Void) {
    // The meta record's key sorts before all others.
    var first = ChangeList()
    first.append(Change(key: Keys.meta, value: meta, isFresh: false))
    body(first.rows[0], first.arena)
    layer.forEachChange { row, arena in
      if row.action != .delete || !losesDeletes { body(row, arena) }
    }
  }

  public func sorted() -> [Change] {
    var changes: [Change] = []
    forEachChange { changes.append(Change($0, in: $1)) }
    return changes
  }
}
