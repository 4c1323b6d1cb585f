import Units

/// Maps record ids to their indexes in a slab. It uses open addressing with linear probing, and is
/// at most about half full. A cell holds only a 32-bit tag of its id, because the slab has the whole id.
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

  /// The bits of the hash below those of the partition, followed by the id's lowest three bits.
  private static func tag(of id: RecordID) -> UInt32 {
    UInt32(truncatingIfNeeded: hash(id) >> (32 - bits) & ~7 | id.rawValue & 7)
  }

  init() {}

  /// - Parameter idAt: returns the id at an index of the slab.
  @inline(__always)
  func index(of id: RecordID, idAt: (Int32) -> RecordID) -> Int32? {
    partitions[Self.partition(of: id)].index(of: Self.tag(of: id)) { idAt($0) == id }
  }

  /// - Precondition: `id` is not in the table.
  mutating func insert(_ id: RecordID, at index: Int32) {
    precondition(id != .none, "RecordID.none is not a valid key")
    partitions[Self.partition(of: id)].insert(Self.tag(of: id), at: index)
    count += 1
  }

  mutating func remove(_ id: RecordID, at index: Int32) {
    if partitions[Self.partition(of: id)].remove(Self.tag(of: id), at: index) { count -= 1 }
  }
}

private struct Partition: Sendable {
  private struct Cell: Sendable {
    var tag: UInt32 = 0
    var index: Int32 = -1
    var isEmpty: Bool { index < 0 }
  }

  private var cells: ContiguousArray<Cell> = []
  private var count = 0
  /// 32 - log2 of the number of groups of eight cells.
  private var shift: UInt32 = 32
  /// The partition doubles above this load, in units of 1/896 (from 29 to 57 %). Partitions fill
  /// evenly, so with a common limit all of them would double within the same few entries.
  private let maxLoad: Int

  init(number: Int) { maxLoad = 256 + number }

  @inline(__always)
  func index(of tag: UInt32, where matches: (Int32) -> Bool) -> Int32? {
    guard count > 0 else { return nil }
    let cell = cells[find(tag, where: matches)]
    return cell.isEmpty ? nil : cell.index
  }

  mutating func insert(_ tag: UInt32, at index: Int32) {
    if 896 * (count + 1) > maxLoad * cells.count { resize(to: max(16, cells.count * 2)) }
    cells[find(tag) { _ in false }] = Cell(tag: tag, index: index)
    count += 1
  }

  /// Returns whether the cell was present.
  mutating func remove(_ tag: UInt32, at index: Int32) -> Bool {
    guard count > 0 else { return false }
    var hole = find(tag) { $0 == index }
    if cells[hole].isEmpty { return false }
    count -= 1
    // Closes the gap: later cells move back, but never to before their start position (Knuth 6.4,
    // algorithm R).
    let mask = cells.count - 1
    var next = (hole + 1) & mask
    while !cells[next].isEmpty {
      let start = start(of: cells[next].tag)
      if (next &- start) & mask >= (next &- hole) & mask {
        cells[hole] = cells[next]
        hole = next
      }
      next = (next + 1) & mask
    }
    cells[hole] = Cell()
    // Shrinks when little is left after a burst of work.
    if cells.count > 512, 32 * count < cells.count { resize(to: cells.count / 8) }
    return true
  }

  @inline(__always)
  private func start(of tag: UInt32) -> Int { Int((tag >> shift) << 3 | tag & 7) }

  /// Returns the cell with this tag whose index matches, or else the first empty cell.
  @inline(__always)
  private func find(_ tag: UInt32, where matches: (Int32) -> Bool) -> Int {
    let mask = cells.count - 1
    var index = start(of: tag)
    while !cells[index].isEmpty, cells[index].tag != tag || !matches(cells[index].index) {
      index = (index + 1) & mask
    }
    return index
  }

  private mutating func resize(to size: Int) {
    let old = cells
    cells = ContiguousArray(repeating: Cell(), count: size)
    shift = UInt32(32 - (size / 8).trailingZeroBitCount)
    for cell in old where !cell.isEmpty { cells[find(cell.tag) { _ in false }] = cell }
  }
}
