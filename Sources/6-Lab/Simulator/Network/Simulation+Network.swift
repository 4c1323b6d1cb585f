import Raft
import Replica
import StateMachine
import Units

/// Delivers messages between nodes. A corrupted message is not delivered: it fails the transport's
/// check and the connection breaks, which is what the receiver notices.
extension Simulation {
  func send(_ message: Message, _ payloads: [Bytes], from index: Int) {
    oracle.checkSent(message, nodes[index])
    guard let target = self.index(of: message.to), target != index else { return }
    report.statistics.messages += 1
    guard !network.isDead(index, target, at: now), !network.isStuck(index, target, at: now) else {
      return
    }
    if network.losesLargePackets(index, target), payloads.reduce(100, { $0 + $1.count }) > 1_400 {
      return stickBehindLostPacket(from: index, to: target)
    }
    if isHealed {
      var delay = random.network.draw(100...800)
      if network.isSlow(index, target, at: now) { delay += random.network.draw(20_000...200_000) }
      return deliver(message, payloads, target, at: network.arrival(index, target, now, delay))
    }
    if isLost(from: index, to: target) { return }
    var delay = random.network.draw(mix.delay)
    if network.isSlow(index, target, at: now) { delay += random.network.draw(20_000...200_000) }
    if injectsOnLink(.reordering) {
      deliver(message, payloads, target, at: now + .microseconds(Int64(delay * 3)))
    } else {
      deliver(message, payloads, target, at: network.arrival(index, target, now, delay))
    }
    if injectsOnLink(.duplication) {
      delay += random.network.draw(0...20_000)
      deliver(message, payloads, target, at: now + .microseconds(Int64(delay)))
    }
    keepForReplay(message, payloads, target)
    if mix.rate(.foreigner) > 0, let response = foreignResponse(to: message, index),
      injectsOnLink(.foreigner)
    {
      deliver(response, [], index, at: now + .microseconds(Int64(delay)))
    }
  }

  /// TCP delivers nothing after a lost packet, until the user timeout closes the connection and the
  /// sender opens a new one. Pulses have their own connection, so they continue.
  private func stickBehindLostPacket(from index: Int, to target: Int) {
    let userTimeout = TimeSpan.seconds(3)
    report.note("a large packet from \(nodes[index].id) to \(nodes[target].id) is lost", now)
    network.stick(index, target, until: now + userTimeout)
    // The replica notices only if it sends a message before the new connection is ready.
    if random.network.happens(300) {
      deliverLater(index, .peerUnreachable(nodes[target].id), 1...100, plus: userTimeout)
    }
  }

  /// Returns the most favourable response that a foreign process could give in place of a member.
  private func foreignResponse(to message: Message, _ index: Int) -> Message? {
    let body: Message.Body
    switch message.body {
    case .preVoteRequest(let request):
      body = .preVoteResponse(PreVoteResponse(candidateTerm: request.candidateTerm, granted: true))
    case .voteRequest: body = .voteResponse(VoteResponse(granted: true))
    case .appendRequest:
      guard let last = nodes[index].summary?.last else { return nil }
      body = .appendResponse(AppendResponse(.accepted(persisted: last, matched: last)))
    default: return nil
    }
    return Message(
      group: message.group, from: message.to, incarnation: Incarnation(1 << 40), to: message.from,
      term: message.term, body: body)
  }

  /// Reports the machine version that the sender's build knows, as a connection does before its
  /// first message.
  func reportBuild(of sender: NodeID, to index: Int) {
    guard hasMixedBuilds || reportsBuilds, nodes[index].replicaBox != nil,
      let other = self.index(of: sender),
      nodes[index].knownBuilds[other] != nodes[other].generation
    else { return }
    nodes[index].knownBuilds[other] = nodes[other].generation
    step(index, .peerVersion(sender, nodes[other].build))
  }

  private func deliver(_ message: Message, _ payloads: [Bytes], _ target: Int, at time: Monotonic) {
    queue.add(
      .input(
        at: target, generation: nodes[target].generation, .message(message, payloads: payloads)),
      at: time)
  }

  /// Whether a fault of this kind happens. The fault is drawn from the network's own generator, and
  /// counted.
  private func injectsOnLink(_ kind: FaultKind) -> Bool {
    guard random.network.happens(mix.rate(kind)) else { return false }
    report.count(kind)
    return true
  }

