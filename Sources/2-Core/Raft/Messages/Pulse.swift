public import Units

/// A sign of life between a leader and a follower (not in the thesis). Pulses are sent from outside the
/// core, so they continue while the sender's core is not being stepped.
///
/// A pulse only postpones timeouts. It changes no term, commits no entry and confirms no read, so
/// safety does not depend on when it was sent or how often it arrives.
public struct Pulse: Hashable, Sendable {
  public var from: NodeID
  public var incarnation: Incarnation
  public var term: Term
  /// Whether the sender leads `term`. Otherwise, it follows the receiver.
  public var isLeader: Bool
  /// How long the sender has been too busy to send messages.
  public var busy: TimeSpan

  /// How long pulses may stand in for the messages of a sender that is not busy. Without this limit,
  /// they would hide a connection on which messages are stuck.
  public static let grace = TimeSpan.seconds(3)
  /// The maximum time by which a busy sender extends `grace`.
  public static let maxBusy = TimeSpan.seconds(30)

  public init(from: NodeID, incarnation: Incarnation, term: Term, isLeader: Bool, busy: TimeSpan) {
    self.from = from
    self.incarnation = incarnation
    self.term = term
    self.isLeader = isLeader
    self.busy = busy
  }
}

/// When a peer was last heard from. Each message from the peer replaces the whole value.
struct Contact: Sendable {
  /// When the peer's last message arrived.
  private(set) var messageAt: Monotonic
  /// When the last message arrived, or the last pulse that counted.
  private(set) var aliveAt: Monotonic
  /// The maximum of `Pulse.busy` since the last message.
  private var busy = TimeSpan.zero

  init(messageAt time: Monotonic) {
    messageAt = time
    aliveAt = time
  }

  mutating func record(_ pulse: Pulse, at now: Monotonic) {
    busy = max(busy, min(pulse.busy, Pulse.maxBusy))
    if now < messageAt + Pulse.grace + busy { aliveAt = now }
  }

  /// Excludes a stall of this node from the peer's silence.
  mutating func discount(_ stall: TimeSpan, at now: Monotonic) {
    messageAt = min(now, messageAt + stall)
    aliveAt = min(now, aliveAt + stall)
  }
}

extension Raft {
  mutating func receive(_ pulse: Pulse) {
    guard pulse.term == hardState.term, pulse.from != id else { return }
    let slot = tracker.slot(of: pulse.from)
    if let slot, tracker.peers[slot].member.incarnation != pulse.incarnation { return }
    if pulse.isLeader {
      guard leader == pulse.from else { return }
      postponeElection(after: pulse)
      extendForwardedReads(busy: pulse.busy)
    } else if role == .leader, let slot {
      tracker.peers[slot].contact?.record(pulse, at: now)
      if mutations.contains(.readsByPulse) {
        tracker.peers[slot].round = leaderState.round
        confirmRounds()
      }
    }
  }

  /// Pulses are ignored while heartbeats are on time. Otherwise, a pulse between the last heartbeat and
  /// the leader's failure would delay the failover.
  private mutating func postponeElection(after pulse: Pulse) {
    guard var contact = election.leaderContact, now > contact.messageAt + limits.heartbeat else {
      return
    }
    let before = contact.aliveAt
    contact.record(pulse, at: now)
    election.leaderContact = contact
    election.deadline = election.deadline + (contact.aliveAt - before)
  }
}
