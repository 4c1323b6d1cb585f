package import Units

/// A 16-byte summary of a live execution, small enough that a search examines a million in about a
/// millisecond. The job, queue and labels are truncated or hashed, so they can rule an execution
/// out but cannot confirm a match.
package struct LiveBrief: Sendable {
  package var id = RecordID.none
  package var labels: UInt32 = 0
  package var job: UInt16 = 0
  package var queue: UInt8 = 0
  /// One of the four state bits below, or 0 for a free slot.
  package var state: UInt8 = 0

  init() {}

  init(_ execution: borrowing LiveExecution) {
    id = execution.id
    labels = execution.labelHashes.reduce(0) { $0 | LiveBrief.bits(ofLabel: $1) }
    job = UInt16(truncatingIfNeeded: execution.job)
    queue = UInt8(truncatingIfNeeded: execution.queue)
  }

  /// Maps a label's hash to three of 32 bits, as a Bloom filter does.
  package static func bits(ofLabel hash: UInt64) -> UInt32 {
    1 << (hash & 31) | 1 << (hash >> 5 & 31) | 1 << (hash >> 10 & 31)
  }

  package static let pending: UInt8 = 1
  package static let running: UInt8 = 2
  package static let delayed: UInt8 = 4
  package static let blocked: UInt8 = 8
}

/// The `LiveBrief`s of one chunk of `ExecutionTable`, with bounds that let a search skip the whole
/// chunk. The bounds only widen, and are reset once the chunk has become empty.
package struct LiveSummary: Sendable {
  package private(set) var briefs: ContiguousArray<LiveBrief> = []
  package private(set) var ids = (minimum: RecordID(.max), maximum: RecordID.none)
  package private(set) var created = (minimum: Instant.distantFuture, maximum: Instant.epoch)
  /// Bit sets of the job slots and queue slots in the chunk, modulo 64.
  package private(set) var jobs: UInt64 = 0
  package private(set) var queues: UInt64 = 0
  /// The number of executions in each state, indexed by `LiveBrief.state`.
  private var counts = SIMD16<Int32>.zero

  /// The states that occur in the chunk, as a mask of `LiveBrief.state` bits.
  package var states: UInt8 {
    [LiveBrief.pending, LiveBrief.running, LiveBrief.delayed, LiveBrief.blocked].reduce(0) {
      counts[Int($1)] > 0 ? $0 | $1 : $0
    }
  }

  package static func bit(ofSlot slot: Int32) -> UInt64 { 1 << UInt64(slot & 63) }

  mutating func insert(_ execution: borrowing LiveExecution, at index: Int, isOnly: Bool) {
    if isOnly {
      ids = (execution.id, execution.id)
      created = (execution.created, execution.created)
      (jobs, queues) = (0, 0)
    }
    ids = (min(ids.minimum, execution.id), max(ids.maximum, execution.id))
    created = (min(created.minimum, execution.created), max(created.maximum, execution.created))
    jobs |= LiveSummary.bit(ofSlot: execution.job)
    queues |= LiveSummary.bit(ofSlot: execution.queue)
    if index == briefs.count { briefs.append(LiveBrief()) }
    briefs[index] = LiveBrief(execution)
    setState(execution.briefState, at: index)
  }

  mutating func setLabels(_ hashes: [UInt64], at index: Int) {
    briefs[index].labels = hashes.reduce(0) { $0 | LiveBrief.bits(ofLabel: $1) }
  }

  @inline(__always)
  mutating func setState(_ state: UInt8, at index: Int) {
    let before = briefs[index].state
    if before != 0 { counts[Int(before)] -= 1 }
    if state != 0 { counts[Int(state)] += 1 }
    briefs[index].state = state
  }
}

extension LiveExecution {
  @inline(__always)
  var briefState: UInt8 {
    switch phase {
    case .free: 0
    case .running: LiveBrief.running
    case .waiting:
      isReady ? LiveBrief.pending : blocks.isEmpty ? LiveBrief.delayed : LiveBrief.blocked
    }
  }
}
