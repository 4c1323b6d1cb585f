import Queries
import StateMachine
import TestKit
import Testing
import Units

@testable import Replica

/// Compares the overlay over a store with one plain dictionary that always has the right values.
@Suite struct OverlayTests {
  struct Model {
    var generator: SeededGenerator
    var overlay = Overlay()
    var store: [Bytes: Bytes] = [:]
    var truth: [Bytes: Bytes] = [:]
    var pending: OverlayLayer?
    var written = 0
    var inserted: UInt64 = 0

    mutating func draw(_ bound: UInt64) -> UInt64 { generator.below(bound) }

    mutating func key() -> Bytes {
      Keys.key(draw(3) == 0 ? .live : .finished, draw(40))
    }

    mutating func change() {
      // A fresh key never existed before. All other changes may use any key.
      if draw(4) == 0 {
        inserted += 1
        // Keys mostly ascend, and some lie far before the others. Each occurs once.
        let key = Keys.key(.event, draw(3) == 0 ? 1_000_000 - inserted : 2_000_000 + inserted)
        guard truth[key] == nil, store[key] == nil, overlay.get(key) == .unknown else { return }
        put(Change(key: key, value: value(), isFresh: true))
        if draw(2) == 0 { put(Change(key: key, value: nil, isFresh: false)) }
        return
      }
      let key = key()
      put(Change(key: key, value: draw(3) == 0 ? nil : value(), isFresh: false))
    }

    mutating func value() -> Bytes { Bytes(repeating: UInt8(draw(256)), count: Int(draw(30)) + 1) }

    mutating func put(_ change: Change) {
      overlay.put(change)
      truth[change.key] = change.value
    }

    mutating func turn() {
      for _ in 0..<draw(20) { change() }
      if pending == nil, draw(3) == 0 {
        pending = overlay.freeze()
      } else if let layer = pending, draw(2) == 0 {
        // The writing thread sorts its copy after scans have sorted parts of the overlay's.
        let changes = layer.changes
        #expect(zip(changes, changes.dropFirst()).allSatisfy { KeyOrder.isBefore($0.key, $1.key) })
        #expect(layer.deletes || changes.allSatisfy { $0.value != nil })
        written += changes.count
        for change in changes { store[change.key] = change.value }
        // Reads must also be right after the write and before the overlay learns of it.
        check()
        overlay.markWritten()
        pending = nil
      }
      check()
    }

    mutating func check() {
      for _ in 0..<3 {
        let key = key()
        let found: Bytes? =
          switch overlay.get(key) {
          case .value(let value): value
          case .deleted: nil
          case .unknown: store[key]
          }
        #expect(found == truth[key])
      }
      let reversed = draw(2) == 0
      let limit = Int(draw(30)) + 1
      let range =
        draw(2) == 0
        ? Keys.all(draw(2) == 0 ? .event : .finished)
        : Keys.Range(lower: Keys.key(.live, draw(40)), upper: Keys.key(.finished, draw(40)))
      var merge = ScanMerge(
        range, reversed: reversed, limit: limit, bytes: 1 << 20,
        overlay: overlay.scan(range, reversed: reversed, limit: limit))
      var rounds = 0
      while !merge.add(read(merge.read)) { rounds += 1 }
      #expect(rounds < 100)
      var expected = truth.filter {
        !KeyOrder.isBefore($0.key, range.lower) && KeyOrder.isBefore($0.key, range.upper)
      }.map { StoreRecord(key: $0.key, value: $0.value) }
      expected.sort { reversed != KeyOrder.isBefore($0.key, $1.key) }
      #expect(merge.found == Array(expected.prefix(limit)))
    }

    /// Reads the store, which often returns less than was asked for.
    mutating func read(_ read: StoreRead) -> StoreReadResult {
      guard case .scan(let range, let reversed, let limit, _) = read else {
        return StoreReadResult(records: [], isComplete: true)
      }
      var all = store.filter {
        !KeyOrder.isBefore($0.key, range.lower) && KeyOrder.isBefore($0.key, range.upper)
      }.map { StoreRecord(key: $0.key, value: $0.value) }
      all.sort { reversed != KeyOrder.isBefore($0.key, $1.key) }
      let maximum = min(limit, Int(draw(8)) + 1)
      return StoreReadResult(
        records: Array(all.prefix(maximum)), isComplete: all.count <= maximum)
    }
  }

