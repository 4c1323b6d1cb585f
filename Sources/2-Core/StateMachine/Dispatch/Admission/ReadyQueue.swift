package import Units

/// The ready executions of one job version, sorted by priority, original due time and id.
///
/// There is one sorted deque for each priority. Most items arrive at the end and leave at the
/// front, so both operations cost O(1). A retry keeps its position near the front. A cancelled item
/// stays in the deque as a stale item until it reaches the front or half of all items are stale.
package struct ReadyQueue: Sendable {
  package struct Item: Sendable, Hashable {
    var due: Instant
    var id: RecordID
    package var slot: Int32
    /// Set by `insert`. An item becomes stale when its execution's priority changes.
    var priority: UInt8 = 0
    var hasKeys = false
    var isSuspect = false

    @inline(__always)
    static func < (left: Item, right: Item) -> Bool {
      left.due != right.due ? left.due < right.due : left.id < right.id
    }
  }

  /// Indexed by priority - 1.
  private var levels: [ChunkedDeque<Item>]
  /// The number of items that are still ready.
  package private(set) var count = 0
  /// The earliest due time of the ready items, or the distant future if there are none.
  package private(set) var oldest = Instant.distantFuture
  private var stored = 0 { didSet { maximum = max(maximum, stored) } }
  /// The highest value of `stored` since the deques were created.
  private var maximum = 0

  static let priorities = 9

  init() { levels = Array(repeating: ChunkedDeque(), count: ReadyQueue.priorities) }

  /// Takes O(1) at either end. For other positions, see `ChunkedDeque.insert`. An item that returns
  /// while its stale copy is still stored reuses that copy.
  mutating func insert(_ item: Item, priority: UInt8) {
    precondition((1...9).contains(priority), "priority must be between 1 and 9, but is \(priority)")
    let level = Int(priority) - 1
    var item = item
    item.priority = priority
    count += 1
    oldest = min(oldest, item.due)
    guard let last = levels[level].last, !(last < item) else {
      levels[level].append(item)
      stored += 1
      return
    }
    let index = levels[level].lowerBound(where: { $0 < item })
    if index < levels[level].count && levels[level][index] == item { return }
    levels[level].insert(item, at: index)
    stored += 1
  }

  /// Removes one item. `table` must no longer list the item as ready.
  mutating func remove(priority: UInt8, _ table: ExecutionTable) {
    count -= 1
    let level = Int(priority) - 1
    while let first = levels[level].first, !table.isReady(first) {
      levels[level].removeFirst()
      stored -= 1
    }
    oldest = .distantFuture
    for other in levels.indices where count > 0 && !levels[other].isEmpty {
      oldest = min(oldest, levels[other][0].due)
    }
    if stored == 0, maximum > 1_024 {
      // An empty deque keeps its last chunk, so replace the deques to free that memory.
      levels = Array(repeating: ChunkedDeque(), count: ReadyQueue.priorities)
      maximum = 0
    }
    if stored > 64 && stored > 2 * count { compact(table) }
  }

  /// Makes the stored copies of an item stale for good, by giving them an invalid priority.
  mutating func invalidate(_ item: Item) {
    let level = Int(item.priority) - 1
    var index = levels[level].lowerBound(where: { $0 < item })
    while index < levels[level].count, levels[level][index].id == item.id {
      levels[level][index].priority = 0
      index += 1
    }
  }

  private mutating func compact(_ table: ExecutionTable) {
    for level in levels.indices {
      var kept = ChunkedDeque<Item>()
      for item in levels[level] where table.isReady(item) { kept.append(item) }
      levels[level] = kept
    }
    stored = levels.reduce(0) { $0 + $1.count }
  }

  /// Returns the first item of a priority. It is always ready, because `remove` drops stale items
  /// from the front.
  func first(priority: UInt8) -> Item? { levels[Int(priority) - 1].first }

  /// The item that would start first.
  package var first: Item? { levels.first { !$0.isEmpty }?.first }

  /// Returns the number of items before `item`, including stale ones. Takes O(log n).
  func itemsBefore(_ item: Item, priority: UInt8) -> Int {
    let level = Int(priority) - 1
    let index = levels[level].lowerBound(where: { $0 < item })
    return index + (0..<level).reduce(0) { $0 + levels[$1].count }
  }

  /// Returns the number of items that inserting `item` would move.
  func displaced(by item: Item, priority: UInt8) -> Int {
    let index = levels[Int(priority) - 1].lowerBound(where: { $0 < item })
    return min(index, levels[Int(priority) - 1].count - index)
  }

  /// Returns the next ready item of a priority at or after `offset`, and advances `offset` past it.
  package func next(priority: UInt8, _ offset: inout Int, isReady: (Item) -> Bool) -> Item? {
    let level = Int(priority) - 1
    while offset < levels[level].count {
      let item = levels[level][offset]
      offset += 1
      if isReady(item) { return item }
    }
    return nil
  }
}
