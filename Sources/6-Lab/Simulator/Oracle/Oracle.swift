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
  /// For each committed entry, stored at index - 1: its term, and the term in which it was first
  /// committed.
  private var committed: [(entry: Term, during: Term)] = []
  private var votes: [Ballot: NodeID] = [:]
  private var entries = KnownEntries()
  /// The acknowledged logs of disks that were lost.
  private var archive: [(node: NodeID, incarnation: Incarnation, log: LogImage)] = []

  // State.
  private var digests: [Hash128?] = []
  /// Digests of the state machine's memory at some indexes. Every node must have the same digests,
  /// even after a restart.
  private var memories: [UInt64: Hash128] = [:]
  private(set) var highestApplied: UInt64 = 0
  /// The newest machine version that has been in effect on any node.
  var version = StateMachine.firstVersion

  // Time.
  /// The nodes whose clocks have ever been far ahead, and whether they were ever most of the voters.
  var earlyClocks: Set<NodeID> = []
  var hadEarlyMajority = false

  private struct Ballot: Hashable {
    let voter: NodeID
    let incarnation: Incarnation
    let term: Term
  }

  /// The newest term that had a leader.
  private(set) var highestLed = Term.zero

  /// Every entry up to this index has been committed on some node.
  var commit: LogIndex { LogIndex(UInt64(committed.count)) }

  /// Returns nil if the entry after `index` is not committed yet.
  func committedEntry(after index: LogIndex) -> LogPosition? {
    index < commit
      ? LogPosition(term: committed[Int(index.rawValue)].entry, index: index.next()) : nil
  }

  /// Records the entries that an earlier release committed before the run, all in the first term.
  mutating func assumeCommitted(_ count: Int) {
    committed = Array(repeating: (Term(1), Term(1)), count: count)
  }

  /// Records a violation. Only the first one is kept.
  mutating func fail(_ what: String) { if violation == nil { violation = what } }

  // MARK: Monotony

  /// Checks that term, commit and applied never decrease while a process lives, and that its vote
  /// in a term does not change.
  mutating func checkMonotony(_ id: NodeID, _ now: ReplicaSummary, after before: ReplicaSummary) {
    if now.term < before.term {
      fail("the term of \(id) went back from \(before.term) to \(now.term)")
    }
    if now.term == before.term, let vote = before.vote, now.vote != vote {
      fail("\(id) changed its vote in term \(now.term)")
    }
    if now.commit < before.commit { fail("the commit index of \(id) went back") }
    if now.applied < before.applied { fail("the applied index of \(id) went back") }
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

  /// Checks that a node votes once per term, even across crashes (thesis, section 3.8), and that
  /// the votes and acknowledgements that it sends are on its disk.
  mutating func checkSent(_ message: Message, _ node: SimulatedNode) {
    switch message.body {
    case .voteResponse(let response) where response.granted:
      let ballot = Ballot(
        voter: message.from, incarnation: message.incarnation, term: message.term)
      if let other = votes[ballot], other != message.to {
        fail("\(message.from) voted for both \(other) and \(message.to) in term \(message.term)")
      }
      votes[ballot] = message.to
      let state = node.disk.log.acknowledged.hardState
      if state.term < message.term || (state.term == message.term && state.vote != message.to) {
        fail(
          "\(message.from) voted for \(message.to) in term \(message.term) before syncing the vote")
      }
    case .appendResponse(let response):
      if case .accepted(let persisted, _) = response.outcome {
        checkOnDisk(persisted, message, node)
      }
    case .heartbeatResponse(let response): checkOnDisk(response.persisted, message, node)
    default: break
    }
    if message.incarnation != node.incarnation || message.from != node.id {
      fail("\(node.id) sent a message as \(message.from) from a different data directory")
    }
  }

  /// Checks that an acknowledged entry is on disk with its body, and that the disk does not hold a
  /// different entry at that index.
  private mutating func checkOnDisk(_ index: LogIndex, _ message: Message, _ node: SimulatedNode) {
    let log = node.disk.log.acknowledged
    if let lost = node.damagedEntries.first(where: { $0 <= index }) {
      fail("\(message.from) acknowledged \(index), but is missing the body of \(lost)")
    }
    // While a snapshot is resetting the log, the store already contains entries that the log does
    // not.
    guard node.disk.log.isIdle || node.installing == nil else { return }
    if index > log.last.index {
      fail("\(message.from) acknowledged \(index), but its disk ends at \(log.last.index)")
    } else if let term = node.replicaBox?.logTerm(at: index),
      !log.holds(LogPosition(term: term, index: index))
    {
      fail(
        """
        \(message.from) acknowledged \(index)/\(term), but its disk has an entry of term \
        \(log.term(at: index) ?? .zero) there
        """)
    }
  }

  // MARK: Logs

  /// Checks Log Matching: a position has the same content and the same predecessor in every log,
  /// and only the leader of its term creates it.
  mutating func checkAppend(_ persist: Persist, _ node: SimulatedNode) {
    if let first = persist.truncateFrom, first <= node.commitBefore {
      fail("\(node.id) truncated its log from \(first), but had committed \(node.commitBefore)")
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
          fail("\(node.id) created entry \(entry.index)/\(entry.term) without being the leader")
        }
        continue
      }
      if known.header != entry {
        fail("two different entries exist at \(entry.index)/\(entry.term)")
      }
      if let before, known.previous != before {
        fail(
          """
          \(entry.index)/\(entry.term) follows term \(before) on \(node.id), but term \
          \(known.previous) elsewhere
          """)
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
        """
        \(node.id) changed members in term \(summary.term), but its last committed entry is \
        from term \(committed)
        """
      )
    }
    let next = placed.configuration
    let last = replicaBox.read { $0.raft.configuration(at: placed.index.previous()).configuration }
    guard next.voters.map(\.id) != last.voters.map(\.id), next.outgoing != last.voters else {
      return
    }
    fail(
      """
      \(node.id) changed the voters from \(last.voters) to \(next.voters) in one step at \
      \(placed.index)
      """)
  }

  /// Checks State Machine Safety: all nodes commit the same entry at an index, and an entry that a
  /// leader commits is on the disks of a majority of the current configuration.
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
        fail("\(node.id) committed \(index) without having the entry")
      }
      index = index.next()
    }
    if replicaBox.summary.role == .leader, let term = replicaBox.logTerm(at: last) {
      if term != replicaBox.summary.term {
        fail(
          """
          \(node.id) committed \(last)/\(term) by counting copies, but leads term \
          \(replicaBox.summary.term)
          """)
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
        fail(
          """
          \(node) committed \(index)/\(term), but others committed \
          \(index)/\(committed[offset].entry)
          """)
      }
    } else if offset == committed.count {
      committed.append((term, during))
    } else {
      fail("\(node) committed \(index), but only \(committed.count) earlier commits are known")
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
    fail("\(leader) committed \(position) without a durable majority")
  }

  private func holds(_ position: LogPosition, _ member: Member, _ nodes: [SimulatedNode]) -> Bool {
    if let node = nodes.first(where: { $0.id == member.id }) {
      return node.incarnation == member.incarnation
        && node.disk.log.acknowledged.holds(position)
    }
    return log(of: member, nodes)?.holds(position) ?? false
  }

  /// Returns the log of the directory that `member` joined with. A lost log counts with the
  /// contents that it had, because messages based on it may still be in flight, and losing the
  /// disks of a minority undoes no commit.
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

  /// Checks that recovery returns everything that was acknowledged, plus at most a prefix of the
  /// batches in progress.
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
      """
      \(node.id) recovered \(log.hardState), \(log.base) to \(log.last), but had acknowledged \
      \(node.disk.log.acknowledged.hardState), \(node.disk.log.acknowledged.base) to \
      \(node.disk.log.acknowledged.last)
      """)
  }

  private mutating func checkLoaded(_ machine: StateMachine, _ id: NodeID) {
    let index = Int(machine.index.rawValue)
    if index < digests.count, let known = digests[index], known != machine.digest {
      fail("\(id) loaded a different state at index \(index)")
    }
  }

  // MARK: State

  /// Checks State Machine Safety: digests are equal at equal indexes.
  mutating func checkState(_ digest: Hash128, at index: LogIndex, _ node: NodeID) {
    let position = Int(index.rawValue)
    highestApplied = max(highestApplied, index.rawValue)
    while digests.count <= position { digests.append(nil) }
    if let known = digests[position] {
      if known != digest { fail("the state of \(node) differs at index \(index)") }
    } else {
      digests[position] = digest
    }
  }

  /// Checks that the state machine's memory depends only on the index, on every node and however
  /// the node reached that index.
  mutating func checkMemory(_ machine: StateMachine, at node: NodeID) {
    let memory = machine.memoryDigest
    guard let known = memories[machine.index.rawValue] else {
      memories[machine.index.rawValue] = memory
      return
    }
    if known != memory {
      fail("the memory of \(node) at index \(machine.index) differs from that of other nodes")
    }
  }
}

extension StateMachine {
  var position: LogPosition { LogPosition(term: term, index: index) }

  /// A digest of all `memoryLines`.
  var memoryDigest: Hash128 {
    var digest = Hash128.zero
    for line in memoryLines {
      digest = Hash128(of: Bytes(line.utf8), seed: digest.high ^ digest.low)
    }
    return digest
  }
}
