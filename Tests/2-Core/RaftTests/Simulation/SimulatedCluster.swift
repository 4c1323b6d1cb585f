import RaftScripts
import Simulator
import Units

@testable import Raft

/// A cluster of real cores over a simulated network, disks and time. It runs on one thread from one
/// seed, so a failing seed fails again in the same way.
final class SimulatedCluster {
  struct Node {
    let id: NodeID
    var incarnation: Incarnation
    var disk: SimulatedDisk
    /// The disks that the node lost, by incarnation.
    var wiped: [Incarnation: SimulatedDisk] = [:]
    /// Nil while it is down.
    var raft: Raft?
    /// Grows with each start and crash. Events with an older number are ignored.
    var epoch = 0
    var syncing = false
    var isSlow = false
    var alarm: Monotonic?
    var reads: Set<ReadID> = []
    var commit = LogIndex.zero
    var incoming: SnapshotMeta?
  }

  enum Event {
    case deliver(Message)
    case alarm(Int, epoch: Int)
    case synced(Int, epoch: Int)
    case snapshotArrives(from: Int, to: Int, SnapshotMeta, Term)
    case snapshotFailed(at: Int, epoch: Int, to: NodeID)
    case connectionLost(at: Int, NodeID)
    case restart(Int, epoch: Int)
    case client
    case fault
  }

  var generator: SeededGenerator
  let faults: Faults
  var nodes: [Node] = []
  var queue = EventQueue<Event>()
  var checker = SafetyChecker()
  var now = Monotonic(nanoseconds: 1_000_000_000)
  /// Directed links that drop every message.
  var blocked: Set<[NodeID]> = []
  var isHealed = false
  /// Clients read and do not write.
  var isIdle = false
  var nextID: UInt64 = 0
  var steps = 0
  var accepted = 0
  var elections = 0
  var mutations: RaftMutations
  /// The events so far; nil without tracing.
  var trace: [String]?

  init(
    seed: UInt64, mutations: RaftMutations = [], isStorm: Bool = false, losesEntries: Bool = false,
    tracing: Bool = false
  ) {
    var generator = SeededGenerator(seed: seed)
    var faults = isStorm ? Faults.storm(&generator) : Faults(&generator)
    if losesEntries { faults.lostLogEnds = 700 }
    self.faults = faults
    self.generator = generator
    self.mutations = mutations
    if tracing { trace = [] }
    let members = (1...faults.voters).map {
      Member(id: NodeID(UInt64($0)), incarnation: Incarnation(UInt64($0)))
    }
    let founding = SimulatedDisk.founding(members)
    for number in 1...(faults.voters + faults.spares) {
      let isVoter = number <= faults.voters
      nodes.append(
        Node(
          id: NodeID(UInt64(number)), incarnation: Incarnation(UInt64(number)),
          disk: SimulatedDisk(isVoter ? founding : RestoredState())))
    }
    for index in nodes.indices {
      nodes[index].isSlow = happens(faults.slowDisks)
      start(index)
    }
    queue.add(.client, at: now)
    queue.add(.fault, at: now + .milliseconds(500))
  }

  /// Runs the faults, heals everything, stops messages to one follower, and checks that the cluster
  /// makes progress. Returns the first violation.
  func run() -> String? {
    advance(until: now + faults.duration)
    heal()
    advance(until: now + .milliseconds(2_500))
    if faults.lostLogEnds > 0 {
      restartFollower()
      advance(until: now + .milliseconds(1_000))
    }
    let terms = nodes.compactMap(\.raft?.term).max()
    let isBlocked = blockMessagesToFollower()
    advance(until: now + .milliseconds(1_000))
    // A voter that receives nothing but can send must not disturb the leader (sections 4.2.3, 9.6).
    if isBlocked, nodes.compactMap(\.raft?.term).max() != terms {
      checker.fail("a follower that receives nothing disturbs its leader")
    }
    blocked = []
    isIdle = false
    advance(until: now + .milliseconds(800))
    if checker.violation == nil { checkProgress() }
    return checker.violation
  }

  private func advance(until end: Monotonic) {
    while checker.violation == nil, let time = queue.nextTime, time <= end {
      guard let (time, event) = queue.removeFirst() else { break }
      now = time
      steps += 1
      handle(event)
    }
    now = max(now, end)
  }

  private func handle(_ event: Event) {
    switch event {
    case .deliver(let message):
      guard let index = index(of: message.to) else { return }
      step(index, .message(message))
    case .alarm(let index, let epoch):
      guard nodes[index].epoch == epoch, let alarm = nodes[index].alarm, alarm <= now else {
        return
      }
      nodes[index].alarm = nil
      step(index, .timerFired)
    case .synced(let index, let epoch):
      guard nodes[index].epoch == epoch else { return }
      synced(index)
    case .snapshotArrives(let from, let to, let meta, let term):
      snapshotArrives(from: from, to: to, meta, term)
    case .snapshotFailed(let index, let epoch, let peer):
      guard nodes[index].epoch == epoch else { return }
      step(index, .snapshotSent(to: peer, nil))
    case .connectionLost(let index, let peer): step(index, .connectionLost(peer))
    case .restart(let index, let epoch):
      if nodes[index].epoch == epoch, nodes[index].raft == nil { start(index) }
    case .client: sendClientRequest()
    case .fault: injectFaults()
    }
  }

