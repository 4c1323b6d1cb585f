import StateMachine
package import Units

/// Applied changes that the store does not have yet: the last change of each key, in key order.
///
/// New changes go to the active layer. The frozen layer is being written to the store, and can be
/// read until that is done. The layer written last stays as a cache for single keys, because most
/// reads are of recent records, such as the payload of a lease. A record that was inserted and
/// deleted within one layer is not written at all.
struct Overlay: Sendable {
  private var active = OverlayLayer()
  private var frozen: OverlayLayer?
  private var written: OverlayLayer?

  init() {}

  /// The number of changes since the last `freeze`, including those that will not be written.
  var count: Int { active.count }
  var bytes: Int { active.bytes }
  var isEmpty: Bool { active.count == 0 }
  var isFrozen: Bool { frozen != nil }
  /// The number of changes in the active and the frozen layer.
  var total: Int { active.count + (frozen?.count ?? 0) }

  mutating func put(_ changes: ChangeList) { active.put(changes) }

  /// Freezes the active layer and returns it. It stays readable until `markWritten`. O(1).
  ///
  /// - Precondition: no layer is frozen.
  mutating func freeze() -> OverlayLayer {
    precondition(frozen == nil, "the frozen layer must be written before another is frozen")
    var layer = OverlayLayer()
    swap(&layer, &active)
    frozen = layer
    return layer
  }

  /// Records that the frozen layer has been written to the store.
  mutating func markWritten() {
    written = frozen
    frozen = nil
  }

  /// Drops all layers, because the underlying store has been replaced.
  mutating func removeAll() {
    active = OverlayLayer()
    frozen = nil
    written = nil
  }

  /// The overlay's knowledge of a key.
  enum Known: Hashable, Sendable {
    case value(Bytes)
    case deleted
    /// The overlay does not have the key, so the store must be read.
    case unknown
  }

  func get(_ key: Bytes) -> Known {
    let key = OverlayKey(key)
    let known = active.get(key)
    if known != .unknown { return known }
    if let known = frozen?.get(key), known != .unknown { return known }
    return written?.get(key) ?? .unknown
  }

  /// An entry of a scan. A nil value means that the key was deleted, and hides the store's record.
  struct Item: Hashable, Sendable {
    var key: Bytes
    var value: Bytes?
  }

  /// Returns the entries of a range, starting at its lower end or, if `reversed`, at its upper end.
  /// Stops once `limit` values are found.
  mutating func scan(_ range: Keys.Range, reversed: Bool, limit: Int) -> [Item] {
    var newer = active.cursor(in: range, reversed: reversed)
    var older = frozen?.cursor(in: range, reversed: reversed)
    var found: [Item] = []
    var values = 0
    func isBefore(_ left: Bytes, _ right: Bytes) -> Bool {
      reversed ? KeyOrder.isBefore(right, left) : KeyOrder.isBefore(left, right)
    }
    while values < limit {
      let new = active.peek(&newer)
      var old: Item?
      if var cursor = older.take() {
        old = frozen?.peek(&cursor)
        older = cursor
      }
      let item: Item
      switch (new, old) {
      case (nil, nil): return found
      case (let one?, nil):
        item = one
        newer.step()
      case (nil, let one?):
        item = one
        older?.step()
      case (let new?, let old?):
        if new.key == old.key {
          item = new
          newer.step()
          older?.step()
        } else if isBefore(new.key, old.key) {
          item = new
          newer.step()
        } else {
          item = old
          older?.step()
        }
      }
      if item.value != nil { values += 1 }
      found.append(item)
    }
    return found
  }
}

/// The order of keys: by unsigned bytes, with a prefix sorting before longer keys.
package enum KeyOrder {
  @inline(__always)
  package static func isBefore(_ left: Bytes, _ right: Bytes) -> Bool {
    let shared = min(left.count, right.count)
    var index = 0
    while index < shared {
      let (one, other) = (left[index], right[index])
      if one != other { return one < other }
      index += 1
    }
    return left.count < right.count
  }
}
