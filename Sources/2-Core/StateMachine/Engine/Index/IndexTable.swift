import Units

/// Maps record ids to their indexes in a slab. It uses open addressing with linear probing, and is
/// at most about half full.
///
/// The cluster generates the ids, so nobody can force collisions, and one multiplication spreads
/// them well enough. A `Dictionary` would pay for a stronger hash. Eight consecutive ids, such as
/// one entry creates, start in neighbouring cells, which costs one cache miss instead of eight. The
/// table has no order and is never iterated.
///
/// Its partitions grow independently, for the reason given at `PartitionedDictionary`.
struct IndexTable: Sendable {
  private var partitions = ContiguousArray((0..<1 << IndexTable.bits).map { Partition(number: $0) })
  private(set) var count = 0

  fileprivate static let bits: UInt64 = 8

  /// The upper bits of the hash select the partition, and the next bits select the position within
  /// it. Eight consecutive ids share both.
  fileprivate static func hash(_ id: RecordID) -> UInt64 {
    (id.rawValue >> 3) &* 0x9E37_79B9_7F4A_7C15
  }

  private static func partition(of id: RecordID) -> Int {
    Int(truncatingIfNeeded: hash(id) >> (64 - bits))
  }

  init() {}

  func index(of id: RecordID) -> Int32? { partitions[IndexTable.partition(of: id)].index(of: id) }

  /// - Precondition: `id` is not `RecordID.none`.
  mutating func set(_ id: RecordID, to index: Int32) {
    precondition(id != .none, "RecordID.none is not a valid key")
    if partitions[IndexTable.partition(of: id)].set(id, to: index) { count += 1 }
  }

  mutating func remove(_ id: RecordID) {
    if partitions[IndexTable.partition(of: id)].remove(id) { count -= 1 }
  }
}

private struct Partition: Sendable {
  private struct Cell: Sendable {
    /// `RecordID.none` for an empty cell.
    var id: RecordID
    var index: Int32
  }

  private var cells: ContiguousArray<Cell> = []
  private var count = 0
  /// 64 - log2 of the number of groups of eight cells.
  private var shift: UInt64 = 64
  /// The partition doubles above this load, in units of 1/896 (from 29 to 57 %). Partitions fill
  /// evenly, so with a common limit all of them would double within the same few entries.
  private let maxLoad: Int

  init(number: Int) { maxLoad = 256 + number }

  func index(of id: RecordID) -> Int32? {
    guard count > 0 else { return nil }
    let cell = cells[find(id)]
    return cell.id == .none ? nil : cell.index
  }

  /// Returns whether the id is new.
  mutating func set(_ id: RecordID, to index: Int32) -> Bool {
    if 896 * (count + 1) > maxLoad * cells.count { resize(to: max(16, cells.count * 2)) }
    let found = find(id)
    let isNew = cells[found].id == .none
    if isNew { count += 1 }
    cells[found] = Cell(id: id, index: index)
    return isNew
  }

  /// Returns whether the id was present.
  mutating func remove(_ id: RecordID) -> Bool {
    guard count > 0 else { return false }
    var hole = find(id)
    guard cells[hole].id != .none else { return false }
    count -= 1
    // Closes the gap: later cells move back, but never to before their start position (Knuth 6.4,
    // algorithm R).
    let mask = cells.count - 1
    var next = (hole + 1) & mask
    while cells[next].id != .none {
      let start = start(of: cells[next].id)
      if (next &- start) & mask >= (next &- hole) & mask {
        cells[hole] = cells[next]
        hole = next
      }
      next = (next + 1) & mask
    }
    cells[hole] = Cell(id: .none, index: 0)
    // Shrinks when little is left after a burst of work.
    if cells.count > 512, 32 * count < cells.count { resize(to: cells.count / 8) }
    return true
  }

  @inline(__always)
  private func start(of id: RecordID) -> Int {
    let group = (IndexTable.hash(id) << IndexTable.bits) >> shift
    return Int(truncatingIfNeeded: group << 3 | id.rawValue & 7)
  }

  /// Returns the cell that holds `id`, or the empty cell where it would be inserted.
  @inline(__always)
  private func find(_ id: RecordID) -> Int {
    let mask = cells.count - 1
    var index = start(of: id)
    while cells[index].id != id, cells[index].id != .none { index = (index + 1) & mask }
    return index
  }

  private mutating func resize(to size: Int) {
    let old = cells
    cells = ContiguousArray(repeating: Cell(id: .none, index: 0), count: size)
    shift = UInt64(64 - (size / 8).trailingZeroBitCount)
    for cell in old where cell.id != .none { cells[find(cell.id)] = cell }
  }
}
