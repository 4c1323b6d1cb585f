import Journal
import Raft
import Replica
import StateMachine
import Units

/// Invariants that must always hold, checked from outside of all nodes after every step. The data
/// for them is updated step by step, so that the checks cost little.
struct Oracle {
  private(set) var violation: String?

  // Consensus.
  private var leaders: [Term: NodeID] = [:]
  /// By index - 1: the term of the committed entry, and the term in which it was first committed.
  private var committed: [(entry: Term, during: Term)] = []
  private var votes: [Ballot: NodeID] = [:]
  private var entries = KnownEntries()
  /// The acknowledged logs of disks that were lost.
  private var archive: [(node: NodeID, incarnation: Incarnation, log: LogImage)] = []

  // State.
  private var digests: [Hash128?] = []
  /// Digests of the state machine's memory at some indexes. Every node must have the same, also
  /// after a restart.
  private var memories: [UInt64: Hash128] = [:]
  private(set) var highestApplied: UInt64 = 0
  /// The newest machine version that was in force anywhere.
  var version = StateMachine.firstVersion

  private struct Ballot: Hashable {
    let voter: NodeID
    let incarnation: Incarnation
    let term: Term
  }

  /// The newest term that had a leader.
  private(set) var highestLed = Term.zero

  /// Every entry up to here was committed on some node.
  var commit: LogIndex { LogIndex(UInt64(committed.count)) }

  /// Keeps only the first violation.
  mutating func fail(_ what: String) { if violation == nil { violation = what } }

  // MARK: Monotony

  /// Checks that term, commit and applied never decrease while a process lives, and that its vote
  /// in a term does not change.
  mutating func checkMonotony(_ id: NodeID, _ now: ReplicaSummary, after before: ReplicaSummary) {
    if now.term < before.term { fail("\(id): term \(now.term) after \(before.term)") }
    if now.term == before.term, let vote = before.vote, now.vote != vote {
      fail("\(id) changes its vote in term \(now.term)")
    }
    if now.commit < before.commit { fail("\(id) takes back a commit") }
    if now.applied < before.applied { fail("\(id) takes back what it applied") }
  }

  // MARK: Elections

  /// Checks Election Safety, Leader Completeness, and that a majority of votes is on disk, under
  /// the incarnations that the leader's configuration names.
  mutating func checkElection(_ term: Term, _ index: Int, _ nodes: [SimulatedNode]) {
    nodes[index].replicaBox?.read { checkElection(term, &$0, nodes) }
  }

  /// - Parameter leader: inout only to avoid a copy.
  private mutating func checkElection(
    _ term: Term, _ leader: inout Replica, _ nodes: [SimulatedNode]
  ) {
    let id = leader.raft.id
    if let other = leaders[term], other != id {
      fail("\(other) and \(id) both lead term \(term)")
    }
    leaders[term] = id
    highestLed = max(highestLed, term)
    for (offset, record) in committed.enumerated() where record.during < term {
      let index = LogIndex(UInt64(offset + 1))
      if index > leader.raft.base.index, leader.raft.term(at: index) != record.entry {
        return fail("leader \(id) of term \(term) lacks committed entry \(index)")
      }
    }
    let configuration = leader.raft.configuration.configuration
    for members in [configuration.voters, configuration.outgoing] where !members.isEmpty {
      let supporters = members.count { member in
        guard let log = log(of: member, nodes) else { return false }
        return log.hardState.term > term
          || (log.hardState.term == term && log.hardState.vote == id)
      }
      if supporters <= members.count / 2 {
        fail("\(id) leads term \(term) without a majority of durable votes")
      }
    }
  }

  /// Checks that a node votes once per term, also across crashes (thesis, section 3.8), and that
  /// what it sends is on its disk.
  mutating func checkSent(_ message: Message, _ node: SimulatedNode) {
    switch message.body {
    case .voteResponse(let response) where response.granted:
      let ballot = Ballot(
        voter: message.from, incarnation: message.incarnation, term: message.term)
      if let other = votes[ballot], other != message.to {
        fail("\(message.from) votes for \(other) and \(message.to) in term \(message.term)")
      }
      votes[ballot] = message.to
      let state = node.disk.log.acknowledged.hardState
      if state.term < message.term || (state.term == message.term && state.vote != message.to) {
        fail("\(message.from) votes for \(message.to) in term \(message.term) before its sync")
      }
    case .appendResponse(let response):
      if case .accepted(let persisted, _) = response.outcome {
        checkOnDisk(persisted, message, node)
      }
    case .heartbeatResponse(let response): checkOnDisk(response.persisted, message, node)
    default: break
    }
    if message.incarnation != node.incarnation || message.from != node.id {
      fail("\(node.id) speaks as \(message.from) with another directory")
    }
  }

