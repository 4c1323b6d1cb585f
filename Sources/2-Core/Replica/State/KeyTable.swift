/// A hash table that finds entries in an array by their keys, which only the array stores. It uses
/// open addressing with linear probing, and is at most half full. Each cell holds half of its key's
/// hash, so a lookup rarely compares a wrong key, and growing compares no keys. Keys are never
/// removed, and the table cannot be iterated.
struct KeyTable: Sendable {
  /// Each cell has the hash's upper half in its upper 32 bits, and the entry's index plus one in
  /// its lower 32 bits. 0 means empty.
  private var cells: ContiguousArray<UInt64> = []
  private var count = 0

  init() {}

  /// - Parameter hasKey: Whether the entry at an index has the wanted key.
  @inline(__always)
  func find(_ hash: UInt64, where hasKey: (Int32) -> Bool) -> Int32? {
    guard count > 0 else { return nil }
    var cell = KeyTable.start(hash, cells.count)
    while cells[cell] != 0 {
      if let index = KeyTable.index(in: cells[cell], hash), hasKey(index) { return index }
      cell = (cell + 1) & (cells.count - 1)
    }
    return nil
  }

  /// Returns the index of a known key. For an unknown key, adds it with `index` and returns nil.
  @inline(__always)
  mutating func find(_ hash: UInt64, orAdd index: Int32, where hasKey: (Int32) -> Bool) -> Int32? {
    if 2 * (count + 1) > cells.count { grow() }
    var cell = KeyTable.start(hash, cells.count)
    while cells[cell] != 0 {
      if let known = KeyTable.index(in: cells[cell], hash), hasKey(known) { return known }
      cell = (cell + 1) & (cells.count - 1)
    }
    cells[cell] = hash & 0xFFFF_FFFF_0000_0000 | UInt64(UInt32(bitPattern: index + 1))
    count += 1
    return nil
  }

  /// Returns the first cell to probe. It is derived from the hash's upper half, which the cells
  /// hold, so that the table can grow without its keys. These 32 bits are enough, because the
  /// indexes overflow before more cells are needed.
  @inline(__always)
  private static func start(_ hash: UInt64, _ size: Int) -> Int {
    Int(truncatingIfNeeded: hash >> 32) & (size - 1)
  }

  @inline(__always)
  private static func index(in cell: UInt64, _ hash: UInt64) -> Int32? {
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
