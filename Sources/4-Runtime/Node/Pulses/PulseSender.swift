import GRPC
import Messages
import NIOCore
import Units

/// Sends a node's pulses unless its event loop hangs. Confined to the pulse thread.
///
/// A leader sends pulses to all peers, and a follower only to its leader. The links between followers
/// are kept open nevertheless, because a busy node could not accept a new one after an election.
final class PulseSender {
  struct Role: Sendable {
    var term: Term
    var leader: NodeID
    var isLeader: Bool
  }

  /// Nil while the node knows no leader, in which case it sends no pulses.
  var role: Role?

  private let turn: Turn
  private let activity: LoopActivity
  private let interval: TimeSpan
  private var watch = LoopWatch()
  private var links: [NodeID: PulseLink] = [:]
  private var isScheduled = false

  init(on loop: any EventLoop, watching activity: LoopActivity, interval: TimeSpan) {
    turn = Turn(eventLoop: loop)
    self.activity = activity
    self.interval = interval
  }

  /// Creates the link to a peer. If it already exists, it skips any remaining backoff.
  func connect(_ handshake: Handshake, at address: Address, options: ClientOptions) {
    let link =
      links[handshake.to] ?? PulseLink(handshake, at: address, options: options, turn: turn)
    links[handshake.to] = link
    link.connect()
    schedule()
  }

  func disconnect(_ peer: NodeID) { links.removeValue(forKey: peer)?.close() }

  func disconnectAll() {
    for link in exchange(&links, with: [:]).values { link.close() }
  }

  private func schedule() {
    guard !isScheduled, !links.isEmpty else { return }
    isScheduled = true
    turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(interval.microseconds)) {
      [self] in
      isScheduled = false
      send()
      schedule()
    }
  }

  private func send() {
    let (turnEndedAt, progressAt) = (activity.turnEndedAt, activity.progressAt)
    let now = Clock.monotonic
    let isAlive = watch.isAlive(progressAt: progressAt, cpuTime: activity.cpuTime, now: now)
    // Work counts only if it all fell within the current turn.
    if now - turnEndedAt > watch.work { activity.recordWork(watch.work) }
    guard isAlive, let role else { return }
    let pulse = Internal.PulseMessage(
      term: role.term.rawValue, isLeader: role.isLeader,
      busyMilliseconds: UInt32(clamping: (now - turnEndedAt).milliseconds)
    ).encoded()
    for (peer, link) in links where role.isLeader || peer == role.leader { link.send(pulse) }
  }
}
