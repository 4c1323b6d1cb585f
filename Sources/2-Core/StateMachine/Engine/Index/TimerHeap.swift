package import Units

/// A heap of timers, ordered by time and then by id.
///
/// Timers that no longer matter stay in the heap, so the caller must check each one. When most are
/// stale, the heap is rebuilt without them. It is a plain binary heap, because `walk` has to
/// traverse it without removing items.
package struct TimerHeap: Sendable {
  struct Item: Hashable, Sendable {
    var when: Instant
    var id: RecordID
    var slot: Int32

    @inline(__always)
    static func < (left: Item, right: Item) -> Bool {
      left.when != right.when ? left.when < right.when : left.id < right.id
    }
  }

  private(set) var items = ChunkedDeque<Item>()

  init() {}

  var isEmpty: Bool { items.isEmpty }
  var first: Item? { items.first }

  /// The time of the first item, which may be stale.
  package var soonest: Instant? { items.first?.when }

  /// O(log n), but O(1) for a time that is later than most others, which is the usual case.
  mutating func insert(_ when: Instant, _ id: RecordID, _ slot: Int32) {
    items.append(Item(when: when, id: id, slot: slot))
    siftUp(from: items.count - 1)
  }

  /// O(log n).
  mutating func removeFirst() {
    let last = items.removeLast()
    guard !items.isEmpty else { return }
    items[0] = last
    siftDown(from: 0)
  }

  private mutating func siftUp(from index: Int) {
    var index = index
    let item = items[index]
    while index > 0 {
      let parent = (index - 1) / 2
      guard item < items[parent] else { break }
      items[index] = items[parent]
      index = parent
    }
    items[index] = item
  }

  private mutating func siftDown(from index: Int) {
    var index = index
    let item = items[index]
    while true {
      var child = 2 * index + 1
      guard child < items.count else { break }
      if child + 1 < items.count && items[child + 1] < items[child] { child += 1 }
      guard items[child] < item else { break }
      items[index] = items[child]
      index = child
    }
    items[index] = item
  }

  /// Visits the items that are due at `time`, earliest first, until `body` returns false. The k-th
  /// item costs O(log k).
  func walk(to time: Instant, _ body: (Item) -> Bool) {
    // The items whose parents have been visited. Here `slot` holds the item's index in `items`.
    var open = TimerHeap()
    func add(_ index: Int) {
      guard index < items.count, items[index].when <= time else { return }
      open.insert(items[index].when, items[index].id, Int32(index))
    }
    add(0)
    while let next = open.first {
      open.removeFirst()
      let index = Int(next.slot)
      guard body(items[index]) else { return }
      add(2 * index + 1)
      add(2 * index + 2)
    }
  }

  /// Returns whether enough items are stale to justify a rebuild. `live` is the number of items
  /// that should still be valid.
  func needsRebuild(live: Int) -> Bool { items.count > 2 * live + 1_024 }

  /// Rebuilds the heap from the items that `keep` accepts. O(n log n) at worst, and usually O(n).
  mutating func rebuild(_ keep: (Item) -> Bool) {
    let old = items
    items = ChunkedDeque()
    for item in old where keep(item) {
      items.append(item)
      siftUp(from: items.count - 1)
    }
  }
}
