import Journal
import Raft
import Replica
import Units

/// A node's log: the production encoder, ring and recovery on simulated files. Its writes, syncs
/// and renames have the same order as in production (`LogCore`, `SparePool`).
///
/// Pending work is a list of steps. The simulation gives each sync a duration, so that a crash may
/// come between any two steps.
struct SimulatedLog {
  /// The operation that a completed batch confirms.
  enum Mark {
    case persist(PersistMark)
    case compact(LogIndex)
    case repair([LogIndex])
    case reset(LogPosition)
  }

  enum Step {
    case write(Int, Bytes, at: Int)
    case sync(Int)
    case rename(LogDirectory.Name, LogDirectory.Name)
    case remove(LogDirectory.Name)
    case syncNames
    /// The first `batches` of `submitted` are durable. `proven` is the last record that the log
    /// itself confirms as synced before.
    case done([Mark], batches: Int, proven: UInt64)
    case opened
  }

  /// Why the log stopped running steps.
  enum Progress {
    /// A sync is in progress. Call `completeSync` when it returns.
    case syncing
    case done([Mark])
    case opened
    case idle
  }

  struct Segment {
    var header: SegmentHeader
    var inode: Int
  }

  /// A record in a segment, as a target for faults.
  struct Written {
    var sequence: UInt64
    var segment: UInt64
    /// The offset of the record's header.
    var offset: Int
    var payload: Int
    var index: LogIndex?
  }

  let segmentSize: Int
  let ringSlots: Int
  var directory = LogDirectory()
  var generator: SeededGenerator

  // The state that the process keeps in memory.
  var segments: [Segment] = []
  var replay: LogReplay
  var encoder: LogEncoder
  var ringInode = 0
  var waitingSlots: [HeaderRing.Slot] = []
  var isRingDirty = false
  var log: UInt64 = 0
  private(set) var queue: [(batch: LogBatch, mark: Mark?)] = []
  private(set) var steps: ArraySlice<Step> = []

  // The state that the simulation tracks from outside the process.
  private(set) var acknowledged = LogImage()
  /// Batches that were submitted and are not known to be durable yet.
  private(set) var submitted: [LogBatch] = []
  private(set) var written: [Written] = []
  /// Records up to this sequence number are certainly synced, so damage to them must be detected.
  private(set) var proven: UInt64 = 0

  /// Deliberate bugs to switch on.
  let mutations: DiskMutations
  /// Whether to track the locations of records, which only faults need.
  private let tracksLocations: Bool
  /// Why a batch was inconsistent with the contents of the log. In production, the process would
  /// exit.
  var mismatch: String?

  init(_ mix: FaultMix, _ mutations: DiskMutations, seed: UInt64) {
    segmentSize = mix.segmentSize
    ringSlots = mix.ringSlots
    tracksLocations = mix.rate(.flippedBody) + mix.rate(.flippedHeader) > 0
    self.mutations = mutations
    generator = SeededGenerator(seed: seed)
    let name = SegmentName(number: 1, salt: generator.next())
    replay = LogReplay(SegmentHeader(name: name, size: 0, log: 0))
    encoder = LogEncoder(
      segment: name, offset: SegmentHeader.span, sequence: 1, chain: 0, syncedUpTo: 0)
  }

  /// The segments with flipped bits. They stay damaged until they are released.
  var damaged: [UInt64] = []
  /// The last damaged entry that a starting process has compacted, or was about to compact when it
  /// died.
  var compactedDamage = LogIndex.zero

  // MARK: Writing

  var isIdle: Bool { steps.isEmpty && queue.isEmpty }

  mutating func append(_ batch: LogBatch, _ mark: Mark?) {
    submitted.append(batch)
    guard !mutations.isEmpty else { return queue.append((batch, mark)) }
    var batch = batch
    if mutations.contains(.forgetsHardState) { batch.hardState = nil }
    if mutations.contains(.forgetsTruncation) { batch.truncateFrom = nil }
    queue.append((batch, mark))
  }

  /// Runs steps up to the next sync.
  mutating func proceed() -> Progress {
    while true {
      guard let step = steps.first else {
        if queue.isEmpty { return .idle }
        plan()
        continue
      }
      switch step {
      case .sync where mutations.contains(.skipsSync): steps.removeFirst()
      case .sync, .syncNames: return .syncing
      case .done(let marks, let batches, let mark):
        steps.removeFirst()
        for batch in submitted.prefix(batches) { acknowledged.apply(batch) }
        submitted.removeFirst(batches)
        proven = max(proven, mark)
        return .done(marks)
      case .opened:
        steps.removeFirst()
        return .opened
      default:
        steps.removeFirst()
        perform(step)
      }
    }
  }

  mutating func completeSync() {
    guard let step = steps.popFirst() else { return }
    perform(step)
  }

