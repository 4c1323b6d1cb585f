/// Replays the requests on one record through a model, in the order of the log. A request whose log
/// index is not known exactly may be placed wherever real time allows it. All possible placements
/// are followed at the same time.
struct Replay<Model: SequentialModel> {
  struct Item {
    var request: Request<Model.Input, Model.Output>
    /// The log index at which the request was decided. For an inexact request this is the last
    /// possible index, for a read the first one.
    var index: UInt64
    /// The last index whose state a read may have seen. Later entries were requested after its
    /// response.
    var last: UInt64 = .max
    var isExact: Bool
    var isRead: Bool
    /// A stale read may return an earlier state than reads that ended before it.
    var isStale = false
    /// The highest index known from responses when the request began. The request was decided after
    /// this index.
    var floor: UInt64
  }

  let model: Model
  /// The maximum number of combinations of states and choices that are followed at the same time.
  var limit = 20_000

  private struct Candidate: Hashable {
    var state: Model.State
    /// The slots of the inexact requests that have been placed.
    var used: UInt64
    /// The slots of the open reads whose response has matched a state.
    var seen: UInt64 = 0
  }

  /// An intermediate step within one log entry.
  private struct PartialEntry: Hashable {
    var candidate: Candidate
    /// The entry's writes that have been placed.
    var done: UInt64
  }

  /// The inexact requests that may have been decided by now. Each occupies one of 64 slots until
  /// its position is certain.
  private struct InexactRequests {
    /// The inexact requests, sorted by floor. Those from `next` on have no slot yet.
    private let order: [Int]
    private var next = 0
    /// Maps each slot to an index in `items`.
    private(set) var slots = [Int](repeating: 0, count: 64)
    private(set) var open: UInt64 = 0
    /// The slots of requests without a response, which may have had no effect.
    private(set) var optional: UInt64 = 0

    init(_ items: [Item]) {
      order = items.indices.filter { !items[$0].isExact && !items[$0].isRead }
        .sorted { (items[$0].floor, $0) < (items[$1].floor, $1) }
    }

    /// Gives a slot to each request that may have been decided by `index`. A request that began
    /// after a response is decided later than that response. Returns false if there are not enough
    /// slots.
    mutating func openAll(before index: UInt64, _ items: [Item]) -> Bool {
      while next < order.count, items[order[next]].floor < index {
        guard open != .max else { return false }
        let slot = (~open).trailingZeroBitCount
        slots[slot] = order[next]
        open |= 1 << UInt64(slot)
        if items[order[next]].request.output == nil { optional |= 1 << UInt64(slot) }
        next += 1
      }
      return true
    }

    mutating func free(_ slot: Int) { open &= ~(1 << UInt64(slot)) }

    var active: [Int] { open == 0 ? [] : (0..<64).filter { open & 1 << UInt64($0) != 0 } }
  }

  /// Replays the items. In a `broken(at:)` verdict, the value is an index in `items`.
  func run(_ items: [Item]) -> Verdict {
    let exact = items.indices.filter { items[$0].isExact && !items[$0].isRead }.sorted {
      (items[$0].index, $0) < (items[$1].index, $1)
    }
    // An answered request was decided no later than the entry that its response names.
    let bounds = items.filter { !$0.isExact && !$0.isRead && $0.request.output != nil }.map(\.index)
    let steps = Set(exact.map { items[$0].index } + bounds).subtracting([.max]).sorted()
    var inexact = InexactRequests(items)
    var openReads = OpenReads(items)
    var candidates: [Candidate] = [Candidate(state: model.initial, used: 0)]
    var position = 0
    for index in steps {
      var writes: [Int] = []
      while position < exact.count, items[exact[position]].index == index {
        writes.append(exact[position])
        position += 1
      }
      // Reads that began at an earlier entry may have seen the current state.
      guard openAll(&openReads, before: index, &candidates, items),
        inexact.openAll(before: index, items)
      else { return .undecided(steps: 0) }
      openReads.close(before: index)
      guard let next = insert(writes, among: inexact, items, candidates, openReads) else {
        return .undecided(steps: limit)
      }
      if next.isEmpty { return .broken(at: writes[0]) }
      candidates = next
      if let missed = closeReads(&openReads, &candidates) { return .broken(at: missed) }
      if let missed = settle(&inexact, at: index, &candidates, items) { return .broken(at: missed) }
      candidates = pruned(candidates, inexact.optional)
    }
    guard openAll(&openReads, before: .max, &candidates, items),
      inexact.openAll(before: .max, items),
      var last = insert([], among: inexact, items, candidates, openReads)
    else { return .undecided(steps: limit) }
    if let missed = settle(&inexact, at: .max, &last, items) { return .broken(at: missed) }
    openReads.closing = openReads.open
    return closeReads(&openReads, &last).map { .broken(at: $0) } ?? .holds
  }

