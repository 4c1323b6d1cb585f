import Replica
import Storage
import Units

/// Changes to be written to the state. The writing thread sorts and copies them, since they may be
/// many megabytes and would block the event loop.
struct StateWrite: Sendable {
  let configurations: Bytes
  let changes: StoreChanges

  /// An upper bound.
  var bytes: Int { configurations.count + changes.bytes }

  func batch() -> StateBatch {
    var batch = StateBatch()
    batch.reserve(rows: changes.count + 1, bytes: bytes + StoredConfigurations.key.count)
    batch.put(StoredConfigurations.key, configurations)
    changes.forEachChange { key, value in
      if let value { batch.put(key, value) } else { batch.delete(key) }
    }
    return batch
  }
}