  /// Nodes are numbered from 1.
  func index(of id: NodeID) -> Int? {
    let index = Int(id.rawValue) - 1
    return nodes.indices.contains(index) ? index : nil
  }

  func draw(_ range: ClosedRange<UInt64>) -> UInt64 {
    range.lowerBound + generator.below(range.upperBound - range.lowerBound + 1)
  }

  /// True with a probability of `parts` in 1,000.
  func happens(_ parts: UInt64) -> Bool { generator.below(1_000) < parts }

  func step(_ index: Int, _ input: Input) {
    guard nodes[index].raft != nil else { return }
    if trace != nil { trace?.append("\(now.nanoseconds / 1_000) \(nodes[index].id) < \(input)") }
    var effects = Effects()
    let before = nodes[index].raft.map(SafetyChecker.MonotonicValues.init)
    nodes[index].raft?.step(input, now: now, into: &effects)
    guard let before, let raft = nodes[index].raft else { return }
    checker.checkMonotonicity(raft, after: before)
    if case .propose(let proposals) = input { checkAnswers(to: proposals, in: effects, at: index) }
    for effect in effects.list { run(effect, of: raft, at: index) }
  }

  /// Every proposal is answered in its step, in order.
  private func checkAnswers(to proposals: [Proposal], in effects: Effects, at index: Int) {
    let answered = effects.list.compactMap { effect -> ProposalID? in
      switch effect {
      case .accepted(let id, _), .rejected(let id, _): id
      default: nil
      }
    }
    if answered != proposals.map(\.id) {
      checker.fail("\(nodes[index].id) leaves a proposal without an answer")
    }
  }

  private func run(_ effect: Effect, of raft: Raft, at offset: Int) {
    switch effect {
    case .accepted: accepted += 1
    case .rejected: break
    case .persist(let persist):
      checker.checkAppends(persist, at: raft)
      write(.records(persist), at: offset)
    case .send(let message): send(message)
    case .commit(let position): committed(position, by: raft, at: offset)
    case .alarm(let time):
      nodes[offset].alarm = time
      queue.add(.alarm(offset, epoch: nodes[offset].epoch), at: time)
    case .readReady(let id, let index):
      nodes[offset].reads.remove(id)
      checker.checkAnswer(id, index)
    case .readFailed(let id):
      nodes[offset].reads.remove(id)
      checker.checkAnswer(id, nil)
    case .becameLeader(let term, _):
      elections += 1
      checker.checkLeader(raft, term: term)
      checker.checkElection(raft) { member in
        guard let disk = disk(of: member) else { return false }
        let ballot = disk.state.hardState
        return ballot.term > term || (ballot.term == term && ballot.vote == raft.id)
      }
    case .becameFollower, .configurationChanged, .lostEntries: break
    case .sendSnapshot(let peer, let minimum): sendSnapshot(from: offset, to: peer, minimum)
    case .installSnapshot(let meta, let keepsLog):
      write(.install(meta, keepsLog: keepsLog), at: offset)
    }
  }

  private func committed(_ position: LogPosition, by raft: Raft, at index: Int) {
    checker.checkCommits(raft, from: nodes[index].commit.next(), through: position.index)
    if raft.role == .leader {
      checker.checkDurability(position, leader: raft) { member in
        guard let disk = disk(of: member) else { return false }
        return position.index <= disk.state.base.index
          || disk.term(at: position.index) == position.term
      }
    }
    nodes[index].commit = position.index
    step(index, .applied(position.index))
  }

  /// The disk that `member` joined with. A wiped disk counts with its old contents: its node's
  /// messages may still be under way, and the loss of a minority's disks undoes no commit.
  func disk(of member: Member) -> SimulatedDisk? {
    guard let index = index(of: member.id) else { return nil }
    return nodes[index].incarnation == member.incarnation
      ? nodes[index].disk : nodes[index].wiped[member.incarnation]
  }

  func send(_ message: Message) {
    checker.recordVote(message)
    if blocked.contains([message.from, message.to]) || (!isHealed && happens(faults.loss)) {
      return
    }
    let copies = !isHealed && happens(faults.duplication) ? 2 : 1
    for _ in 0..<copies {
      let delay = isHealed ? 100...2_000 : faults.delay
      queue.add(.deliver(message), at: now + .microseconds(Int64(draw(delay))))
    }
  }
}
