import StateMachine
import Units

/// One layer of the overlay: an array of entries, which are found by hash, and for each kind of key
/// (its first byte) the order of its entries. Most keys of a kind arrive in ascending order and are
/// appended to it. The others are kept unsorted until the order is needed.
struct OverlayLayer: Sendable {
  fileprivate struct Entry: Sendable {
    var key: Bytes
    var value: Bytes?
    /// The store never had a value for the key.
    var isFresh: Bool

    /// Inserted and deleted again: there is nothing to write, and nothing in the store to hide.
    var isVoid: Bool { isFresh && value == nil }
  }

  /// The 16 bytes behind a key's kind as two numbers, most significant byte first, with zeros
  /// behind the end of a shorter key. Two unequal ones have the order of their keys, and comparing
  /// them is much faster.
  private struct KeyPrefix {
    let first: UInt64
    let second: UInt64
    let place: Int32

    init(_ key: Bytes, place: Int32) {
      first = KeyPrefix.number(key, at: 1)
      second = KeyPrefix.number(key, at: 9)
      self.place = place
    }

    private static func number(_ key: Bytes, at start: Int) -> UInt64 {
      var number: UInt64 = 0
      for place in start..<start + 8 {
        number = number << 8 | (place < key.count ? UInt64(key[place]) : 0)
      }
      return number
    }
  }

  private struct KeyGroup: Sendable {
    var sorted: [Int32] = []
    var tail: [Int32] = []
  }

  private var entries: [Entry] = []
  private var places = KeyTable()
  /// By the first byte of the key.
  private var groups = [KeyGroup](repeating: KeyGroup(), count: 256)
  /// The size of keys and values, as an upper bound.
  private(set) var bytes = 0
  /// Whether it deleted a record that the store has, even if a later change wrote it again.
  private(set) var deletes = false

  var count: Int { entries.count }

  /// - Parameter expected: about how many keys will be added.
  init(expecting expected: Int = 0) {
    entries.reserveCapacity(expected)
    places = KeyTable(expecting: expected)
  }

  mutating func put(_ change: Change) {
    bytes += change.key.count + (change.value?.count ?? 0)
    let place = Int32(entries.count)
    let known = places.find(change.key, orAdd: place) { entries[Int($0)].key }
    if let known {
      // A fresh entry stays fresh: the store never had the value that is replaced here.
      entries[Int(known)].value = change.value
      if change.value == nil, !entries[Int(known)].isFresh { deletes = true }
      return
    }
    if change.value == nil { deletes = true }
    entries.append(
      Entry(key: change.key, value: change.value, isFresh: change.isFresh && change.value != nil))
    let group = Int(change.key.first ?? 0)
    if groups[group].tail.isEmpty {
      guard let last = groups[group].sorted.last,
        !KeyOrder.isBefore(entries[Int(last)].key, change.key)
      else {
        groups[group].sorted.append(place)
        return
      }
    }
    groups[group].tail.append(place)
  }

  func get(_ key: Bytes) -> Overlay.Known {
    guard let place = places.find(key, at: { entries[Int($0)].key }) else { return .unknown }
    return entries[Int(place)].value.map { .value($0) } ?? .deleted
  }

  /// Calls `body` for each change, in the order of the keys. O(n log n) in what came out of order,
  /// O(n) in the rest.
  func forEachChange(_ body: (_ key: Bytes, _ value: Bytes?) -> Void) {
    for group in groups {
      for place in order(of: group) where !entries[Int(place)].isVoid {
        body(entries[Int(place)].key, entries[Int(place)].value)
      }
    }
  }

  /// The keys and values of a layer that nobody reads any more.
  struct Retired: Sendable {
    fileprivate var entries: [Entry] = []

    var count: Int { entries.count }

    mutating func free(_ most: Int) {
      guard !entries.isEmpty else { return }
      if entries.count <= most { entries = [] } else { entries.removeLast(most) }
    }
  }

