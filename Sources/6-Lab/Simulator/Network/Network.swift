import Raft
import Units

/// Tracks which links work, and with which delays. Nodes are identified by their indexes.
struct Network {
  static let maximum = 16

  struct Link {
    /// No message arrives before this time, so that the messages of one connection stay in order.
    var lastArrival = Monotonic.zero
    var slowUntil = Monotonic.zero
    /// Until this time, the link drops Raft messages but delivers pulses.
    var stuckUntil = Monotonic.zero
    /// Until this time, the link goes up and down every `period`.
    var flapsUntil = Monotonic.zero
    var period: UInt64 = 1
    var losesLargePackets = false
  }

  /// For each sender's index, a bit set of the receivers that get nothing from that sender.
  private var blocked = [UInt16](repeating: 0, count: Network.maximum)
  private var links = [Link](repeating: Link(), count: Network.maximum * Network.maximum)
  private var hasLinkFaults = false
  /// When the current partition ends.
  var partitionEndsAt = Monotonic.distantFuture
  /// Old messages that are kept to be delivered again.
  var kept: [(nodeIndex: Int, message: Message, payloads: [Bytes])] = []

  func isBlocked(_ from: Int, _ to: Int) -> Bool { blocked[from] & 1 << UInt16(to) != 0 }

  /// Whether the link drops messages at this moment, because it is blocked or flapping.
  func isDead(_ from: Int, _ to: Int, at now: Monotonic) -> Bool {
    if isBlocked(from, to) { return true }
    guard hasLinkFaults else { return false }
    let link = links[from * Network.maximum + to]
    return now < link.flapsUntil && (now.nanoseconds / link.period) & 1 == 1
  }

  mutating func block(_ from: Int, _ to: Int) {
    if from != to { blocked[from] |= 1 << UInt16(to) }
  }

  mutating func cut(_ one: Int, _ other: Int) {
    block(one, other)
    block(other, one)
  }

  mutating func endPartition() {
    blocked = [UInt16](repeating: 0, count: Network.maximum)
    partitionEndsAt = .distantFuture
  }

  mutating func heal() {
    endPartition()
    hasLinkFaults = false
    for index in links.indices {
      links[index].slowUntil = .zero
      links[index].stuckUntil = .zero
      links[index].flapsUntil = .zero
    }
  }

  /// Heals the links between the nodes of `majority`, and extends the current faults of all other links.
  mutating func heal(among majority: [Int], at now: Monotonic) {
    for index in links.indices {
      let (from, to) = index.quotientAndRemainder(dividingBy: Network.maximum)
      let isHealed = majority.contains(from) && majority.contains(to)
      if isHealed { blocked[from] &= ~(1 << UInt16(to)) }
      for end in [\Link.slowUntil, \.stuckUntil, \.flapsUntil]
      where links[index][keyPath: end] > now {
        links[index][keyPath: end] = isHealed ? .zero : .distantFuture
      }
    }
  }

  mutating func loseLargePackets(_ from: Int, _ to: Int) {
    links[from * Network.maximum + to].losesLargePackets = true
  }

  func losesLargePackets(_ from: Int, _ to: Int) -> Bool {
    links[from * Network.maximum + to].losesLargePackets
  }

  mutating func slow(_ from: Int, _ to: Int, until end: Monotonic) {
    hasLinkFaults = true
    links[from * Network.maximum + to].slowUntil = end
  }

  mutating func flap(_ from: Int, _ to: Int, until end: Monotonic, period: TimeSpan) {
    hasLinkFaults = true
    links[from * Network.maximum + to].flapsUntil = end
    links[from * Network.maximum + to].period = UInt64(max(1, period.nanoseconds))
  }

  mutating func stick(_ from: Int, _ to: Int, until end: Monotonic) {
    hasLinkFaults = true
    links[from * Network.maximum + to].stuckUntil = end
  }

  func isStuck(_ from: Int, _ to: Int, at now: Monotonic) -> Bool {
    hasLinkFaults && now < links[from * Network.maximum + to].stuckUntil
  }

  func isSlow(_ from: Int, _ to: Int, at now: Monotonic) -> Bool {
    hasLinkFaults && now < links[from * Network.maximum + to].slowUntil
  }

  /// Returns the arrival time of a message that is sent at `now` with this delay. It never arrives
  /// before earlier messages on the same link.
  mutating func arrival(_ from: Int, _ to: Int, _ now: Monotonic, _ delay: UInt64) -> Monotonic {
    let index = from * Network.maximum + to
    let time = max(now + .microseconds(Int64(delay)), links[index].lastArrival)
    links[index].lastArrival = time
    return time
  }
}
