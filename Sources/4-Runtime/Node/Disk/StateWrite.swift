import Replica
import StateMachine
import Storage
import Units

/// Changes to be written to the state. The writing thread sorts them, since they may be
/// many megabytes and would block the event loop.
struct StateWrite: Sendable {
  let configurations: Bytes
  let changes: StoreChanges

  var sorted: SortedChanges {
    SortedChanges(count: changes.count + 1, bytes: configurations.count + changes.bytes) { visit in
      // This key sorts before all keys of the state machine.
      let (key, first) = (
        StoredConfigurations.key, ByteArena(StoredConfigurations.key + configurations)
      )
      visit(first, key.indices, key.count..<first.count)
      changes.forEachChange { row, arena in
        visit(arena, row.key, row.action == .delete ? nil : row.value)
      }
    }
  }
}
