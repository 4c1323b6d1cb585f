import Queries
import Raft
import Replica
import StateMachine
import Units

/// A store of sorted runs without its own log: a crash keeps only the flushed runs. Each write is
/// already sorted and becomes a run; runs of similar size are merged.
struct SimulatedStore {
  private var runs: [[Change]] = []
  /// The number of `runs` that are on disk.
  private var flushed = 0
  /// The configurations that the log contained up to the last write and up to the last flush.
  private(set) var configurations: [PlacedConfiguration] = []
  private var flushedConfigurations: [PlacedConfiguration] = []

  mutating func write(_ changes: [Change], _ configurations: [PlacedConfiguration]) {
    self.configurations = configurations
    runs.append(changes)
    merge(from: flushed)
  }

  /// Writes the last change of each key.
  mutating func write(unsorted changes: [Change], _ configurations: [PlacedConfiguration] = []) {
    let newest = Dictionary(changes.map { ($0.key, $0) }) { _, later in later }
    write(newest.values.sorted { KeyOrder.isBefore($0.key, $1.key) }, configurations)
  }

  mutating func flush() {
    flushedConfigurations = configurations
    guard flushed < runs.count else { return }
    merge(from: 0)
    flushed = runs.count
  }

  /// A known bug: the applied index is flushed separately from the state.
  var flushesApart = false

  /// Simulates a crash of the process or of the machine. Both lose only the data in memory.
  mutating func crash() {
    if flushesApart, runs.count > flushed, let meta = runs.last?.first {
      runs.insert([meta], at: flushed)
      flushed += 1
    }
    runs.removeLast(runs.count - flushed)
    configurations = flushedConfigurations
  }

  /// The contents of a checkpoint: everything that was flushed.
  var checkpoint: SimulatedStore {
    var store = self
    store.crash()
    return store
  }

  private mutating func merge(from first: Int) {
    while runs.count >= first + 2, runs[runs.count - 1].count * 2 >= runs[runs.count - 2].count {
      let newer = runs.removeLast()
      let older = runs.removeLast()
      runs.append(SimulatedStore.merge(older, newer, dropsDeletes: runs.isEmpty))
    }
  }

  private static func merge(
    _ older: [Change], _ newer: [Change], dropsDeletes: Bool
  ) -> [Change] {
    var merged: [Change] = []
    merged.reserveCapacity(older.count + newer.count)
    var index = 0
    func add(_ change: Change) {
      if change.value != nil || !dropsDeletes { merged.append(change) }
    }
    for change in newer {
      while index < older.count, KeyOrder.isBefore(older[index].key, change.key) {
        add(older[index])
        index += 1
      }
      if index < older.count, older[index].key == change.key { index += 1 }
      add(change)
    }
    for change in older[index...] { add(change) }
    return merged
  }

  // MARK: Reading

  func read(_ read: StoreRead) -> StoreReadResult {
    switch read {
    case .get(let key):
      let records = get(key).map { [StoreRecord(key: key, value: $0)] } ?? []
      return StoreReadResult(records: records, isComplete: true)
    case .scan(let range, let reversed, let limit, let bytes):
      return scan(range, reversed: reversed, limit: limit, bytes: bytes)
    }
  }

  private func get(_ key: Bytes) -> Bytes? {
    for run in runs.reversed() {
      let index = SimulatedStore.first(notBefore: key, in: run)
      if index < run.count, run[index].key == key { return run[index].value }
    }
    return nil
  }

  private static func first(notBefore key: Bytes, in run: [Change]) -> Int {
    var low = 0
    var high = run.count
    while low < high {
      let middle = (low + high) / 2
      if KeyOrder.isBefore(run[middle].key, key) { low = middle + 1 } else { high = middle }
    }
    return low
  }

  private func scan(
    _ range: Keys.Range, reversed: Bool, limit: Int, bytes: Int
  ) -> StoreReadResult {
    var ranges = runs.map { run in
      SimulatedStore.first(
        notBefore: range.lower, in: run)..<SimulatedStore.first(notBefore: range.upper, in: run)
    }
    var records: [StoreRecord] = []
    var size = 0
    while let change = next(&ranges, reversed: reversed) {
      guard let value = change.value else { continue }
      if records.count >= limit || size >= bytes {
        return StoreReadResult(records: records, isComplete: false)
      }
      records.append(StoreRecord(key: change.key, value: value))
      size += change.key.count + value.count
    }
    return StoreReadResult(records: records, isComplete: true)
  }

  /// Returns the newest change of the next key, and removes that key from all ranges.
  private func next(_ ranges: inout [Range<Int>], reversed: Bool) -> Change? {
    var best: Change?
    // The newest run comes last, so that it wins for equal keys.
    for (number, range) in ranges.enumerated() where !range.isEmpty {
      let change = runs[number][reversed ? range.upperBound - 1 : range.lowerBound]
      if let other = best {
        let isWorse =
          reversed
          ? KeyOrder.isBefore(change.key, other.key) : KeyOrder.isBefore(other.key, change.key)
        if isWorse { continue }
      }
      best = change
    }
    guard let best else { return nil }
    for (number, range) in ranges.enumerated() where !range.isEmpty {
      let index = reversed ? range.upperBound - 1 : range.lowerBound
      guard runs[number][index].key == best.key else { continue }
      ranges[number] =
        reversed ? range.lowerBound..<range.upperBound - 1 : range.lowerBound + 1..<range.upperBound
    }
    return best
  }

  /// Loads the state machine from this store.
  func load(knows version: UInt32) throws -> StateMachine {
    var loader = StateMachine.Loader(knows: version)
    var ranges = runs.map { run in
      SimulatedStore.first(
        notBefore: Keys.decisions.lower, in: run)..<SimulatedStore.first(
          notBefore: Keys.decisions.upper, in: run)
    }
    while let change = next(&ranges, reversed: false) {
      if let value = change.value { try loader.add(change.key, value) }
    }
    return try loader.finish()
  }
}
