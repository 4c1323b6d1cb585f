import RaftScripts
import Simulator
import Units

@testable import Raft

extension SimulatedCluster {
  func sendClientRequest() {
    queue.add(.client, at: now + .microseconds(Int64(draw(2_000...25_000))))
    let index = Int(generator.below(UInt64(nodes.count)))
    // Mostly asks a node that believes it leads.
    let leader = nodes.indices.filter { nodes[$0].raft?.role == .leader }.randomElement(
      using: &generator)
    let target = happens(800) ? leader ?? index : index
    if !isIdle, happens(600) {
      let proposals = (0...generator.below(4)).map { _ in
        nextID += 1
        return Proposal(id: ProposalID(nextID), size: UInt32(generator.below(200)))
      }
      step(target, .propose(proposals))
    } else if nodes[target].raft != nil {
      nextID += 1
      let read = ReadID(nextID)
      checker.recordRead(read, at: now)
      nodes[target].reads.insert(read)
      step(target, .read(read))
    }
  }

  func injectFaults() {
    guard !isHealed else { return }
    queue.add(.fault, at: now + .microseconds(Int64(draw(5_000...40_000))))
    let index = Int(generator.below(UInt64(nodes.count)))
    if nodes[index].raft == nil, happens(300) { start(index) }
    if happens(faults.crashes) { crash(index) }
    if happens(faults.partitions) { partition() }
    if !blocked.isEmpty, happens(60) { blocked = [] }
    if happens(faults.suspicions) {
      let other = nodes[Int(generator.below(UInt64(nodes.count)))].id
      step(index, .connectionLost(other))
    }
    if happens(faults.breaks) { isolateLeader() }
    if happens(faults.transfers) {
      for leader in nodes.indices where nodes[leader].raft?.role == .leader {
        let other = nodes[Int(generator.below(UInt64(nodes.count)))].id
        step(leader, .transferLeadership(to: happens(500) ? other : nil))
      }
    }
    if happens(faults.membership) { changeMembership() }
    if happens(faults.compactions) { compact(index) }
    if faults.wipe, happens(5), nodes.allSatisfy({ $0.incarnation.rawValue < 1_000 }) {
      wipe(index)
    }
  }

  /// Cuts links at random, one way or both ways; or leaves a bridge, where only one node hears both
  /// halves; or cuts one node off from all.
  private func partition() {
    let shape = generator.below(4)
    let middle = nodes[Int(generator.below(UInt64(nodes.count)))].id
    if shape == 0 {
      let half = nodes.filter { _ in happens(500) }.map(\.id)
      for from in nodes.map(\.id) where from != middle {
        for to in nodes.map(\.id) where to != middle && half.contains(from) != half.contains(to) {
          blocked.insert([from, to])
        }
      }
      return
    }
    if shape == 1 {
      for other in nodes where other.id != middle {
        blocked.insert([middle, other.id])
        blocked.insert([other.id, middle])
      }
      return
    }
    for from in nodes {
      for to in nodes where from.id != to.id && happens(300) {
        blocked.insert([from.id, to.id])
        if happens(500) { blocked.insert([to.id, from.id]) }
      }
    }
  }

  /// Cuts the newest leader off, and its peers see their connections to it close.
  private func isolateLeader() {
    let leaders = nodes.compactMap(\.raft).filter { $0.role == .leader }
    guard let leader = leaders.max(by: { $0.term < $1.term }) else { return }
    for other in nodes.indices where nodes[other].id != leader.id {
      blocked.insert([leader.id, nodes[other].id])
      blocked.insert([nodes[other].id, leader.id])
      queue.add(
        .connectionLost(at: other, leader.id), at: now + .microseconds(Int64(draw(100...3_000))))
    }
  }

  private func incarnation(of id: NodeID) -> Incarnation {
    index(of: id).map { nodes[$0].incarnation } ?? Incarnation(0)
  }