  consuming func retire() -> Retired { Retired(entries: entries) }

  private mutating func sort(_ group: Int) {
    guard !groups[group].tail.isEmpty else { return }
    groups[group] = KeyGroup(sorted: order(of: groups[group]))
  }

  /// The places of a group's entries, in the order of their keys.
  private func order(of group: KeyGroup) -> [Int32] {
    let sorted = group.sorted
    guard !group.tail.isEmpty else { return sorted }
    var tail = group.tail.map { KeyPrefix(entries[Int($0)].key, place: $0) }
    tail.sort { left, right in
      if left.first != right.first { return left.first < right.first }
      if left.second != right.second { return left.second < right.second }
      return KeyOrder.isBefore(entries[Int(left.place)].key, entries[Int(right.place)].key)
    }
    var merged: [Int32] = []
    merged.reserveCapacity(sorted.count + tail.count)
    var next = 0
    for place in tail.lazy.map(\.place) {
      while next < sorted.count,
        KeyOrder.isBefore(entries[Int(sorted[next])].key, entries[Int(place)].key)
      {
        merged.append(sorted[next])
        next += 1
      }
      merged.append(place)
    }
    merged.append(contentsOf: sorted[next...])
    return merged
  }

  /// A position in a range, which moves towards the other end.
  struct Cursor {
    fileprivate var group: Int
    fileprivate var offset: Int
    fileprivate let range: Keys.Range
    fileprivate let reversed: Bool
    fileprivate let lastGroup: Int

    mutating func step() { offset += reversed ? -1 : 1 }
  }

  mutating func cursor(in range: Keys.Range, reversed: Bool) -> Cursor {
    let first = Int(range.lower.first ?? 0)
    // The upper bound is exclusive, so with a bound of one byte the range ends in the group before.
    let last = range.upper.count == 1 ? Int(range.upper[0]) - 1 : Int(range.upper.first ?? 255)
    guard first <= last else {
      return Cursor(group: 1, offset: 0, range: range, reversed: false, lastGroup: 0)
    }
    for group in first...last { sort(group) }
    var cursor = Cursor(
      group: reversed ? last : first, offset: 0, range: range, reversed: reversed,
      lastGroup: reversed ? first : last)
    cursor.offset =
      reversed ? lowerBound(range.upper, last) - 1 : lowerBound(range.lower, first)
    return cursor
  }

  /// The entry at the position, which skips void ones; nil at the end of the range.
  func peek(_ cursor: inout Cursor) -> Overlay.Item? {
    while true {
      if cursor.reversed ? cursor.group < cursor.lastGroup : cursor.group > cursor.lastGroup {
        return nil
      }
      let sorted = groups[cursor.group].sorted
      guard cursor.offset >= 0, cursor.offset < sorted.count else {
        cursor.group += cursor.reversed ? -1 : 1
        let isInside =
          cursor.reversed ? cursor.group >= cursor.lastGroup : cursor.group <= cursor.lastGroup
        cursor.offset = cursor.reversed && isInside ? groups[cursor.group].sorted.count - 1 : 0
        continue
      }
      let entry = entries[Int(sorted[cursor.offset])]
      let isBeyond =
        cursor.reversed
        ? KeyOrder.isBefore(entry.key, cursor.range.lower)
        : !KeyOrder.isBefore(entry.key, cursor.range.upper)
      if isBeyond { return nil }
      if !entry.isVoid { return Overlay.Item(key: entry.key, value: entry.value) }
      cursor.step()
    }
  }

  /// The offset in the group of the first key at or after `key`.
  private func lowerBound(_ key: Bytes, _ group: Int) -> Int {
    let sorted = groups[group].sorted
    var low = 0
    var high = sorted.count
    while low < high {
      let middle = (low + high) / 2
      if KeyOrder.isBefore(entries[Int(sorted[middle])].key, key) {
        low = middle + 1
      } else {
        high = middle
      }
    }
    return low
  }
}