  @Test(arguments: Sample.oneIn(4, of: 0..<UInt64(40)))
  func overlayAndStoreAreReadAsOne(_ seed: UInt64) {
    var model = Model(generator: SeededGenerator(seed: seed))
    for _ in 0..<200 { model.turn() }
  }

  /// Keys that differ only in zeros at their end, or behind their 17th byte, are rare but allowed.
  @Test func keysOfAnyLengthAreWrittenInOrder() {
    let long = Bytes(repeating: 7, count: 17)
    let ends: [Bytes] = [[], [0], [0, 0], [1], [2], [255]]
    var keys: [Bytes] = [[7], [7, 0], [7, 0, 0], [7, 0, 1], [7, 1]]
    keys += ends.map { long + $0 }
    #expect(zip(keys, keys.dropFirst()).allSatisfy { $0.lexicographicallyPrecedes($1) })
    for step in [1, 2, 3, 5, 7] {
      var overlay = Overlay()
      for index in keys.indices {
        overlay.put(Change(key: keys[index * step % keys.count], value: [1], isFresh: true))
      }
      #expect(overlay.freeze().changes.map(\.key) == keys)
    }
  }

  @Test func recordDeletedBeforeTheFlushIsNeverWritten() {
    var overlay = Overlay()
    let key = Keys.key(.live, 7)
    overlay.put(Change(key: key, value: [1], isFresh: true))
    overlay.put(Change(key: key, value: [2], isFresh: false))
    overlay.put(Change(key: key, value: nil, isFresh: false))
    #expect(overlay.freeze().changes.isEmpty)
    // If the insertion is already being written, the deletion has to be written too.
    overlay.markWritten()
    overlay.put(Change(key: key, value: [1], isFresh: true))
    #expect(overlay.freeze().changes.count == 1)
    overlay.put(Change(key: key, value: nil, isFresh: false))
    #expect(overlay.get(key) == .deleted)
    overlay.markWritten()
    #expect(overlay.freeze().changes == [Change(key: key, value: nil, isFresh: false)])
  }

  /// Keys of any length that differ only behind their prefix, or by zeros at their end.
  @Test(arguments: 0..<20 as Range<UInt64>) func similarKeysAreToldApart(_ seed: UInt64) {
    var generator = SeededGenerator(seed: seed)
    var (overlay, truth) = (Overlay(), [Bytes: Bytes]())
    for round in UInt8(0)..<20 {
      var changes = ChangeList()
      for place in UInt8(0)..<20 {
        var key =
          [UInt8(1 + generator.below(2))] + Bytes(repeating: 0, count: Int(generator.below(28)))
        if generator.below(2) == 0 { key.append(0xFF) }
        changes.append(Change(key: key, value: [round, place], isFresh: false))
        truth[key] = [round, place]
      }
      overlay.put(changes)
      guard generator.below(4) == 0 else { continue }
      let found = overlay.scan(
        Keys.Range(lower: [1, 0, 0], upper: [2, 0]), reversed: true, limit: .max)
      let wanted = truth.keys.filter {
        !$0.lexicographicallyPrecedes([1, 0, 0]) && $0.lexicographicallyPrecedes([2, 0])
      }
      #expect(found.map(\.key) == wanted.sorted { $1.lexicographicallyPrecedes($0) })
    }
    #expect(truth.allSatisfy { overlay.get($0.key) == .value($0.value) })
    #expect(
      overlay.freeze().changes.map(\.key) == truth.keys.sorted { $0.lexicographicallyPrecedes($1) })
  }
}

extension Overlay {
  fileprivate mutating func put(_ change: Change) {
    var changes = ChangeList()
    changes.append(change)
    put(changes)
  }
}

extension OverlayLayer {
  fileprivate var changes: [Change] {
    var changes: [Change] = []
    forEachChange { changes.append(Change($0, in: $1)) }
    return changes
  }
}
