import Units

/// A layer's entries for one kind of key. Most keys arrive in ascending order, and cost one
/// comparison and an append. The others are found by hash until their order is needed.
struct KeyGroup: Sendable {
  /// The first byte of the group's keys.
  let kind: UInt8
  private(set) var sorted: [OverlayEntry] = []
  /// The entries that arrived out of order. All of them sort before the last entry of `sorted`.
  private var unsorted: [OverlayEntry] = []
  private var unsortedByKey = KeyTable()
  /// The index in `sorted` of the last replaced entry. Executions mostly start and end in the order
  /// of their ids, so the next replacement is usually the following entry.
  private var lastReplaced = 0

  init(kind: UInt8) { self.kind = kind }

  /// Adds or replaces an entry. Returns the entry whose row was replaced, or nil for a new key. A
  /// fresh entry stays fresh, because the store never had the replaced value.
  @inline(__always)
  mutating func put(_ entry: OverlayEntry, _ key: OverlayKey, _ arenas: [ByteArena])
    -> OverlayEntry?
  {
    if sorted.isEmpty || sorted[sorted.count - 1].compare(with: key, arenas) < 0 {
      sorted.append(entry)
      return nil
    }
    let next = lastReplaced + 1
    let isNext = next < sorted.count && sorted[next].compare(with: key, arenas) == 0
    if let index = isNext ? next : sortedIndex(of: key, arenas) {
      lastReplaced = index
      (sorted[index].row, sorted[index].arena) = (entry.row, entry.arena)
      return sorted[index]
    }
    let known = unsortedByKey.find(key.hash, orAdd: Int32(unsorted.count)) {
      unsorted[Int($0)].compare(with: key, arenas) == 0
    }
    guard let index = known.map(Int.init) else {
      unsorted.append(entry)
      return nil
    }
    (unsorted[index].row, unsorted[index].arena) = (entry.row, entry.arena)
    return unsorted[index]
  }

  func find(_ key: OverlayKey, _ arenas: [ByteArena]) -> OverlayEntry? {
    if let index = sortedIndex(of: key, arenas) { return sorted[index] }
    guard !unsorted.isEmpty else { return nil }
    return unsortedByKey.find(key.hash) { unsorted[Int($0)].compare(with: key, arenas) == 0 }
      .map { unsorted[Int($0)] }
  }

  private func sortedIndex(of key: OverlayKey, _ arenas: [ByteArena]) -> Int? {
    // Fast path for retention, which deletes keys that are far older than all others.
    guard !sorted.isEmpty, sorted[0].compare(with: key, arenas) <= 0 else { return nil }
    let index = lowerBound(key, arenas)
    return index < sorted.count && sorted[index].compare(with: key, arenas) == 0 ? index : nil
  }

  /// Returns the index in `sorted` of the first entry at or after `key`.
  func lowerBound(_ key: OverlayKey, _ arenas: [ByteArena]) -> Int {
    var (low, high) = (0, sorted.count)
    while low < high {
      let middle = (low + high) / 2
      if sorted[middle].compare(with: key, arenas) < 0 { low = middle + 1 } else { high = middle }
    }
    return low
  }

  /// Moves all entries into `sorted`. This takes O(n log n) for the unsorted entries and O(n) for
  /// the rest.
  mutating func sort(_ arenas: [ByteArena]) {
    guard !unsorted.isEmpty else { return }
    unsorted.sort { $0.isBefore($1, arenas) }
    // Merges from the end, so that entries before the first unsorted one do not move.
    var source = sorted.count - 1
    sorted += unsorted
    var target = sorted.count - 1
    for entry in unsorted.reversed() {
      while source >= 0, entry.isBefore(sorted[source], arenas) {
        sorted[target] = sorted[source]
        source -= 1
        target -= 1
      }
      sorted[target] = entry
      target -= 1
    }
    unsorted = []
    unsortedByKey = KeyTable()
  }
}
