import StateMachine

/// Tests a `LiveBrief` against sets of jobs, queues and labels, in a time that is almost
/// independent of the size of the sets. A nil set matches everything.
struct LiveFilter {
  /// Bit sets with one bit for each value of `LiveBrief.job` and `.queue`. An empty array matches
  /// everything.
  private let jobs: [UInt64]
  private let queues: [UInt64]
  /// The Bloom filter bits of each label, grouped by their lowest set bit. An empty array matches
  /// everything.
  private var labels: [[UInt32]] = []
  private var lowestBits: UInt32 = 0
  /// The bits that are set for every label.
  private var sharedBits: UInt32 = 0

  init(jobs: [Int32]?, queues: [Int32]?, labels hashes: [UInt64]?) {
    self.jobs = LiveFilter.set(jobs, values: 1 << 16)
    self.queues = LiveFilter.set(queues, values: 1 << 8)
    guard let hashes else { return }
    labels = Array(repeating: [], count: 32)
    sharedBits = .max
    for bits in hashes.map(LiveBrief.bits(ofLabel:)) {
      labels[bits.trailingZeroBitCount].append(bits)
      lowestBits |= 1 << bits.trailingZeroBitCount
      sharedBits &= bits
    }
  }

  private static func set(_ slots: [Int32]?, values: Int) -> [UInt64] {
    guard let slots else { return [] }
    var words = [UInt64](repeating: 0, count: values / 64)
    for slot in slots { words[Int(slot) % values / 64] |= 1 << (slot & 63) }
    return words
  }

  @inline(__always)
  func passes(job: UInt16, queue: UInt8) -> Bool {
    (jobs.isEmpty || jobs[Int(job) / 64] >> (job & 63) & 1 != 0)
      && (queues.isEmpty || queues[Int(queue) / 64] >> (queue & 63) & 1 != 0)
  }

  @inline(__always)
  func passes(labels bits: UInt32) -> Bool {
    guard bits & sharedBits == sharedBits else { return false }
    var left = bits & lowestBits
    while left != 0 {
      if labels[left.trailingZeroBitCount].contains(where: { bits & $0 == $0 }) { return true }
      left &= left - 1
    }
    return labels.isEmpty
  }
}
