/// A hash table that finds entries in an array by their keys, which only the array holds. It uses
/// open addressing with linear probing, and is at most half full. A cell has half of its key's
/// hash, so that a lookup hardly ever compares a wrong key, and growing compares none. Keys are
/// never removed, and there is no iteration.
struct KeyTable: Sendable {
  /// The upper half is the hash's upper half, the lower one the place plus one; 0 is empty.
  private var cells: ContiguousArray<UInt64> = []
  private var count = 0

  init() {}

  /// - Parameter hasKey: whether the entry at a place has the wanted key.
  @inline(__always)
  func find(_ hash: UInt64, where hasKey: (Int32) -> Bool) -> Int32? {
    guard count > 0 else { return nil }
    var cell = KeyTable.start(hash, cells.count)
    while cells[cell] != 0 {
      if let index = KeyTable.place(in: cells[cell], hash), hasKey(index) { return index }
      cell = (cell + 1) & (cells.count - 1)
    }
    return nil
  }

  /// Returns the place of a known key. Adds an unknown key with `place`, and returns nil.
  @inline(__always)
  mutating func find(_ hash: UInt64, orAdd index: Int32, where hasKey: (Int32) -> Bool) -> Int32? {
    if 2 * (count + 1) > cells.count { grow() }
    var cell = KeyTable.start(hash, cells.count)
    while cells[cell] != 0 {
      if let known = KeyTable.place(in: cells[cell], hash), hasKey(known) { return known }
      cell = (cell + 1) & (cells.count - 1)
    }
    cells[cell] = hash & 0xFFFF_FFFF_0000_0000 | UInt64(UInt32(bitPattern: index + 1))
    count += 1
    return nil
  }

  /// The first cell comes from the hash's upper half, which the cells hold, so that a table can
  /// grow without its keys. These 32 bits are enough: entries run out of places before they need
  /// more cells.
  @inline(__always)
  private static func start(_ hash: UInt64, _ size: Int) -> Int {
    Int(truncatingIfNeeded: hash >> 32) & (size - 1)
  }

  @inline(__always)
  private static func place(in cell: UInt64, _ hash: UInt64) -> Int32? {
    guard (cell ^ hash) >> 32 == 0 else { return nil }
    return Int32(bitPattern: UInt32(truncatingIfNeeded: cell)) - 1
  }

  private mutating func grow() {
    let old = cells
    cells = ContiguousArray(repeating: 0, count: max(64, old.count * 2))
    for cell in old where cell != 0 {
      var free = KeyTable.start(cell, cells.count)
      while cells[free] != 0 { free = (free + 1) & (cells.count - 1) }
      cells[free] = cell
    }
  }
}
