import Definitions
import Units

/// Copies of the results that later members of a flow receive, so that they survive when retention
/// deletes a child. A top-level flow and its requeues share one store, which is deleted when none
/// of them holds it any more.
struct ResultStores: Sendable {
  private static let deletesPerEntry = 1_000

  /// Maps a store to its number of records. The records are numbered from 1.
  private var counts: [RecordID: UInt64] = [:]
  /// Maps a top-level parent to its store, for as long as the parent is live or a requeue could
  /// reuse some of its results.
  private var stores: [RecordID: RecordID] = [:]
  private var holders: [RecordID: Int] = [:]
  /// The stores that still have records but no holder.
  private var unused: Set<RecordID> = []

  var hasUnused: Bool { !unused.isEmpty }

  func store(of parent: RecordID) -> RecordID? { stores[parent] }

  static func key(_ store: RecordID, _ number: UInt64) -> Bytes {
    Keys.key(.flowResult, store.rawValue, number)
  }

  mutating func hold(_ store: RecordID, by parent: RecordID, _ output: inout ApplyOutput) {
    stores[parent] = store
    holders[store, default: 0] += 1
    output.put(Keys.key(.resultHolder, parent), Self.record(store.rawValue))
  }

  mutating func release(by parent: RecordID, _ output: inout ApplyOutput) {
    guard let store = stores.removeValue(forKey: parent) else { return }
    output.delete(Keys.key(.resultHolder, parent))
    holders[store, default: 1] -= 1
    guard holders[store] == 0 else { return }
    holders[store] = nil
    if counts[store] != nil { unused.insert(store) }
  }

  /// Stores a result, and returns the number of its record.
  mutating func add(_ value: Bytes, for parent: RecordID, _ output: inout ApplyOutput) -> UInt64 {
    guard let store = stores[parent] else { return 0 }
    let number = counts[store, default: 0] + 1
    counts[store] = number
    output.put(Keys.key(.resultStore, store), Self.record(number))
    output.insert(Self.key(store, number), value)
    return number
  }

  mutating func deleteUnused(_ output: inout ApplyOutput) {
    var budget = Self.deletesPerEntry
    for store in unused.sorted() {
      var count = counts[store] ?? 0
      while count > 0, budget > 0 {
        output.delete(Self.key(store, count))
        (count, budget) = (count - 1, budget - 1)
      }
      counts[store] = count == 0 ? nil : count
      guard count == 0 else { return output.put(Keys.key(.resultStore, store), Self.record(count)) }
      unused.remove(store)
      output.delete(Keys.key(.resultStore, store))
    }
  }

  private static func record(_ number: UInt64) -> Bytes {
    var record = RecordWriter(capacity: 12)
    record.byte(1)
    record.number(number)
    return record.bytes
  }

  mutating func load(holder: RecordID, _ record: inout RecordReader) {
    let store = record.id()
    stores[holder] = store
    holders[store, default: 0] += 1
  }

  /// Loads a store. The holders must be loaded first.
  mutating func load(store: RecordID, _ record: inout RecordReader) {
    counts[store] = record.number()
    if holders[store] == nil { unused.insert(store) }
  }

  var memoryLines: [String] {
    (stores.map { "result holder \($0) \($1) \(holders[$1] ?? 0)" }
      + counts.map { "result store \($0) \($1) \(unused.contains($0))" }).sorted()
  }
}