  /// The node loses its directory and returns empty, under another incarnation.
  private func wipe(_ index: Int) {
    crash(index)
    nodes[index].wiped[nodes[index].incarnation] = nodes[index].disk
    nodes[index].incarnation = Incarnation(1_000 + nodes[index].incarnation.rawValue)
    nodes[index].disk = SimulatedDisk(RestoredState())
    start(index)
  }

  private func changeMembership() {
    guard let raft = nodes.compactMap(\.raft).first(where: { $0.role == .leader }) else { return }
    let placed = raft.configuration
    var voters = placed.configuration.voters
    var learners = placed.configuration.learners
    let strangers = nodes.filter { placed.configuration.member($0.id) == nil }
    if let stranger = strangers.randomElement(using: &generator), happens(600) {
      let replaced =
        happens(400) ? voters.randomElement(using: &generator)?.id : nil
      learners.append(
        Learner(
          Member(id: stranger.id, incarnation: stranger.incarnation), promotes: happens(800),
          replaces: replaced))
    } else if !learners.isEmpty, happens(300) {
      learners.removeLast()
    } else if voters.count > 1 {
      voters.remove(at: Int(generator.below(UInt64(voters.count))))
    }
    nextID += 1
    guard let place = index(of: raft.id) else { return }
    step(
      place,
      .proposeConfiguration(
        ConfigurationChange(
          id: ProposalID(nextID), basedOn: placed.index, voters: voters, learners: learners)))
  }

  func heal() {
    isHealed = true
    blocked = []
    for index in nodes.indices where nodes[index].raft == nil { start(index) }
  }

  /// Restarts a voter under a settled leader, so that this leader must replace the entries that the
  /// voter loses. During the faults, a new leader usually takes over and discards the match indexes.
  func restartFollower() {
    guard let leader = nodes.compactMap(\.raft).first(where: { $0.role == .leader }),
      let voter = leader.configuration.configuration.voters.first(where: { $0.id != leader.id }),
      let index = index(of: voter.id)
    else { return }
    crash(index)
    start(index)
  }

  /// After the faults there must be one leader, every read answered, and every member up to date.
  func checkProgress() {
    let leaders = nodes.compactMap(\.raft).filter { $0.role == .leader }
    guard leaders.count == 1, let leader = leaders.first else {
      return checker.fail("\(leaders.count) leaders after the faults ended")
    }
    let configuration = leader.configuration.configuration
    if configuration.isJoint { checker.fail("still joint after the faults ended") }
    if !leader.isReady { checker.fail("the leader's first entry is not committed") }
    if leader.configuration.index > leader.commitIndex { checker.fail("a change is stuck") }
    for peer in leader.peers {
      guard let index = index(of: peer.id), let raft = nodes[index].raft,
        configuration.admits(raft.id, raft.incarnation)
      else { continue }
      if raft.commitIndex.advanced(by: 64) < leader.commitIndex {
        checker.fail("\(raft.id) is stuck at \(raft.commitIndex) of \(leader.commitIndex)")
      }
    }
    if leader.commitIndex < checker.commit { checker.fail("acknowledged entries are lost") }
    checker.checkReadsAnswered(since: Monotonic(nanoseconds: now.nanoseconds - 700_000_000))
  }

  /// Blocks every message to one voter that does not lead, or only the leader's. Returns false
  /// unless a leader is settled and the others form a quorum without that voter.
  func blockMessagesToFollower() -> Bool {
    let leaders = nodes.compactMap(\.raft).filter { $0.role == .leader }
    guard leaders.count == 1, let leader = leaders.first, leader.isReady,
      leader.configuration.index <= leader.commitIndex
    else { return false }
    let configuration = leader.configuration.configuration
    let voters = configuration.voters.filter { $0.id != leader.id }
    guard !configuration.isJoint, voters.count >= 2, configuration.learners.isEmpty,
      voters.allSatisfy({ configuration.admits($0.id, incarnation(of: $0.id)) }),
      let blockedVoter = voters.randomElement(using: &generator)
    else { return false }
    isIdle = true
    if happens(500) {
      blocked.insert([leader.id, blockedVoter.id])
    } else {
      for node in nodes { blocked.insert([node.id, blockedVoter.id]) }
    }
    return true
  }
}