  /// Checks that an acknowledged entry is on disk with its body, and not another entry of that
  /// index.
  private mutating func checkOnDisk(_ index: LogIndex, _ message: Message, _ node: SimulatedNode) {
    let log = node.disk.log.acknowledged
    if let lost = node.damagedEntries.first(where: { $0 <= index }) {
      fail("\(message.from) acknowledges \(index), and lacks the body of \(lost)")
    }
    // A snapshot is resetting the log: the store already contains what the log does not.
    guard node.disk.log.isIdle || node.installing == nil else { return }
    if index > log.last.index {
      fail("\(message.from) acknowledges \(index), its disk has \(log.last.index)")
    } else if let term = node.replicaBox?.logTerm(at: index),
      !log.holds(LogPosition(term: term, index: index))
    {
      fail(
        "\(message.from) acknowledges \(index)/\(term), its disk has another entry there, of "
          + "\(log.term(at: index) ?? .zero)")
    }
  }

  // MARK: Logs

  /// Log Matching: a position has the same content and the same predecessor in every log, and only
  /// the leader of its term creates it.
  mutating func checkAppend(_ persist: Persist, _ node: SimulatedNode) {
    if let first = persist.truncateFrom, first <= node.commitBefore {
      fail("\(node.id) truncates from \(first), committed \(node.commitBefore)")
    }
    guard let first = persist.entries.first, let replicaBox = node.replicaBox else { return }
    for placed in persist.configurations { checkVoterChange(placed, node, replicaBox) }
    var before = replicaBox.logTerm(at: first.index.previous())
    for entry in persist.entries {
      defer { before = entry.term }
      guard let known = entries.find(entry) else {
        entries.add(entry, after: before ?? .zero)
        if let summary = node.summary, entry.term == summary.term,
          summary.role != .leader
        {
          fail("\(node.id) makes \(entry.index)/\(entry.term) up")
        }
        continue
      }
      if known.header != entry { fail("two entries at \(entry.index)/\(entry.term)") }
      if let before, known.previous != before {
        fail(
          "\(entry.index)/\(entry.term) follows \(before) at \(node.id), elsewhere "
            + "\(known.previous)")
      }
    }
  }

  /// Checks that voters change only through a joint configuration, and only after the leader's
  /// first entry is committed (sections 4.1 and 4.3).
  private mutating func checkVoterChange(
    _ placed: PlacedConfiguration, _ node: SimulatedNode, _ replicaBox: ReplicaBox
  ) {
    guard let summary = node.summary, summary.role == .leader,
      replicaBox.logTerm(at: placed.index) == summary.term
    else { return }
    if let committed = replicaBox.logTerm(at: summary.commit),
      committed != summary.term
    {
      fail(
        "\(node.id) changes members in term \(summary.term), and commits \(committed) as yet"
      )
    }
    let next = placed.configuration
    let last = replicaBox.read { $0.raft.configuration(at: placed.index.previous()).configuration }
    guard next.voters != last.voters, next.outgoing != last.voters else { return }
    fail("\(node.id) makes voters \(next.voters) of \(last.voters) in one step at \(placed.index)")
  }

  /// State Machine Safety: all nodes commit the same entry at an index, and what a leader commits
  /// is on the disks of a majority of the configuration in force.
  mutating func checkCommits(
    _ node: SimulatedNode, _ replicaBox: ReplicaBox, from first: LogIndex, through last: LogIndex,
    _ nodes: [SimulatedNode]
  ) {
    let term = replicaBox.summary.term
    var index = first
    while index <= last {
      if let entry = replicaBox.logTerm(at: index) {
        checkCommit(entry, at: index, node.id, during: term)
      } else if index > replicaBox.summary.base {
        fail("\(node.id) commits \(index) without having it")
      }
      index = index.next()
    }
    if replicaBox.summary.role == .leader, let term = replicaBox.logTerm(at: last) {
      if term != replicaBox.summary.term {
        fail(
          "\(node.id) counts \(last)/\(term) as its own, leading \(replicaBox.summary.term)")
      }
      checkDurable(LogPosition(term: term, index: last), node.id, replicaBox, nodes)
    }
  }

