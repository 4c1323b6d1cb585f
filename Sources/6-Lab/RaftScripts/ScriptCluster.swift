package import Raft
import Units

/// A scripted cluster: a few Raft cores, a network that delivers messages on command, disks that
/// sync immediately unless held, and a clock that the script advances.
package final class ScriptCluster {
  struct Node {
    let id: NodeID
    /// Changes with each wipe.
    var incarnation: Incarnation
    var raft: Raft?
    var disk: SimulatedDisk
    var isHeld = false
    var alarm = Monotonic.distantFuture
    var starts: UInt64 = 0
  }

  var nodes: [Node] = []
  var network: [Message] = []
  /// Copies of messages that a script keeps in order to deliver them again.
  var saved: [Message] = []
  /// Links that drop all messages, written as `n1>n2`.
  var blockedLinks: Set<String> = []
  var now = Monotonic.zero
  var limits = Limits()
  var proposals: UInt64 = 0
  private var output: [ScriptEvent] = []
  /// Whether each change of a core's state is reported.
  var traces = false
  var isQuiet = false
  let mutations: RaftMutations

  package init(mutations: RaftMutations = []) { self.mutations = mutations }

  func report(_ event: ScriptEvent) { output.append(event) }

  package func drainOutput() -> [ScriptEvent] {
    defer { output = [] }
    return output
  }

  func nodeIndex(_ name: String) -> Int? { nodes.firstIndex { "\($0.id)" == name } }

  func start(_ index: Int) {
    nodes[index].starts += 1
    nodes[index].alarm = .distantFuture
    var state = nodes[index].disk.state
    if mutations.contains(.forgetsVote) { state.hardState.vote = nil }
    var raft = Raft(
      id: nodes[index].id, incarnation: nodes[index].incarnation, limits: limits,
      restored: state, seed: nodes[index].id.rawValue &* 1_000 &+ nodes[index].starts)
    raft.mutations = mutations
    nodes[index].raft = raft
    step(index, .timerFired)
  }

  func step(_ index: Int, _ input: Input) {
    var effects = Effects()
    let before = traces ? nodes[index].raft.map { CoreState($0) } : nil
    nodes[index].raft?.step(input, now: now, into: &effects)
    if traces, let after = nodes[index].raft.map({ CoreState($0) }), after != before {
      report(.state(nodes[index].id, now, input.text, after))
    }
    for effect in effects.list { run(effect, at: index) }
    if !nodes[index].isHeld { sync(index) }
  }

  /// Syncs the oldest `count` writes.
  func sync(_ index: Int, count: Int = .max) {
    var left = count
    while left > 0, !nodes[index].disk.unsynced.isEmpty {
      left -= 1
      switch nodes[index].disk.syncFirst() {
      case .records(let persist): step(index, .persisted(persist.mark))
      case .install(let meta, _): step(index, .snapshotInstalled(meta.position))
      case .compact, .flush: break
      }
    }
  }

  private func run(_ effect: Effect, at offset: Int) {
    let id = nodes[offset].id
    switch effect {
    case .accepted(let proposal, let position): report(.accepted(id, proposal, position))
    case .rejected(let proposal, let reason): report(.rejected(id, proposal, reason))
    case .persist(let persist):
      if let first = persist.truncateFrom { report(.truncates(id, first)) }
      nodes[offset].disk.write(.records(persist))
    case .send(let message):
      if !blockedLinks.contains("\(message.from)>\(message.to)") { network.append(message) }
    case .commit(let position):
      report(.commits(id, position))
      step(offset, .applied(position.index))
    case .alarm(let time): nodes[offset].alarm = time
    case .readReady(let read, let index): report(.readReady(id, read, index))
    case .readFailed(let read): report(.readFailed(id, read))
    case .becameLeader(let term, let noop): report(.leads(id, term, noop: noop))
    case .becameFollower(let term, let leader): report(.follows(id, term, leader))
    case .configurationChanged(let placed): if !isQuiet { report(.configuration(id, placed)) }
    case .lostEntries(let peer, let acknowledged, let has):
      report(.lostEntries(id, peer, acknowledged: acknowledged, has: has))
    case .sendSnapshot(let peer, let minimum): report(.needsSnapshot(id, of: peer, minimum))
    case .installSnapshot(let meta, let keepsLog):
      report(.installs(id, meta.position, keepsLog: keepsLog))
      nodes[offset].disk.write(.install(meta, keepsLog: keepsLog))
    }
  }

  /// Delivers the oldest message that satisfies `isWanted`. Returns false if there is none.
  func deliverOne(_ isWanted: (Message) -> Bool) -> Bool {
    guard let next = network.firstIndex(where: isWanted) else { return false }
    deliver(at: next)
    return true
  }

  /// Delivers the message at this index among the messages in flight.
  func deliver(at next: Int) {
    let message = network.remove(at: next)
    guard let index = nodes.firstIndex(where: { $0.id == message.to }) else { return }
    if !isQuiet { report(.delivered(message)) }
    if nodes[index].raft != nil { step(index, .message(message)) }
  }

  /// Advances time to `end`. Alarms fire when they are due and, if `delivering` is true, messages
  /// arrive immediately.
  func wait(until end: Monotonic, delivering: Bool) {
    while true {
      if delivering, deliverOne({ _ in true }) { continue }
      let due = nodes.indices.filter { nodes[$0].raft != nil && nodes[$0].alarm <= end }
      guard let index = due.min(by: { nodes[$0].alarm < nodes[$1].alarm }) else { break }
      now = max(now, nodes[index].alarm)
      nodes[index].alarm = .distantFuture
      step(index, .timerFired)
    }
    now = max(now, end)
  }
}

extension RaftMutations {
  /// A restart loses the node's vote (section 3.8). This is a bug in the disk, not in the core.
  package static let forgetsVote = RaftMutations(rawValue: 1 << 31)
}