  /// Makes the sync in progress fail. The process must exit afterwards.
  mutating func failSync() {
    if case .sync(let inode)? = steps.first { directory.failSync(inode, &generator) }
  }

  private mutating func perform(_ step: Step) {
    switch step {
    case .write(let inode, let bytes, let start): directory.write(inode, bytes, at: start)
    case .sync(let inode): directory.sync(inode)
    case .rename(let from, let to): directory.rename(from, to: to)
    case .remove(let name): directory.remove(name)
    case .syncNames:
      directory.syncNames()
      // Before this sync, a crash could have brought a released segment back.
      damaged.removeAll { directory.inode(of: .segment($0)) == nil }
    case .done, .opened: break
    }
  }

  /// Writes the waiting headers to the ring. Call it after a while without a write.
  mutating func settle() {
    guard isIdle, isRingDirty || !waitingSlots.isEmpty else { return }
    writeRing()
    add(.sync(ringInode))
    isRingDirty = false
    add(.done([], batches: 0, proven: encoder.syncedUpTo))
  }

  // MARK: Crashes

  /// Simulates the end of the process, which loses everything that it had not written yet.
  mutating func kill() {
    if case .write(let inode, let bytes, let start)? = steps.first, generator.happens(500) {
      directory.write(inode, bytes.prefix(Int(generator.below(UInt64(bytes.count)))), at: start)
    }
    steps = []
    queue = []
    waitingSlots = []
    isRingDirty = false
  }

  /// Simulates a power loss. Returns the number of torn sectors.
  mutating func losePower(torn: UInt64) -> Int {
    kill()
    return directory.losePower(&generator, torn: torn)
  }

  /// Takes the recovered log as the expected contents from now on.
  mutating func adopt(_ recovered: RecoveredLog) {
    acknowledged = LogImage(
      hardState: recovered.hardState, base: recovered.base, entries: recovered.entries)
    submitted = []
  }

  // MARK: Reading

  enum ReadFailure: Error {
    case damaged(LogIndex)
  }

  /// Reads at least one entry, starting at `first`. Returns nil if the entries are not in the log.
  func read(
    from first: LogIndex, through last: LogIndex, maxBytes: Int
  ) throws(ReadFailure) -> [LoggedEntry]? {
    guard first <= last, var position = replay.location(of: first) else { return nil }
    var entries: [LoggedEntry] = []
    var total = 0
    while true {
      guard let kind = EntryKind(rawValue: position.header.kind),
        let payload = payload(of: position)
      else {
        throw .damaged(position.header.index)
      }
      entries.append(
        LoggedEntry(
          header: EntryHeader(
            term: position.header.term, index: position.header.index, kind: kind,
            size: position.header.size),
          payload: payload))
      total += Int(position.header.size)
      let index = position.header.index.next()
      guard index <= last, let next = replay.location(of: index),
        total + Int(next.header.size) <= maxBytes
      else { return entries }
      position = next
    }
  }

  /// Returns nil if the payload does not match its checksum.
  func payload(of location: EntryLocation) -> Bytes? {
    guard let segment = segments.first(where: { $0.header.name.number == location.segment }),
      let bytes = directory.read(
        segment.inode, location.offset..<location.offset + Int(location.header.size))
    else { return nil }
    let payload = Bytes(bytes)
    let isWhole =
      mutations.contains(.believesBodies) || CRC32C(payload).value == location.checksum
    return isWhole ? payload : nil
  }

  // MARK: Steps

  mutating func add(_ step: Step) { steps.append(step) }

  /// Remembers where the records of these slots were written, and forgets older locations of the
  /// same sequence numbers.
  mutating func note(_ slots: [HeaderRing.Slot]) {
    guard tracksLocations, let first = slots.first else { return }
    if let last = written.last, last.sequence >= first.header.sequence {
      written.removeAll { $0.sequence >= first.header.sequence }
    }
    for slot in slots {
      let isEntry = slot.header.kind == .entry
      written.append(
        Written(
          sequence: slot.header.sequence, segment: slot.segment.number, offset: slot.offset,
          payload: Int(slot.header.length), index: isEntry ? slot.header.index : nil))
    }
  }

  mutating func forgetSegments(before number: UInt64) {
    written.removeAll { $0.segment < number }
  }

  /// Combines all waiting batches into one write cycle.
  private mutating func plan() {
    let work = queue
    queue = []
    var marks: [Mark] = []
    var recycles = false
    var mark: UInt64 = 0
    for (batch, name) in work {
      if !batch.isEmpty { add(batch) }
      if batch.compactUpTo != nil || batch.reset != nil { recycles = true }
      if let name { marks.append(name) }
    }
    mark = encoder.syncedUpTo
    flush()
    if recycles { recycle() }
    add(.done(marks, batches: work.count, proven: mark))
    if waitingSlots.count >= ringSlots / 2 { writeRing() }
  }
}