  private mutating func checkCommit(
    _ term: Term, at index: LogIndex, _ node: NodeID, during: Term
  ) {
    let offset = Int(index.rawValue) - 1
    if offset < committed.count {
      if committed[offset].entry != term {
        fail("\(node) commits \(index)/\(term), others \(index)/\(committed[offset].entry)")
      }
    } else if offset == committed.count {
      committed.append((term, during))
    } else {
      fail("\(node) commits \(index), before it only \(committed.count) are known")
    }
  }

  private mutating func checkDurable(
    _ position: LogPosition, _ leader: NodeID, _ replicaBox: ReplicaBox, _ nodes: [SimulatedNode]
  ) {
    func isHeld(by members: [Member]) -> Bool {
      if members.isEmpty { return true }
      let holders = members.count { holds(position, $0, nodes) }
      return holders > members.count / 2
    }
    let placed = replicaBox.read { $0.raft.configuration }
    func isCertain(_ configuration: Configuration) -> Bool {
      !configuration.voters.isEmpty && isHeld(by: configuration.voters)
        && isHeld(by: configuration.outgoing)
    }
    if isCertain(placed.configuration) { return }
    // One step may commit a configuration and append the next.
    if position.index < placed.index,
      isCertain(replicaBox.read { $0.raft.configuration(at: position.index).configuration })
    {
      return
    }
    fail("\(leader) commits \(position) without a durable majority")
  }

  private func holds(_ position: LogPosition, _ member: Member, _ nodes: [SimulatedNode]) -> Bool {
    if let node = nodes.first(where: { $0.id == member.id }) {
      return node.incarnation == member.incarnation
        && node.disk.log.acknowledged.holds(position)
    }
    return log(of: member, nodes)?.holds(position) ?? false
  }

  /// The log of the directory that `member` joined with. A lost log counts as it was: messages
  /// based on it may still be in flight, and losing the disks of a minority undoes no commit.
  private func log(of member: Member, _ nodes: [SimulatedNode]) -> LogImage? {
    if let node = nodes.first(where: { $0.id == member.id }) {
      return node.incarnation == member.incarnation ? node.disk.log.acknowledged : nil
    }
    return archive.first { $0.node == member.id && $0.incarnation == member.incarnation }?.log
  }

  mutating func archive(_ node: SimulatedNode) {
    archive.append((node.id, node.incarnation, node.disk.log.acknowledged))
  }

  // MARK: Restarts

  /// Checks that recovery returns everything that was acknowledged, and of the batches in progress
  /// only a prefix.
  mutating func checkRecovery(
    _ log: RecoveredLog, applied machine: StateMachine, _ node: SimulatedNode
  ) {
    let disk = node.disk.log
    let later = disk.submitted.flatMap { disk.records(of: $0) }
    if disk.acknowledged.admits(
      log, after: later, applied: machine.position, compactedDamage: disk.compactedDamage)
    {
      checkLoaded(machine, node.id)
      return
    }
    fail(
      "\(node.id) finds \(log.hardState), \(log.base) to \(log.last); it had acknowledged "
        + "\(node.disk.log.acknowledged.hardState), \(node.disk.log.acknowledged.base) to "
        + "\(node.disk.log.acknowledged.last)")
  }

  private mutating func checkLoaded(_ machine: StateMachine, _ id: NodeID) {
    let index = Int(machine.index.rawValue)
    if index < digests.count, let known = digests[index], known != machine.digest {
      fail("\(id) loads another state at \(index)")
    }
  }

  // MARK: State

  /// State Machine Safety: equal digests at equal indexes.
  mutating func checkState(_ digest: Hash128, at index: LogIndex, _ node: NodeID) {
    let position = Int(index.rawValue)
    highestApplied = max(highestApplied, index.rawValue)
    while digests.count <= position { digests.append(nil) }
    if let known = digests[position] {
      if known != digest { fail("\(node) differs at \(index)") }
    } else {
      digests[position] = digest
    }
  }

  /// Checks that memory depends only on the index, on every node and however the node got there.
  mutating func checkMemory(_ machine: StateMachine, at node: NodeID) {
    let memory = machine.memoryDigest
    guard let known = memories[machine.index.rawValue] else {
      memories[machine.index.rawValue] = memory
      return
    }
    if known != memory { fail("\(node) remembers \(machine.index) otherwise than others") }
  }
}

extension StateMachine {
  var position: LogPosition { LogPosition(term: term, index: index) }

  /// A digest of all lines of memory.
  var memoryDigest: Hash128 {
    var digest = Hash128.zero
    for line in memoryLines {
      digest = Hash128(of: Bytes(line.utf8), seed: digest.high ^ digest.low)
    }
    return digest
  }
}
