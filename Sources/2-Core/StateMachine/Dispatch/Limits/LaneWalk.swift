import HeapModule
import Units

/// Visits the executions of one lane tree in the order in which they would start, without changing
/// the tree.
struct LaneWalk {
  private struct Stop: Comparable {
    var rank: LaneTree.Rank
    var lane: Int32
    /// For a share that has already had a turn, its index in `frontiers`.
    var frontier: Int?

    static func < (left: Stop, right: Stop) -> Bool { left.rank < right.rank }
  }

  private var shares = Heap<Stop>()
  /// For each share, the lanes to visit next: those whose heap predecessors have been visited.
  private var frontiers: [Heap<Stop>] = []

  init(from root: Int32, in tree: LaneTree) { LaneWalk.add(0...0, of: root, tree, to: &shares) }

  /// Returns the slot of the next execution.
  ///
  /// - Parameter planned: the units that earlier executions take from each gate. If that closes a
  ///   gate, all executions behind it are skipped.
  mutating func next(in machine: StateMachine, planned: [GateID: Int]) -> Int32? {
    let tree = machine.gates.lanes
    func isOpen(_ lane: Int32) -> Bool {
      guard lane >= 0 else { return true }
      let id = tree[lane].gate
      if let count = planned[id], let owner = tree.lists[id]?.owner,
        machine.obstacle(at: machine.keyGate(id, owner: owner), planned: count) != nil
      {
        return false
      }
      return isOpen(tree[lane].parent)
    }
    while var share = shares.popMin() {
      let index = share.frontier ?? frontiers.count
      if share.frontier == nil {
        share.frontier = index
        frontiers.append(Heap())
        LaneWalk.addSuccessors(of: share.lane, tree, to: &shares)
        LaneWalk.add(0...0, of: share.lane, tree, to: &frontiers[index])
      }
      while let lane = frontiers[index].popMin()?.lane {
        guard isOpen(tree[lane].parent) else { continue }
        LaneWalk.addSuccessors(of: lane, tree, to: &frontiers[index])
        LaneWalk.add(0...0, of: lane, tree, to: &frontiers[index])
        let slot = tree[lane].slot
        guard slot >= 0 else { continue }
        if let next = frontiers[index].min?.rank {
          let turn = share.rank.turn + machine.shareStep(of: machine.executions[slot])
          share.rank = LaneTree.Rank(turn: turn, due: next.due, id: next.id)
          shares.insert(share)
        }
        return slot
      }
    }
    return nil
  }

  private static func addSuccessors(of lane: Int32, _ tree: LaneTree, to heap: inout Heap<Stop>) {
    let first = 2 * Int(tree[lane].position) + 1
    add(first...first + 1, of: tree[lane].parent, tree, to: &heap)
  }

  private static func add(
    _ positions: ClosedRange<Int>, of parent: Int32, _ tree: LaneTree, to heap: inout Heap<Stop>
  ) {
    for position in positions where position < tree[parent].open.count {
      let lane = tree[parent].open[position]
      heap.insert(Stop(rank: tree[lane].rank, lane: lane))
    }
  }
}