  /// Keeps the candidates that contain every request that must have been decided by `index`.
  /// Returns a request that no candidate contains, if there is one.
  private func settle(
    _ inexact: inout InexactRequests, at index: UInt64, _ candidates: inout [Candidate],
    _ items: [Item]
  ) -> Int? {
    for slot in inexact.active {
      let item = items[inexact.slots[slot]]
      guard item.request.output != nil, item.index <= index else { continue }
      let bit = 1 << UInt64(slot) as UInt64
      candidates.removeAll { $0.used & bit == 0 }
      if candidates.isEmpty { return inexact.slots[slot] }
      for position in candidates.indices { candidates[position].used &= ~bit }
      inexact.free(slot)
    }
    return nil
  }

  // MARK: Reads

  /// Opens all reads that may have seen a state before `index`. Returns false if there are too
  /// many.
  private func openAll(
    _ openReads: inout OpenReads, before index: UInt64, _ candidates: inout [Candidate],
    _ items: [Item]
  ) -> Bool {
    while openReads.hasMore(before: index) {
      // Reads that match in every candidate are finished.
      let through = candidates.reduce(openReads.open) { $0 & $1.seen }
      for position in candidates.indices { candidates[position].seen &= ~through }
      openReads.free(through)
      guard openReads.openSome(before: index) else { return false }
      candidates = candidates.map { matchReads($0, openReads.open, openReads, items) }
    }
    return true
  }

  /// Marks in `candidate` each of `reads` whose response matches the candidate's state.
  private func matchReads(
    _ candidate: Candidate, _ reads: UInt64, _ openReads: OpenReads, _ items: [Item]
  ) -> Candidate {
    var candidate = candidate
    var left = reads & ~candidate.seen
    while left != 0 {
      let slot = left.trailingZeroBitCount
      left &= left - 1
      guard openReads.earlier[slot] & ~candidate.seen == 0,
        step(candidate.state, items[openReads.slots[slot]]) != nil
      else { continue }
      candidate.seen |= 1 << UInt64(slot)
      // A read that had to wait for this one may have a lower slot.
      left |= openReads.later(slot) & reads & ~candidate.seen
    }
    return candidate
  }

  /// Keeps the candidates in which every closing read has matched. Returns a read that matched in
  /// none, if there is one.
  private func closeReads(_ openReads: inout OpenReads, _ candidates: inout [Candidate]) -> Int? {
    var left = openReads.closing
    while left != 0 {
      let slot = left.trailingZeroBitCount
      left &= left - 1
      candidates.removeAll { $0.seen & 1 << UInt64(slot) == 0 }
      if candidates.isEmpty { return openReads.slots[slot] }
    }
    for index in candidates.indices { candidates[index].seen &= ~openReads.closing }
    openReads.free(openReads.closing)
    return nil
  }

  /// The open reads, up to 64 at a time. A read is open from the first to the last index whose
  /// state it may have seen.
  private struct OpenReads {
    /// All reads, sorted by their first index.
    private let order: [(number: Int, item: Item)]
    private var next = 0
    /// For each slot, the reads that were answered before that slot's read began. The read cannot
    /// see an earlier state than they did.
    private(set) var earlier = [UInt64](repeating: 0, count: 64)
    private var lasts = [UInt64](repeating: 0, count: 64)
    private var ends = [UInt64](repeating: 0, count: 64)
    /// Maps each slot to an index in `items`.
    private(set) var slots = [Int](repeating: 0, count: 64)
    private(set) var open: UInt64 = 0
    /// Open reads that cannot have seen the next state.
    var closing: UInt64 = 0

    init(_ items: [Item]) {
      order = items.indices.filter { items[$0].isRead }.map { (number: $0, item: items[$0]) }
        .sorted {
          ($0.item.index, $0.item.request.began, $0.number)
            < ($1.item.index, $1.item.request.began, $1.number)
        }
    }

    func hasMore(before index: UInt64) -> Bool {
      next < order.count && order[next].item.index < index
    }

    /// Returns the reads that cannot see an earlier state than the read in `slot`.
    func later(_ slot: Int) -> UInt64 {
      earlier.indices.reduce(UInt64(0)) {
        earlier[$1] & 1 << UInt64(slot) != 0 ? $0 | 1 << UInt64($1) : $0
      }
    }

