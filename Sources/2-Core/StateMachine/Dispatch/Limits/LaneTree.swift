package import Units

/// The ready executions that have keys. There is one tree for each group and priority. Below the
/// root is a lane for each fairness key, below that a lane for each rate key, then one for each
/// concurrency key, and finally the executions.
///
/// A lane keeps its open children in a heap. Closing a gate removes its lanes from their parents'
/// heaps, at a cost that does not depend on how many executions wait in them. Like `ReadyIndex`,
/// this type only affects the order of a leader's proposals.
package struct LaneTree: Sendable {
  package struct Rank: Comparable, Sendable {
    /// For a fair share, the virtual time of its next start. For a root, the virtual time of the
    /// last start.
    package var turn: UInt64 = 0
    /// The due time of the first execution that may start.
    package var due = Instant.epoch
    package var id = RecordID.none

    package static func < (left: Rank, right: Rank) -> Bool {
      if left.turn != right.turn { return left.turn < right.turn }
      return left.due != right.due ? left.due < right.due : left.id < right.id
    }

    package init(turn: UInt64 = 0, due: Instant = Instant.epoch, id: RecordID = RecordID.none) {
      self.turn = turn
      self.due = due
      self.id = id
    }
  }

  /// Execution counts. Index 0 counts those that may start, and the others are indexed by the raw
  /// value of their `Gate.Obstacle`.
  package typealias Counts = SIMD4<Int32>

  package struct Lane: Sendable {
    fileprivate(set) var counts = Counts.zero
    package fileprivate(set) var rank = Rank()
    /// The lane's gate. It has no kind for a root, for an execution, and for the share of
    /// executions without a fairness key.
    package fileprivate(set) var gate = GateID(owner: 0, key: 0)
    package fileprivate(set) var open: [Int32] = []
    package fileprivate(set) var parent: Int32 = -1
    /// The lane's index in its parent's `open`, or -1.
    package fileprivate(set) var position: Int32 = -1
    /// The execution's slot if the lane is a leaf, or -1.
    package fileprivate(set) var slot: Int32 = -1
    fileprivate var indexAtGate: Int32 = -1
    fileprivate var obstacle: Gate.Obstacle?

    /// The lane's contribution to its parent's counts.
    fileprivate var shown: Counts {
      guard let obstacle else { return counts }
      var all = Counts.zero
      all[obstacle.rawValue] = counts.wrappedSum()
      return all
    }
  }

  /// The lanes that wait at the gate of a key.
  package struct WaitingList: Sendable {
    /// The slot of the job or queue that the key belongs to.
    package var owner: Int32
    var obstacle: Gate.Obstacle?
    var lanes: [Int32] = []
  }

  private static let chunkBits: Int32 = 12

  private var chunks: [[Lane]] = []
  private var size: Int32 = 0
  private var free: [Int32] = []
  /// The inner lanes, indexed by parent and key.
  private var children = PartitionedDictionary<GateID, Int32>()
  private var leaves = PartitionedDictionary<RecordID, Int32>()
  package private(set) var lists = PartitionedDictionary<GateID, WaitingList>()
  /// The trees that have gained their first startable execution or lost their last. The caller
  /// clears this list.
  var changedRoots: [(group: Int32, priority: UInt8, isOpen: Bool)] = []

  package var isEmpty: Bool { leaves.count == 0 }

  package private(set) subscript(lane: Int32) -> Lane {
    _read { yield chunks[Int(lane >> Self.chunkBits)][Int(lane & (1 << Self.chunkBits - 1))] }
    _modify { yield &chunks[Int(lane >> Self.chunkBits)][Int(lane & (1 << Self.chunkBits - 1))] }
  }

  package func root(of group: Int32, priority: UInt8) -> Int32? {
    children[Self.name(Self.rootGate(group, priority), below: -1)]
  }

  package func counts(of group: Int32) -> Counts {
    (UInt8(1)...9).compactMap { root(of: group, priority: $0) }.reduce(.zero) {
      $0 &+ self[$1].counts
    }
  }

  // MARK: Executions

  /// Adds a ready execution. `path` has the gates of its keys, each with the waiting list to use if
  /// the gate has none yet. `step` is the virtual time that one start adds to the execution's
  /// share.
  mutating func insert(
    _ item: ReadyQueue.Item, in group: Int32, path: [(GateID, WaitingList)], step: UInt64
  ) {
    let root = child(Self.rootGate(group, item.priority), below: -1)
    if self[root].counts == .zero { changedRoots.append((group, item.priority, false)) }
    var lane = root
    var path = path[...]
    let fair = path.first?.0.kind == .fairnessKey ? path.popFirst() : nil
    lane = child(fair?.0 ?? GateID(owner: 0, key: 0), below: root, fair?.1)
    // A new share is charged one step in advance. Otherwise a stream of new keys would keep the
    // virtual time from advancing.
    if self[lane].counts == .zero { self[lane].rank.turn = self[root].rank.turn + step }
    for (gate, list) in path { lane = child(gate, below: lane, list) }
    let leaf = allocate(below: lane)
    leaves[item.id] = leaf
    self[leaf].slot = item.slot
    self[leaf].rank = Rank(due: item.due, id: item.id)
    self[leaf].counts[0] = 1
    propagate(from: leaf, shownBefore: .zero)
  }

  mutating func remove(_ id: RecordID) {
    guard let leaf = leaves[id] else { return }
    leaves[id] = nil
    let before = self[leaf].shown
    self[leaf].counts = .zero
    propagate(from: leaf, shownBefore: before)
    if isEmpty, chunks.count > 1 { (chunks, size, free) = ([], 0, []) }
  }

  /// Charges one start to the execution's share, which moves that share back in the order.
  mutating func charge(_ id: RecordID, step: UInt64) {
    guard var share = leaves[id] else { return }
    while self[self[share].parent].parent >= 0 { share = self[share].parent }
    let root = self[share].parent
    let now = max(self[root].rank.turn, self[share].rank.turn)
    self[root].rank.turn = now
    self[share].rank.turn += step
    if self[share].position >= 0 { sift(share) }
  }

  mutating func set(_ obstacle: Gate.Obstacle?, at gate: GateID) {
    guard let list = lists[gate], list.obstacle != obstacle else { return }
    lists[gate]?.obstacle = obstacle
    for lane in list.lanes {
      let before = self[lane].shown
      self[lane].obstacle = obstacle
      propagate(from: lane, shownBefore: before)
    }
  }

  /// Updates counts and heaps up to the root, and frees the lanes that are empty.
  private mutating func propagate(from start: Int32, shownBefore: Counts) {
    var (lane, before) = (start, shownBefore)
    while self[lane].parent >= 0 {
      let (parent, shown) = (self[lane].parent, self[lane].shown)
      if shown[0] > 0 { list(lane) } else if self[lane].position >= 0 { unlist(lane) }
      if self[lane].counts == .zero { release(lane) }
      let change = shown &- before
      (lane, before) = (parent, self[parent].shown)
      self[parent].counts &+= change
    }
    let (isOpen, key) = (self[lane].counts[0] > 0, self[lane].gate.key)
    if isOpen != (before[0] > 0) { changedRoots.append((Int32(key >> 4), UInt8(key & 15), isOpen)) }
    if self[lane].counts == .zero { release(lane) }
  }

  // MARK: Heaps

  private mutating func list(_ lane: Int32) {
    if let first = self[lane].open.first {
      let rank = self[first].rank
      (self[lane].rank.due, self[lane].rank.id) = (rank.due, rank.id)
    }
    if self[lane].position < 0 {
      let parent = self[lane].parent
      // A share does not accumulate turns while it is closed.
      if self[parent].parent < 0 {
        self[lane].rank.turn = max(self[lane].rank.turn, self[parent].rank.turn)
      }
      self[lane].position = Int32(self[parent].open.count)
      self[parent].open.append(lane)
    }
    sift(lane)
  }

  private mutating func unlist(_ lane: Int32) {
    let (parent, position) = (self[lane].parent, self[lane].position)
    let last = self[parent].open.removeLast()
    self[lane].position = -1
    guard last != lane else { return }
    self[last].position = position
    sift(last)
  }

  private mutating func sift(_ lane: Int32) {
    let (parent, rank) = (self[lane].parent, self[lane].rank)
    var heap: [Int32] = []
    swap(&heap, &self[parent].open)
    var index = Int(self[lane].position)
    func move(from other: Int) {
      heap[index] = heap[other]
      self[heap[index]].position = Int32(index)
      index = other
    }
    while index > 0, rank < self[heap[(index - 1) / 2]].rank { move(from: (index - 1) / 2) }
    while 2 * index + 1 < heap.count {
      var child = 2 * index + 1
      if child + 1 < heap.count, self[heap[child + 1]].rank < self[heap[child]].rank { child += 1 }
      guard self[heap[child]].rank < rank else { break }
      move(from: child)
    }
    heap[index] = lane
    self[lane].position = Int32(index)
    swap(&heap, &self[parent].open)
  }

  // MARK: Lanes

  private static func rootGate(_ group: Int32, _ priority: UInt8) -> GateID {
    GateID(owner: 0, key: UInt64(group) << 4 | UInt64(priority))
  }

  private static func name(_ gate: GateID, below parent: Int32) -> GateID {
    GateID(owner: UInt64(parent + 1), key: gate.key)
  }

  /// Returns the child lane for a gate, creating it if necessary.
  private mutating func child(_ gate: GateID, below parent: Int32, _ new: WaitingList? = nil)
    -> Int32
  {
    if let known = children[Self.name(gate, below: parent)] { return known }
    let lane = allocate(below: parent)
    children[Self.name(gate, below: parent)] = lane
    self[lane].gate = gate
    guard let new else { return lane }
    self[lane].obstacle = (lists[gate] ?? new).obstacle
    self[lane].indexAtGate = Int32(lists[gate]?.lanes.count ?? 0)
    lists[gate, default: new].lanes.append(lane)
    return lane
  }

  private mutating func allocate(below parent: Int32) -> Int32 {
    let lane = free.popLast() ?? size
    if lane == size {
      if Int(size >> Self.chunkBits) == chunks.count { chunks.append([]) }
      chunks[chunks.count - 1].append(Lane())
      size += 1
    }
    self[lane].parent = parent
    return lane
  }

  private mutating func release(_ lane: Int32) {
    let old = self[lane]
    if old.slot < 0 { children[Self.name(old.gate, below: old.parent)] = nil }
    if old.indexAtGate >= 0, let last = lists[old.gate]?.lanes.popLast() {
      if last != lane {
        lists[old.gate]?.lanes[Int(old.indexAtGate)] = last
        self[last].indexAtGate = old.indexAtGate
      } else if old.indexAtGate == 0 {
        lists[old.gate] = nil
      }
    }
    self[lane] = Lane()
    free.append(lane)
  }
}