  private func isLost(from index: Int, to target: Int) -> Bool {
    if injectsOnLink(.corruption) {
      breakConnection(index, target)
      return true
    }
    guard injectsOnLink(.loss) else { return false }
    // Sometimes the sender's transport notices.
    if random.network.happens(200) {
      queue.add(
        .input(
          at: index, generation: nodes[index].generation, .peerUnreachable(nodes[target].id)),
        at: now + .microseconds(Int64(random.network.draw(100...20_000))))
    }
    return true
  }

  /// Notifies both ends that their connection broke, each at a different time.
  func breakConnection(_ one: Int, _ other: Int) {
    for (here, there) in [(one, other), (other, one)] where nodes[there].id != NodeID(0) {
      queue.add(
        .input(at: here, generation: nodes[here].generation, .connectionLost(nodes[there].id)),
        at: now + .microseconds(Int64(random.network.draw(100...5_000))))
    }
  }

  // MARK: Replays

  /// Keeps some messages and delivers them again much later, to whichever process then runs on the
  /// target.
  private func keepForReplay(_ message: Message, _ payloads: [Bytes], _ target: Int) {
    let rate = mix.rate(.replay)
    guard rate > 0 else { return }
    if random.network.happens(rate) {
      if network.kept.count < 64 {
        network.kept.append((target, message, payloads))
      } else {
        network.kept[Int(random.network.below(64))] = (target, message, payloads)
      }
    }
    guard random.network.happens(rate / 2), let old = random.network.pick(network.kept) else {
      return
    }
    guard nodes[old.nodeIndex].id == old.message.to else { return }
    report.count(.replay)
    deliver(old.message, old.payloads, old.nodeIndex, at: now + .microseconds(500))
  }

  // MARK: Digests, bodies and snapshots

  /// Sends a message between replicas that does not belong to consensus.
  func sendReplicaMessage(_ input: ReplicaInput, from index: Int, to peer: NodeID) {
    guard let target = self.index(of: peer), target != index,
      !network.isDead(index, target, at: now), isHealed || !isLost(from: index, to: target)
    else { return }
    deliverLater(target, input, isHealed ? 100...800 : mix.delay)
  }

  func sendDigest(_ index: LogIndex, _ digest: Hash128, from position: Int) {
    for other in nodes.indices
    where other != position && nodes[other].replicaBox != nil
      && !network.isDead(position, other, at: now)
    {
      deliverLater(
        other, .peerDigest(from: nodes[position].id, index: index, digest: digest), 100...4_000)
    }
  }

  /// Streams a snapshot. The stream either completes, or is interrupted by a fault or by the death
  /// of either end.
  func sendSnapshot(
    _ id: CheckpointID, _ meta: SnapshotMeta, _ term: Term, from index: Int, to peer: NodeID
  ) {
    guard let target = self.index(of: peer),
      let store = nodes[index].disk.checkpoints[id.rawValue],
      !network.isBlocked(index, target), nodes[target].replicaBox != nil
    else { return deliverLater(index, .snapshotSent(to: peer, nil), 1_000...50_000) }
    if network.losesLargePackets(index, target) {
      // This connection has no user timeout, so it lasts until a keepalive fails.
      return deliverLater(index, .snapshotSent(to: peer, nil), 1...100, plus: .seconds(16))
    }
    if !isHealed, breaksSnapshots || injectsOnLink(.interruptedSnapshot) {
      return deliverLater(index, .snapshotSent(to: peer, nil), 1_000...50_000)
    }
    // A node rejects a snapshot that its build cannot read.
    let version = nodes[index].replicaBox?.summary.version ?? StateMachine.firstVersion
    guard version <= nodes[target].build else {
      return deliverLater(index, .snapshotSent(to: peer, nil), 1_000...50_000)
    }
    nextReceived += 1
    receivedSnapshots[nextReceived] = store
    let time = now + snapshotDelay + .microseconds(Int64(random.network.draw(1_000...60_000)))
    let number = ReceivedSnapshotID(nextReceived)
    queue.add(
      .input(
        at: target, generation: nodes[target].generation,
        .snapshotReceived(number, meta, from: nodes[index].id, term: term)), at: time)
    queue.add(
      .input(
        at: index, generation: nodes[index].generation, .snapshotSent(to: peer, meta.position)),
      at: time + .microseconds(100))
  }
}
