import Units

/// The directory of a log: its files, their names, and the name changes that a power cut could
/// undo.
struct LogDirectory {
  enum Name: Hashable {
    case segment(UInt64)
    case spare(Int)
    case ring
  }

  private struct Entry {
    var name: Name
    var inode: Int
  }

  private enum Change {
    case create(Name, Int)
    case rename(Name, Name)
    case remove(Name)
  }

  private var files: [SimulatedFile?] = []
  private var names: [Entry] = []
  private var durable: [Entry] = []
  /// The name changes that are not synced yet, in order.
  private var pending: [Change] = []

  // MARK: Files

  func inode(of name: Name) -> Int? { names.first { $0.name == name }?.inode }

  /// The segment numbers, in ascending order.
  var segments: [UInt64] {
    names.compactMap { if case .segment(let number) = $0.name { number } else { nil } }.sorted()
  }

  var spares: [Int] {
    names.compactMap { if case .spare(let number) = $0.name { number } else { nil } }.sorted()
  }

  func contents(_ inode: Int) -> Bytes { files[inode]?.cache ?? [] }

  /// Returns the bytes in a range, as a process would read them.
  func read(_ inode: Int, _ range: Range<Int>) -> ArraySlice<UInt8>? {
    guard let file = files[inode], range.upperBound <= file.cache.count else { return nil }
    return file.cache[range]
  }

  mutating func write(_ inode: Int, _ bytes: some Collection<UInt8>, at start: Int) {
    files[inode]?.write(bytes, at: start)
  }

  mutating func sync(_ inode: Int) { files[inode]?.sync() }

  mutating func failSync(_ inode: Int, _ generator: inout SeededGenerator) {
    files[inode]?.failSync(&generator)
  }

  mutating func flip(_ inode: Int, bit: UInt8, at offset: Int) {
    files[inode]?.flip(bit: bit, at: offset)
  }

  // MARK: Names

  /// Creates a file of zeros. The contents are on disk, but the name may still be lost.
  mutating func create(_ name: Name, size: Int) -> Int {
    files.append(SimulatedFile(size: size))
    change(.create(name, files.count - 1))
    return files.count - 1
  }

  mutating func rename(_ from: Name, to: Name) { change(.rename(from, to)) }

  mutating func remove(_ name: Name) { change(.remove(name)) }

  private mutating func change(_ change: Change) {
    LogDirectory.apply(change, to: &names)
    pending.append(change)
  }

  private static func apply(_ change: Change, to entries: inout [Entry]) {
    switch change {
    case .create(let name, let inode): entries.append(Entry(name: name, inode: inode))
    case .rename(let from, let to):
      entries.removeAll { $0.name == to }
      for index in entries.indices where entries[index].name == from { entries[index].name = to }
    case .remove(let name): entries.removeAll { $0.name == name }
    }
  }

  mutating func syncNames() {
    durable = names
    pending.removeAll()
    for inode in files.indices where !durable.contains(where: { $0.inode == inode }) {
      files[inode] = nil
    }
  }

  /// Simulates a power loss. The file system's journal keeps changes in order, so a prefix of them
  /// survives. Returns the number of torn sectors.
  mutating func losePower(_ generator: inout SeededGenerator, torn: UInt64) -> Int {
    if !pending.isEmpty {
      let kept = Int(generator.below(UInt64(pending.count + 1)))
      for change in pending.prefix(kept) { LogDirectory.apply(change, to: &durable) }
      names = durable
      pending.removeAll()
    }
    var tornSectors = 0
    for entry in names { tornSectors += files[entry.inode]?.losePower(&generator, torn: torn) ?? 0 }
    return tornSectors
  }
}