    /// Opens as many reads as there are free slots. Returns false if no slot is free.
    mutating func openSome(before index: UInt64) -> Bool {
      guard open != .max else { return false }
      while hasMore(before: index), open != .max {
        let slot = (~open).trailingZeroBitCount
        let (number, item) = order[next]
        earlier[slot] = 0
        for other in 0..<64
        where open & 1 << UInt64(other) != 0 && !item.isStale
          && ends[other] < item.request.began
        {
          earlier[slot] |= 1 << UInt64(other)
        }
        open |= 1 << UInt64(slot)
        slots[slot] = number
        lasts[slot] = item.last
        ends[slot] = item.request.ended
        next += 1
      }
      return true
    }

    mutating func close(before index: UInt64) {
      for slot in 0..<64 where open & 1 << UInt64(slot) != 0 && lasts[slot] < index {
        closing |= 1 << UInt64(slot)
      }
    }

    mutating func free(_ reads: UInt64) {
      open &= ~reads
      closing &= ~reads
      for slot in earlier.indices { earlier[slot] &= ~reads }
    }
  }

  /// Among candidates with the same state, keeps those that have used the fewest optional requests,
  /// because they can reach every state that the others can.
  private func pruned(_ candidates: [Candidate], _ optional: UInt64) -> [Candidate] {
    guard candidates.count > 1 else { return candidates }
    var kept: [Model.State: [Candidate]] = [:]
    var order: [Model.State] = []
    for candidate in candidates {
      guard let known = kept[candidate.state] else {
        kept[candidate.state] = [candidate]
        order.append(candidate.state)
        continue
      }
      func covers(_ less: Candidate, _ more: Candidate) -> Bool {
        less.used | optional == more.used | optional && less.used & ~more.used == 0
          && more.seen & ~less.seen == 0
      }
      if known.contains(where: { covers($0, candidate) }) { continue }
      kept[candidate.state] = known.filter { !covers(candidate, $0) } + [candidate]
    }
    return order.flatMap { kept[$0] ?? [] }
  }

  /// Returns all candidates that result from placing all of `writes`, in any order, with any of the
  /// active inexact requests around them. Returns nil if there are too many.
  private func insert(
    _ writes: [Int], among inexact: InexactRequests, _ items: [Item], _ candidates: [Candidate],
    _ openReads: OpenReads
  ) -> [Candidate]? {
    let lasting = openReads.open & ~openReads.closing
    let active = inexact.active
    // The common case: one write, nothing else to place.
    if active.isEmpty, writes.count <= 1 {
      guard let write = writes.first else { return candidates }
      return candidates.compactMap { candidate in
        step(candidate.state, items[write]).map {
          matchReads(
            Candidate(state: $0, used: candidate.used, seen: candidate.seen), lasting, openReads,
            items)
        }
      }
    }
    guard writes.count <= 64 else { return nil }
    let whole = writes.count == 64 ? UInt64.max : (1 << UInt64(writes.count)) - 1
    var seen: Set<PartialEntry> = []
    var open = candidates.map { PartialEntry(candidate: $0, done: 0) }
    var finished: [Candidate] = []
    for start in open { seen.insert(start) }
    while let here = open.popLast() {
      if here.done == whole { finished.append(here.candidate) }
      var next: [PartialEntry] = []
      for (number, write) in writes.enumerated() where here.done & 1 << UInt64(number) == 0 {
        guard let state = step(here.candidate.state, items[write]) else { continue }
        next.append(
          PartialEntry(
            candidate: matchReads(
              Candidate(state: state, used: here.candidate.used, seen: here.candidate.seen),
              lasting, openReads,
              items),
            done: here.done | 1 << UInt64(number)))
      }
      for number in active where here.candidate.used & 1 << UInt64(number) == 0 {
        let item = items[inexact.slots[number]]
        guard let state = step(here.candidate.state, item) else { continue }
        if item.request.output == nil, state == here.candidate.state { continue }
        next.append(
          PartialEntry(
            candidate: matchReads(
              Candidate(
                state: state, used: here.candidate.used | 1 << UInt64(number),
                seen: here.candidate.seen),
              here.done == 0 ? openReads.open : lasting, openReads, items),
            done: here.done))
      }
      for one in next where seen.insert(one).inserted {
        if seen.count > limit { return nil }
        open.append(one)
      }
    }
    return finished
  }

  private func step(_ state: Model.State, _ item: Item) -> Model.State? {
    model.step(state, item.request.input, item.request.output)
  }
}
