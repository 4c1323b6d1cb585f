package import DequeModule
package import Units

/// Ready executions, indexed by the properties that decide which sessions may run them: queue,
/// module, handler, runtime and requirements. A grant never visits work that no session may run.
///
/// The index is derived from jobs and executions. It is not stored and not part of the digest.
package struct ReadyIndex: Sendable {
  /// The properties that decide which sessions may run an execution.
  package struct KindName: Sendable, Hashable {
    package var queue: Int32
    package var module: String
    package var handler: String
    package var runtime: HandlerRuntime?
    package var requirements: Requirements?
    package var isSuspect = false
    package var ignoresWindows = false
    package var outlastsDrain = false
    /// Set only in a search for hosts, such as those of a run on all hosts. No execution has such a kind.
    package var selectsEveryWorker = false

    /// Whether sessions must be considered one by one, instead of in groups.
    var isDemanding: Bool { requirements != nil || isSuspect || ignoresWindows || outlastsDrain }

    package init(
      queue: Int32, module: String, handler: String, runtime: HandlerRuntime? = nil,
      requirements: Requirements? = nil, isSuspect: Bool = false, ignoresWindows: Bool = false,
      outlastsDrain: Bool = false, selectsEveryWorker: Bool = false
    ) {
      self.queue = queue
      self.module = module
      self.handler = handler
      self.runtime = runtime
      self.requirements = requirements
      self.isSuspect = isSuspect
      self.ignoresWindows = ignoresWindows
      self.outlastsDrain = outlastsDrain
      self.selectsEveryWorker = selectsEveryWorker
    }
  }

  /// The values that all groups of a job share.
  struct JobStatus: Sendable, Hashable {
    /// The reason why no further execution of the job may start, or nil if one may.
    var waitReason: Admission.WaitReason?
    var started: LastStart
  }

  /// When a job last started an execution. Without the position, all jobs granted in one entry
  /// would tie, and the same jobs would come first after every entry.
  struct LastStart: Sendable, Hashable {
    var time = Instant.epoch
    var position: UInt32 = 0

    @inline(__always)
    static func < (left: LastStart, right: LastStart) -> Bool {
      left.time != right.time ? left.time < right.time : left.position < right.position
    }
  }

  /// The sort key of a group. The job whose last start is oldest comes first.
  package struct SortKey: Sendable, Hashable {
    var started: LastStart
    var job: RecordID
    package var group: Int32

    @inline(__always)
    package static func < (left: SortKey, right: SortKey) -> Bool {
      if left.started != right.started { return left.started < right.started }
      return left.job != right.job ? left.job < right.job : left.group < right.group
    }
  }

  /// Ready executions of one job version in one queue.
  package struct Group: Sendable {
    package fileprivate(set) var items = ReadyQueue()
    package fileprivate(set) var queue: Int32 = -1
    package fileprivate(set) var kind: Int32 = -1
    package fileprivate(set) var jobReason: Admission.WaitReason?
    fileprivate var sortKey = SortKey(started: LastStart(), job: .none, group: -1)
    /// A bit set of the priorities at which the group is listed in its kind's `sortKeys`.
    fileprivate var listed: UInt16 = 0
    /// A bit set of the priorities at which closed keys hold back all of the group's executions.
    fileprivate var closed: UInt16 = 0
    /// Whether the group's executions have keys, so that a `LaneTree` orders them.
    package fileprivate(set) var hasKeys = false

    var started: LastStart { sortKey.started }
  }

  /// A set of groups that the same sessions may run.
  package struct Kind: Sendable {
    package fileprivate(set) var name: KindName
    /// A number that is never reused for another kind.
    package let serial: UInt64
    /// The sort keys of the groups that may start, indexed by priority - 1.
    package fileprivate(set) var sortKeys: [Deque<SortKey>]
    fileprivate var groupCount = 0
    fileprivate var listed = 0
    /// The kind's index among the kinds of its queue or in `demanding`, or -1 if none of its
    /// executions may start.
    fileprivate var position = -1
  }

  /// The kinds in a queue that have executions that may start, and the queue's index in `queues`.
  private struct QueueKinds: Sendable {
    var kinds: [Int32] = []
    var position = -1
  }

  package var groups: [Group] = []
  package var kinds: [Kind] = []
  private var freeGroups: [Int32] = []
  private var freeKinds: [Int32] = []
  private var names: [KindName: Int32] = [:]
  /// Indexed by the queue's slot.
  private var byQueue: [QueueKinds] = []
  /// The queues with executions that may start, in no particular order.
  package private(set) var queues: [Int32] = []
  /// The demanding kinds that have executions that may start, in no particular order. They
  /// are not listed under their queues.
  package private(set) var demanding: [Int32] = []
  private var lastSerial: UInt64 = 0

  private var functionKinds = 0

  /// Whether any kind needs a runtime. If none does, matching skips the comparison of runtimes.
  package var hasFunctions: Bool { functionKinds > 0 }

  package subscript(group group: Int32) -> Group { _read { yield groups[Int(group)] } }
  package subscript(kind kind: Int32) -> Kind { _read { yield kinds[Int(kind)] } }

  /// Returns the kinds with executions that may start, in no particular order.
  package func kinds(in queue: Int32) -> [Int32] { byQueue[Int(queue)].kinds }

  /// Returns nil if no execution of the kind may start.
  package func kind(named name: KindName) -> Int32? {
    names[name].flatMap { kinds[Int($0)].position < 0 ? nil : $0 }
  }

  // MARK: Groups

  mutating func addGroup(_ name: KindName, job: RecordID, _ status: JobStatus) -> Int32 {
    let slot = freeGroups.popLast() ?? Int32(groups.count)
    if slot == groups.count { groups.append(Group()) }
    groups[Int(slot)].queue = name.queue
    groups[Int(slot)].jobReason = status.waitReason
    groups[Int(slot)].sortKey = SortKey(started: status.started, job: job, group: slot)
    attach(slot, name)
    return slot
  }

  mutating func removeGroup(_ group: Int32) {
    unlistAll(group)
    detach(group)
    groups[Int(group)] = Group()
    freeGroups.append(group)
  }

  mutating func insert(_ item: ReadyQueue.Item, priority: UInt8, in group: Int32) {
    groups[Int(group)].items.insert(item, priority: priority)
    groups[Int(group)].hasKeys = item.hasKeys
    updateListing(group, Int(priority) - 1)
  }

  /// Removes an item. `table` must no longer list the item as ready.
  mutating func remove(priority: UInt8, in group: Int32, _ table: ExecutionTable) {
    groups[Int(group)].items.remove(priority: priority, table)
    updateListing(group, Int(priority) - 1)
  }

  mutating func invalidate(_ item: ReadyQueue.Item, in group: Int32) {
    groups[Int(group)].items.invalidate(item)
  }

  mutating func setOpen(_ isOpen: Bool, priority: UInt8, in group: Int32) {
    let bit: UInt16 = 1 << (priority - 1)
    if isOpen { groups[Int(group)].closed &= ~bit } else { groups[Int(group)].closed |= bit }
    updateListing(group, Int(priority) - 1)
  }

  /// Applies the job's current status to a group.
  mutating func update(_ group: Int32, _ status: JobStatus) {
    if groups[Int(group)].sortKey.started != status.started {
      if groups[Int(group)].jobReason == status.waitReason {
        return reorder(group, started: status.started)
      }
      unlistAll(group)
      groups[Int(group)].sortKey.started = status.started
    } else if groups[Int(group)].jobReason == status.waitReason {
      return
    }
    groups[Int(group)].jobReason = status.waitReason
    for level in 0..<ReadyQueue.priorities { updateListing(group, level) }
  }

  /// Moves a group to its new position at each priority at which it is listed. This runs for every
  /// grant.
  private mutating func reorder(_ group: Int32, started: LastStart) {
    let (kind, old) = (Int(groups[Int(group)].kind), groups[Int(group)].sortKey)
    groups[Int(group)].sortKey.started = started
    let new = groups[Int(group)].sortKey
    var levels = groups[Int(group)].listed
    while levels != 0 {
      ReadyIndex.replace(old, by: new, in: &kinds[kind].sortKeys[levels.trailingZeroBitCount])
      levels &= levels - 1
    }
  }

  private static func replace(_ old: SortKey, by new: SortKey, in sortKeys: inout Deque<SortKey>) {
    guard sortKeys.count > 1 else {
      sortKeys[0] = new
      return
    }
    let removed = sortKeys.remove(at: index(of: old, in: sortKeys))
    precondition(removed == old, "group \(old.group) is listed elsewhere")
    sortKeys.insert(new, at: index(of: new, in: sortKeys))
  }

  /// Moves a group to another kind, after its job's definition changed.
  mutating func move(_ group: Int32, to name: KindName) {
    guard kinds[Int(groups[Int(group)].kind)].name != name else { return }
    unlistAll(group)
    detach(group)
    attach(group, name)
    for level in 0..<ReadyQueue.priorities { updateListing(group, level) }
  }

  // MARK: Sort keys

  /// Adds the group to its kind's sort keys for one priority, or removes it from them.
  private mutating func updateListing(_ group: Int32, _ level: Int) {
    let isWanted =
      groups[Int(group)].jobReason == nil
      && groups[Int(group)].items.first(priority: UInt8(level + 1)) != nil
      && groups[Int(group)].closed & (1 << UInt16(level)) == 0
    let isListed = groups[Int(group)].listed & (1 << UInt16(level)) != 0
    guard isWanted != isListed else { return }
    if isWanted { list(group, level) } else { unlist(group, level) }
  }

  private mutating func list(_ group: Int32, _ level: Int) {
    let kind = Int(groups[Int(group)].kind)
    let sortKey = groups[Int(group)].sortKey
    groups[Int(group)].listed |= 1 << UInt16(level)
    let index = ReadyIndex.index(of: sortKey, in: kinds[kind].sortKeys[level])
    kinds[kind].sortKeys[level].insert(sortKey, at: index)
    kinds[kind].listed += 1
    if kinds[kind].listed == 1 { addToQueue(kind) }
  }

  private mutating func unlist(_ group: Int32, _ level: Int) {
    let kind = Int(groups[Int(group)].kind)
    let sortKey = groups[Int(group)].sortKey
    groups[Int(group)].listed &= ~(1 << UInt16(level))
    let index = ReadyIndex.index(of: sortKey, in: kinds[kind].sortKeys[level])
    precondition(
      kinds[kind].sortKeys[level][index] == sortKey, "group \(group) is listed elsewhere")
    kinds[kind].sortKeys[level].remove(at: index)
    kinds[kind].listed -= 1
    if kinds[kind].listed == 0 { removeFromQueue(kind) }
  }

  private mutating func unlistAll(_ group: Int32) {
    for level in 0..<ReadyQueue.priorities
    where groups[Int(group)].listed & (1 << UInt16(level)) != 0 {
      unlist(group, level)
    }
  }

  /// Returns the index at which `sortKey` belongs. For a job that has just started an execution,
  /// that is the end.
  private static func index(of sortKey: SortKey, in sortKeys: Deque<SortKey>) -> Int {
    guard let last = sortKeys.last, !(last < sortKey) else { return sortKeys.count }
    return sortKeys.lowerBound(where: { $0 < sortKey })
  }

  // MARK: Kinds

  private mutating func attach(_ group: Int32, _ name: KindName) {
    let kind: Int32
    if let known = names[name] {
      kind = known
    } else {
      lastSerial += 1
      let new = Kind(
        name: name, serial: lastSerial, sortKeys: Array(repeating: [], count: ReadyQueue.priorities)
      )
      if let free = freeKinds.popLast() {
        kind = free
        kinds[Int(kind)] = new
      } else {
        kind = Int32(kinds.count)
        kinds.append(new)
      }
      names[name] = kind
      if name.runtime != nil { functionKinds += 1 }
    }
    kinds[Int(kind)].groupCount += 1
    groups[Int(group)].kind = kind
  }

  private mutating func detach(_ group: Int32) {
    let kind = groups[Int(group)].kind
    kinds[Int(kind)].groupCount -= 1
    guard kinds[Int(kind)].groupCount == 0 else { return }
    names[kinds[Int(kind)].name] = nil
    if kinds[Int(kind)].name.runtime != nil { functionKinds -= 1 }
    freeKinds.append(kind)
  }

  private mutating func addToQueue(_ kind: Int) {
    guard !kinds[kind].name.isDemanding else {
      kinds[kind].position = demanding.count
      return demanding.append(Int32(kind))
    }
    let queue = Int(kinds[kind].name.queue)
    while byQueue.count <= queue { byQueue.append(QueueKinds()) }
    kinds[kind].position = byQueue[queue].kinds.count
    byQueue[queue].kinds.append(Int32(kind))
    guard byQueue[queue].kinds.count == 1 else { return }
    byQueue[queue].position = queues.count
    queues.append(Int32(queue))
  }

  private mutating func removeFromQueue(_ kind: Int) {
    guard !kinds[kind].name.isDemanding else {
      demanding.swapAt(kinds[kind].position, demanding.count - 1)
      kinds[Int(demanding[kinds[kind].position])].position = kinds[kind].position
      demanding.removeLast()
      kinds[kind].position = -1
      return
    }
    let queue = Int(kinds[kind].name.queue)
    let last = byQueue[queue].kinds.removeLast()
    if last != kind {
      byQueue[queue].kinds[kinds[kind].position] = last
      kinds[Int(last)].position = kinds[kind].position
    }
    kinds[kind].position = -1
    guard byQueue[queue].kinds.isEmpty else { return }
    let other = queues.removeLast()
    if other != queue {
      queues[byQueue[queue].position] = other
      byQueue[Int(other)].position = byQueue[queue].position
    }
    byQueue[queue].position = -1
  }
}
